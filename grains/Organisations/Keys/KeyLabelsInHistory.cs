using System.Text.Json.Nodes;
using NetworkBackend.Audit;
using NetworkBackend.Shared.Audit;

namespace NetworkBackend.Keys;

/// <summary>Shows the labels of new keys in the audit log, until they are erased.</summary>
internal sealed class KeyLabelsInHistory(IReadModel readModel) : IErasableDetails
{
    private const string Issued = "key.issued";

    public async Task<ImmutableArray<AuditEntry>> AddDetailsTo(
        ImmutableArray<AuditEntry> events,
        CancellationToken cancellation
    )
    {
        var keys = events.Where(it => it.Type == Issued).Select(KeyIdOf).ToArray();
        if (keys.Length == 0)
        {
            return events;
        }

        var rows = await readModel.Query(
            Statements.WithInList("SELECT id, label FROM key_label WHERE id IN", keys),
            row => (Id: row.Text("id"), Label: row.Text("label")),
            cancellation
        );
        var labels = rows.ToDictionary(it => it.Id, it => it.Label, StringComparer.Ordinal);
        return [.. events.Select(Labelled)];

        AuditEntry Labelled(AuditEntry entry)
        {
            if (entry.Type == Issued && labels.TryGetValue(KeyIdOf(entry), out var label))
            {
                return entry with { Data = WithLabel(entry.Data, label) };
            }

            return entry;
        }
    }

    private static string KeyIdOf(AuditEntry issued) => issued.Stream.Split('/')[1];

    private static string WithLabel(string data, string label)
    {
        var change = JsonNode.Parse(data)!;
        change["request"]!["label"] = label;
        return change.ToJsonString(JournalJson.Options);
    }
}
