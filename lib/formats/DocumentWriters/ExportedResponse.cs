namespace NetworkBackend.Formats.DocumentWriters;

/// <summary>
/// A joint response as it is sent to the issuer. The same response always gives the same bytes. Organisations appear in
/// the given order. Names and titles become plain text of one line; texts are Markdown.
/// </summary>
/// <param name="Language">
/// The language of the texts and of the phrases around them: <c>nb</c>, <c>nn</c> or <c>en</c>.
/// </param>
/// <param name="Title">The title of the document.</param>
/// <param name="Issuer">The body that issued the consultation.</param>
/// <param name="Reference">The issuer's reference; empty if there is none.</param>
/// <param name="LeadCentreName">The name of the centre that leads the response; empty if it must not be named.</param>
/// <param name="DocumentDate">The deadline, or the time of the submission.</param>
/// <param name="Sections">The joint text.</param>
/// <param name="Verdicts">
/// At most one verdict for each organisation. The caller leaves out those that must not be named.
/// </param>
internal sealed record ExportedResponse(
    string Language,
    string Title,
    string Issuer,
    string Reference,
    string LeadCentreName,
    ResponseDocumentDate DocumentDate,
    ImmutableArray<ResponseSection> Sections,
    ImmutableArray<OrganisationVerdict> Verdicts
)
{
    public ResponseSender Sender { get; init; } = ResponseSender.Unknown;

    /// <summary>True if the lead finished the text without signing it.</summary>
    public bool NamesSignersAsSenders { get; init; }
}

/// <summary>Where the issuer can reach the sender. Empty lines are left out.</summary>
/// <param name="Address">The address of the centre that leads the response.</param>
/// <param name="Contact">The name of the contact person.</param>
/// <param name="Email">The e-mail address.</param>
internal sealed record ResponseSender(string Address, string Contact, string Telephone, string Email)
{
    public static ResponseSender Unknown { get; } = new("", "", "", "");
}

/// <summary>The date on the document: the deadline, or once it is submitted, the time of the submission.</summary>
internal sealed record ResponseDocumentDate(bool IsSubmitted, DateTimeOffset At);

/// <summary>
/// A section of the joint text, numbered from 1. Headings within its text are placed below the section's own.
/// </summary>
internal sealed record ResponseSection(int Number, string Title, string Text)
{
    /// <summary>False for a version from before footnotes and long cells, whose exports must keep their bytes.</summary>
    public bool AllowsFootnotes { get; init; }
}

/// <summary>
/// An organisation's verdict on the joint text, with the numbers of the sections that it does not sign. Its statement
/// is Markdown, and appears unedited under its name.
/// </summary>
internal sealed record OrganisationVerdict(
    string OrganisationName,
    ResponseVerdict Verdict,
    DateTimeOffset At,
    ImmutableArray<int> ExceptedSections,
    string WrittenStatement
)
{
    /// <summary>True for a signature on the whole text, whose statement is a reservation.</summary>
    public bool IsReservation { get; init; }

    /// <summary>True for a decline that was not repeated after a correction.</summary>
    public bool IsForEarlierDraft { get; init; }
}

internal enum ResponseVerdict
{
    Sign,
    SignExcept,
    Dissent,
    Abstain,
    NoComment,

    /// <summary>A refusal to sign, without a comment.</summary>
    Decline,
}
