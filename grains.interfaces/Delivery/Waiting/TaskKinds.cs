using NetworkBackend.Restores;

namespace NetworkBackend.Waiting;

/// <summary>Declares every kind of task.</summary>
public static class TaskKinds
{
    /// <summary>All kinds. The API's cursors contain a row's index, so a new row goes at the end.</summary>
    public static ImmutableArray<TaskKind> All { get; } =
    [
        new(RestoreTaskTypes.Check, TaskGroup.Work, TaskPage.Restore, ClearedBy.Person, MailedTo.Staff),
        new(RestoreTaskTypes.Contacts, TaskGroup.Work, TaskPage.Restore, ClearedBy.Person, MailedTo.Staff),
        new(RestoreTaskTypes.Texts, TaskGroup.Work, TaskPage.Restore, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.Submission, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Findings, TaskGroup.Work, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.Signature, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.Signing, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Discussion, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Section, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.Replaced, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Hearing, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Consent, TaskGroup.Invitation, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.Changed, TaskGroup.Invitation, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.Invitation, TaskGroup.Invitation, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.HeldItem, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Draft, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Failing, TaskGroup.Work, TaskPage.Sources, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Silent, TaskGroup.Work, TaskPage.Sources, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Stopped, TaskGroup.Work, TaskPage.Sources, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.HoursInSeason, TaskGroup.Work, TaskPage.Hours, ClearedBy.Anyone, MailedTo.StaffAsReminder),
        new(WaitingTypes.HoursUnchecked, TaskGroup.Work, TaskPage.Hours, ClearedBy.Anyone, MailedTo.StaffAsReminder),
        new(WaitingTypes.Answered, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Corrected, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Nobody),
        new(WaitingTypes.OfferingUnchecked, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.StaffAsReminder),
        new(WaitingTypes.Call, TaskGroup.Urgent, TaskPage.Participants, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Unheard, TaskGroup.Urgent, TaskPage.Participants, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Recommendation, TaskGroup.Work, TaskPage.Recommendations, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.LookAgain, TaskGroup.Work, TaskPage.Recommendations,
            ClearedBy.Anyone, MailedTo.StaffAsReminder),
        new(WaitingTypes.Sending, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Reshaped, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.PlaceUnknown, TaskGroup.Work, TaskPage.CentreProfile, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.PlaceAmbiguous, TaskGroup.Work, TaskPage.CentreProfile, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.HoursContact, TaskGroup.Work, TaskPage.Hours, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Membership, TaskGroup.Invitation, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.Application, TaskGroup.Invitation, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.NetworkRemoved, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Parties, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.Untold, TaskGroup.Urgent, TaskPage.Participants, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.Duplicate, TaskGroup.Work, TaskPage.Participants, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Unclear, TaskGroup.Work, TaskPage.UnclearItems, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.Joined, TaskGroup.Work, TaskPage.Item, ClearedBy.Person, MailedTo.Centre),
        new(WaitingTypes.Resumed, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.HearingMoved, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Centre),
        new(WaitingTypes.HearingCancelled, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Centre),
        new(WaitingTypes.RingFirst, TaskGroup.Urgent, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.NamedPartner, TaskGroup.Invitation, TaskPage.Mentions, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.NamedHost, TaskGroup.Invitation, TaskPage.Mentions, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.Reading, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.Finishing, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.HouseNotNeeded, TaskGroup.Notice, TaskPage.Mentions, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.Sent, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.GivenUp, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Centre),
        new(WaitingTypes.Decided, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.ResponseAnswered, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.Withdrawal, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.Erasure, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.OrganiserRemoved, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Centre),
        new(WaitingTypes.Message, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.CoPublisherRemoved, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.ServerTrouble, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.MissingPosts, TaskGroup.Work, TaskPage.Sources, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.OnlyComments, TaskGroup.Work, TaskPage.Sources, ClearedBy.Anyone, MailedTo.Staff),
        new(RestoreTaskTypes.ErasedWords, TaskGroup.Work, TaskPage.Restore, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.ReplaceKey, TaskGroup.Work, TaskPage.Keys, ClearedBy.Anyone, MailedTo.Centre),
        new(WaitingTypes.OriginalChanged, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.SimilarUpdates, TaskGroup.Work, TaskPage.SimilarUpdates, ClearedBy.Anyone, MailedTo.Staff),
        new(WaitingTypes.NeedsChanged, TaskGroup.Work, TaskPage.Participants, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.ReportFindings, TaskGroup.Work, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.CalendarReview, TaskGroup.Work, TaskPage.Calendar, ClearedBy.Person, MailedTo.Staff),
        new(WaitingTypes.CalendarFailing, TaskGroup.Work, TaskPage.Calendar, ClearedBy.Person, MailedTo.Staff),
    ];

    private static readonly ImmutableDictionary<string, TaskKind> byType = All.ToImmutableDictionary(it => it.Type);

    /// <summary>Returns the kind of one of <see cref="WaitingTypes"/>. An unknown type is ordinary work.</summary>
    public static TaskKind For(string type) =>
        byType.GetValueOrDefault(type)
        ?? new TaskKind(type, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff);
}
