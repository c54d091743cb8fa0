using NetworkBackend.Networks;
using NetworkBackend.Shared.Texts;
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

        async Task<Outcome<Versioned<Activity>>> Remove()
        {
            var outcome = await Record(command, it => it.RemoveNetwork(removal, Clock.Now()), cancellation);
            await DispatchOutboxWithBriefWait(outcome, cancellation);
            return outcome;
        }
    }

    public async Task<Refusal?> AcknowledgeNetworkRemoval(
        Command command,
        NetworkId network,
        CancellationToken cancellation
    )
    {
        ImmutableArray<string> hashes = [.. await RemovalReasonHashes(network, cancellation)];
        var outcome = await Record(
            command,
            it => it.AcknowledgeNetworkRemoval(command.By, network, hashes),
            ErasedTexts.ErasureAppendExtras(Journal.Stream, hashes),
            cancellation
        );
        return outcome.Refusal;
    }

    public Task<ImmutableArray<UpdateView>> ListAnnouncements(Caller by, CancellationToken cancellation) =>
        outbox.LoadAnnouncements(Id, Committed, by, cancellation);

    public async Task<ImmutableArray<NetworkId>> ListAvailableNetworks(Caller by, CancellationToken cancellation)
    {
        DeactivateSoonIfUnknown();
        var activity = Committed;
        if (activity.CheckVisible(by) is not null)
        {
            return [];
        }

        var networks = GrainFactory.NetworkQueries;
        var ofOwner = await networks.ListOpenForNews(activity.Owner, cancellation);
        if (activity.IsOwnedByMember || by.Organisation is not { } centre || centre == activity.Owner)
        {
            return ofOwner;
        }

        var others = (await networks.ListOpenForNews(centre, cancellation)).RemoveRange(ofOwner);
        var standings = others.IsEmpty ? [] : await networks.ListStandings(others, centre, cancellation);
        return [.. ofOwner, .. standings.Where(it => it.Coordinates).Select(it => it.Id)];
    }

    /// <summary>The hashes of the coordinators' reasons: of one network, or of all.</summary>
    private async Task<List<string>> RemovalReasonHashes(NetworkId? network, CancellationToken cancellation)
    {
        List<string> hashes = [];
        await foreach (var (recorded, after) in Journal.ReadHistory(cancellation))
        {
            var isMeant =
                recorded.Type == "activity.network_removed"
                && (network is null || after.NetworkRemovals[^1].Network == network);
            if (isMeant && EventTexts.TextsHashOf(recorded.Payload) is { } hash)
            {
                hashes.Add(hash);
            }
        }

        return hashes;
    }
}
