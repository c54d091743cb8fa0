using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Places;
using NetworkBackend.Search;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>An offering, activity or centre with the words of a question.</summary>
/// <param name="FirstDate">Its first date on the days that were asked for, or else its next.</param>
internal sealed record LocalHit(FoundRow Row, HitFit Fit, int? Distance, Occurrence? FirstDate)
{
    /// <summary>True if its title has the words.</summary>
    public bool IsInTitle { get; init; }
}

/// <summary>Applies the place and the days of a question to its hits, by what the agenda says. Pure.</summary>
internal sealed class LocalHitSorter(AgendaSources sources, ParsedQuestion question, DateTimeOffset now)
{
    private readonly DateOnly _today = Oslo.DayOf(now);

    /// <summary>The ids of the hits whose title has the whole question. No filter hides them.</summary>
    public HashSet<string> Named { get; init; } = [];

    /// <summary>Other places are kept only if nothing fits. Other days stay: "drakk i helga" asks for no weekend.</summary>
    /// <param name="inTitle">The ids of those whose title has the words.</param>
    public ImmutableArray<LocalHit> Sort(IEnumerable<FoundRow> rows, HashSet<string> inTitle)
    {
        var assessed = rows.Select(it => Assess(it, inTitle.Contains(it.Id))).OfType<LocalHit>();
        var hits = assessed.Select(it => inTitle.Contains(it.Row.Id) ? it with { IsInTitle = true } : it).ToArray();
        var doesAnyFit = hits.Any(it => it.Fit == HitFit.Fits && (it.Row.Kind != ThingKind.Centre || it.IsInTitle));
        return
        [
            .. hits.Where(it => !doesAnyFit || IsWithinReach(it) || Named.Contains(it.Row.Id))
                .OrderBy(it => it.Fit)
                .ThenByDescending(it => Named.Contains(it.Row.Id))
                .ThenBy(it => it.Distance ?? int.MaxValue)
                .ThenByDescending(it => it.IsInTitle)
                .ThenByDescending(it => it.FirstDate?.Place.IsOnline == true)
                .ThenBy(it => it.FirstDate?.Starts),
        ];
    }

    private static bool IsWithinReach(LocalHit hit) => hit.Fit < HitFit.Elsewhere || hit.Distance <= PlaceLocator.Reach;

    /// <summary>Null for an item that was published or withdrawn during this search.</summary>
    private LocalHit? Assess(FoundRow row, bool isInTitle)
    {
        if (row.Kind == ThingKind.Centre)
        {
            // A centre that is asked for by name answers any day with its hours.
            var position = sources.CentresById.GetValueOrDefault(new(row.Id))?.Location;
            var fit = FitOf(position, isOnline: false, isOnDay: isInTitle);
            return new(row, fit, question.Place?.DistanceTo(position), FirstDate: null);
        }

        if (row.Kind == ThingKind.Activity)
        {
            return sources.FindListedActivity(new(row.Id)) is { } activity ? Assess(row, activity) : null;
        }

        return sources.FindOffering(new(row.Id)) is { } offering ? Assess(row, offering) : null;
    }

    private LocalHit Assess(FoundRow row, PlacedOffering offering)
    {
        var asked = question.Days.Dates.IsEmpty ? null : FindAskedDate(offering);
        var date = asked ?? sources.ComingDates.FindNext(offering, now);
        var isByAppointment = offering.View.Facts.Times.Times.IsEmpty;
        var isOver = !isByAppointment && offering.FirstPossibleDayFrom(_today) is null;
        var fit = isOver
            ? HitFit.Over
            : FitOf(offering.MapPosition, offering.DisplayedPlace.IsOnline, asked is not null);
        return new(row, fit, question.Place?.DistanceTo(offering.MapPosition), date);
    }

    private LocalHit Assess(FoundRow row, PlacedActivity activity)
    {
        var distance = question.Place?.DistanceTo(activity.MapPosition);
        var isPlanned = activity.View.State is ActivityState.Confirmed or ActivityState.Open or ActivityState.Full;
        if (!isPlanned || activity.Ends <= now)
        {
            return new(row, HitFit.Over, distance, FirstDate: null);
        }

        var asked = question.Days.Dates.IsEmpty ? null : FindAskedDate(activity);
        var fit = FitOf(activity.MapPosition, activity.DisplayedPlace.IsOnline, asked is not null);
        return new(row, fit, distance, asked ?? sources.ComingDates.FindNext(activity, now));
    }

    private HitFit FitOf(Place? position, bool isOnline, bool isOnDay)
    {
        var isNear = question.Place?.IsNear(position) ?? true;
        if (isNear && (isOnDay || question.Days.Dates.IsEmpty))
        {
            return HitFit.Fits;
        }

        if (isOnline)
        {
            return HitFit.Online;
        }

        return isNear ? HitFit.OtherDay : HitFit.Elsewhere;
    }

    private Occurrence? FindAskedDate(PlacedOffering offering) =>
        FindAskedDate(day => sources.ComingDates.InPeriod(offering, day, now));

    private Occurrence? FindAskedDate(PlacedActivity activity) =>
        FindAskedDate(day => sources.ComingDates.InPeriod(activity, day, now));

    private Occurrence? FindAskedDate(Func<Period, IEnumerable<Occurrence>> datesIn)
    {
        var onAskedDays =
            from day in question.Days.Dates
            from date in datesIn(new(day, day))
            where date.Ends > question.Days.StartOn(day, now)
            select date;
        return onAskedDays.FirstOrDefault();
    }
}
