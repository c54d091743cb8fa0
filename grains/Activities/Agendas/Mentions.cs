using System.Collections.Immutable;
using NetworkBackend.Members;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Agendas;

/// <summary>An organisation that an item names without having invited it.</summary>
internal readonly record struct NamedOrganisation(OrganisationId Id, bool IsHost);

/// <summary>What the partners and hosts of an activity or an offering have said to being named. Pure.</summary>
/// <param name="Unanswered">Those that were told, and have not answered.</param>
/// <param name="Declined">Those that have said no. That lasts until they agree, whatever the owner edits.</param>
internal sealed record Mentions(ImmutableArray<OrganisationId> Unanswered, ImmutableArray<OrganisationId> Declined)
{
    public const string Table = "mention";
    public const string HostRole = "host";

    /// <summary>The step with which a restore repeats a no.</summary>
    public const string Step = "mention-declined";

    public static Mentions None { get; } = new([], []);

    public static IEnumerable<Removal> Steps(Mentions before, Mentions after) =>
        Removal.OfList(Step, after.Declined, before.Declined);

    /// <summary>Who has to hear of a change.</summary>
    public ImmutableArray<OrganisationId> ToTell(
        IEnumerable<NamedOrganisation> before, IEnumerable<NamedOrganisation> after) =>
        [.. after.Except(before).Select(it => it.Id).Except(Declined)];

    public Mentions Told(IEnumerable<OrganisationId> named) => this with { Unanswered = [.. Unanswered.Union(named)] };

    public bool HasAnswered(OrganisationId organisation, bool agrees) =>
        StateOf(organisation) == (agrees ? MentionState.Standing : MentionState.Declined);

    /// <summary>False for a first yes, of which readers see nothing.</summary>
    public bool IsChangedBy(OrganisationId organisation, bool agrees) => agrees == Declined.Contains(organisation);

    public Mentions Answer(OrganisationId organisation, bool agrees) =>
        new(Unanswered.Remove(organisation), agrees ? Declined.Remove(organisation) : [.. Declined.Union([organisation])]);

    /// <summary>Replaces the rows of an item. Of an organisation's two roles, the first counts.</summary>
    public IEnumerable<Statement> Rows(string item, OrganisationId owner, IEnumerable<NamedOrganisation> named)
    {
        yield return Statement.Of($"DELETE FROM mention WHERE item = {item}");
        foreach (var (id, isHost) in named.DistinctBy(it => it.Id))
        {
            yield return Statement.Of($"""
                INSERT INTO mention (item, organisation, owner, role, state)
                VALUES ({item}, {id.Value}, {owner.Value}, {(isHost ? HostRole : "partner")}, {StateOf(id).Word()})
                """);
        }
    }

    private MentionState StateOf(OrganisationId organisation)
    {
        if (Declined.Contains(organisation))
        {
            return MentionState.Declined;
        }

        return Unanswered.Contains(organisation) ? MentionState.Unanswered : MentionState.Standing;
    }
}
