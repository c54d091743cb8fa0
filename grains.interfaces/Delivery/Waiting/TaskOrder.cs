namespace NetworkBackend.Waiting;

/// <summary>
/// The order of tasks at the desk and in e-mails. The API keeps the order of deadlines, on which its cursors rely.
/// </summary>
public static class TaskOrder
{
    /// <summary>
    /// Calls to participants, then invitations with the newest update first, the rest as given, and notices.
    /// </summary>
    public static ImmutableArray<WaitingTask> Sort(IEnumerable<WaitingTask> tasks) =>
        [.. tasks.OrderBy(PriorityRank).ThenByDescending(it => it.UpdateTime)];

    /// <summary>True for a task that only tells of something, and needs no answer.</summary>
    public static bool IsNotice(WaitingTask task) =>
        task.Type
            is WaitingTypes.Answered
                or WaitingTypes.Corrected
                or WaitingTypes.Reshaped
                or WaitingTypes.NetworkRemoved
                or WaitingTypes.HouseNotNeeded
                or WaitingTypes.Sent
                or WaitingTypes.GivenUp
                or WaitingTypes.Decided
                or WaitingTypes.Parties
                or WaitingTypes.Resumed
                or WaitingTypes.HearingMoved
                or WaitingTypes.HearingCancelled;

    /// <summary>True if somebody else asks for the organisation's yes or no.</summary>
    public static bool IsRequest(WaitingTask task) =>
        IsInvitation(task) || task is { Type: WaitingTypes.Signature, AskedBy: not null };

    private static bool IsInvitation(WaitingTask task) =>
        task.Type
            is WaitingTypes.Consent
                or WaitingTypes.Changed
                or WaitingTypes.Invitation
                or WaitingTypes.Membership
                or WaitingTypes.Application
                or WaitingTypes.NamedHost
                or WaitingTypes.NamedPartner;

    private static int PriorityRank(WaitingTask task) =>
        task.Type switch
        {
            WaitingTypes.Call or WaitingTypes.Unheard or WaitingTypes.Untold or WaitingTypes.RingFirst => 0,
            _ when IsInvitation(task) => 1,
            _ when IsNotice(task) => 3,
            _ => 2,
        };
}
