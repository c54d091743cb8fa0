using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Pictures;

/// <summary>
/// Records a change of a picture together with the entries of feeds that show it, so that subscribers and event streams
/// get it.
/// </summary>
internal sealed class PictureFeeds(IReadModel readModel, UpdateFeeds feeds) : IScoped
{
    /// <summary>The maximum number of attempts while such entries come and go.</summary>
    private const int Attempts = 5;

    public async Task<Outcome<Versioned<Picture>>> AppendWithFeedEvents(
        PictureId id,
        IJournal<Picture, PictureEvent> journal,
        Command command,
        Func<Picture, Decision<PictureEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        for (var attempts = Attempts; ; attempts--)
        {
            var shown = await FeedEntriesShowing(id, cancellation);
            var outcome = await journal.Record(command, it => AddFeedEvents(decide(it), shown), options, cancellation);
            if (outcome.Succeeded)
            {
                await Task.WhenAll(shown.DistinctBy(it => it.Feed).Select(it => feeds.NotifyWatchers(it.Feed)));
            }

            if (outcome.Refusal?.Code != FeedDefinition.NoSuchEntry || attempts == 1)
            {
                return outcome;
            }
        }
    }

    private static Decision<PictureEvent> AddFeedEvents(
        Decision<PictureEvent> decision,
        ImmutableArray<(FeedId Feed, UpdateId Update)> shown
    )
    {
        if (decision.Refusal is not null || decision.Events.IsDefaultOrEmpty || shown.IsEmpty)
        {
            return decision;
        }

        return decision with
        {
            SharedEvents = (_, at) =>
                [
                    .. shown.Select(it =>
                        FeedChanges.ToSharedEvent(it.Feed, new EntryPictureChanged(it.Update, at), Caller.System, at)
                    ),
                ],
        };
    }

    private Task<ImmutableArray<(FeedId Feed, UpdateId Update)>> FeedEntriesShowing(
        PictureId picture,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT e.feed AS feed, e.update_id AS update_id FROM picture_use p JOIN feed_entry e ON e.update_id = p.id AND NOT e.gone
            WHERE p.picture = {picture.Value} AND p.kind = 'update'
              AND p.audience >= {(long)PictureAudience.Members} ORDER BY e.feed, e.update_id
            """,
            row => (new FeedId(row.Text("feed")), new UpdateId(row.Text("update_id"))),
            cancellation
        );
}
