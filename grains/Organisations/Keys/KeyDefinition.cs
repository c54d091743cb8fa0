using NetworkBackend.Persons;

namespace NetworkBackend.Keys;

internal sealed class KeyDefinition : IAggregateDefinition<ApiKey, KeyEvent>
{
    public string GrainTypeName => "key";

    public char KeyPrefix => 'k';

    public ApiKey InitialState => ApiKey.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["key_row"];

    public int SnapshotFormatVersion => 7;

    public ApiKey With(ApiKey state, KeyEvent change) => state.With(change);

    public string AuditSentence(string id, KeyEvent change) =>
        change switch
        {
            KeyIssued issued =>
                $"issued the key {id}, which acts{(issued.Request.Organisation is { } organisation ? $" for {organisation}" : "")} as {RoleName.Of(issued.Request.Role)}{(issued.Request.Person is { } person ? $" for the person {person}" : "")}",
            KeyRotated rotated => $"replaced the key {id} by {rotated.Successor}",
            KeyRevoked => $"revoked the key {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>Without the hash, and without the label that events of earlier releases have.</summary>
    public KeyEvent WithoutSensitiveFields(KeyEvent change)
    {
        if (change is not KeyIssued issued)
        {
            return change;
        }

        return issued with
        {
            Request = issued.Request with { Label = "" },
            Hash = null!,
            Passkey = null,
        };
    }

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<ApiKey, KeyEvent> applied) =>
        applied.After.Request?.Organisation is { } organisation ? [organisation] : [];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<ApiKey, KeyEvent> applied) =>
        [
            Statement.Of(
                $"""
                INSERT INTO key_row (id, organisation, person, request, issued, revoked, successor, retires)
                VALUES ({applied.Id}, {applied.After.Request!.Organisation?.Value}, {applied.After.Request.Person?.Value},
                  {JournalJson.Write(applied.After.Request)}, {applied.After.Issued}, {applied.After.Revoked},
                  {applied.After.Successor?.Value}, {applied.After.Retires})
                ON CONFLICT (id) DO UPDATE SET revoked = excluded.revoked, successor = excluded.successor, retires = excluded.retires
                """
            ),
        ];
}
