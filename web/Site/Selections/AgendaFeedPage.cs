using NetworkBackend.Agendas;
using NetworkBackend.Feeds;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;

namespace NetworkBackend.Web.Selections;

/// <summary>
/// A page of what is on next, for feeds and their preview: the dates, and then the offerings without times.
/// </summary>
/// <param name="NextCursor">The cursor of the next page; null on the last.</param>
internal sealed record AgendaFeedPage(ImmutableArray<ListedItem> Items, AgendaCursor? NextCursor)
{
    public static async Task<AgendaFeedPage> Read(
        IGrainFactory grains,
        AgendaSelection selection,
        AgendaCursor? after,
        int limit,
        SiteContext at,
        CancellationToken cancellation
    )
    {
        selection = selection with { WithAnyTime = selection.Selection.WithAnyTime };
        var agenda = await grains.AgendaQueries.ListOccurrences(selection, after, limit, cancellation);
        var listed = agenda.Items.Select(it => (Item: ListedItem.Of(it, at), it.Cursor)).ToList();
        if (agenda.Next is null)
        {
            var lastId = after?.Starts == DateTimeOffset.MaxValue ? after.Id : "";
            listed.AddRange(
                agenda
                    .AnyTime.Where(it => string.CompareOrdinal(it.Id.Value, lastId) > 0)
                    .OrderBy(it => it.Id.Value, StringComparer.Ordinal)
                    .Select(it => (ToListedItem(it, at), new AgendaCursor(DateTimeOffset.MaxValue, it.Id.Value)))
            );
        }

        var next = listed.Count > limit ? listed[limit - 1].Cursor : agenda.Next;
        return new([.. listed.Take(limit).Select(it => it.Item)], next);
    }

    private static ListedItem ToListedItem(OfferingView offering, SiteContext at)
    {
        var text = Languages.Choose(offering.Facts.Texts, at.RequestedTextLanguage ?? at.Words.Language, it =>
            it.Language
        )!;
        string?[] facts =
        [
            offering.DescribeLocation(at),
            at.Words.DescribeHowToAttend(offering, at.Today),
            at.Words.DescribeAudience(offering.ForWhom()),
            at.Words.DescribePrice(offering.Facts.Price),
        ];
        return new(
            $"agenda/{offering.Id}",
            text.Title,
            string.Join(". ", facts.OfType<string>()),
            at.OfferingPathOf(offering)
        )
        {
            Written = (text.Title, text.Language),
            WrittenInText = [offering.Facts.Place.Venue, offering.Facts.Price?.TrimEnd('.')],
            Authors = [at.NameOf(offering.Owner)],
            Changed = offering.Changed,
        };
    }
}
