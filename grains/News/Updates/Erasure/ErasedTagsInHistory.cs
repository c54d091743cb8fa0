using System.Text.Json.Nodes;
using NetworkBackend.Audit;
using NetworkBackend.Shared.Audit;

namespace NetworkBackend.Updates;

/// <summary>Takes erased tags out of the audit log, also those that an earlier release put into an event.</summary>
internal sealed class ErasedTagsInHistory(IReadModel readModel) : IErasableDetails
{
    private const string Resource = "update/";

    private const string EventsOfRedactedUpdates = """
        SELECT j.stream AS stream, j.position AS position, j.type AS type, j.payload AS payload FROM journal j
        WHERE EXISTS (SELECT 1 FROM journal r WHERE r.stream = j.stream AND r.type = 'update.redacted') AND j.stream IN
        """;

    public async Task<ImmutableArray<AuditEntry>> AddDetailsTo(
        ImmutableArray<AuditEntry> events,
        CancellationToken cancellation
    )
    {
        string[] streams =
        [
            .. events.Where(HasTags).Select(it => $"update/u:{it.Stream[Resource.Length..]}").Distinct(),
        ];
        if (streams.Length == 0)
        {
            return events;
        }

        var rows = await readModel.Query(Statements.WithInList(EventsOfRedactedUpdates, streams), Read, cancellation);
        var hidden = rows.GroupBy(it => it.Stream).SelectMany(FindPositionsWithHiddenTags).ToHashSet();
        return [.. events.Select(it => hidden.Contains(it.Position) && HasTags(it) ? WithoutTags(it) : it)];
    }

    private static bool HasTags(AuditEntry entry) =>
        entry.Stream.StartsWith(Resource, StringComparison.Ordinal)
        && entry.Data.Contains("\"tags\":[\"", StringComparison.Ordinal);

    private static UpdateEventRow Read(IRow row) =>
        new(
            row.Text("stream"),
            row.Long("position"),
            EventJson<UpdateEvent>.Read(row.Text("type"), row.Text("payload"))
        );

    private static IEnumerable<long> FindPositionsWithHiddenTags(IEnumerable<UpdateEventRow> stream)
    {
        var update = Update.None;
        List<(long Position, int Writing)> writings = [];
        foreach (var row in stream.OrderBy(it => it.Position))
        {
            update = update.With(row.Change);
            writings.Add((row.Position, update.WriteCount));
        }

        return writings.Where(it => update.HidesTagsOf(it.Writing)).Select(it => it.Position);
    }

    private static AuditEntry WithoutTags(AuditEntry entry)
    {
        var change = JsonNode.Parse(entry.Data)!;
        change["said"]!["tags"] = new JsonArray();
        return entry with { Data = change.ToJsonString(JournalJson.Options) };
    }

    private sealed record UpdateEventRow(string Stream, long Position, UpdateEvent Change);
}
