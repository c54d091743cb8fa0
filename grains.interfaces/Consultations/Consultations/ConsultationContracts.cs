using System.Text.Json.Serialization;
using NetworkBackend.Changes;
using NetworkBackend.Deadlines;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.Networks;

namespace NetworkBackend.Consultations;

/// <summary>The id of a public consultation and of the joint response to it, e.g. <c>con-3f9k…</c>.</summary>
[GenerateSerializer, Immutable, Alias("consultation-id"), PrefixedFormat("con")]
public readonly partial record struct ConsultationId(string Value);

/// <summary>The state of a consultation.</summary>
public enum ConsultationState
{
    /// <summary>No consultation with this id exists.</summary>
    Unknown,

    /// <summary>Discovered; the centres have not decided whether to respond.</summary>
    Discovered,

    /// <summary>A response is being written.</summary>
    Open,

    /// <summary>Closed, by its deadline or before it.</summary>
    Closed,
}

/// <summary>A document of a consultation.</summary>
/// <param name="Url">An absolute http or https URL.</param>
[GenerateSerializer, Immutable, Alias("consultation-document")]
public sealed partial record ConsultationDocument(
    [Text(300, ErasedBy.Change, Public = true, Searched = true)] string Title,
    [Text(2000, ErasedBy.Change, Kind = TextKind.Url, Public = true)] string Url
);

/// <summary>When the parties are reminded, in days before the deadline, at its local time in Europe/Oslo.</summary>
/// <remarks>
/// The first three numbers are the stops of the timetable that releases before 0.15.0 could follow. Stored events have
/// them. They lock nothing, and a new rule has 0.
/// </remarks>
/// <param name="ReminderDays">How many days before the deadline the parties without a verdict are reminded.</param>
[GenerateSerializer, Immutable, Alias("plan-rule")]
public sealed partial record PlanRule(
    int DraftFreezeDays,
    int CommentStopDays,
    int SignOffStopDays,
    ImmutableArray<int> ReminderDays
)
{
    /// <summary>The default: reminders 7, 2 and 1 days before the deadline.</summary>
    public static PlanRule Usual { get; } = new(0, 0, 0, [7, 2, 1]);
}

/// <summary>The times of the stops in a <see cref="PlanRule"/>. The API shows them, and no rule reads them.</summary>
[GenerateSerializer, Immutable, Alias("consultation-plan")]
public sealed partial record ConsultationPlan(
    DateTimeOffset DraftFreeze,
    DateTimeOffset CommentStop,
    DateTimeOffset SignOffStop
);

