using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Agendas;

/// <summary>Reads what a selection of the agenda needs: the current sources, and which of them have its words.</summary>
internal sealed class AgendaSelector(AgendaSourcesCopy copy, ISearchIndex search, TimeProvider clock) : ISingleton
{
    public async Task<SelectedAgenda> Of(AgendaSelection selection, CancellationToken cancellation)
    {
        HashSet<string>? withWords = selection.Selection.Words is not { } words ? null :
        [
            .. await new WordFilter(search, ThingKind.Offering, words).All(cancellation),
            .. await new WordFilter(search, ThingKind.Activity, words).All(cancellation),
        ];
        return new(await copy.Current(cancellation), selection, clock.GetUtcNow(), withWords);
    }
}
