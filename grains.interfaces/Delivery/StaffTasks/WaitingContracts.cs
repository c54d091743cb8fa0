using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Keys;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Restores;
using NetworkBackend.Sources;
using NetworkBackend.Updates;

namespace NetworkBackend.StaffTasks;

/// <summary>A task for a centre. Exactly one of the ids is set, except for its own opening hours.</summary>
/// <param name="Type">The type: one of <see cref="TaskTypes"/>.</param>
/// <param name="Title">The title of the update, consultation or activity, or the label of the source.</param>
/// <param name="Deadline">The deadline, if there is one.</param>
/// <param name="AskedBy">The organisation that requested it; null if none did.</param>
/// <param name="Version">The version of the update to answer to; null for other tasks.</param>
/// <param name="Section">The number of the section of the joint response, if the task is about one.</param>
[GenerateSerializer, Immutable, Alias("waiting-task")]
public sealed partial record StaffTask(
    string Type,
    string Title,
    DateTimeOffset? Deadline = null,
    ConsultationId? Consultation = null,
    ActivityId? Activity = null,
    SourceId? Source = null,
    UpdateId? Update = null,
    OrganisationId? AskedBy = null,
    long? Version = null,
    int? Section = null,
    OfferingId? Offering = null
)
{
    /// <summary>The title in English; null if there is none.</summary>
    [Id(0)]
    public string? EnglishTitle { get; init; }

    /// <summary>For an invitation to co-publish: when the update was published, or else created.</summary>
    [Id(11)]
    public DateTimeOffset? UpdateTime { get; init; }

    /// <summary>The network, for tasks about memberships.</summary>
    [Id(1)]
    public NetworkId? Network { get; init; }

    /// <summary>The API key, for the task to replace one.</summary>
    [Id(55)]
    public KeyId? Key { get; init; }

    /// <summary>Which network has removed the item, and why.</summary>
    [Id(2)]
    public NetworkRemoval? Removal { get; init; }

    /// <summary>The kind of the joint text, if the task is about one.</summary>
    [Id(5)]
    public JointTextKind TextKind { get; init; }

    /// <summary>
    /// The number of the latest change that the task tells of. Each further change makes it a new task.
    /// With <see cref="Parts"/>, it is their digest, and has no order.
    /// </summary>
    [Id(6)]
    public int? Change { get; init; }

    /// <summary>The key of the mention, for tasks about being named. An unlisted item has no id here.</summary>
    [Id(10)]
    public string? Mention { get; init; }

    /// <summary>True if a correction of a joint text has set the organisation's answer aside.</summary>
    [Id(12)]
    public bool IsAskedAgain { get; init; }

    /// <summary>What other organisations have done that the task tells of, oldest first.</summary>
    [Id(13)]
    public ImmutableArray<TaskEvent> Events { get; init; } = [];

    /// <summary>Why the organisation has the task.</summary>
    [Id(14)]
    public TaskOrigin Origin { get; init; }

    /// <summary>How often the lead of a joint text has moved its reply date earlier. Each time is e-mailed.</summary>
    [Id(20)]
    public int TimesMovedEarlier { get; init; }

    /// <summary>Opaque keys of the calls, reminders or changes in the task. Each is e-mailed once.</summary>
    [Id(25)]
    public ImmutableArray<string> Parts { get; init; } = [];

    /// <summary>How often the organisation has answered the request to sign before.</summary>
    [Id(26)]
    public int TimesAnswered { get; init; }

    /// <summary>True while a finished joint text takes no answer. The task applies again if it is reopened.</summary>
    [Id(27)]
    public bool IsPaused { get; init; }

    /// <summary>True if a message from the lead of a joint text goes with its request.</summary>
    [Id(35)]
    public bool HasMessage { get; init; }

    /// <summary>True if it only says that threads were resolved, and brings no decision or comment.</summary>
    [Id(36)]
    public bool IsEndOfThread { get; init; }

    /// <summary>True if one of its events is of this kind.</summary>
    public bool TellsOf(TaskEventKind kind) => Events.Any(it => it.Kind == kind);

    /// <summary>Returns the organisations that the task comes from, the latest first.</summary>
    public ImmutableArray<OrganisationId> Senders()
    {
        // The heading of several answers tells of the no, which must not seem to come from those who said yes.
        var refusals = Events.RemoveAll(it => it.Kind is not (TaskEventKind.Declined or TaskEventKind.Objected));
        var isAnswer = Type is TaskTypes.Answered or TaskTypes.ResponseAnswered;
        var events = isAnswer && !refusals.IsEmpty ? refusals : Events;
        var senders = events.IsEmpty ? [AskedBy] : events.Reverse().Select(it => it.From);
        return [.. senders.OfType<OrganisationId>().Distinct()];
    }

    /// <summary>A deadline that somebody has set is still worth knowing when it has passed. These are not.</summary>
    public bool IsDueAtOnce(DateTimeOffset now) =>
        Deadline <= now.AddMinutes(1)
        && (Activity is not null || Type is TaskTypes.RingFirst or TaskTypes.HoursInSeason);

    /// <summary>Returns the title for readers of a language.</summary>
    public string TitleIn(string language) => language == "en" ? EnglishTitle ?? Title : Title;

    /// <summary>A unique name, which stays the same when title or deadline change.</summary>
    public string Name => Change is null ? $"{Type} {SubjectId}" : $"{Type} {SubjectId} {Change}";

    internal string? SubjectId =>
        Consultation?.Value
        ?? Activity?.Value
        ?? Source?.Value
        ?? Update?.Value
        ?? Offering?.Value
        ?? Network?.Value
        ?? Key?.Value
        ?? Mention;

    /// <summary>Returns the path of its page at the desk.</summary>
    public string AddressFor(OrganisationId organisation) => $"/desk/{organisation}/{PathWithinDesk()}";

    /// <summary>Returns that path with the anchor of what the task names, unless the page begins with that.</summary>
    public string LinkFor(OrganisationId organisation) =>
        TaskAnchors.ForSubject(this) is { } anchor ? $"{AddressFor(organisation)}#{anchor}" : AddressFor(organisation);

    /// <summary>Returns the link for somebody who does not have the list of tasks before them.</summary>
    public string MailedLinkFor(OrganisationId organisation)
    {
        var isExplainedByCard =
            Type is TaskTypes.NetworkRemoved or TaskTypes.OrganiserRemoved or TaskTypes.ServerTrouble;
        return isExplainedByCard ? $"/desk/{organisation}#{TaskAnchors.ForCard(this)}" : LinkFor(organisation);
    }

    /// <summary>The sort key and page cursor: tasks are listed in ordinal order of it.</summary>
    public string Place =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(Deadline ?? DateTimeOffset.MaxValue).UtcDateTime:yyyyMMddHHmmss} {TaskTypes.All.IndexOf(Type):D2} {SubjectId}"
        );

    private string PathWithinDesk() =>
        TaskKinds.For(Type).Page switch
        {
            TaskPage.Recommendations => $"{PathOfItem()}/anbefalinger",
            TaskPage.SimilarUpdates => $"{PathOfItem()}/like",
            TaskPage.Participants => $"{PathOfItem()}/folk",
            TaskPage.Mentions => "aktiviteter/andre",
            TaskPage.UnclearItems => "aktiviteter/uklart",
            TaskPage.CentreProfile => "senteret",
            TaskPage.Hours => "apningstider",
            TaskPage.Sources => "kilder",
            TaskPage.Calendar => "tilbud/kalender",
            TaskPage.Keys => "programmer",
            TaskPage.Restore => RestoreTaskTypes.Page,
            _ => PathOfItem(),
        };

    private string PathOfItem() =>
        this switch
        {
            { Network: { } network } => $"nettverk/{network}",
            { Update: { } update } => $"saker/{update}",
            { Consultation: { } consultation, Section: { } section } => string.Create(
                CultureInfo.InvariantCulture,
                $"svar/{consultation}/del/{section}"
            ),
            { Consultation: { } consultation } => $"svar/{consultation}",
            { Activity: { } activity } => $"aktiviteter/{activity}",
            { Offering: { } offering } => $"tilbud/{offering}",
            _ => "",
        };
}

