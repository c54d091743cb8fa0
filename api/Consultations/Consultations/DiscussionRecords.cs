using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Persons;

namespace NetworkBackend.Api.Consultations;

/// <summary>A proposed replacement. Offsets count UTF-16 code units, as in JavaScript and .NET.</summary>
internal sealed record AmendmentRequest
{
    /// <summary>The section's version to which the range refers.</summary>
    [Range(1, 1_000_000)]
    public required int BasedOn { get; init; }

    /// <summary>The start of the range, from 0.</summary>
    [Range(0, 1_000_000)]
    public required int From { get; init; }

    /// <summary>The end of the range, exclusive. Equal to <c>from</c> for an insertion.</summary>
    [Range(0, 1_000_000)]
    public required int To { get; init; }

    /// <summary>The new text. Empty for a deletion.</summary>
    [StringLength(ProposedAmendmentLimits.Text)]
    public required string Replacement { get; init; }

    /// <summary>Why you propose it, as plain text. The parties read it, and it never enters the letter.</summary>
    [StringLength(AmendmentExplanationLimits.Text)]
    public string? Explanation { get; init; }

    public ProposedAmendment ToAmendment() => new(BasedOn, From, To, Replacement) { Explanation = Explanation };
}

/// <summary>The wording with which an amendment is accepted.</summary>
internal sealed record RewordedAmendmentRequest
{
    /// <summary>The section's version that you have read. If there is a newer one, nothing changes.</summary>
    [Range(1, 1_000_000)]
    public required int BasedOn { get; init; }

    /// <summary>The whole section in your own wording, in Markdown.</summary>
    [StringLength(AmendmentAcceptanceLimits.Text)]
    public required string Text { get; init; }
}

/// <summary>An amendment to propose again.</summary>
internal sealed record RenewAmendmentRequest
{
    /// <summary>
    /// The section's version that you have read. Where the amendment collides with it, the amendment's words replace
    /// it.
    /// </summary>
    [Range(1, 1_000_000)]
    public required int BasedOn { get; init; }
}

/// <summary>A comment on a section.</summary>
internal sealed record CommentRequest
{
    /// <summary>The comment, in Markdown.</summary>
    [StringLength(CommandTextLimits.Comment, MinimumLength = 1)]
    public required string Text { get; init; }

    /// <summary>The first comment of the thread to reply to. Omit it to start a new thread.</summary>
    [Range(1, 1_000_000)]
    public int? Thread { get; init; }

    /// <summary>The amendment in this section that a new thread is about.</summary>
    [Range(1, 1_000_000)]
    public int? Amendment { get; init; }

    /// <summary>The paragraph that a new thread is about.</summary>
    public ParagraphRequest? Paragraph { get; init; }

    /// <summary>The one party that a new thread is addressed to. All parties can read it.</summary>
    public OrganisationId? To { get; init; }

    /// <summary>Has no effect: a reply always reopens a resolved thread.</summary>
    public bool Reopen { get; init; }

    /// <summary>True for a message from the lead to all parties.</summary>
    public bool ToAll { get; init; }

    /// <summary>With <c>toAll</c>: true to give no further task or e-mail to those asked to read or sign.</summary>
    public bool PartOfRequest { get; init; }

    public NewComment ToComment(int section) =>
        new(section, Thread, Text)
        {
            Amendment = Amendment,
            Paragraph = Paragraph is null ? null : new(Paragraph.Version, Paragraph.Offset),
            Addressee = To,
            IsToAll = ToAll,
            IsPartOfRequest = PartOfRequest,
        };
}

/// <summary>A paragraph of a section.</summary>
internal sealed record ParagraphRequest
{
    /// <summary>The section's version that you have read.</summary>
    [Range(1, 1_000_000)]
    public required int Version { get; init; }

    /// <summary>Any offset in the paragraph, in UTF-16 code units from the start of the section.</summary>
    [Range(0, 1_000_000)]
    public required int Offset { get; init; }
}

/// <summary>Where a paragraph stands now.</summary>
/// <param name="Version">The section's current version.</param>
/// <param name="Offset">The start of the paragraph, in UTF-16 code units.</param>
internal sealed record ParagraphResponse(int Version, int Offset);

/// <summary>A passage of text.</summary>
internal sealed record RunResponse(RunKind Kind, string Text)
{
    public static RunResponse From(DifferenceRun run) => new(run.Kind, run.Text);
}

/// <summary>
/// The differences between two versions of a section, word by word. Kept and removed passages form the first version,
/// kept and added ones the second.
/// </summary>
internal sealed record DifferenceResponse(int From, int To, ImmutableArray<RunResponse> Runs);

/// <summary>The differences in a section since it was signed. The first line is its title.</summary>
internal sealed record SectionDifferenceResponse(int Number, ImmutableArray<RunResponse> Runs)
{
    public static SectionDifferenceResponse From(SectionDifference difference) =>
        new(difference.Number, [.. difference.Runs.Select(RunResponse.From)]);
}

