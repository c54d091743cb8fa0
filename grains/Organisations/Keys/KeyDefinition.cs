using System.Collections.Immutable;
using NetworkBackend.Members;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Keys;

internal sealed class KeyDefinition : IAggregateDefinition<ApiKey, KeyEvent>
{
    public string Name => "key";

    public char Prefix => 'k';

    public ApiKey Empty => ApiKey.None;

    public ImmutableArray<string> Tables { get; } = ["key_row"];

    public int SnapshotForm => 4;

    public ApiKey With(ApiKey state, KeyEvent change) => state.With(change);

    public string Act(string id, KeyEvent change) =>
        change switch
        {
            KeyIssued it =>
                $"issued the key {id}, which acts{(it.Request.Organisation is { } organisation ? $" for {organisation}" : "")} as {RoleName.Of(it.Request.Role)}{(it.Request.Person is { } person ? $" for the person {person}" : "")}",
            KeyRotated it => $"replaced the key {id} by {it.Successor}",
            KeyRevoked => $"revoked the key {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>Without the hash, and without the label that events of earlier releases have.</summary>
    public KeyEvent Shown(KeyEvent change) =>
        change is KeyIssued it
            ? it with
            {
                Request = it.Request with { Label = "" },
                Hash = null!,
                Passkey = null,
            }
            : change;

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<ApiKey, KeyEvent> it) =>
        it.After.Request?.Organisation is { } organisation ? [organisation] : [];

    public ImmutableArray<Statement> Rows(AppliedEvent<ApiKey, KeyEvent> it) =>
        [
            Statement.Of(
                $"""
                INSERT INTO key_row (id, organisation, person, request, issued, revoked, successor, retires)
                VALUES ({it.Id}, {it.After.Request!.Organisation?.Value}, {it.After.Request.Person?.Value}, {JournalJson.Write(
                    it.After.Request
                )}, {it.After.Issued}, {it.After.Revoked},
                  {it.After.Successor?.Value}, {it.After.Retires})
                ON CONFLICT (id) DO UPDATE SET revoked = excluded.revoked, successor = excluded.successor, retires = excluded.retires
                """
            ),
        ];
}
