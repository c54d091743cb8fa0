namespace NetworkBackend.Activities;

/// <summary>The refusals for activities that members own. Their codes are public and never change.</summary>
internal static class MemberActivityRefusals
{
    public static Refusal NoNetwork { get; } = new(
        RefusalKind.Forbidden, "activity.needs_network",
        "A member's activity needs an open `network` that the member coordinates, or belongs to with `membersPublish`.");

    public static Refusal HasOffering { get; } = new(
        RefusalKind.Invalid, "activity.offering_of_member", "A member's activity belongs to no offering. Leave `offering` out.");

    public static Refusal HouseNotAccepted { get; } = new(
        RefusalKind.Conflict, "activity.house_not_accepted",
        "A member's activity is in a centre's house only if that centre co-organises it. Invite the centre, and wait until it accepts.");
}
