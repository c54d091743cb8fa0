using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json.Serialization;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Consultations;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Consultations;

/// <summary>A document of a consultation.</summary>
internal sealed record DocumentRecord
{
    [StringLength(ConsultationDocumentLimits.Title, MinimumLength = 1)]
    public required string Title
    {
        get;
        init => field = TextCleaner.ReplacePastedControlCharacters(value);
    }

    /// <summary>An absolute http or https URL.</summary>
    [StringLength(ConsultationDocumentLimits.Url, MinimumLength = 1)]
    public required string Url { get; init; }

    public ConsultationDocument ToDocument() => new(Title, Url);

    public static DocumentRecord From(ConsultationDocument document) =>
        new() { Title = document.Title, Url = document.Url };
}

/// <summary>The reminders of a joint response. The three stops of a timetable lock nothing any more.</summary>
internal sealed record PlanRuleRecord
{
    /// <summary>Omit it, or send 0. An old consultation with a timetable can have another value.</summary>
    [Range(0, 1000)]
    public int DraftFreezeDays { get; init; }

    /// <summary>Omit it, or send 0. An old consultation with a timetable can have another value.</summary>
    [Range(0, 1000)]
    public int CommentStopDays { get; init; }

    /// <summary>Omit it, or send 0. An old consultation with a timetable can have another value.</summary>
    [Range(0, 1000)]
    public int SignOffStopDays { get; init; }

    /// <summary>
    /// The numbers of days before the deadline when participants without a verdict are reminded.
    /// </summary>
    [MaxLength(20), Distinct]
    public ImmutableArray<int>? ReminderDays { get; init; }

    public PlanRule ToRule() => new(DraftFreezeDays, CommentStopDays, SignOffStopDays, ReminderDays ?? []);

    /// <summary>Null if it asks for nothing, as the plan that was read does when it is sent back.</summary>
    public PlanRule? ToChange() =>
        this is { ReminderDays: null, DraftFreezeDays: 0, CommentStopDays: 0, SignOffStopDays: 0 } ? null : ToRule();
}

/// <summary>A consultation to register.</summary>
[TextsOf<ConsultationProfile>]
internal sealed partial record ConsultationRequest
{
    /// <summary>The centre that registers it.</summary>
    public required OrganisationId Owner { get; init; }

    [StringLength(ConsultationProfileLimits.Title, MinimumLength = 1)]
    public required string Title
    {
        get;
        init => field = TextCleaner.ReplacePastedControlCharacters(value);
    }

    /// <summary>The body that issued the consultation, for example a ministry. For an op-ed, its newspaper.</summary>
    [StringLength(ConsultationProfileLimits.Issuer, MinimumLength = 1)]
    public required string Issuer { get; init; }

    /// <summary>The issuer's case number.</summary>
    [StringLength(ConsultationProfileLimits.Reference, MinimumLength = 1)]
    public string? Reference { get; init; }

    /// <summary>
    /// The deadline, with an offset, or without one in Norwegian local time. A response at this time is still accepted.
    /// </summary>
    [TimeInNorway]
    public required string Deadline { get; init; }

    [MaxLength(100)]
    public ImmutableArray<DocumentRecord> Documents { get; init; } = [];

    /// <summary>The issuer's questions.</summary>
    [MaxLength(ConsultationProfileLimits.QuestionsItems), Each(1, ConsultationProfileLimits.Questions)]
    public ImmutableArray<string> Questions { get; init; } = [];

    /// <summary>
    /// The reminders of the joint response. By default, they are sent 7, 2 and 1 days before the deadline.
    /// </summary>
    public PlanRuleRecord? Plan { get; init; }

    /// <summary>What the parties write. It is fixed at creation.</summary>
    public JointTextKind Kind { get; init; } = JointTextKind.Response;

    /// <summary>When an oral hearing is held, with an offset, or without one in Norwegian local time.</summary>
    [TimeInNorway]
    public string? HeldAt { get; init; }

    /// <summary>When written notes for an oral hearing are due. Reminders count back from it.</summary>
    [TimeInNorway]
    public string? NotesDue { get; init; }

    /// <summary>The network that the text is written for.</summary>
    public NetworkId? Network { get; init; }

