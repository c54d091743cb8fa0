using NetworkBackend.Activities;

namespace NetworkBackend.Minutes;

/// <summary>
/// The minutes and materials of an activity: the questions of its group work, the notes of each table, and the minutes.
/// Keyed by <see cref="ActivityId"/>. For organisers; public once the activity is reported. Until then, other callers
/// cannot tell whether a text exists.
/// </summary>
[Alias("proceedings"), GrainKey<ActivityId>('a')]
public interface IMinutesGrain : IGrainWithStringKey
{
    /// <summary>
    /// Writes a text. <paramref name="basedOn"/> is its expected version; 0 creates it. Once the report is
    /// public, a person must confirm the findings that the text adds. For organisers. Idempotent.
    /// </summary>
    [Alias("write")]
    Task<Outcome<PartView>> WritePart(
        Command command,
        PartId part,
        int basedOn,
        PartText text,
        CancellationToken cancellation
    );

    /// <summary>
    /// Erases earlier versions of a text permanently, and returns the current one. For organisers. Idempotent.
    /// </summary>
    [Alias("redact")]
    Task<Outcome<PartView>> RedactPart(Command command, PartRedaction redaction, CancellationToken cancellation);

    /// <summary>
    /// Returns one version of a text; the newest by default. Outside the organisers, only the version that the report
    /// published or the desk last saved, and later ones, exist, and before the report only the newest.
    /// </summary>
    [Alias("get")]
    Task<Outcome<PartView>> GetPart(Caller by, PartId part, int? version, CancellationToken cancellation);

    /// <summary>Returns the versions of a text that the caller may see, oldest first, after a cursor.</summary>
    [Alias("versions")]
    Task<Outcome<ImmutableArray<PartVersion>>> ListPartVersions(
        Caller by,
        PartId part,
        int after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns all group work questions with their tables, by number.</summary>
    [Alias("group-work")]
    Task<Outcome<ImmutableArray<PartSummary>>> ListGroupWork(Caller by, CancellationToken cancellation);

    /// <summary>Returns the first findings that hold the report. Only organisers get any.</summary>
    [Alias("list-findings")]
    Task<Outcome<ImmutableArray<ReportFinding>>> ListFindings(Caller by, CancellationToken cancellation);

    /// <summary>
    /// True if the texts have other findings than these. For the activity, which has checked the caller and is waiting.
    /// </summary>
    [Alias("has-unconfirmed-findings")]
    Task<bool> HasUnconfirmedFindings(
        OrganisationId publisher,
        ImmutableArray<string> confirmed,
        CancellationToken cancellation
    );

    /// <summary>Returns the minutes and the number of approvals.</summary>
    [Alias("minutes")]
    Task<Outcome<MinutesView>> GetMinutes(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Approves the minutes in the version that was read. For participants with a seat, once they can read them.
    /// Idempotent.
    /// </summary>
    /// <param name="hash">The hash of the version that was read.</param>
    [Alias("agree")]
    Task<Outcome<MinutesView>> ApproveMinutes(Command command, string hash, CancellationToken cancellation);

    /// <summary>
    /// Returns all texts as one document. For the organisers' staff; public once the activity is reported. Equal state
    /// gives equal bytes.
    /// </summary>
    [Alias("report")]
    Task<Outcome<ActivityFile>> GetReportFile(Caller by, ActivityFileFormat format, CancellationToken cancellation);

    /// <summary>Returns a text for reuse elsewhere. For organisers; public once the text is.</summary>
    [Alias("quote")]
    Task<Outcome<QuotedPart>> GetPartForQuoting(Caller by, PartId part, int? version, CancellationToken cancellation);
}
