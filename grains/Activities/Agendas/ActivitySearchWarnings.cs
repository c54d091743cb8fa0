using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;
using NetworkBackend.Updates;

namespace NetworkBackend.Agendas;

/// <summary>Gives the hit of an activity or its announcement the remaining days, unless all of them are on.</summary>
internal sealed class ActivitySearchWarnings(
    AgendaSourcesCopy agenda,
    AnnouncementSources announcements,
    TimeProvider clock
) : ISearchWarnings
{
    public async Task<ImmutableArray<FoundThing>> AddTo(ImmutableArray<FoundThing> hits, CancellationToken cancellation)
    {
        if (hits.IsEmpty)
        {
            return hits;
        }

        var sources = await agenda.Current(cancellation);
        var updates = hits.Where(it => it.Kind == ThingKind.Update).Select(it => new UpdateId(it.Id));
        var announced = await announcements.Public(updates, cancellation);
        return [.. hits.Select(it => it with { Days = DaysOf(it, sources, announced) })];
    }

    private ImmutableArray<Occurrence> DaysOf(
        FoundThing hit,
        AgendaSources sources,
        Dictionary<UpdateId, Announced> announced
    )
    {
        ActivityId? id = hit.Kind switch
        {
            ThingKind.Activity => new ActivityId(hit.Id),
            ThingKind.Update => announced.GetValueOrDefault(new(hit.Id))?.Activity,
            _ => null,
        };
        if (id is null || sources.Listed(id.Value) is not { } activity)
        {
            return [];
        }

        var now = clock.GetUtcNow();
        ImmutableArray<Occurrence> days = [.. ActivityOccurrences.Of(activity, now).Where(it => it.MattersAt(now))];
        return days.All(it => it.State == OccurrenceState.On) ? [] : days;
    }
}
