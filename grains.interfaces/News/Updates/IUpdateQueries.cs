using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Selections;

namespace NetworkBackend.Updates;

/// <summary>Selects updates. Null matches any.</summary>
/// <param name="Owner">Owned by this centre.</param>
/// <param name="Centre">Published or co-published by this centre.</param>
/// <param name="Topic">With this topic.</param>
/// <param name="Tag">With this tag.</param>
/// <param name="State">In this state. Updates that the caller may not see are never listed.</param>
/// <param name="From">Published at or after this time; for unpublished updates, created.</param>
/// <param name="To">Published before this time; for unpublished updates, created.</param>
/// <param name="AskedCentre">Awaiting a response from this centre: a new invitation, or new content to accept.</param>
/// <param name="UnreadBy">With answers, corrections or a withdrawal that this centre has not read.</param>
[GenerateSerializer, Immutable, Alias("update-filter")]
public sealed partial record UpdateFilter(
    OrganisationId? Owner,
    OrganisationId? Centre,
    NetworkId? Network,
    string? Topic,
    string? Tag,
    UpdateState? State,
    DateTimeOffset? From,
    DateTimeOffset? To,
    OrganisationId? AskedCentre = null,
    OrganisationId? UnreadBy = null
)
{
    /// <summary>Only materials, of any kind unless <see cref="Material"/> names one.</summary>
    [Id(0)]
    public bool IsMaterial { get; init; }

    /// <summary>Materials of this kind.</summary>
    [Id(1)]
    public MaterialKind? Material { get; init; }

    /// <summary>Materials for these people, or for everybody.</summary>
    [Id(2)]
    public ForWhom? ForWhom { get; init; }

    /// <summary>Materials with a text in this language.</summary>
    [Id(3)]
    public string? Language { get; init; }

    /// <summary>What a request selects besides. Its words do not count.</summary>
    [Id(4)]
    public Selection Selection { get; init; } = Selection.All;

    /// <summary>Activities whose announcements are left out.</summary>
    [Id(5)]
    public ImmutableArray<ActivityId> NotAnnouncing { get; init; } = [];

    /// <summary>Made from the minutes or group work of this activity.</summary>
    [Id(6)]
    public ActivityId? MadeFrom { get; init; }

    /// <summary>All published updates.</summary>
    public static UpdateFilter Published { get; } =
        new(
            Owner: null,
            Centre: null,
            Network: null,
            Topic: null,
            Tag: null,
            UpdateState.Published,
            From: null,
            To: null
        );
}

/// <summary>The subject of an automatic announcement: a confirmed activity or a submitted response.</summary>
/// <param name="Activity">The activity, if it is one.</param>
/// <param name="Consultation">The consultation whose response was submitted, if it is one.</param>
[GenerateSerializer, Immutable, Alias("announced")]
public sealed partial record Announced(ActivityId? Activity, ConsultationId? Consultation)
{
    /// <summary>The kind of the joint text, if it announces one.</summary>
    [Id(0)]
    public JointTextKind Kind { get; init; }
}

/// <summary>Lists updates. Stateless; any key works.</summary>
[Alias("update-queries"), GrainKey('q', "updates")]
public interface IUpdateQueries : IGrainWithStringKey
{
    /// <summary>Returns what an update announces, also an unlisted activity; null if people wrote it.</summary>
    [Alias("announced")]
    Task<Announced?> GetAnnouncedItem(UpdateId update, CancellationToken cancellation);

    /// <summary>The same for an organisation's staff. Only its parties get an unlisted activity.</summary>
    [Alias("announced-to")]
    Task<Announced?> GetAnnouncedItemForStaff(
        Caller by,
        OrganisationId organisation,
        UpdateId update,
        CancellationToken cancellation
    );

    /// <summary>Returns for each of some updates the listed activity that it announces, or null.</summary>
    [Alias("announced-activities")]
    Task<ImmutableArray<ActivityId?>> ListAnnouncedActivities(
        ImmutableArray<UpdateId> updates,
        CancellationToken cancellation
    );

    /// <summary>Returns those of the given centres for which nobody can answer at the desk.</summary>
    [Alias("unattended")]
    Task<ImmutableArray<OrganisationId>> ListCentresWithoutStaff(
        ImmutableArray<OrganisationId> centres,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the updates that the caller may see, newest first by publication (or creation, if unpublished), after a
    /// cursor, at most <paramref name="limit"/>.
    /// </summary>
    [Alias("list")]
    Task<ImmutableArray<UpdateSummary>> List(
        Caller by,
        UpdateFilter filter,
        UpdateCursor? before,
        int limit,
        CancellationToken cancellation
    );
}

/// <summary>A cursor in the list of updates.</summary>
/// <param name="Dated">When the last update was published or, if unpublished, created.</param>
/// <param name="Id">The id of the last update.</param>
[GenerateSerializer, Immutable, Alias("update-cursor")]
public sealed partial record UpdateCursor(DateTimeOffset Dated, UpdateId Id);
