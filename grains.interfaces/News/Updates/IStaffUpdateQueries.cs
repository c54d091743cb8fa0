using NetworkBackend.Pictures;
using NetworkBackend.Sources;

namespace NetworkBackend.Updates;

/// <summary>Where an update stands, as its centre's staff see it.</summary>
public enum UpdateStatus
{
    /// <summary>A draft without a time for its publication.</summary>
    Draft,

    /// <summary>A draft that will be published at a scheduled time.</summary>
    Planned,

    Published,

    /// <summary>Withdrawn; its text still exists.</summary>
    Withdrawn,

    /// <summary>A deleted draft that can be restored.</summary>
    Deleted,

    /// <summary>
    /// It was published, but all its texts are erased, so the site says that it is removed. It is listed with the
    /// withdrawn ones.
    /// </summary>
    Emptied,
}

/// <summary>Selects updates of a centre. Null matches any.</summary>
/// <param name="Centre">The centre that owns the update, or co-publishes it.</param>
/// <param name="Status">With this status.</param>
/// <param name="Words">
/// With these words, in any form or as beginnings of words. The owner also finds them in earlier versions.
/// </param>
/// <param name="Update">Only this update.</param>
[GenerateSerializer, Immutable, Alias("staff-update-filter")]
public sealed partial record StaffUpdateFilter(
    OrganisationId Centre,
    UpdateStatus? Status,
    string? Words,
    UpdateId? Update
)
{
    /// <summary>Only updates from this source, which may have been removed.</summary>
    [Id(0)]
    public SourceId? Source { get; init; }
}

/// <summary>An update in the list for staff.</summary>
/// <param name="Owner">The centre that owns it.</param>
/// <param name="Title">Its title in the first language; null if all texts are erased.</param>
/// <param name="Writer">
/// The name of the colleague who created it; null for programs, imports, other centres and people who are erased.
/// </param>
/// <param name="At">
/// When it was created, published or withdrawn, or when it will be published or erased, according to its status.
/// </param>
/// <param name="Place">The cursor of the next page.</param>
/// <param name="EnglishTitle">The title of its English text; null if it has none.</param>
[GenerateSerializer, Immutable, Alias("staff-update")]
public sealed partial record StaffUpdate(
    UpdateId Id,
    UpdateStatus Status,
    OrganisationId Owner,
    string? Title,
    string? Writer,
    DateTimeOffset At,
    UpdateCursor Place,
    string? EnglishTitle = null
)
{
    /// <summary>True if only an earlier version has the words that were searched for.</summary>
    [Id(0)]
    public bool MatchesOnlyEarlier { get; init; }

    /// <summary>The owner and the invited organisations, without their comments. Empty for a deleted draft.</summary>
    [Id(1)]
    public ImmutableArray<CentreConsent> Centres { get; init; } = [];

    /// <summary>Its first picture; null for none, and for a deleted draft.</summary>
    [Id(2)]
    public PictureId? Picture { get; init; }
}

/// <summary>
/// Lists and searches a centre's own updates, also drafts and deleted ones. Stateless; any key works.
/// </summary>
[Alias("staff-update-queries"), GrainKey('q', "staff-updates")]
public interface IStaffUpdateQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns updates, newest first by publication (or creation, if unpublished), after a cursor, at most
    /// <paramref name="limit"/>. None for callers who may not read the centre's drafts.
    /// </summary>
    [Alias("list")]
    Task<ImmutableArray<StaffUpdate>> List(
        Caller by,
        StaffUpdateFilter filter,
        UpdateCursor? before,
        int limit,
        CancellationToken cancellation
    );
}
