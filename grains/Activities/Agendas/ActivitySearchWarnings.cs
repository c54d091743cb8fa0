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
    public async Task<ImmutableArray<FoundThing>> AddWarningsTo(
        ImmutableArray<FoundThing> hits,
        CancellationToken cancellation
    )
    {
        if (hits.IsEmpty)
        {
            return hits;
        }

        var sources = await agenda.CurrentDirectory(cancellation);
        var updates = hits.Where(it => it.Kind == ThingKind.Update).Select(it => new UpdateId(it.Id));
        var announced = await announcements.PublicSourcesOf(updates, cancellation);
        return [.. hits.Select(it => it with { Days = RemainingDays(it, sources, announced) })];
    }

    private ImmutableArray<Occurrence> RemainingDays(
        FoundThing hit,
        AgendaSources sources,
        Dictionary<UpdateId, Announced> announced
    )
    {
        ActivityId? id = hit.Kind switch
        {
            ThingKind.Activity => new ActivityId(hit.Id),
            ThingKind.Update => announced.GetValueOrDefault(new UpdateId(hit.Id))?.Activity,
            _ => null,
        };
        if (id is null || sources.FindListedActivity(id.Value) is not { } activity)
        {
            return [];
        }

        var now = clock.GetUtcNow();
        ImmutableArray<Occurrence> days = [.. ActivityOccurrences.Of(activity, now).Where(it => it.MattersAt(now))];
        return days.All(it => it.State == OccurrenceState.On) ? [] : days;
    }
}