/// <summary>The types of tasks. The values are public and never change.</summary>
public static class TaskTypes
{
    /// <summary>Sign a joint response, or give another verdict.</summary>
    public const string Signature = "response.signature";

    /// <summary>Read the draft of a joint text while it takes comments.</summary>
    public const string Reading = "response.reading";

    /// <summary>Finish or abandon a joint text that does not end automatically, and still lacks some answers.</summary>
    public const string Finishing = "response.finishing";

    /// <summary>Write an empty section of a joint response.</summary>
    public const string Section = "response.section";

    /// <summary>
    /// Look at a section of a joint response, where another organisation chose its own text instead of the centre's.
    /// </summary>
    public const string Replaced = "response.text_replaced";

    /// <summary>See who has joined or left a joint text, or leads it now.</summary>
    public const string Parties = "response.parties_changed";

    /// <summary>Read a joint text to which the organisation was added.</summary>
    public const string Joined = "response.joined";

    /// <summary>Note that the work on an abandoned joint text goes on.</summary>
    public const string Resumed = "response.resumed";

    /// <summary>Note that a joint text was sent, or that an op-ed is printed.</summary>
    public const string Sent = "response.sent";

    /// <summary>Note that a joint text was given up.</summary>
    public const string GivenUp = "response.given_up";

