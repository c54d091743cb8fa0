using NetworkBackend.Agendas;
using NetworkBackend.Formats.CalendarReading;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.ExternalCalendars;

/// <summary>What a calendar is compared with.</summary>
/// <param name="Items">The centre's own offerings and its activities of the coming months.</param>
internal sealed record CentreProgramme(ImmutableArray<ProgrammeItem> Items, CentrePlaces Places);

/// <summary>Reads a centre's programme for its calendar.</summary>
internal sealed class CalendarLookup(ProgrammeRows programmes, AgendaRows agenda) : ISingleton
{
    /// <summary>Earlier activities are read too, because they remember where their places are.</summary>
    public async Task<CentreProgramme?> Load(Caller by, OrganisationId centre, DateOnly today)
    {
        if (await agenda.LoadCentres([centre.Value], CancellationToken.None) is not [var found])
        {
            return null;
        }

        Period period = new(today.AddMonths(-CalendarReader.MonthsAhead), today.AddMonths(CalendarReader.MonthsAhead));
        var all = await programmes.Load(by, centre, period, CancellationToken.None);
        var own = all with { Activities = all.Activities.RemoveAll(it => it.Owner != centre) };
        var coming = own.Activities.Select(ProgrammeItem.Of).Where(it => it.LastDay >= today);
        return new([.. own.Offerings.Select(ProgrammeItem.Of), .. coming], new CentrePlaces(found, own));
    }
}
