namespace NetworkBackend.Networks;

/// <summary>The refusals for memberships. Their codes are public and never change.</summary>
internal static class MembershipRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "membership.not_found",
        "The organisation was never a member of the network. `/v1/networks/{id}/members` lists current members, invitations and applications.");
    public static Refusal NoSuchOrganisation { get; } = new(
        RefusalKind.Invalid, "membership.no_organisation", "No centre or member has this id. `/v1/centres` and `/v1/members` list them.");
    public static Refusal NotForTheNetwork { get; } = new(
        RefusalKind.Forbidden, "membership.not_coordinator", "Only operators and leaders of the network's coordinators can do this. Ask one of them.");
    public static Refusal NotForTheMember { get; } = new(
        RefusalKind.Forbidden, "membership.not_leader", "Only the organisation's leaders can do this. Use a key with the role leader for that organisation.");
    public static Refusal UnknownRole { get; } = new(
        RefusalKind.Invalid, "membership.unknown_role", "Use one of the roles coordinator, member, observer and supporter.");
    public static Refusal Closed { get; } = new(
        RefusalKind.Conflict, "network.closed", "The network's last day has passed, so it is read-only. An operator can extend it.");
    public static Refusal IsMember { get; } = new(RefusalKind.Conflict, "membership.is_member", "The organisation is a member of the network already.");
    public static Refusal HasApplied { get; } = new(
        RefusalKind.Conflict, "membership.has_applied", "The organisation has applied already. Accept its application instead.");
    public static Refusal IsInvited { get; } = new(
        RefusalKind.Conflict, "membership.is_invited", "The organisation is invited already. Accept the invitation instead.");
    public static Refusal HasStaff { get; } = new(
        RefusalKind.Conflict, "membership.has_staff", "The organisation has an editor or leader, so it answers for itself. Ask it to accept the invitation.");
    public static Refusal HasDeclined { get; } = new(
        RefusalKind.Conflict, "membership.has_declined", "The organisation has said no, so its yes cannot be recorded. Its leader can accept a new invitation.");
    public static Refusal SinceNotAllowed { get; } = new(
        RefusalKind.Forbidden, "membership.since_not_allowed", "Only operators can backdate memberships. Leave `since` out.");
    public static Refusal SinceInTheFuture { get; } = new(
        RefusalKind.Invalid, "membership.since_in_the_future", "A membership cannot begin in the future. Give an earlier day, or leave `since` out.");
    public static Refusal ListedTwice { get; } = new(
        RefusalKind.Invalid, "membership.listed_twice",
        "The list names an organisation more than once; `errors` says where. Name each organisation once, with one role.");
    public static Refusal SinceOverlaps { get; } = new(
        RefusalKind.Invalid, "membership.since_overlaps",
        "The membership would overlap an earlier one, which ended later. Give the day on which the organisation rejoined in `since`.");
    public static Refusal NothingToAccept { get; } = new(
        RefusalKind.Conflict, "membership.nothing_to_accept",
        "The organisation has no open invitation or application. Invite it, or apply for membership, first.");
}
