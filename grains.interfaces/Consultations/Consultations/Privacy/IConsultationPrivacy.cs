namespace NetworkBackend.Consultations;

/// <summary>Finding, confirming and erasing personal data in a response.</summary>
[Alias("consultation-privacy")]
public interface IConsultationPrivacy : IGrainWithStringKey
{
    /// <summary>Confirms that a finding may be published. For people, not machine clients. Idempotent.</summary>
    [Alias("approve-finding-for-publication")]
    Task<Outcome<FindingView>> ApproveFindingForPublication(
        Command command,
        FindingId finding,
        CancellationToken cancellation
    );

    /// <summary>
    /// Erases texts of the response permanently, everywhere. While it is being written or signed, current texts have to
    /// be replaced first (<c>response.text_still_stands</c>). With a published text the submitted file is erased too.
    /// For editors of the lead. Idempotent.
    /// </summary>
    [Alias("redact")]
    Task<Outcome<ResponseView>> RedactResponse(
        Command command,
        ResponseRedaction redaction,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns findings of possible personal data, first in sections and then in verdicts, after a cursor, at most
    /// <paramref name="limit"/>; optionally only confirmed or unconfirmed ones.
    /// </summary>
    [Alias("list-personal-data-findings")]
    Task<Outcome<ImmutableArray<FindingView>>> ListPersonalDataFindings(
        Caller by,
        bool? confirmed,
        int after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns the unconfirmed findings that a section would have with this text. Stores nothing.</summary>
    [Alias("preview-personal-data-in-section")]
    Task<Outcome<ImmutableArray<FindingView>>> PreviewPersonalDataInSection(
        Caller by,
        int number,
        SectionText text,
        CancellationToken cancellation
    );

    /// <summary>The same for the statement in a party's verdict. For its leaders.</summary>
    [Alias("preview-personal-data-in-statement")]
    Task<Outcome<ImmutableArray<FindingView>>> PreviewPersonalDataInStatement(
        Caller by,
        OrganisationId party,
        string statement,
        CancellationToken cancellation
    );

    /// <summary>The parts that the caller may search, with their texts.</summary>
    [Alias("searchable-parts")]
    Task<ImmutableArray<SearchablePart>> ListSearchableParts(Caller by, CancellationToken cancellation);

    /// <summary>Searches the <see cref="ListSearchableParts"/>. Without words, all of them match.</summary>
    [Alias("get-word-matches")]
    Task<WordMatches> GetWordMatches(Caller by, string words, CancellationToken cancellation);
}