/// <summary>The description of a consultation.</summary>
/// <param name="Issuer">The authority that holds it, e.g. a ministry.</param>
/// <param name="Reference">The authority's case number.</param>
/// <param name="Questions">The questions to respond to.</param>
[GenerateSerializer, Immutable, Alias("consultation-profile")]
public sealed partial record ConsultationProfile(
    [Text(300, ErasedBy.Nothing, Public = true, Searched = true)] string Title,
    [Text(300, ErasedBy.Nothing, Public = true, Searched = true)] string Issuer,
    [Text(200, ErasedBy.Nothing, Public = true, Searched = true)] string? Reference,
    ImmutableArray<ConsultationDocument> Documents,
    [Text(2000, ErasedBy.Nothing, MaxItems = 200, Public = true, Searched = true)] ImmutableArray<string> Questions
)
{
    /// <summary>What the parties write.</summary>
    [Id(0)]
    public JointTextKind Kind { get; init; }

    /// <summary>When an oral hearing is held; null if that is not known, and for other kinds.</summary>
    [Id(1)]
    public DateTimeOffset? HeldAt { get; init; }

    /// <summary>The network that the text is written for.</summary>
    [Id(2)]
    public NetworkId? Network { get; init; }

    /// <summary>Keys of the recovery topics.</summary>
    [Id(3)]
    public ImmutableArray<string> Topics { get; init; } = [];

    /// <summary>True if the issuer has cancelled the hearing.</summary>
    [Id(4), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCancelled { get; init; }

    /// <summary>When written notes for an oral hearing are due; null if that is not known.</summary>
    [Id(5), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? NotesDue { get; init; }

    /// <summary>
    /// When the text has to be ready. The deadline of an oral hearing is only for asking to take part.
    /// </summary>
    public DateTimeOffset ReadyBy(DateTimeOffset deadline) => HeldAt > deadline ? HeldAt.Value : deadline;
}

/// <summary>The request to add a consultation.</summary>
/// <param name="Owner">The centre that adds it.</param>
/// <param name="Profile">Its description.</param>
/// <param name="Deadline">The last instant to respond.</param>
/// <param name="Rule">When the parties are reminded.</param>
[GenerateSerializer, Immutable, Alias("new-consultation")]
public sealed partial record NewConsultation(
    OrganisationId Owner,
    ConsultationProfile Profile,
    Moment Deadline,
    PlanRule Rule
)
{
    /// <summary>When an oral hearing is held.</summary>
    [Id(0)]
    public Moment? HeldAt { get; init; }

    /// <summary>When written notes for an oral hearing are due.</summary>
    [Id(1)]
    public Moment? NotesDue { get; init; }
}

/// <summary>Changes to a consultation. Null fields stay unchanged.</summary>
/// <param name="Issuer">The authority that holds it.</param>
/// <param name="Reference">The authority's case number.</param>
/// <param name="Deadline">The last instant to respond; the reminders move with it.</param>
/// <param name="Documents">All documents.</param>
/// <param name="Questions">All questions.</param>
/// <param name="Rule">When the parties are reminded.</param>
[GenerateSerializer, Immutable, Alias("consultation-change")]
public sealed partial record ConsultationChange(
    string? Title,
    string? Issuer,
    string? Reference,
    Moment? Deadline,
    ImmutableArray<ConsultationDocument>? Documents,
    ImmutableArray<string>? Questions,
    PlanRule? Rule
)
{
    /// <summary>Changes to single declared texts of the description.</summary>
    [Id(0)]
    public ImmutableArray<ChangedText> Texts { get; init; } = [];

    /// <summary>When an oral hearing is held. The reminders move with it.</summary>
    [Id(1)]
    public Moment? HeldAt { get; init; }

    /// <summary>The network that the text is written for.</summary>
    [Id(2)]
    public NetworkId? Network { get; init; }

    /// <summary>True to remove the network.</summary>
    [Id(3)]
    public bool RemovesNetwork { get; init; }

    /// <summary>All recovery topics.</summary>
    [Id(4)]
    public ImmutableArray<string>? Topics { get; init; }

    /// <summary>When written notes for an oral hearing are due.</summary>
    [Id(5)]
    public Moment? NotesDue { get; init; }

    /// <summary>
    /// True to change <see cref="Documents"/> also after the text is finished or the consultation is closed. A link can
    /// hold somebody's e-mail address, and no submitted file has it.
    /// </summary>
    [Id(6)]
    public bool CorrectsDocuments { get; init; }

    /// <summary>Changes nothing.</summary>
    public static ConsultationChange None { get; } =
        new(Title: null, Issuer: null, Reference: null, Deadline: null, Documents: null, Questions: null, Rule: null);
}

/// <summary>A consultation, as returned to callers.</summary>
/// <param name="Revision">Increases when the consultation itself changes; the source of its <c>ETag</c>.</param>
/// <param name="Version">
/// Increases with every change to it or its response; 0 for callers who do not participate.
/// </param>
/// <param name="Owner">The centre that added it.</param>
/// <param name="Profile">Its description.</param>
/// <param name="Deadline">The last instant to respond.</param>
/// <param name="Rule">When the parties are reminded.</param>
/// <param name="Plan">The times of the stops in the rule.</param>
/// <param name="Response">The state of the response; null if there is none.</param>
/// <param name="Forecast">The progress of sign-off, for participants; null for others.</param>
[GenerateSerializer, Immutable, Alias("consultation-view")]
public sealed partial record ConsultationView(
    ConsultationId Id,
    int Revision,
    long Version,
    ConsultationState State,
    OrganisationId Owner,
    ConsultationProfile Profile,
    DateTimeOffset Deadline,
    PlanRule Rule,
    ConsultationPlan Plan,
    ResponseState? Response,
    Forecast? Forecast
)
{
    /// <summary>
    /// The centres that do not want to answer; empty for callers without an organisation, and in lists.
    /// </summary>
    [Id(0)]
    public ImmutableArray<OrganisationId> Declined { get; init; } = [];

    /// <summary>What neither its state nor the caller's role refuses now; empty in lists.</summary>
    [Id(1)]
    public ImmutableArray<ConsultationAction> Actions { get; init; } = [];

    /// <summary>When the text has to be ready: at an oral hearing, or else at the deadline.</summary>
    public DateTimeOffset ReadyBy => Profile.ReadyBy(Deadline);

    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } =
        new(
            "consultation",
            "/v1/consultations/{id}",
            "consultation.changed",
            "consultation.closed",
            "consultation.discovered",
            "consultation.opened",
            "consultation.submission_changed",
            "consultation.submitted"
        );
}

/// <summary>The progress of sign-off.</summary>
/// <param name="Signatures">How many centres have signed the current text.</param>
/// <param name="Needed">How many signatures the quorum rule requires.</param>
/// <param name="Answered">How many centres have given a verdict.</param>
/// <param name="Centres">How many centres participate.</param>
/// <param name="DaysLeft">Days until the text has to be ready, in Europe/Oslo; 0 on the last day and after it.</param>
[GenerateSerializer, Immutable, Alias("forecast")]
public sealed partial record Forecast(int Signatures, int Needed, int Answered, int Centres, int DaysLeft);
