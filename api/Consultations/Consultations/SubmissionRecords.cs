using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Consultations;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Consultations;

/// <summary>The submission of a response.</summary>
internal sealed record SubmissionRequest
{
    /// <summary>
    /// The format of the file to submit: CommonMark, a self-contained HTML page, or Word. The default is <c>docx</c>.
    /// </summary>
    public ResponseFormat Format { get; init; } = ResponseFormat.Docx;

    /// <summary>How the response is sent, for example the issuer's website.</summary>
    [StringLength(SubmissionChangeLimits.Channel, MinimumLength = 1)]
    public required string Channel { get; init; }

    /// <summary>The issuer's confirmation of receipt. Visible to participants only.</summary>
    [StringLength(SubmissionChangeLimits.Receipt, MinimumLength = 1)]
    public string? Receipt { get; init; }

    /// <summary>The issuer's reference for the response.</summary>
    [StringLength(SubmissionChangeLimits.Reference, MinimumLength = 1)]
    public string? Reference { get; init; }

    /// <summary>The absolute http or https URL where the issuer publishes it.</summary>
    [StringLength(SubmissionChangeLimits.PublishedUrl, MinimumLength = 1)]
    public string? PublishedUrl { get; init; }

    /// <summary>The time of a past submission, for imports by operators. Omit it otherwise.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>
    /// Whom the issuer can ask. Is in the file, which becomes public. A reopened response keeps its contact person if
    /// you omit this; <c>{}</c> names nobody.
    /// </summary>
    public ResponseContactRecord? Contact { get; init; }

    /// <summary>
    /// Omit it: a letter is unsent until the lead says that it was <c>sent</c>. True makes an import wait too.
    /// </summary>
    public bool? Unsent { get; init; }

    public NewSubmission ToSubmission() =>
        new(Format, Channel, Receipt, Reference, PublishedUrl, At, Contact?.ToContact()) { IsUnsent = Unsent is true };
}

/// <summary>
/// A contact person. Telephone number and e-mail address are those in the centre's profile by default.
/// </summary>
internal sealed record ResponseContactRecord
{
    [StringLength(ResponseContactLimits.Name, MinimumLength = 1)]
    public string? Name { get; init; }

    [StringLength(ResponseContactLimits.Telephone, MinimumLength = 1)]
    public string? Telephone { get; init; }

    [StringLength(ResponseContactLimits.Email, MinimumLength = 1)]
    public string? Email { get; init; }

    public ResponseContact ToContact() => new(Name, Telephone, Email);
}

/// <summary>A change to the details of a submission, as a JSON merge patch. Omitted fields stay the same.</summary>
[FixedField("format", "leave it out, because a submitted letter stays as it is")]
[FixedField("at", "leave it out, because a submitted letter stays as it is")]
[FixedField("contact", "leave it out, because a submitted letter stays as it is")]
[FixedField("unsent", "send sent: true when the letter has been sent")]
[FixedField("outcome", "use PUT …/outcome")]
internal sealed record SubmissionPatch : IMergePatch
{
    /// <summary>How the response was sent.</summary>
    [StringLength(SubmissionChangeLimits.Channel, MinimumLength = 1)]
    public string? Channel { get; init; }

    /// <summary>The issuer's confirmation of receipt. Visible to participants only.</summary>
    [StringLength(SubmissionChangeLimits.Receipt, MinimumLength = 1)]
    public string? Receipt { get; init; }

    /// <summary>The issuer's reference for the response.</summary>
    [StringLength(SubmissionChangeLimits.Reference, MinimumLength = 1)]
    public string? Reference { get; init; }

    /// <summary>The absolute http or https URL where the issuer publishes it.</summary>
    [StringLength(SubmissionChangeLimits.PublishedUrl, MinimumLength = 1)]
    public string? PublishedUrl { get; init; }

    /// <summary>True to erase all earlier channels, receipts, references and outcomes permanently.</summary>
    public bool? EraseEarlier { get; init; }

