using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Minutes;
using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.Persons;

namespace NetworkBackend.Api.Consultations;

/// <summary>The rule for the number of signatures.</summary>
internal sealed record QuorumRecord
{
    /// <summary>The minimum number of signatures, with or without exceptions.</summary>
    [Range(1, 200)]
    public required int AtLeast { get; init; }

    /// <summary>The organisations whose signatures are required.</summary>
    [MaxLength(200), Distinct]
    public ImmutableArray<OrganisationId> MustSign { get; init; } = [];

    public required IfMissed IfMissed { get; init; }

    public Quorum ToQuorum() => new(AtLeast, MustSign, IfMissed);

    public static QuorumRecord From(Quorum quorum) =>
        new()
        {
            AtLeast = quorum.AtLeast,
            MustSign = quorum.MustSign,
            IfMissed = quorum.IfMissed,
        };
}

/// <summary>A new section, or its new version.</summary>
internal sealed record SectionRequest
{
    /// <summary>The title, as plain text.</summary>
    [StringLength(SectionTextLimits.Title, MinimumLength = 1)]
    public required string Title
    {
        get;
        init => field = TextCleaner.ReplacePastedControlCharacters(value);
    }

    /// <summary>
    /// The text in Markdown, up to 200,000 bytes as UTF-8. It is normalised to Unicode NFC and line feeds, without
    /// trailing white space. <c>^[…]</c> is a footnote. Omit it to copy the text of the source.
    /// </summary>
    [StringLength(SectionTextLimits.Text)]
    public string? Text { get; init; }

    /// <summary>
    /// The source of the text: an activity's minutes, or a part of its group work. It stays with the section when the
    /// text is edited.
    /// </summary>
    public SourceRequest? Source { get; init; }

    /// <summary>
    /// The organisations whose staff may edit the section, besides the lead's. Omit it to keep them; by default all
    /// participants may.
    /// </summary>
    [MinLength(1), MaxLength(200), Distinct]
    public ImmutableArray<OrganisationId>? Contributors { get; init; }

    /// <summary>
    /// True if you saw another text in the version that you replace, and chose yours. The staff of the organisation
    /// that wrote it get the task <c>response.text_replaced</c>.
    /// </summary>
    public bool Replaces { get; init; }

    public SectionText ToText() => new(Title, Text, Contributors, Source?.ToSource()) { Replaces = Replaces };
}

/// <summary>A joint response to start.</summary>
internal sealed record ResponseRequest
{
    /// <summary>The centre that leads the response.</summary>
    public required OrganisationId Lead { get; init; }

    /// <summary>The participants. The lead always takes part and need not be included.</summary>
    [MaxLength(200), Distinct]
    public required ImmutableArray<OrganisationId> Centres { get; init; }

    [OneOf("nb", "nn", "en")]
    public string Language { get; init; } = "nb";

    /// <summary>Omit it, or send true. The lead finishes every text, so false is refused.</summary>
    public bool LeadFinishes { get; init; } = true;

    /// <summary>The day by which the lead wants answers.</summary>
    public DateOnly? ReplyBy { get; init; }

    /// <summary>The signatures that are needed. By default, one is enough.</summary>
    public QuorumRecord Quorum { get; init; } = new() { AtLeast = 1, IfMissed = IfMissed.SubmitForSigners };

    /// <summary>Omit it. The lead has to see the verdicts, so true is refused.</summary>
    public bool HidesVerdicts { get; init; }

    [MaxLength(200)]
    public ImmutableArray<SectionRequest> Sections { get; init; } = [];

    /// <summary>Sets the consultation's <c>network</c>, which the text is written for. Omit it to keep it.</summary>
    public NetworkId? Network { get; init; }

    /// <summary>Sets the consultation's recovery <c>topics</c>. Omit it to keep them.</summary>
    [MaxLength(5), Distinct, Each(1, 64)]
    public ImmutableArray<string>? Topics { get; init; }

    public NewResponse ToResponse() =>
        new(Lead, Centres, Language, Quorum.ToQuorum(), HidesVerdicts, [.. Sections.Select(it => it.ToText())])
        {
            Change = ToConsultationChange(),
            LeadFinishes = LeadFinishes,
            ReplyBy = ReplyBy,
            Asks = true,
            WaitsForReview = true,
        };

    private ConsultationChange? ToConsultationChange()
    {
        if (Network is null && Topics is null)
        {
            return null;
        }

        return ConsultationChange.None with
        {
            Network = Network,
            Topics = Topics,
        };
    }
}

/// <summary>A reason.</summary>
internal sealed record ReasonRequest
{
    [StringLength(CommandTextLimits.ResponseReason, MinimumLength = 1)]
    public required string Reason { get; init; }
}

/// <summary>A new place for a section.</summary>
internal sealed record MoveRequest
{
    /// <summary>The number of the section that it comes to stand before. Omit it for the end.</summary>
    [Range(1, 200)]
    public int? Before { get; init; }
}

