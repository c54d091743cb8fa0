using NetworkBackend.Restores;

namespace NetworkBackend.StaffTasks;

/// <summary>Declares every kind of task.</summary>
public static class TaskKinds
{
    /// <summary>All kinds. The API's cursors contain a row's index, so a new row goes at the end.</summary>
    public static ImmutableArray<TaskKind> All { get; } =
    [
        new(RestoreTaskTypes.Check, TaskGroup.Work, TaskPage.Restore, ClearedBy.Person, MailedTo.Staff),
        new(RestoreTaskTypes.Contacts, TaskGroup.Work, TaskPage.Restore, ClearedBy.Person, MailedTo.Staff),
        new(RestoreTaskTypes.Texts, TaskGroup.Work, TaskPage.Restore, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.Submission, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Findings, TaskGroup.Work, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.Signature, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.Signing, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Discussion, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Section, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.Replaced, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Hearing, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Consent, TaskGroup.Invitation, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.Changed, TaskGroup.Invitation, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.Invitation, TaskGroup.Invitation, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.HeldItem, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Draft, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Failing, TaskGroup.Work, TaskPage.Sources, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Silent, TaskGroup.Work, TaskPage.Sources, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Stopped, TaskGroup.Work, TaskPage.Sources, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.HoursInSeason, TaskGroup.Work, TaskPage.Hours, ClearedBy.Anyone, MailedTo.StaffAsReminder),
        new(TaskTypes.HoursUnchecked, TaskGroup.Work, TaskPage.Hours, ClearedBy.Anyone, MailedTo.StaffAsReminder),
        new(TaskTypes.Answered, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Corrected, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Nobody),
        new(TaskTypes.OfferingUnchecked, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.StaffAsReminder),
        new(TaskTypes.Call, TaskGroup.Urgent, TaskPage.Participants, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Unheard, TaskGroup.Urgent, TaskPage.Participants, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Recommendation, TaskGroup.Work, TaskPage.Recommendations, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.LookAgain, TaskGroup.Work, TaskPage.Recommendations,
            ClearedBy.Anyone, MailedTo.StaffAsReminder),
        new(TaskTypes.Sending, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Reshaped, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.PlaceUnknown, TaskGroup.Work, TaskPage.CentreProfile, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.PlaceAmbiguous, TaskGroup.Work, TaskPage.CentreProfile, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.HoursContact, TaskGroup.Work, TaskPage.Hours, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Membership, TaskGroup.Invitation, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.Application, TaskGroup.Invitation, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.NetworkRemoved, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Parties, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.Untold, TaskGroup.Urgent, TaskPage.Participants, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.Duplicate, TaskGroup.Work, TaskPage.Participants, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Unclear, TaskGroup.Work, TaskPage.UnclearItems, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.Joined, TaskGroup.Work, TaskPage.Item, ClearedBy.Person, MailedTo.Centre),
        new(TaskTypes.Resumed, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.HearingMoved, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Centre),
        new(TaskTypes.HearingCancelled, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Centre),
        new(TaskTypes.RingFirst, TaskGroup.Urgent, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.NamedPartner, TaskGroup.Invitation, TaskPage.Mentions, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.NamedHost, TaskGroup.Invitation, TaskPage.Mentions, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.Reading, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.Finishing, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.HouseNotNeeded, TaskGroup.Notice, TaskPage.Mentions, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.Sent, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.GivenUp, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Centre),
        new(TaskTypes.Decided, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.ResponseAnswered, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.Withdrawal, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.Erasure, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.OrganiserRemoved, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Centre),
        new(TaskTypes.Message, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.CoPublisherRemoved, TaskGroup.Notice, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.ServerTrouble, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.MissingPosts, TaskGroup.Work, TaskPage.Sources, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.OnlyComments, TaskGroup.Work, TaskPage.Sources, ClearedBy.Anyone, MailedTo.Staff),
        new(RestoreTaskTypes.ErasedWords, TaskGroup.Work, TaskPage.Restore, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.ReplaceKey, TaskGroup.Work, TaskPage.Keys, ClearedBy.Anyone, MailedTo.Centre),
        new(TaskTypes.OriginalChanged, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.SimilarUpdates, TaskGroup.Work, TaskPage.SimilarUpdates, ClearedBy.Anyone, MailedTo.Staff),
        new(TaskTypes.NeedsChanged, TaskGroup.Work, TaskPage.Participants, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.ReportFindings, TaskGroup.Work, TaskPage.Item, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.CalendarReview, TaskGroup.Work, TaskPage.Calendar, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.CalendarFailing, TaskGroup.Work, TaskPage.Calendar, ClearedBy.Person, MailedTo.Staff),
        new(TaskTypes.StatementErased, TaskGroup.Notice, TaskPage.Item, ClearedBy.Person, MailedTo.Centre),
        new(TaskTypes.TranslationOutdated, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff),
    ];

    private static readonly ImmutableDictionary<string, TaskKind> byType = All.ToImmutableDictionary(it => it.Type);

    /// <summary>Returns the kind of one of <see cref="TaskTypes"/>. An unknown type is ordinary work.</summary>
    public static TaskKind For(string type) =>
        byType.GetValueOrDefault(type)
        ?? new TaskKind(type, TaskGroup.Work, TaskPage.Item, ClearedBy.Anyone, MailedTo.Staff);
}