    /// <summary>Keys of recovery topics, see <c>GET /v1/topics</c>.</summary>
    [MaxLength(5), Distinct, Each(1, 64)]
    public ImmutableArray<string> Topics { get; init; } = [];

    public NewConsultation ToConsultation()
    {
        ConsultationProfile profile = new(
            Title,
            Issuer,
            Reference,
            [.. Documents.Select(it => it.ToDocument())],
            Questions
        )
        {
            Kind = Kind,
            Network = Network,
            Topics = Topics,
        };
        return new(
            Owner,
            AddTextsTo(profile),
            TimeInNorwayAttribute.ParseMoment(Deadline),
            Plan?.ToRule() ?? PlanRule.Usual
        )
        {
            HeldAt = HeldAt is null ? null : TimeInNorwayAttribute.ParseMoment(HeldAt),
            NotesDue = NotesDue is null ? null : TimeInNorwayAttribute.ParseMoment(NotesDue),
        };
    }
}

/// <summary>
/// A change to a consultation, as a JSON merge patch. Omitted fields stay the same, and lists are replaced as a whole.
/// </summary>
[TextsOf<ConsultationProfile>]
[FixedField("state", "use POST …/open or …/close")]
[FixedField("kind", "create a new consultation")]
internal sealed partial record ConsultationPatch : IMergePatch
{
    [StringLength(ConsultationProfileLimits.Title, MinimumLength = 1)]
    public string? Title
    {
        get;
        init => field = value is null ? null : TextCleaner.ReplacePastedControlCharacters(value);
    }

    [StringLength(ConsultationProfileLimits.Issuer, MinimumLength = 1)]
    public string? Issuer { get; init; }

    [StringLength(ConsultationProfileLimits.Reference, MinimumLength = 1)]
    public string? Reference { get; init; }

    /// <summary>The new deadline. The reminders move with it.</summary>
    [TimeInNorway]
    public string? Deadline { get; init; }

    /// <summary>All documents. Those that you leave out are erased permanently, and so is a replaced link.</summary>
    [MaxLength(100)]
    public ImmutableArray<DocumentRecord>? Documents { get; init; }

    /// <summary>All questions. Those that you leave out are removed.</summary>
    [MaxLength(ConsultationProfileLimits.QuestionsItems), Each(1, ConsultationProfileLimits.Questions)]
    public ImmutableArray<string>? Questions { get; init; }

    public PlanRuleRecord? Plan { get; init; }

    /// <summary>When an oral hearing is held. The reminders move with it.</summary>
    [TimeInNorway]
    public string? HeldAt { get; init; }

    /// <summary>When written notes for an oral hearing are due. Reminders count back from it.</summary>
    [TimeInNorway]
    public string? NotesDue { get; init; }

    /// <summary>The id of the network that the text is written for. An empty string removes it.</summary>
    [StringLength(64)]
    public string? Network { get; init; }

    /// <summary>All recovery topics. Those that you leave out are removed.</summary>
    [MaxLength(5), Distinct, Each(1, 64)]
    public ImmutableArray<string>? Topics { get; init; }

    public ConsultationChange ToChange() =>
        new(
            Title: null,
            Issuer: null,
            Reference: null,
            Deadline is null ? null : TimeInNorwayAttribute.ParseMoment(Deadline),
            Documents is { } documents ? [.. documents.Select(it => it.ToDocument())] : null,
            Questions: null,
            Plan?.ToChange()
        )
        {
            Texts = ChangedTexts(),
            HeldAt = HeldAt is null ? null : TimeInNorwayAttribute.ParseMoment(HeldAt),
            NotesDue = NotesDue is null ? null : TimeInNorwayAttribute.ParseMoment(NotesDue),
            Network = string.IsNullOrEmpty(Network) ? null : new(Network),
            RemovesNetwork = Network is "",
            Topics = Topics,
        };
}

/// <summary>The rule for the reminders of a joint response. The three times lock nothing.</summary>
internal sealed record PlanResponse(
    DateTimeOffset DraftFreeze,
    DateTimeOffset CommentStop,
    DateTimeOffset SignOffStop,
    PlanRuleResponse Rule
);

