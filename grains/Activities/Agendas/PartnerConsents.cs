using System.Text.Json.Serialization;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Agendas;

/// <summary>An organisation that an item names without having invited it.</summary>
internal readonly record struct NamedOrganisation(OrganisationId Id, bool IsHost);

/// <summary>What a host is notified of after it was first named. Stored in events.</summary>
internal enum HostChange
{
    /// <summary>Days have moved, are cancelled, or take place during a closing.</summary>
    Days,

    /// <summary>The item has ended, or is somewhere else now.</summary>
    Left,
}

/// <summary>
/// Whether the partners and hosts of an activity or an offering have accepted or declined being named. Pure.
/// </summary>
/// <param name="Unanswered">Those that were notified, and have not answered.</param>
/// <param name="Declined">Those that have said no. That lasts until they agree, whatever the owner edits.</param>
internal sealed record PartnerConsents(
    ImmutableArray<OrganisationId> Unanswered,
    ImmutableArray<OrganisationId> Declined
)
{
    public const string Table = "mention";
    public const string HostRole = "host";
    public const string FormerHostRole = "former-host";

    /// <summary>The step with which a restore repeats a decline.</summary>
    public const string Step = "mention-declined";

    public static PartnerConsents None { get; } = new(Unanswered: [], Declined: []);

    /// <summary>The former hosts that have not yet read that the item has left.</summary>
    public ImmutableArray<OrganisationId> FormerHosts { get; init; } = [];

    /// <summary>The host that was last notified of a change.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public OrganisationId? LastTold { get; init; }

    /// <summary>
    /// How often hosts were notified of a change. It keeps an acceptance from covering days that nobody saw.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Changes { get; init; }

    public static IEnumerable<Removal> RemovalsBetween(PartnerConsents before, PartnerConsents after) =>
        Removal.ForListChange(Step, after.Declined, before.Declined);

    /// <summary>The organisations that have to be notified of a change.</summary>
    public ImmutableArray<OrganisationId> OrganisationsToNotify(
        IEnumerable<NamedOrganisation> before,
        IEnumerable<NamedOrganisation> after
    ) => [.. after.Except(before).Select(it => it.Id).Except(Declined)];

    /// <summary>
    /// What a host has to be notified of; null for nothing. After it has declined, it is asked only about new days.
    /// </summary>
    /// <param name="host">The centre whose premises were named before the change.</param>
    /// <param name="before">The days before the change.</param>
    /// <param name="after">The days after it.</param>
    /// <param name="hasLeft">True if that centre's premises are no longer named.</param>
    /// <param name="isGivenUp">True if the item was on hold, so had no days to lose, and will not come back.</param>
    public HostChange? HostChangeToNotify(
        OrganisationId host,
        ImmutableArray<HostedDay> before,
        ImmutableArray<HostedDay> after,
        bool hasLeft,
        bool isGivenUp
    )
    {
        if (!hasLeft && HostedDays.NeedsAdditionalDays(before, after))
        {
            return HostChange.Days;
        }

        var hasLostDays = isGivenUp || HostedDays.NeedsAdditionalDays(hasLeft ? [] : after, before);
        if (!hasLostDays || Declined.Contains(host))
        {
            return null;
        }

        return hasLeft ? HostChange.Left : HostChange.Days;
    }

    /// <summary>Opens their tasks. An earlier answer applies until they give another.</summary>
    public PartnerConsents WithNotified(ImmutableArray<OrganisationId> namedIds, HostChange? change = null)
    {
        var notifiedMentions = this with
        {
            Unanswered = [.. Unanswered.Union(namedIds)],
            FormerHosts = FormerHosts.RemoveRange(namedIds),
        };
        return change switch
        {
            HostChange.Days => notifiedMentions with { LastTold = namedIds[0], Changes = Changes + 1 },
            HostChange.Left => notifiedMentions with
            {
                FormerHosts = notifiedMentions.FormerHosts.AddRange(namedIds),
                Changes = Changes + 1,
            },
            _ => notifiedMentions,
        };
    }

    public bool IsNamedOrFormerHost(OrganisationId organisation, IEnumerable<NamedOrganisation> namedOrganisations) =>
        FormerHosts.Contains(organisation) || namedOrganisations.Any(it => it.Id == organisation);

    public bool HasGivenSameAnswer(OrganisationId organisation, bool agrees) =>
        StateOf(organisation) == (agrees ? MentionState.Standing : MentionState.Declined);

    /// <summary>False for a first acceptance, of which readers see nothing.</summary>
    public bool IsVisiblyChangedBy(OrganisationId organisation, bool agrees) =>
        agrees == Declined.Contains(organisation);

    public PartnerConsents WithAnswer(OrganisationId organisation, bool agrees) =>
        this with
        {
            Unanswered = Unanswered.Remove(organisation),
            Declined = agrees ? Declined.Remove(organisation) : [.. Declined.Union([organisation])],
            FormerHosts = FormerHosts.Remove(organisation),
        };

    /// <summary>Replaces the rows of an item. Of an organisation's roles, the first counts.</summary>
    public IEnumerable<Statement> ReplaceRowsStatements(
        string item,
        OrganisationId owner,
        IEnumerable<NamedOrganisation> namedOrganisations
    )
    {
        yield return Statement.Of($"DELETE FROM mention WHERE item = {item}");
        var roles = FormerHosts
            .Select(it => (Id: it, Role: FormerHostRole))
            .Concat(namedOrganisations.Select(it => (it.Id, Role: it.IsHost ? HostRole : "partner")));
        foreach (var (id, role) in roles.DistinctBy(it => it.Id))
        {
            long changes = role == FormerHostRole || (role == HostRole && id == LastTold) ? Changes : 0;

            // A new question about using a centre's premises ends when the premises are no longer named.
            var state = role != HostRole && Declined.Contains(id) ? MentionState.Declined : StateOf(id);
            yield return Statement.Of(
                $"""
                INSERT INTO mention (item, organisation, owner, role, state, changes)
                VALUES ({item}, {id.Value}, {owner.Value}, {role}, {state.LowerCaseName()}, {changes})
                """
            );
        }
    }

    private MentionState StateOf(OrganisationId organisation)
    {
        if (Unanswered.Contains(organisation))
        {
            return MentionState.Unanswered;
        }

        return Declined.Contains(organisation) ? MentionState.Declined : MentionState.Standing;
    }
}