    /// <summary>True if the file has been sent now. That publishes and announces it, and cannot be undone.</summary>
    public bool? Sent { get; init; }

    public SubmissionChange ToChange(DateTimeOffset now) =>
        new(Channel, Receipt, Reference, PublishedUrl)
        {
            ErasesEarlier = EraseEarlier is true,
            SentAt = Sent is true ? now : null,
            IsStillUnsent = Sent is false,
        };
}

/// <summary>A request made in the response, and its outcome.</summary>
internal sealed record OutcomePointRecord
{
    /// <summary>The request.</summary>
    [StringLength(OutcomePointLimits.Asked, MinimumLength = 1)]
    public required string Asked { get; init; }

    public required OutcomeOfPoint Outcome { get; init; }

    /// <summary>An explanation, or where to read more.</summary>
    [StringLength(OutcomePointLimits.Note, MinimumLength = 1)]
    public string? Note { get; init; }

    public OutcomePoint ToPoint() => new(Asked, Outcome, Note);

    public static OutcomePointRecord From(OutcomePoint point) =>
        new()
        {
            Asked = point.Asked,
            Outcome = point.Outcome,
            Note = point.Note,
        };
}

/// <summary>The outcome of all requests in a response. Replaces the previous outcome.</summary>
internal sealed record OutcomeRequest
{
    [MaxLength(200)]
    public required ImmutableArray<OutcomePointRecord> Points { get; init; }
}

/// <summary>An organisation named in a submitted response, with its verdict.</summary>
internal sealed record SignatoryResponse(
    OrganisationId Centre,
    string Name,
    Verdict Verdict,
    DateTimeOffset At,
    ImmutableArray<int> Except
)
{
    /// <summary>True for a dissent or abstention that was not repeated after a correction.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ForEarlierDraft { get; init; }

    /// <summary>
    /// The reservation or the reasons that the letter prints, in Markdown. Omitted once they are erased.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Text { get; init; }

    public static SignatoryResponse From(Signatory signatory) =>
        new(signatory.Centre, signatory.Name, signatory.Verdict, signatory.At, signatory.Except)
        {
            ForEarlierDraft = signatory.IsForEarlierDraft,
            Text = signatory.Statement,
        };
}

/// <summary>A section as it was signed.</summary>
/// <param name="Number">The section's number, from 1.</param>
/// <param name="Title">The section's heading in the signed version.</param>
/// <param name="Hash">SHA-256 of the title, two line feeds and the text.</param>
internal sealed record SignedSectionResponse(int Number, string Title, string Hash)
{
    public static SignedSectionResponse From(SectionSummary section) =>
        new(section.Number, section.Title, section.Hash);
}

