namespace NetworkBackend.Requests;

/// <summary>The refusals for these requests. Their codes are public and never change.</summary>
internal static class RequestRefusals
{
    public static Refusal NotALeader { get; } = new(
        RefusalKind.Forbidden, "request.not_leader",
        "Leaders can search the participants and colleagues of their own organisation, and operators everybody. Sign in with one of these roles.");

    public static Refusal NoFullName { get; } = new(
        RefusalKind.Invalid, "request.no_full_name", "Give the first name and the surname.");

    public static Refusal LastLeader { get; } = new(
        RefusalKind.Conflict, "request.last_leader", "This is the organisation's only leader. Give somebody else that role first.");
}
