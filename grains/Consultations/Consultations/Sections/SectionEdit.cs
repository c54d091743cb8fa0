namespace NetworkBackend.Consultations;

/// <summary>A request to write a section, with what was prepared for its decision.</summary>
/// <param name="BasedOn">The version that the writer saw; 0 for a new section.</param>
/// <param name="Section">The request as it will be stored.</param>
/// <param name="Text">The salted text that <paramref name="Section"/> names.</param>
internal sealed record SectionEdit(int BasedOn, SectionText Request, Section Section, StoredText Text)
{
    /// <summary>The organisation whose text the caller decided to replace; null if there is none.</summary>
    public OrganisationId? ReplacedAuthor { get; init; }
}
