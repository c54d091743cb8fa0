using NetworkBackend.DeclaredTexts;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Networks;

/// <summary>The erasable fields of a network's profile.</summary>
internal sealed class NetworkEdits : IEditedTexts<Network, NetworkEvent>
{
    private static readonly ImmutableArray<TextField<NetworkProfile>> erasable = NetworkProfileFields.All.Erasable();

    public Statement EmptiedFieldTaskStatement(Network state, RemovalContext context, string field) =>
        Statement.Of(
            $"""
            INSERT INTO restore_task (organisation, type, stream, detail)
            SELECT member, {RestoreTaskTypes.Texts}, {context.Stream}, {field} FROM membership_row
            WHERE network = {context.ResourceId} AND role = 'coordinator' AND state = 'active' ON CONFLICT DO NOTHING
            """
        );

    public IEnumerable<NetworkEvent> RedactionEvents(ImmutableArray<string> hashes) => [new NetworkRedacted(hashes)];

    public IEnumerable<FieldText> FieldTextsOf(
        Network state,
        ImmutableDictionary<string, StoredText> texts,
        DateOnly today
    ) => FieldText.ExtractFieldTexts(erasable, state.Profile!);

    public (NetworkEvent Change, ImmutableArray<StoredText> Texts) EmptyingEventAndTexts(
        Network state,
        ImmutableDictionary<string, StoredText> texts,
        string field,
        DateTimeOffset now
    ) => (new NetworkChanged(FieldText.WithFieldEmptied(field, erasable, state.Profile!)), []);
}
