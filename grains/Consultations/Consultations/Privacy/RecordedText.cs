namespace NetworkBackend.Consultations;

/// <summary>
/// A stored text that an event refers to. Search, erasure and restores all take their texts from
/// <see cref="AllReferencedBy"/>.
/// </summary>
/// <param name="Role">What the text is.</param>
/// <param name="Hash">The hash under which it is stored.</param>
internal sealed record RecordedText(TextRole Role, string Hash)
{
    /// <summary>The number of its section, comment or amendment.</summary>
    public int? PartNumber { get; init; }

    public int? SectionVersion { get; init; }

    public OrganisationId? StatementAuthor { get; init; }

    /// <summary>The words of a section's title, which are read with the event.</summary>
    public string? SectionTitle { get; init; }

    /// <summary>The amendment that proposes this text.</summary>
    public OpenAmendment? ProposingAmendment { get; init; }

    /// <summary>The part that a redaction names; null for a text that a correction erases instead.</summary>
    public ResponsePart? RedactablePart =>
        Role switch
        {
            TextRole.Section => ResponsePart.Section,
            TextRole.Comment => ResponsePart.Comment,
            TextRole.Amendment => ResponsePart.Amendment,
            TextRole.Statement => ResponsePart.Verdict,
            TextRole.Reason => ResponsePart.Reason,
            TextRole.File or TextRole.Contact => ResponsePart.File,
            _ => null,
        };

    /// <param name="change">The event.</param>
    /// <param name="titleHash">The hash of the event's own texts; null to leave out the title of a section.</param>
    public static IEnumerable<RecordedText> AllReferencedBy(ConsultationEvent change, string? titleHash) =>
        change switch
        {
            SectionWritten written => OfSection(written.Section, titleHash),
            Commented commented => [new(TextRole.Comment, commented.Stored) { PartNumber = commented.Id }],
            AmendmentProposed { Amendment: var amendment } =>
            [
                new(TextRole.Amendment, amendment.Stored) { PartNumber = amendment.Id, ProposingAmendment = amendment },
            ],
            AmendmentExplained explained => [new(TextRole.Amendment, explained.Stored) { PartNumber = explained.Id }],
            AmendmentRejected rejected => [new(TextRole.Amendment, rejected.ReasonHash) { PartNumber = rejected.Id }],
            VerdictGiven { Verdict: { TextHash: { } hash } verdict } =>
            [
                new(TextRole.Statement, hash) { StatementAuthor = verdict.Centre },
            ],
            ResponseReopened reopened => OfHashes(TextRole.Reason, reopened.ReasonHash),
            ResponseAbandoned abandoned => OfHashes(TextRole.Reason, abandoned.ReasonHash),
            ResponseSubmitted { Submission: var submission } =>
            [
                new(TextRole.File, submission.Stored),
                .. OfSubmissionDetails(submission.Facts),
            ],

            // An unsent file is not listed as erased: any erasure discards it, and the same bytes can be made again.
            ResponseFileFixed fileFixed => OfSubmissionDetails(fileFixed.File.Facts),
            SubmissionChanged changed => OfSubmissionDetails(changed.Facts),
            OutcomeRecorded recorded => recorded.Points.SelectMany(point =>
                OfHashes(TextRole.Receipt, point.Asked, point.Note)
            ),
            _ => [],
        };

    private static IEnumerable<RecordedText> OfSection(Section section, string? titleHash)
    {
        RecordedText body = new(TextRole.Section, section.Stored)
        {
            PartNumber = section.Number,
            SectionVersion = section.Version,
        };
        return titleHash is null ? [body] : [body, body with { Hash = titleHash, SectionTitle = section.Title }];
    }

    private static IEnumerable<RecordedText> OfSubmissionDetails(SubmissionDetailHashes hashes) =>
        [
            .. OfHashes(TextRole.Contact, hashes.Sender),
            .. OfHashes(TextRole.Receipt, hashes.Channel, hashes.Receipt, hashes.Reference),
        ];

    private static IEnumerable<RecordedText> OfHashes(TextRole role, params string?[] hashes) =>
        hashes.OfType<string>().Select(hash => new RecordedText(role, hash));
}

internal enum TextRole
{
    Section,
    Comment,
    Amendment,
    Statement,
    Reason,
    File,
    Contact,
    Receipt,
}