/// <summary>
/// The numbers of days before the deadline when participants without a verdict are reminded. The other three numbers
/// are 0, except in an old consultation with a timetable.
/// </summary>
internal sealed record PlanRuleResponse(
    int DraftFreezeDays,
    int CommentStopDays,
    int SignOffStopDays,
    ImmutableArray<int> ReminderDays
)
{
    public static PlanRuleResponse From(PlanRule rule) =>
        new(rule.DraftFreezeDays, rule.CommentStopDays, rule.SignOffStopDays, rule.ReminderDays);
}

/// <summary>The progress of the sign-off.</summary>
/// <param name="Signed">The number of valid signatures.</param>
/// <param name="Needed">The number of signatures that the quorum needs.</param>
/// <param name="Answered">The number of verdicts.</param>
/// <param name="Centres">The number of participants.</param>
/// <param name="DaysLeft">The number of calendar days in Norway until the text has to be ready.</param>
internal sealed record ForecastResponse(int? Signed, int Needed, int Answered, int Centres, int DaysLeft);

/// <summary>
/// A consultation. The state of its response is returned to participants, and to everybody once it is submitted.
/// <c>declined</c> names the centres that do not want to answer, for staff of organisations.
/// </summary>
[TextsOf<ConsultationProfile>]
internal sealed partial record ConsultationResponse(
    ConsultationId Id,
    ConsultationState State,
    OrganisationId Owner,
    string Title,
    string Issuer,
    string? Reference,
    DateTimeOffset Deadline,
    ImmutableArray<DocumentRecord> Documents,
    ImmutableArray<string> Questions,
    PlanResponse Plan,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ResponseState? Response,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ForecastResponse? Forecast,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<OrganisationId>? Declined
) : IHasEntityTag
{
    /// <summary>What the parties write.</summary>
    public JointTextKind Kind { get; init; }

    /// <summary>When an oral hearing is held.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? HeldAt { get; init; }

    /// <summary>When written notes for an oral hearing are due.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? NotesDue { get; init; }

    /// <summary>The network that the text is written for.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NetworkId? Network { get; init; }

    /// <summary>Keys of recovery topics, see <c>GET /v1/topics</c>.</summary>
    public ImmutableArray<string> Topics { get; init; }

    /// <summary>True if the issuer has cancelled the hearing; otherwise omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Cancelled { get; init; }

    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    /// <summary>
    /// The ETag differs for participants, who see more. It includes the number of days left, which changes without a
    /// new version.
    /// </summary>
    public static ConsultationResponse From(ConsultationView consultation) =>
        new ConsultationResponse(
            Id: consultation.Id,
            State: consultation.State,
            Owner: consultation.Owner,
            Title: consultation.Profile.Title,
            Issuer: consultation.Profile.Issuer,
            Reference: consultation.Profile.Reference,
            Deadline: consultation.Deadline,
            Documents: [.. consultation.Profile.Documents.Select(DocumentRecord.From)],
            Questions: consultation.Profile.Questions,
            Plan: new(
                consultation.Plan.DraftFreeze,
                consultation.Plan.CommentStop,
                consultation.Plan.SignOffStop,
                PlanRuleResponse.From(consultation.Rule)
            ),
            Response: consultation.Response,
            Forecast: consultation.Forecast is { } ahead
                ? new(ahead.Signatures, ahead.Needed, ahead.Answered, ahead.Centres, ahead.DaysLeft)
                : null,
            Declined: consultation.Declined.IsEmpty ? null : consultation.Declined
        )
        {
            Kind = consultation.Profile.Kind,
            HeldAt = consultation.Profile.HeldAt,
            NotesDue = consultation.Profile.NotesDue,
            Cancelled = consultation.Profile.IsCancelled ? true : null,
            Network = consultation.Profile.Network,
            Topics = consultation.Profile.Topics,
            Tag = EntityTag.Of(consultation.Revision, EntityTagVariantOf(consultation)),
        }.WithTextsOf(consultation.Profile);

    private static string? EntityTagVariantOf(ConsultationView consultation)
    {
        if (consultation.Forecast is { } forecast)
        {
            return string.Create(CultureInfo.InvariantCulture, $"full-{consultation.Version}-{forecast.DaysLeft}");
        }

        if (consultation.Response is not null)
        {
            return "submitted";
        }

        return consultation.Declined.IsEmpty ? null : $"declined-{string.Join('-', consultation.Declined)}";
    }
}
