using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Agendas;

/// <summary>Reads what a selection of the agenda needs: the current sources, and which of them have its words.</summary>
internal sealed class AgendaSelector(
    AgendaSourcesCopy copy,
    AgendaRows rows,
    ISearchIndex search,
    Selector selector,
    TimeProvider clock
) : ISingleton
{
    public async Task<SelectedAgenda> Of(AgendaSelection selection, CancellationToken cancellation)
    {
        var inFormerRegions = await selector.InFormerRegions(selection.Selection, cancellation);
        HashSet<string>? withWords = null;
        if (selection.Selection.Words is { } words)
        {
            var offerings = await new WordFilter(search, ThingKind.Offering, words).All(cancellation);
            var activities = await new WordFilter(search, ThingKind.Activity, words).All(cancellation);
            withWords = [.. offerings, .. activities];
        }

        var sources = await copy.Current(cancellation);
        var dropped = selection.WithDropped ? await rows.WithDroppedDates(clock.Now(), sources, cancellation) : [];
        return new(sources, selection, clock.GetUtcNow(), withWords, inFormerRegions) { WithDroppedDates = dropped };
    }
}
