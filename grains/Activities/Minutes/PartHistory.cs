using NetworkBackend.Activities;
using NetworkBackend.Persons;

namespace NetworkBackend.Minutes;

/// <summary>Reads the texts of an activity's proceedings and their earlier versions.</summary>
internal sealed class PartHistory(IReadModel readModel, IEventStore store) : ISingleton
{
    private const int TitlesAtOnce = 500;

    /// <summary>A text in a given version; null if there is none.</summary>
    public async Task<MinutesPart?> FindVersion(
        ActivityId activity,
        PartId part,
        int version,
        CancellationToken cancellation
    )
    {
        var parts = await readModel.Query(
            $"SELECT data FROM proceedings_part WHERE activity = {activity.Value} AND part = {part.Value} AND version = {(long)version}",
            row => JournalJson.Read<MinutesPart>(row.Text("data")),
            cancellation
        );
        return parts.SingleOrDefault();
    }

    /// <summary>The versions that an erasure is about: one, if it exists, or all.</summary>
    public async Task<ImmutableArray<MinutesPart>> LoadVersionsToErase(
        ActivityId activity,
        PartRedaction redaction,
        CancellationToken cancellation
    )
    {
        if (redaction.Version is not { } version)
        {
            return await LoadAllVersions(activity, redaction.Part, cancellation);
        }

        var part = await FindVersion(activity, redaction.Part, version, cancellation);
        return part is null ? [] : [part];
    }

    /// <summary>All versions of a text, oldest first.</summary>
    public Task<ImmutableArray<MinutesPart>> LoadAllVersions(
        ActivityId activity,
        PartId part,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT data FROM proceedings_part WHERE activity = {activity.Value} AND part = {part.Value} ORDER BY version",
            row => JournalJson.Read<MinutesPart>(row.Text("data")),
            cancellation
        );

    /// <summary>The versions after a given one, with their authors.</summary>
    public Task<ImmutableArray<PartVersion>> ListVersions(
        ActivityId activity,
        PartId part,
        int after,
        int limit,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT p.data AS data, j.person AS person, j.organisation AS organisation
            FROM proceedings_part p JOIN journal j ON j.position = p.seq
            WHERE p.activity = {activity.Value} AND p.part = {part.Value} AND p.version > {(long)after} ORDER BY p.version LIMIT {(long)limit}
            """,
            row =>
            {
                var storedPart = JournalJson.Read<MinutesPart>(row.Text("data"));
                return new PartVersion(
                    storedPart.Version,
                    storedPart.Hash,
                    storedPart.At,
                    row.IdOrNull<PersonId>("person"),
                    row.IdOrNull<OrganisationId>("organisation")
                );
            },
            cancellation
        );

    /// <summary>The reasons of erasures, by their hashes.</summary>
    public async Task<ImmutableDictionary<string, string>> LoadRedactionReasons(
        string stream,
        ImmutableArray<PartRedacted> redactions,
        CancellationToken cancellation
    )
    {
        if (redactions.IsEmpty)
        {
            return ImmutableDictionary<string, string>.Empty;
        }

        var texts = await store.ReadTexts(stream, [.. redactions.Select(it => it.ReasonHash).Distinct()], cancellation);
        return texts.ToImmutableDictionary(it => it.Key, it => it.Value.Body);
    }

    /// <summary>The bodies of several texts, by the hash of the stored text.</summary>
    public Task<ImmutableDictionary<string, StoredText>> LoadTexts(
        string stream,
        IEnumerable<MinutesPart> parts,
        CancellationToken cancellation
    ) => store.ReadTexts(stream, [.. parts.Select(it => it.Stored).Distinct()], cancellation);

    /// <summary>Texts with their titles, without the bodies.</summary>
    public async Task<ImmutableArray<MinutesPart>> WithTitles(
        string stream,
        ImmutableArray<MinutesPart> parts,
        CancellationToken cancellation
    )
    {
        Dictionary<string, string> titles = new(StringComparer.Ordinal);
        var untitled = parts.Where(it => it.Title.Length == 0).Select(it => it.Stored).Distinct();
        foreach (var hashes in untitled.Chunk(TitlesAtOnce))
        {
            var found = await readModel.Query(
                Statements.WithInList("SELECT hash, title FROM content WHERE stream = @p0 AND hash IN", hashes, stream),
                row => (Hash: row.Text("hash"), Title: row.Text("title")),
                cancellation
            );
            found.ToList().ForEach(it => titles[it.Hash] = it.Title);
        }

        return [.. parts.Select(it => it.WithTitleIfMissing(titles.GetValueOrDefault(it.Stored)))];
    }

    /// <summary>A text with title and body; null if it was erased.</summary>
    public async Task<PartView?> LoadView(string stream, MinutesPart part, CancellationToken cancellation) =>
        (await store.ReadTexts(stream, [part.Stored], cancellation)).GetValueOrDefault(part.Stored) is { } text
            ? new(part.WithTitleIfMissing(text.Title).Summary, text.Body)
            : null;
}
