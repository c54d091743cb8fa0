using System.Globalization;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Versions;

/// <summary>Reads earlier texts whose hashes are in the events of a stream.</summary>
internal sealed class TextHistory(IReadModel readModel, IEventStore store)
{
    /// <summary>The versions before a number, newest first. Without erased texts.</summary>
    /// <param name="types">The types of the events that have texts.</param>
    /// <param name="textsOf">The hashes in the payload of an event of a type.</param>
    /// <param name="before">The number.</param>
    /// <param name="limit">The maximum number of versions.</param>
    public async Task<ImmutableArray<TextVersion>> ReadVersionsBefore(
        string stream,
        string[] types,
        Func<string, string, ImmutableArray<TextHash>> textsOf,
        long before,
        int limit,
        CancellationToken cancellation
    )
    {
        var written = await readModel.Query(
            SelectEventsStatement("type, version, payload, at, person, organisation", stream, types, before, limit),
            row =>
                (
                    Number: row.Long("version"),
                    Texts: textsOf(row.Text("type"), row.Text("payload")),
                    By: row.ReadAuthorship()
                ),
            cancellation
        );
        var texts = await store.ReadTexts(
            stream,
            [.. written.SelectMany(it => it.Texts).Select(it => it.Hash).Distinct()],
            cancellation
        );
        return
        [
            .. from version in written
            let remaining = version.Texts.ResolveTexts(texts)
            select new TextVersion(version.Number, version.By, remaining, remaining.Length < version.Texts.Length),
        ];
    }

    /// <summary>Selects events of some types before a version of a stream, newest first.</summary>
    public static Statement SelectEventsStatement(string columns, string stream, string[] types, long before, int limit)
    {
        var query = Statements.WithInList(
            $"SELECT {columns} FROM journal WHERE stream = @p0 AND version < @p1 AND type IN",
            types,
            stream,
            before
        );
        return query with
        {
            Sql = string.Create(CultureInfo.InvariantCulture, $"{query.Sql} ORDER BY version DESC LIMIT {limit}"),
        };
    }
}
