namespace NetworkBackend.StaffTasks;

/// <summary>The ids of the places on the desk's pages at which tasks open. E-mails contain them.</summary>
public static class TaskAnchors
{
    /// <summary>The text that a party is asked to sign.</summary>
    public const string Text = "teksten";

    /// <summary>The first empty section that the organisation can write.</summary>
    public const string EmptySection = "tom-del";

    /// <summary>The first suggestion or comment that waits for an answer.</summary>
    public const string Contribution = "innspill";

    /// <summary>The lead's message to all parties.</summary>
    public const string Message = "melding";

    /// <summary>The possible personal data in a joint text.</summary>
    public const string Findings = "funn";

    /// <summary>A joint text's step, and who has answered.</summary>
    public const string Status = "neste";

    /// <summary>The form that finishes or sends a joint text.</summary>
    public const string Sending = "innsending";

    /// <summary>The organisations that have applied to a network.</summary>
    public const string Applicants = "sokere";

    /// <summary>The first recommendation that the organisation has not answered.</summary>
    public const string UnansweredRecommendation = "ubesvart";

    /// <summary>The first recommendation at which the organisation should look again.</summary>
    public const string DueRecommendation = "oppfolging";

    /// <summary>The question about a season's opening hours.</summary>
    public const string Season = "sesong";

    /// <summary>The question whether the opening hours are still right.</summary>
    public const string UncheckedHours = "stemmer";

    /// <summary>A centre's telephone number and address.</summary>
    public const string Address = "besoksadresse";

    /// <summary>The participants whose note or answers have changed.</summary>
    public const string ChangedNeeds = "nye-opplysninger";

    /// <summary>The participants whom staff should call.</summary>
    public const string Calls = "ring";

    /// <summary>The participants who have not heard of a change, or seem to have signed up twice.</summary>
    public const string FollowUps = "kontakt";

    /// <summary>An activity's facts, followed by the answer to its invitation.</summary>
    public const string Invitation = "invitasjon";

    /// <summary>The form that publishes an activity's report.</summary>
    public const string Report = "rapporten";

    /// <summary>What the other organisers of an activity have changed or answered.</summary>
    public const string Changes = "endret";

    /// <summary>The days of an activity for which the site asks visitors to call first.</summary>
    public const string DoubtfulDays = "ring-forst";

    /// <summary>An organisation's answer about an update.</summary>
    public static string ForAnswer(OrganisationId organisation) => $"svar-{organisation}";

    /// <summary>An item that names the organisation, by the key of its mention.</summary>
    public static string ForMention(string key) => $"nevnt-{key}";

    /// <summary>The part of a page for one type of task.</summary>
    public static string ForType(string type) => type.Replace('.', '-');

    /// <summary>A task's card in the list of tasks.</summary>
    public static string ForCard(StaffTask task) => $"{ForType(task.Type)}-{task.SubjectId}";

    /// <summary>Returns the place of what a task names; null if its page begins with that.</summary>
    internal static string? ForSubject(StaffTask task) =>
        task switch
        {
            { Mention: { } key } => ForMention(key),
            { Source: { } source } => source.Value,
            { Key: { } apiKey } => apiKey.Value,
            { Type: TaskTypes.Answered } => ForMostImportantAnswer(task.Events),
            { Type: TaskTypes.RingFirst, Activity: not null } => DoubtfulDays,
            _ when TaskKinds.For(task.Type).Page == TaskPage.Restore => ForType(task.Type),
            _ => FixedAnchorOf(task.Type),
        };

    private static string? FixedAnchorOf(string type) =>
        type switch
        {
            TaskTypes.Signature => Text,
            TaskTypes.Section => EmptySection,
            TaskTypes.Discussion => Contribution,
            TaskTypes.Message => Message,
            TaskTypes.Findings => Findings,
            TaskTypes.Signing or TaskTypes.Finishing => Status,
            TaskTypes.Submission or TaskTypes.Sending => Sending,
            TaskTypes.Application => Applicants,
            TaskTypes.Recommendation => UnansweredRecommendation,
            TaskTypes.LookAgain => DueRecommendation,
            TaskTypes.HoursInSeason => Season,
            TaskTypes.HoursUnchecked => UncheckedHours,
            TaskTypes.PlaceUnknown or TaskTypes.PlaceAmbiguous => Address,
            TaskTypes.Call or TaskTypes.Unheard => Calls,
            TaskTypes.Untold or TaskTypes.Duplicate => FollowUps,
            TaskTypes.NeedsChanged => ChangedNeeds,
            TaskTypes.Invitation => Invitation,
            TaskTypes.Reshaped => Changes,
            TaskTypes.ReportFindings => Report,
            _ => null,
        };

    private static string? ForMostImportantAnswer(ImmutableArray<TaskEvent> answers)
    {
        var answer = answers.MinBy(it =>
            it.Kind switch
            {
                TaskEventKind.Objected => 0,
                TaskEventKind.Declined => 1,
                TaskEventKind.Commented => 2,
                _ => 3,
            }
        );
        return answer?.From is { } sender ? ForAnswer(sender) : null;
    }
}