    /// <summary>See the new time of an oral hearing.</summary>
    public const string HearingMoved = "response.hearing_moved";

    /// <summary>Note that the issuer has cancelled a hearing.</summary>
    public const string HearingCancelled = "response.hearing_cancelled";

    /// <summary>Respond to amendments or comments by others on a joint response.</summary>
    public const string Discussion = "response.discussion";

    /// <summary>Read the lead's message about a joint text.</summary>
    public const string Message = "response.message";

    /// <summary>
    /// Read the decision on the organisation's amendment, or the end of a thread in which it has written.
    /// </summary>
    public const string Decided = "response.decided";

    /// <summary>As the lead of a joint text, see who has said no, or has signed with a reservation.</summary>
    public const string ResponseAnswered = "response.answered";

    /// <summary>Note that the words of the organisation's reservation or no were erased.</summary>
    public const string StatementErased = "response.statement_erased";

    /// <summary>Start sign-off of a joint response whose text is final.</summary>
    public const string Signing = "response.signing";

    /// <summary>Review possible personal data that holds the signing or submission of a joint response.</summary>
    public const string Findings = "response.findings";

    /// <summary>Submit a joint response that has reached its quorum.</summary>
    public const string Submission = "response.submission";

    /// <summary>Send the file of a joint response to the authority.</summary>
    public const string Sending = "response.sending";

    /// <summary>Decide whether to respond to a public consultation.</summary>
    public const string Hearing = "consultation.discovered";

    /// <summary>Accept or decline an invitation to a network.</summary>
    public const string Membership = "membership.invited";

    /// <summary>Answer the applications to a network that the organisation coordinates.</summary>
    public const string Application = "membership.applied";

    /// <summary>Read why a coordinator removed its network from one of the organisation's items.</summary>
    public const string NetworkRemoved = "network.removed";

    /// <summary>Accept or decline to co-publish another centre's update.</summary>
    public const string Consent = "update.invited";

    /// <summary>Accept the new content of another centre's update. Until then, your centre is not named.</summary>
    public const string Changed = "update.changed";

    /// <summary>Read what other centres answered about the centre's own update.</summary>
    public const string Answered = "update.answered";

    /// <summary>See what was corrected in an update that the centre co-publishes.</summary>
    public const string Corrected = "update.corrected";

    /// <summary>Note that an update that the centre co-published is withdrawn, and remove shared copies.</summary>
    public const string Withdrawal = "update.withdrawal";

    /// <summary>Note that a photo or text was erased from a co-published update, and remove shared copies.</summary>
    public const string Erasure = "update.erasure";

    /// <summary>Note that the owner of an update has removed the organisation as a co-publisher.</summary>
    public const string CoPublisherRemoved = "update.publisher_removed";

    /// <summary>Accept or decline to co-organise an activity.</summary>
    public const string Invitation = "activity.invited";

    /// <summary>See an activity's new time, place, format, state or title, or who has said no to it.</summary>
    public const string Reshaped = "activity.reshaped";

    /// <summary>Note that the owner of an activity has removed the organisation as an organiser.</summary>
    public const string OrganiserRemoved = "activity.organiser_removed";

    /// <summary>Review possible personal data that holds the report of an activity.</summary>
    public const string ReportFindings = "activity.findings";

    /// <summary>Call people who are offered a seat and have not been reached by e-mail.</summary>
    public const string Call = "activity.call";