/// <summary>The differences since a centre's signature, by section; empty if the signature is still valid.</summary>
internal sealed record SinceVerdictResponse(ImmutableArray<SectionDifferenceResponse> Sections);

/// <summary>The edit that conflicts with an amendment.</summary>
/// <param name="Wanted">The text that the amendment replaces.</param>
/// <param name="Now">The current text in its place.</param>
/// <param name="From">The start of the range in the current version.</param>
/// <param name="To">The end of the range, exclusive.</param>
internal sealed record CollisionResponse(string Wanted, string Now, int From, int To);

/// <summary>An amendment.</summary>
internal sealed record AmendmentResponse(
    int Id,
    int Section,
    AmendmentState State,
    int BasedOn,
    int From,
    int To,
    string Replacement,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Reason
)
{
    /// <summary>The amendment that it proposes again.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Renews { get; init; }

    /// <summary>Why its author proposed it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Explanation { get; init; }

    /// <summary>True if it was <c>accepted</c> with other words than its own.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Reworded { get; init; }

    /// <summary>True if it is <c>rejected</c> because its author withdrew it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Withdrawn { get; init; }

    public static AmendmentResponse Of(AmendmentView amendment) =>
        new(
            Id: amendment.Id,
            Section: amendment.Section,
            State: amendment.State,
            BasedOn: amendment.Amendment.BasedOn,
            From: amendment.Amendment.From,
            To: amendment.Amendment.To,
            Replacement: amendment.Amendment.Text,
            At: amendment.At,
            Person: amendment.Person,
            Organisation: amendment.Organisation,
            Reason: amendment.Reason
        )
        {
            Renews = amendment.Renews,
            Explanation = amendment.Explanation,
            Reworded = amendment.IsReworded,
            Withdrawn = amendment.IsWithdrawn,
        };
}

/// <summary>An amendment with its effect on the text.</summary>
/// <param name="Amendment">The proposal itself. The other fields show what it does to the section.</param>
/// <param name="Runs">The changes to the version that it is based on, word by word.</param>
/// <param name="Collision">
/// For an open amendment: the conflicting edit in the current version; null if it can be accepted.
/// </param>
internal sealed record AmendmentShownResponse(
    AmendmentResponse Amendment,
    ImmutableArray<RunResponse> Runs,
    CollisionResponse? Collision
)
{
    /// <summary>For an open amendment that does not collide: the section's text if it is accepted now.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Result { get; private init; }

    public static AmendmentShownResponse From(AmendmentWithDiff amendment) =>
        new(
            AmendmentResponse.Of(amendment.Amendment),
            [.. amendment.Runs.Select(RunResponse.From)],
            amendment.Collision is { } collision
                ? new(collision.Wanted, collision.Now, collision.From, collision.To)
                : null
        )
        {
            Result = amendment.IfAccepted.IsEmpty
                ? null
                : string.Concat(amendment.IfAccepted.Where(run => run.Kind != RunKind.Removed).Select(run => run.Text)),
        };
}

/// <summary>A comment on a section.</summary>
/// <param name="Id">The comment's number, from 1 in each response.</param>
/// <param name="Thread">The first comment of its thread; null if it is the first itself.</param>
/// <param name="Text">The comment, in Markdown.</param>
/// <param name="At">The time of the comment.</param>
/// <param name="Person">The author.</param>
/// <param name="Organisation">The author's organisation.</param>
/// <param name="Resolved">When the thread was resolved. Set on its first comment only.</param>
internal sealed record CommentResponse(
    int Id,
    int? Thread,
    string Text,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    DateTimeOffset? Resolved
)
{
    /// <summary>On a thread's first comment: the amendment that it is about.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Amendment { get; init; }

    /// <summary>On a thread's first comment: its paragraph, unless that is gone.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ParagraphResponse? Paragraph { get; init; }

    /// <summary>The paragraph that is gone, in Markdown. Empty if its version is erased.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Quotation { get; init; }

    /// <summary>On a thread's first comment: the one party that it is addressed to.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OrganisationId? To { get; init; }

    /// <summary>True for a message from the lead to all parties.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ToAll { get; init; }

    /// <summary>True for the message that no later message or request has replaced.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Current { get; init; }

    /// <summary>The parties that have a task about it.</summary>
    public ImmutableArray<OrganisationId> WaitsFor { get; init; } = [];

    public static CommentResponse From(CommentView comment) =>
        new(
            comment.Id,
            comment.Thread,
            comment.Text,
            comment.At,
            comment.Person,
            comment.Organisation,
            comment.Resolved
        )
        {
            Amendment = comment.Amendment,
            Paragraph = comment.Paragraph is { } paragraph ? new(paragraph.Version, paragraph.Offset) : null,
            Quotation = comment.Quotation,
            To = comment.Addressee,
            ToAll = comment.IsToAll,
            Current = comment.IsCurrentMessage,
            WaitsFor = comment.WaitsFor,
        };
}
