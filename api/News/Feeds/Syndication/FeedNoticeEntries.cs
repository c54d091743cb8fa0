using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// Adds to the first page of a feed an entry for each closed centre that it names, and a placeholder if it asks for
/// one.
/// </summary>
internal static class FeedNoticeEntries
{
    public static FeedOutput AddClosedCentresAndPlaceholder(FeedOutput output, SiteContext at)
    {
        var request = output.Request;
        if (request.IsLater)
        {
            return output;
        }

        var closedCentres = at.ClosedCentres.Where(it =>
            it.Id == request.List.Feed?.Centre || request.Selection.Centres.Contains(it.Id)
        );
        foreach (var centre in closedCentres)
        {
            var notice = FeedOutputEntry.Of(ListNotices.ClosedCentreNotice(centre, at), request);
            var newer = output.Entries.TakeWhile(it => it.Appeared > notice.Appeared).Count();
            output = output with
            {
                Entries = output.Entries.Insert(newer, notice),
                Changed = output.Changed > notice.Updated ? output.Changed : notice.Updated,
            };
        }

        var needsPlaceholder =
            output.Entries.IsEmpty && request.Selection.WithPlaceholder && request.Format != FeedFormat.Html;
        if (!needsPlaceholder)
        {
            return output;
        }

        return output with
        {
            Entries = [FeedOutputEntry.Of(ListNotices.EmptyListPlaceholder(at), request)],
        };
    }
}