/// <summary>A submitted response. The receipt is returned to participants only.</summary>
/// <param name="Consultation">The consultation that it responds to, as in <c>GET /v1/consultations/{id}</c>.</param>
/// <param name="Format">The format of the submitted file: CommonMark, a self-contained HTML page, or Word.</param>
/// <param name="Sha256">SHA-256 of the file.</param>
/// <param name="Bytes">The size of the file in bytes.</param>
/// <param name="At">The time of the submission.</param>
/// <param name="Channel">How it was sent; empty if the lead has not said so.</param>
/// <param name="Receipt">The issuer's confirmation of receipt.</param>
/// <param name="Reference">The issuer's reference for the response.</param>
/// <param name="PublishedUrl">The URL where the issuer publishes it.</param>
/// <param name="Sections">The sections, with the hashes that were signed.</param>
/// <param name="Signatories">
/// All organisations that it names, also those that did not sign. See <c>supporters</c>.
/// </param>
/// <param name="Update">The joint update that announces it.</param>
/// <param name="Outcome">The outcome of each request; empty until it is recorded.</param>
internal sealed record SubmissionResponse(
    ConsultationId Consultation,
    ResponseFormat Format,
    FileHash Sha256,
    long Bytes,
    DateTimeOffset At,
    string Channel,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Receipt,
    string? Reference,
    string? PublishedUrl,
    ImmutableArray<SignedSectionResponse> Sections,
    ImmutableArray<SignatoryResponse> Signatories,
    UpdateId Update,
    ImmutableArray<OutcomePointRecord> Outcome
) : IHasEntityTag
{
    /// <summary>
    /// The title and the sections in Markdown, without what was erased later. Omitted until the response is public.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Text { get; init; }

    /// <summary>Those who stand behind it: they signed, with or without exceptions.</summary>
    public ImmutableArray<OrganisationId> Supporters { get; init; }

    /// <summary>Those who are named because they dissented.</summary>
    public ImmutableArray<OrganisationId> Dissenters { get; init; }

    /// <summary>
    /// Those who did not sign, and gave no reasons. With <c>leadFinishes</c>, the verdict <c>abstain</c> is a no, which
    /// the letter prints as "does not sign". Otherwise they abstained, or had no comment.
    /// </summary>
    public ImmutableArray<OrganisationId> Abstainers { get; init; }

    /// <summary>
    /// True, except for an old response that followed a timetable.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LeadFinishes { get; init; }

    /// <summary>The parties that speak at an oral hearing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<OrganisationId>? Speakers { get; init; }

    /// <summary>True until the lead reports that it has sent the file to the issuer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Unsent { get; init; }

    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static SubmissionResponse From(SubmissionView submission) =>
        new(
            Consultation: submission.Consultation,
            Format: submission.Format,
            Sha256: submission.Hash,
            Bytes: submission.Bytes,
            At: submission.At,
            Channel: submission.Channel,
            Receipt: submission.Receipt,
            Reference: submission.Reference,
            PublishedUrl: submission.PublishedUrl,
            Sections: [.. submission.Sections.Select(SignedSectionResponse.From)],
            Signatories: [.. submission.Signatories.Select(SignatoryResponse.From)],
            Update: submission.Update,
            Outcome: [.. submission.Outcome.Select(OutcomePointRecord.From)]
        )
        {
            Supporters = SignatoriesWithVerdict(submission, Verdict.Sign, Verdict.SignExcept),
            Dissenters = SignatoriesWithVerdict(submission, Verdict.Dissent),
            Abstainers = SignatoriesWithVerdict(submission, Verdict.Abstain, Verdict.NoComment),
            LeadFinishes = submission.LeadFinishes,
            Speakers = submission.Speakers.IsEmpty ? null : submission.Speakers,
            Unsent = submission.IsUnsent,
            Tag = SubmissionTag.EntityTagOf(submission),
        };

    private static ImmutableArray<OrganisationId> SignatoriesWithVerdict(
        SubmissionView submission,
        params Verdict[] verdicts
    ) => [.. submission.Signatories.Where(it => verdicts.Contains(it.Verdict)).Select(it => it.Centre)];
}

/// <summary>Returns a response as a file.</summary>
internal static class ResponseFileResults
{
    public static FileResult ToFileOrProblemResult(this Outcomes.Outcome<ResponseFile> outcome, ConsultationId id) =>
        outcome.Succeeded ? ToFileResult(outcome.Value, id) : Http.Problems.RefusalProblems.ToProblem(outcome.Refusal);

    private static FileResult ToFileResult(ResponseFile file, ConsultationId id)
    {
        var (mediaType, ending) = file.Format switch
        {
            ResponseFormat.Markdown => (DocumentMediaTypes.Markdown, "md"),
            ResponseFormat.Html => (DocumentMediaTypes.Html, "html"),
            _ => (DocumentMediaTypes.Docx, "docx"),
        };
        var name = SiteLinks.Slugify(file.Title) is { Length: > 0 } title ? title : id.Value;
        return new([.. file.Content], mediaType, $"{name}.{ending}", new EntityTag($"\"{file.Hash.Value[..24]}\""));
    }
}
