namespace NetworkBackend.Waiting;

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
    public static string ForCard(WaitingTask task) => $"{ForType(task.Type)}-{task.SubjectId}";

    /// <summary>Returns the place of what a task names; null if its page begins with that.</summary>
    internal static string? ForSubject(WaitingTask task) =>
        task switch
        {
            { Mention: { } key } => ForMention(key),
            { Source: { } source } => source.Value,
            { Key: { } apiKey } => apiKey.Value,
            { Type: WaitingTypes.Answered } => ForMostImportantAnswer(task.Events),
            { Type: WaitingTypes.RingFirst, Activity: not null } => DoubtfulDays,
            _ when TaskKinds.For(task.Type).Page == TaskPage.Restore => ForType(task.Type),
            _ => FixedAnchorOf(task.Type),
        };

    private static string? FixedAnchorOf(string type) =>
        type switch
        {
            WaitingTypes.Signature => Text,
            WaitingTypes.Section => EmptySection,
            WaitingTypes.Discussion => Contribution,
            WaitingTypes.Message => Message,
            WaitingTypes.Findings => Findings,
            WaitingTypes.Signing or WaitingTypes.Finishing => Status,
            WaitingTypes.Submission or WaitingTypes.Sending => Sending,
            WaitingTypes.Application => Applicants,
            WaitingTypes.Recommendation => UnansweredRecommendation,
            WaitingTypes.LookAgain => DueRecommendation,
            WaitingTypes.HoursInSeason => Season,
            WaitingTypes.HoursUnchecked => UncheckedHours,
            WaitingTypes.PlaceUnknown or WaitingTypes.PlaceAmbiguous => Address,
            WaitingTypes.Call or WaitingTypes.Unheard => Calls,
            WaitingTypes.Untold or WaitingTypes.Duplicate => FollowUps,
            WaitingTypes.NeedsChanged => ChangedNeeds,
            WaitingTypes.Invitation => Invitation,
            WaitingTypes.Reshaped => Changes,
            WaitingTypes.ReportFindings => Report,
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