/// <summary>Texts to erase permanently, everywhere.</summary>
internal sealed record ResponseRedactRequest
{
    public required ResponsePart Part { get; init; }

    /// <summary>The number of the section, comment or amendment.</summary>
    [Range(1, 1_000_000)]
    public int? Number { get; init; }

    /// <summary>The version of the section. Omit it for all earlier ones.</summary>
    [Range(1, 1_000_000)]
    public int? Version { get; init; }

    /// <summary>The centre that gave the verdict.</summary>
    public OrganisationId? Centre { get; init; }

    /// <summary>The reason, for the audit log. It must not repeat the erased content.</summary>
    [StringLength(CommandTextLimits.RedactionReason, MinimumLength = 1)]
    public required string Reason { get; init; }

    public ResponseRedaction ToRedaction() => new(Part, Number, Version, Centre, Reason);
}

/// <summary>A section that was read before the verdict.</summary>
internal sealed record ReadSectionRequest
{
    [Range(1, 200)]
    public required int Section { get; init; }

    /// <summary>The section's hash at that time.</summary>
    [StringLength(64, MinimumLength = 64)]
    public required string Hash { get; init; }
}

/// <summary>An organisation's verdict on the text that it read.</summary>
internal sealed record VerdictRequest
{
    public required Verdict Verdict { get; init; }

    /// <summary>For <c>sign-except</c>: the numbers of the sections that the organisation does not sign.</summary>
    [MaxLength(200), Distinct]
    public ImmutableArray<int> Except { get; init; } = [];

    /// <summary>A reservation, or the reasons for a dissent or for exceptions, in Markdown.</summary>
    [StringLength(GivenVerdictLimits.Text)]
    public string? Text { get; init; }

    /// <summary>
    /// The sections that were read, with their hashes. A signature needs all sections that it covers.
    /// </summary>
    [MaxLength(200)]
    public ImmutableArray<ReadSectionRequest> Read { get; init; } = [];

    /// <summary>The time of a past verdict, for imports by operators. Omit it otherwise.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>
    /// The title that was read, such as an op-ed's headline. The verdict is refused if it has changed.
    /// </summary>
    [StringLength(ConsultationProfileLimits.Title)]
    public string? Title { get; init; }

    /// <summary>
    /// The issuer that was read, such as an op-ed's newspaper. The verdict is refused if it has changed.
    /// </summary>
    [StringLength(ConsultationProfileLimits.Issuer)]
    public string? Issuer { get; init; }

    public GivenVerdict ToVerdict() =>
        new(Verdict, Except, Text, [.. Read.Select(it => new ReadSection(it.Section, it.Hash))], At)
        {
            Title = Title,
            Issuer = Issuer,
        };
}

/// <summary>A section without its text.</summary>
internal sealed record SectionSummaryResponse(
    int Number,
    string Title,
    ImmutableArray<OrganisationId> Contributors,
    int Version,
    string Hash,
    int Bytes,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] SourceResponse? Source
)
{
    public static SectionSummaryResponse From(SectionSummary section) =>
        new(
            section.Number,
            section.Title,
            section.Contributors,
            section.Version,
            section.Hash,
            section.Bytes,
            section.Source is { } source ? SourceResponse.From(source) : null
        );
}

/// <summary>A section.</summary>
internal sealed record SectionResponse(
    int Number,
    string Title,
    string Text,
    ImmutableArray<OrganisationId> Contributors,
    int Version,
    string Hash,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] SourceResponse? Source
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static SectionResponse From(SectionView section) =>
        new(
            section.Section.Number,
            section.Section.Title,
            section.Text,
            section.Section.Contributors,
            section.Section.Version,
            section.Section.Hash,
            section.Section.Source is { } source ? SourceResponse.From(source) : null
        )
        {
            Tag = EntityTag.Of(
                section.Section.Version,
                section.PartyChanges == 0 ? null : $"parties-{section.PartyChanges}"
            ),
        };
}

/// <summary>A version of a section, without its text.</summary>
internal sealed record SectionVersionResponse(
    int Number,
    string Hash,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation
)
{
    public static SectionVersionResponse From(SectionVersion version) =>
        new(version.Number, version.Hash, version.At, version.Person, version.Organisation);
}

/// <summary>The verdict of one participant.</summary>
/// <param name="Centre">The organisation.</param>
/// <param name="Answered">True if it has given a verdict.</param>
/// <param name="Verdict">The verdict; null if there is none.</param>
/// <param name="At">The time of the verdict.</param>
/// <param name="Except">The numbers of the sections that it does not sign.</param>
/// <param name="Text">The reasons, in Markdown.</param>
/// <param name="LapsedSections">
/// The signed sections that have changed since. While there are any, the signature does not count.
/// </param>
internal sealed record VerdictResponse(
    OrganisationId Centre,
    bool Answered,
    Verdict? Verdict,
    DateTimeOffset? At,
    ImmutableArray<int> Except,
    string? Text,
    ImmutableArray<int> LapsedSections
)
{
    public static VerdictResponse From(VerdictView verdict) =>
        new(
            verdict.Centre,
            verdict.HasAnswered,
            verdict.Verdict == default ? null : verdict.Verdict,
            verdict.At,
            verdict.Except,
            verdict.Text,
            verdict.LapsedSections
        );
}

