using NetworkBackend.Agendas;
using NetworkBackend.OpeningHours;
using NetworkBackend.Selections;

namespace NetworkBackend.SiteSearch;

/// <summary>Answers a question that names days and no subject, such as "Oslo i kveld". Pure.</summary>
internal sealed class AskedAgenda(AgendaSources sources, ParsedQuestion question, DateTimeOffset now)
{
    /// <summary>For all days together.</summary>
    private const int MaxEntries = 40;

    private const int MaxHousesPerDay = 3;

    public IEnumerable<AnsweredDay> ListDays() =>
        question.Days.Dates.Select(AnswerDay).Where(it => !it.Entries.IsEmpty || !it.OpenHouses.IsEmpty);

    private AnsweredDay AnswerDay(DateOnly day)
    {
        var start = question.Days.StartOn(day, now);
        AgendaSelection selection = new(day, day)
        {
            Selection = new Selection { From = start, Place = question.Place?.Sought.Name },
            IsFromNow = true,
            WithCancelledCourseDays = true,
            WithVacatedDays = true,
        };
        var occurrences = new SelectedAgenda(sources, selection, now).UpcomingPage(after: null, Array.MaxLength).Items;
        var nearestFirst = occurrences.OrderBy(it => it.Distance ?? int.MaxValue);
        ImmutableArray<Occurrence> entries = [.. nearestFirst.Take(MaxEntries / question.Days.Dates.Length)];
        var open = sources.Directory.CentresOpenOn(day, NearCentres(), start).ToArray();
        ImmutableArray<OpenHouse> houses = [.. open.Take(MaxHousesPerDay)];
        return new(day, entries, houses, occurrences.Length - entries.Length, open.Length - houses.Length);
    }

    private IEnumerable<OrganisationId> NearCentres() =>
        sources
            .CentresById.Values.Where(it => question.Place?.IsNear(it.Location) ?? true)
            .OrderBy(it => question.Place?.DistanceTo(it.Location))
            .ThenBy(it => it.Id.Value, StringComparer.Ordinal)
            .Select(it => it.Id);
}
