using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>The news and the network in which an activity appears.</summary>
internal sealed partial class ActivityGrain : IActivityAnnouncing
{
    public Task<bool> RefreshAnnouncement(CancellationToken cancellation) =>
        outbox.RefreshAnnouncementText(Id, Journal, cancellation);

    public async Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    )
    {
        return await GrainFactory.RemoveFromNetwork(command.By, removal, _ => Remove(), cancellation);

        Task<Outcome<Versioned<Activity>>> Remove() =>
            Execute(command, it => it.RemoveNetwork(removal, Clock.Now()), cancellation, CommandOptions.WaitsForOutbox);
    }

    public async Task<Refusal?> AcknowledgeNetworkRemoval(
        Command command,
        NetworkId network,
        CancellationToken cancellation
    )
    {
        var hashes = await TextHistory.FindRemovalReasons(network, cancellation);
        var outcome = await Execute(
            command,
            it => it.AcknowledgeNetworkRemoval(command.By, network, hashes),
            cancellation
        );
        return outcome.Refusal;
    }

    public Task<ImmutableArray<UpdateView>> ListAnnouncements(Caller by, CancellationToken cancellation) =>
        outbox.LoadAnnouncements(Id, Committed, by, cancellation);

    public async Task<ImmutableArray<NetworkId>> ListAvailableNetworks(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return await LoadNetworksOpenTo(by, current.State, cancellation);
    }

    private async Task<ImmutableArray<NetworkId>> LoadNetworksOpenTo(
        Caller by,
        Activity activity,
        CancellationToken cancellation
    )
    {
        if (activity.CheckVisible(by) is not null)
        {
            return [];
        }

        var networks = GrainFactory.NetworkQueries;
        var ofOwner = await networks.ListOpenForNews(activity.Owner, cancellation);
        if (NameableNetworks.FindCentreThatAddsItsOwn(activity, by) is not { } centre)
        {
            return ofOwner;
        }

        var others = (await networks.ListOpenForNews(centre, cancellation)).RemoveRange(ofOwner);
        var standings = others.IsEmpty ? [] : await networks.ListStandings(others, centre, cancellation);
        return NameableNetworks.ForCoOrganiser(ofOwner, standings);
    }
}
