namespace NetworkBackend.Consultations;

/// <summary>The sections of a response, and their versions.</summary>
[Alias("consultation-sections")]
public interface IConsultationSections : IGrainWithStringKey
{
    /// <summary>
    /// Writes a section. <paramref name="basedOn"/> is its expected version; 0 creates it. An outdated version is
    /// refused with the differences, and nothing is overwritten. Writing the same text again changes nothing.
    /// </summary>
    [Alias("write-section")]
    Task<Outcome<SectionView>> WriteSection(
        Command command,
        int number,
        int basedOn,
        SectionText text,
        CancellationToken cancellation
    );

    /// <summary>Lists what an edit changes in a section, and which changes may undo somebody's work.</summary>
    [Alias("review-edit")]
    Task<Outcome<EditReview>> PreviewSectionEdit(Caller by, EditToReview edit, CancellationToken cancellation);

    /// <summary>
    /// Moves a section before another one, or to the end. A deleted one comes back. Numbers stay the same. For the
    /// lead, while the text is drafted. Idempotent.
    /// </summary>
    [Alias("move-section")]
    Task<Outcome<ResponseView>> MoveSection(Command command, int number, int? before, CancellationToken cancellation);

    /// <summary>
    /// Deletes a section from the text. Its versions stay. For the lead, while the text is drafted. Idempotent.
    /// </summary>
    [Alias("delete-section")]
    Task<Outcome<ResponseView>> DeleteSection(Command command, int number, CancellationToken cancellation);

    /// <summary>Notes that an organisation knows that its text in a section was replaced. Idempotent.</summary>
    [Alias("acknowledge-replaced-text")]
    Task<Outcome<ResponseView>> AcknowledgeReplacedText(
        Command command,
        OrganisationId organisation,
        int section,
        CancellationToken cancellation
    );

    /// <summary>Returns the current version of a section.</summary>
    [Alias("section")]
    Task<Outcome<SectionView>> GetSection(Caller by, int number, CancellationToken cancellation);

    /// <summary>Returns a section as of one version.</summary>
    [Alias("section-at-version")]
    Task<Outcome<SectionView>> GetSectionAtVersion(Caller by, int number, int version, CancellationToken cancellation);

    /// <summary>Returns a section's versions after a cursor, oldest first, at most <paramref name="limit"/>.</summary>
    [Alias("section-versions")]
    Task<Outcome<ImmutableArray<SectionVersion>>> ListSectionVersions(
        Caller by,
        int number,
        int after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Compares two versions of a section, word by word. The defaults are the current version and the one before
    /// <paramref name="to"/>.
    /// </summary>
    [Alias("section-difference")]
    Task<Outcome<VersionDifference>> GetSectionDifference(
        Caller by,
        int number,
        int? from,
        int? to,
        CancellationToken cancellation
    );
}
