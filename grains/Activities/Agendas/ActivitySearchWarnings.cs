using NetworkBackend.Activities;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;
using NetworkBackend.Updates;

namespace NetworkBackend.Agendas;

/// <summary>
/// Gives the hit of an activity or its announcement the remaining days, unless all of them are on. An activity without
/// exact times gets its period.
/// </summary>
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
        var announced = await announcements.PublicAnnouncedItemsByUpdate(updates, cancellation);
        return
        [
            .. hits.Select(it => WithActivityFacts(it, sources) with { Days = RemainingDays(it, sources, announced) }),
        ];
    }

    private static FoundThing WithActivityFacts(FoundThing hit, AgendaSources sources)
    {
        if (hit.Kind != ThingKind.Activity || sources.FindListedActivity(new(hit.Id)) is not { View: var activity })
        {
            return hit;
        }

        var snippet = activity.Profile.Series is { } series ? WithoutSeriesKey(hit.Snippet, series) : hit.Snippet;
        return hit with { Period = activity.Period, Snippet = snippet };
    }

    /// <summary>
    /// The key of a series is searched as one of the activity's texts, but it is not written for readers.
    /// </summary>
    private static MarkedText WithoutSeriesKey(MarkedText snippet, string key)
    {
        const string Separator = " · ";
        var parts = snippet.Text.Split(Separator);
        var index = Array.IndexOf(parts, key);
        if (index < 0)
        {
            return snippet;
        }

        var start = parts[..index].Sum(it => it.Length + Separator.Length);
        var removed = key.Length + Separator.Length;
        var before = snippet.Marks.Where(it => it.Start < start);
        var after = snippet
            .Marks.Where(it => it.Start >= start + removed)
            .Select(it => it with { Start = it.Start - removed });
        return new(string.Join(Separator, parts.Where((_, i) => i != index)), [.. before, .. after]);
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
        ImmutableArray<Occurrence> occurrences =
        [
            .. ActivityOccurrences.Of(activity, now).Where(it => it.MattersAt(now)),
        ];
        return occurrences.All(it => it.State == OccurrenceState.On) ? [] : occurrences;
    }
}
