using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Agendas;

/// <summary>
/// Reads what a selection of the agenda needs: the current sources, and which of them have its words.
/// </summary>
internal sealed class AgendaSelector(
    AgendaSourcesCopy copy,
    AgendaRows rows,
    ISearchIndex search,
    Selector selector,
    TimeProvider clock
) : ISingleton
{
    public async Task<SelectedAgenda> Select(AgendaSelection selection, CancellationToken cancellation)
    {
        var inFormerRegions = await selector.CentresInFormerRegions(selection.Selection, cancellation);
        HashSet<string>? withWords = null;
        if (selection.Selection.Words is { } words)
        {
            var offerings = await new WordFilter(search, ThingKind.Offering, words).AllMatchingIds(cancellation);
            var activities = await new WordFilter(search, ThingKind.Activity, words).AllMatchingIds(cancellation);
            withWords = [.. offerings, .. activities];
        }

        var sources = await copy.CurrentDirectory(cancellation);
        var dropped = selection.WithDropped
            ? await rows.LoadOfferingsWithDroppedDates(clock.Now(), sources, cancellation)
            : [];
        return new(sources, selection, clock.GetUtcNow(), withWords, inFormerRegions)
        {
            OfferingsWithDroppedDates = dropped,
        };
    }
}
