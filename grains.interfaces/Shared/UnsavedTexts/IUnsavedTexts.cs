namespace NetworkBackend.UnsavedTexts;

/// <summary>
/// Keeps the text of unfinished forms for the person who typed it, outside the event log and for at most 30 days.
/// Callers without a person are known by their key. Stateless; any key works.
/// </summary>
[Alias("unsaved-texts"), GrainKey('q', "unsaved-texts")]
public interface IUnsavedTexts : IGrainWithStringKey
{
    /// <summary>
    /// Lists what the caller has not saved at an organisation, or at the installation, newest first and without the
    /// fields.
    /// </summary>
    [Alias("list")]
    Task<ImmutableArray<UnsavedText>> List(Caller by, OrganisationId? organisation, CancellationToken cancellation);

    /// <summary>Returns a text with its fields; null if there is none.</summary>
    [Alias("read")]
    Task<UnsavedText?> GetText(Caller by, OrganisationId? organisation, TypedForm of, CancellationToken cancellation);

    /// <summary>
    /// Keeps a text instead of an earlier version of it. Does nothing if a newer version is there, or if the form was
    /// saved: a delayed request must not bring back what is finished. Without fields, nothing is left to keep.
    /// </summary>
    /// <param name="by">Who typed it.</param>
    /// <param name="organisation">The organisation that the page belongs to; null for the installation.</param>
    /// <param name="continued">
    /// The text that the page showed when it was opened, and that this one replaces; null if there was none.
    /// </param>
    /// <returns>True if this version is kept; false if a newer one is, or if the form was sent.</returns>
    [Alias("keep")]
    Task<bool> StoreText(
        Caller by,
        OrganisationId? organisation,
        UnsavedText text,
        ContinuedText? continued,
        CancellationToken cancellation
    );

    /// <summary>Deletes the text of a page whose form was sent, and refuses it from then on.</summary>
    /// <param name="by">Who typed it.</param>
    /// <param name="organisation">The organisation that the page belongs to; null for the installation.</param>
    /// <param name="of">The text.</param>
    /// <param name="continued">
    /// The text that the page showed when it was opened, which is deleted too; null if there was none.
    /// </param>
    /// <param name="why">What became of it.</param>
    [Alias("end")]
    Task DeleteText(
        Caller by,
        OrganisationId? organisation,
        TypedForm of,
        ContinuedText? continued,
        EndOfText why,
        CancellationToken cancellation
    );

    /// <summary>Throws a text away so that it can be brought back. Until then it cannot be read or changed.</summary>
    /// <param name="by">Who typed it.</param>
    /// <param name="organisation">The organisation that the page belongs to; null for the installation.</param>
    /// <param name="of">The text.</param>
    /// <param name="continuedAs">
    /// The number of the page that shows it, where more may have been typed; null if none does.
    /// </param>
    [Alias("move-to-bin")]
    Task MoveTextToBin(
        Caller by,
        OrganisationId? organisation,
        TypedForm of,
        string? continuedAs,
        CancellationToken cancellation
    );

    /// <summary>Brings a text back from the bin, and returns it; null if it is gone.</summary>
    [Alias("restore")]
    Task<UnsavedText?> RestoreText(
        Caller by,
        OrganisationId? organisation,
        TypedForm of,
        CancellationToken cancellation
    );
}