    /// <summary>Call participants who may not have got an e-mail about the activity.</summary>
    public const string Unheard = "activity.unheard";

    /// <summary>Call participants about a change or a message of which no e-mail tells them.</summary>
    public const string Untold = "activity.untold";

    /// <summary>Contact somebody who seems to have signed up twice.</summary>
    public const string Duplicate = "activity.duplicate";

    /// <summary>Read a participant's changed note or answers, such as an allergy.</summary>
    public const string NeedsChanged = "activity.needs_changed";

    /// <summary>Say where coming activities and offerings are, and who may come.</summary>
    public const string Unclear = "agenda.unclear";

    /// <summary>
    /// Say whether an activity or offering takes place, because the site asks visitors to ring first.
    /// </summary>
    public const string RingFirst = "agenda.ring_first";

    /// <summary>Agree or say no to being named as a partner of an activity.</summary>
    public const string NamedPartner = "agenda.named_partner";

    /// <summary>Agree or say no to another organisation's activity or offering in the centre's house.</summary>
    public const string NamedHost = "agenda.named_host";

    /// <summary>Note that another organisation's item in the centre's house is off, or has moved elsewhere.</summary>
    public const string HouseNotNeeded = "agenda.house_not_needed";

    /// <summary>Publish or delete an imported item.</summary>
    public const string HeldItem = "source.item_held";

    /// <summary>Compare an update with its original, which has lost words or a photo.</summary>
    public const string OriginalChanged = "update.original_changed";

    /// <summary>Correct or discard a translation that is not shown, because its original has changed.</summary>
    public const string TranslationOutdated = "update.translation_outdated";

    /// <summary>Erase or keep the updates that may have what was erased or withdrawn in another one.</summary>
    public const string SimilarUpdates = "update.similar";

    /// <summary>Complete and publish a draft update.</summary>
    public const string Draft = "update.draft";

    /// <summary>Fix a source whose polls fail.</summary>
    public const string Failing = "source.failing";

    /// <summary>Check a source that has had no new items for long.</summary>
    public const string Silent = "source.silent";

    /// <summary>Replace a source that is permanently gone.</summary>
    public const string Stopped = "source.stopped";

    /// <summary>Withdraw or keep imported posts that their website no longer has.</summary>
    public const string MissingPosts = "source.posts_missing";

    /// <summary>Replace a source of readers' comments, and withdraw those that were imported.</summary>
    public const string OnlyComments = "source.only_comments";

    /// <summary>Say whether the centre is open in a season such as Christmas.</summary>
    public const string HoursInSeason = "hours.season";

    /// <summary>Confirm the opening hours, which nobody has checked for long.</summary>
    public const string HoursUnchecked = "hours.unchecked";

    /// <summary>Say which of two stored telephone numbers or addresses is right.</summary>
    public const string HoursContact = "hours.contact";

    /// <summary>Confirm an offering, which nobody has checked for long.</summary>
    public const string OfferingUnchecked = "offering.unchecked";

    /// <summary>Review the new, changed or missing entries of the centre's calendar.</summary>
    public const string CalendarReview = "calendar.review";

    /// <summary>Find out why the centre's calendar has given no readable answer for three hours.</summary>
    public const string CalendarFailing = "calendar.failing";

    /// <summary>Answer the recommendations of a report.</summary>
    public const string Recommendation = "recommendations.unanswered";

    /// <summary>Look again at what became of recommendations, and record it.</summary>
    public const string LookAgain = "recommendations.again";

    /// <summary>Add the postcode to a centre's address, because neither it nor the town names a place.</summary>
    public const string PlaceUnknown = "centre.place_unknown";

    /// <summary>Add the postcode to a centre's address, because several places have the name of its town.</summary>
    public const string PlaceAmbiguous = "centre.place_ambiguous";

    /// <summary>Replace or revoke an API key that a former leader made. Only leaders get it.</summary>
    public const string ReplaceKey = "key.needs_replacement";

    /// <summary>Contact the operator, because an urgent trouble has lasted two days.</summary>
    public const string ServerTrouble = "server.trouble";

    /// <summary>All types, in the order in which tasks with the same deadline are listed.</summary>
    public static ImmutableArray<string> All { get; } = [.. TaskKinds.All.Select(it => it.Type)];
}
