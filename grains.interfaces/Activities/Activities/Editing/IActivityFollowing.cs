using NetworkBackend.Agendas;

namespace NetworkBackend.Activities;

/// <summary>How an activity follows the changes of its house and its offering.</summary>
[Alias("activity-following")]
public interface IActivityFollowing : IGrainWithStringKey
{
    /// <summary>Follows a change to its house or its offering, and tells those for whom something differs.</summary>
    [Alias("on-venue-or-offering-changed")]
    Task ApplyVenueOrOfferingChange(Command command, WatchedChange change, CancellationToken cancellation);

    /// <summary>Returns whom <see cref="ApplyVenueOrOfferingChange"/> would tell, and changes nothing.</summary>
    [Alias("preview-venue-or-offering-change")]
    Task<AffectedActivity> PreviewVenueOrOfferingChange(
        Caller by,
        WatchedChange change,
        CancellationToken cancellation
    );
}