/// <summary>A joint response. Visible to participants only.</summary>
/// <param name="Consultation">The consultation that it responds to, as in <c>GET /v1/consultations/{id}</c>.</param>
/// <param name="State">
/// The text is written in <c>drafting</c>, and the parties give their verdicts in <c>signing</c>. In <c>ready</c>, the
/// quorum is reached and the response can be submitted.
/// </param>
/// <param name="Lead">The centre that leads the response.</param>
/// <param name="Centres">The participants, the lead first.</param>
/// <param name="Language">The language of the text.</param>
/// <param name="Quorum">The rule for the number of signatures.</param>
/// <param name="HidesVerdicts">True if it ended under a timetable that hid the verdicts until then.</param>
/// <param name="Sections">The sections in the order of the text, without their texts.</param>
/// <param name="Verdicts">The verdict of each participant.</param>
/// <param name="OpenFindings">The number of possible personal data that nobody has confirmed yet.</param>
/// <param name="ForSignersOnly">
/// True if the quorum was missed, and the response is submitted for its signatories only.
/// </param>
/// <param name="Reason">The reason why it was last reopened or abandoned.</param>
/// <param name="DeletedSections">The deleted sections, whose versions stay.</param>
/// <param name="SignOffOver">True for an old response that ended after its sign-off was closed.</param>
internal sealed record JointResponseResponse(
    ConsultationId Consultation,
    ResponseState State,
    OrganisationId Lead,
    ImmutableArray<OrganisationId> Centres,
    string Language,
    QuorumRecord Quorum,
    bool HidesVerdicts,
    ImmutableArray<SectionSummaryResponse> Sections,
    ImmutableArray<VerdictResponse> Verdicts,
    int OpenFindings,
    bool ForSignersOnly,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Reason,
    ImmutableArray<SectionSummaryResponse> DeletedSections,
    bool SignOffOver
) : IHasEntityTag
{
    /// <summary>What the parties write.</summary>
    public JointTextKind Kind { get; init; }

    /// <summary>
    /// What you can do next: the <c>operationId</c> of each change that the state, your role and your scopes allow now,
    /// such as <c>putVerdict</c>. A request can still be refused for its content, and <c>beginSigning</c> for findings
    /// that you have yet to confirm. <c>resolveThread</c>, <c>explainAmendment</c> and <c>withdrawAmendment</c> are
    /// never listed. <c>leaveResponse</c> is listed if your own organisation can leave, and says nothing about taking
    /// another party off.
    /// </summary>
    public ImmutableArray<string> AllowedOperations { get; init; }

    /// <summary>
    /// True, except for an old response that ended under a timetable.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LeadFinishes { get; init; }

    /// <summary>The day by which the lead wants the feedback or the verdicts that it asks for now.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? ReplyBy { get; init; }

    /// <summary>The replies of all parties but the lead, while they are asked to read a draft.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<FeedbackResponse>? Feedback { get; init; }

    /// <summary>SHA-256 of the finished file, while it waits to be sent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FileHash? FixedFile { get; init; }

    /// <summary>The length of an op-ed, with spaces and subheadings, and without headline and byline.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Characters { get; init; }

    /// <summary>The parties that speak at an oral hearing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<OrganisationId>? Speakers { get; init; }

    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static Func<ResponseView, JointResponseResponse> ConverterFor(Caller caller) => view => From(view, caller);

    private static JointResponseResponse From(ResponseView response, Caller caller) =>
        new(
            Consultation: response.Consultation,
            State: response.State,
            Lead: response.Lead,
            Centres: response.Centres,
            Language: response.Language,
            Quorum: QuorumRecord.From(response.Quorum),
            HidesVerdicts: response.HidesVerdicts,
            Sections: [.. response.Sections.Select(SectionSummaryResponse.From)],
            Verdicts: [.. response.Verdicts.Select(VerdictResponse.From)],
            OpenFindings: response.OpenFindings,
            ForSignersOnly: response.ForSignersOnly,
            Reason: response.Reason,
            DeletedSections: [.. response.Deleted.Select(SectionSummaryResponse.From)],
            SignOffOver: response.IsSignOffOver
        )
        {
            Kind = response.Kind,
            LeadFinishes = response.LeadFinishes,
            ReplyBy = response.ReplyBy,
            Feedback = response.Feedback.IsEmpty
                ? null
                : [.. response.Feedback.Select(it => new FeedbackResponse(it.Party, it.Reply))],
            FixedFile = response.FixedFile,
            Characters = response.Characters,
            Speakers = response.Speakers.IsEmpty ? null : response.Speakers,
            AllowedOperations = AllowedResponseOperations.OperationNamesFor(response, caller),
            Tag = EntityTag.Of(response.Version),
        };
}
