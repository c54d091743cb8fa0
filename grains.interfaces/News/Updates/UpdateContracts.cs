using NetworkBackend.Changes;
using NetworkBackend.Feeds;
using NetworkBackend.Ids;
using NetworkBackend.Minutes;
using NetworkBackend.Networks;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Updates;

/// <summary>The id of an update, e.g. <c>upd-3f9k…</c>. The same in all feeds.</summary>
[GenerateSerializer, Immutable, Alias("update-id"), PrefixedFormat("upd")]
public readonly partial record struct UpdateId(string Value);

/// <summary>The state of an update.</summary>
public enum UpdateState
{
    /// <summary>No update with this id exists.</summary>
    Unknown,

    /// <summary>A draft without invited centres.</summary>
    Draft,

    /// <summary>A draft with invited centres.</summary>
    Inviting,

    /// <summary>Published in its feeds.</summary>
    Published,

    /// <summary>Withdrawn; only its tombstone is public.</summary>
    Withdrawn,

    /// <summary>An imported update that was merged into another one and redirects to it.</summary>
    Merged,

    /// <summary>A draft that staff deleted. They can restore it until its texts are erased.</summary>
    Deleted,
}

/// <summary>An update, as returned to the caller.</summary>
/// <param name="Version">Increases with every visible change; the source of the <c>ETag</c>.</param>
/// <param name="Owner">The centre that owns it.</param>
/// <param name="Revision">Starts at 1 and increases with every change of the content.</param>
/// <param name="Content">Its content, without redacted texts.</param>
/// <param name="Redactions">The redactions, oldest first.</param>
/// <param name="Centres">
/// The centres whose consent the caller may know; for the public, the owner and those that accepted.
/// </param>
/// <param name="PublishAt">When it will be published automatically.</param>
/// <param name="Missed">The error code if its scheduled publication failed.</param>
/// <param name="Published">When it was first published.</param>
/// <param name="Revised">When the last revision was published; null for the first.</param>
/// <param name="Full">True if the view includes more than the public sees.</param>
/// <param name="Source">The minutes or materials that it reuses.</param>
/// <param name="Imported">The origin of an imported update.</param>
[GenerateSerializer, Immutable, Alias("update-view")]
public sealed partial record UpdateView(
    UpdateId Id,
    long Version,
    UpdateState State,
    OrganisationId Owner,
    int Revision,
    UpdateContent Content,
    ImmutableArray<Redaction> Redactions,
    ImmutableArray<CentreConsent> Centres,
    DateTimeOffset Created,
    DateTimeOffset? PublishAt,
    string? Missed,
    DateTimeOffset? Published,
    DateTimeOffset? Revised,
    DateTimeOffset? Withdrawn,
    string? Reason,
    bool Full,
    Provenance? Source = null,
    UpdateImport? Imported = null,
    UpdateId? MergedInto = null
)
{
    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } =
        new(
            "update",
            "/v1/updates/{id}",
            "update.centres_changed",
            "update.merged",
            "update.published",
            "update.redacted",
            "update.revised",
            "update.withdrawn"
        );

    /// <summary>Co-publishers that have not confirmed the current content; empty in lists.</summary>
    [Id(0)]
    public ImmutableArray<OutdatedConsent> Unconfirmed { get; init; } = [];

    /// <summary>
    /// The centres that have something to read about it: answers for the owner, corrections for co-publishers. Empty in
    /// lists.
    /// </summary>
    [Id(1)]
    public ImmutableArray<OrganisationId> Unread { get; init; } = [];

    /// <summary>The centres whose answers the owner has not read; empty in lists.</summary>
    [Id(2)]
    public ImmutableArray<OrganisationId> Answered { get; init; } = [];

    /// <summary>What each of <see cref="Answered"/> has answered, oldest first.</summary>
    [Id(40)]
    public ImmutableArray<TaskEvent> UnreadAnswers { get; init; } = [];

    /// <summary>The networks that coordinators removed from it. Only for its owner.</summary>
    [Id(3)]
    public ImmutableArray<NetworkRemoval> Removals { get; init; } = [];

    /// <summary>The listed activity or the joint text that it announces, if any.</summary>
    [Id(10)]
    public Announced? Announces { get; init; }

    /// <summary>Those whom the owner can ask again. Only for the owner; empty in lists.</summary>
    [Id(11)]
    public ImmutableArray<OrganisationId> DeclinedEarlierText { get; init; } = [];

    /// <summary>True if a program mirrors it. Only for staff, and false in lists.</summary>
    [Id(20)]
    public bool IsMirrored { get; init; }

    /// <summary>True if it is withdrawn only until its website removes a password. False in lists.</summary>
    [Id(50)]
    public bool AwaitsPasswordRemoval { get; init; }

    /// <summary>True if it is withdrawn only until its website shows it again. False in lists.</summary>
    [Id(60)]
    public bool AwaitsRepublication { get; init; }

    /// <summary>
    /// True if a restore has withdrawn it, and its text may have words that were erased. Only for its owner. False in
    /// lists.
    /// </summary>
    [Id(62)]
    public bool MayHaveErasedWords { get; init; }

    /// <summary>
    /// Its original, until staff have compared the two. Only for its owner. Null in lists.
    /// </summary>
    [Id(70)]
    public ChangedOriginal? ChangedOriginal { get; init; }

    /// <summary>
    /// False if the centre has taken it over; null unless a source or a mirror sends it. Only for its owner. Null in
    /// lists.
    /// </summary>
    [Id(72)]
    public bool? FollowsOriginal { get; init; }

    /// <summary>Its content if it follows again; null unless it can. Only for its owner. Null in lists.</summary>
    [Id(73)]
    public UpdateContent? OriginalToFollow { get; init; }

    /// <summary>The translations of an earlier text of its original. Only for its owner. Empty in lists.</summary>
    [Id(74)]
    public ImmutableArray<UpdateText> WaitingTranslations { get; init; } = [];

    /// <summary>
    /// The owner's other updates that have what was erased from it. Only for its owner. Empty in lists.
    /// </summary>
    [Id(71)]
    public ImmutableArray<UpdateId> SimilarToReview { get; init; } = [];

    /// <summary>True until the caller's centre has read of its removal as a co-publisher. False in lists.</summary>
    [Id(61)]
    public bool IsRemovalUnread { get; init; }

    /// <summary>
    /// The number of the latest erasure, if the caller's organisation has not read of it. Null in lists.
    /// </summary>
    [Id(51)]
    public int? UnreadErasure { get; init; }
}

/// <summary>An update in a list, with summaries instead of full texts.</summary>
/// <param name="Update">The update, without texts.</param>
/// <param name="Texts">The title and summary in each language.</param>
[GenerateSerializer, Immutable, Alias("update-summary")]
public sealed partial record UpdateSummary(UpdateView Update, ImmutableArray<EntryText> Texts);
