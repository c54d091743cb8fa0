using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>The news and the network in which an activity appears.</summary>
[Alias("activity-announcing")]
public interface IActivityAnnouncing : IGrainWithStringKey
{
    /// <summary>
    /// Gives the announcement the organisers' current names, unless staff have edited its text. False if it has to be
    /// tried again.
    /// </summary>
    [Alias("refresh-announcement")]
    Task<bool> RefreshAnnouncement(CancellationToken cancellation);

    /// <summary>
    /// Removes its network for good. Page and participants stay. For leaders of the network's coordinators. Idempotent.
    /// </summary>
    [Alias("remove-network")]
    Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    );

    /// <summary>Ends the task about a removal, and erases its reason. For the owner's editors. Idempotent.</summary>
    [Alias("acknowledge-network-removal")]
    Task<Refusal?> AcknowledgeNetworkRemoval(Command command, NetworkId network, CancellationToken cancellation);

    /// <summary>Returns the announcements that the caller can read and that still have a text, oldest first.</summary>
    [Alias("announcements")]
    Task<ImmutableArray<UpdateView>> ListAnnouncements(Caller by, CancellationToken cancellation);

    /// <summary>The networks open to the caller: the owner's, and those that a co-organiser coordinates.</summary>
    [Alias("list-available-networks")]
    Task<ImmutableArray<NetworkId>> ListAvailableNetworks(Caller by, CancellationToken cancellation);
}
