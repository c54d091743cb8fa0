using NetworkBackend.Agendas;
using NetworkBackend.OpeningHours;
using NetworkBackend.VisitCounts;
using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>The model of today's hours and programme on the first page.</summary>
/// <param name="Hosted">What others hold in the house today.</param>
public sealed record TodayModel(TodaysProgramme Programme, ImmutableArray<HostedEntry> Hosted)
{
    /// <summary>The id of the one form for all numbers on the page, so that each button saves them all.</summary>
    public const string CountsFormId = "dagens-tall";

    /// <summary>What the site says about the house now; null for a member organisation.</summary>
    public OpeningStatus? Door { get; init; }

    /// <summary>Today's visits to the house; null if unknown.</summary>
    public int? Visits { get; init; }

    /// <summary>True if a row of the programme lacks its figure.</summary>
    public bool AsksForCounts => Programme.Uncounted is not null || Programme.Entries.Any(it => it.Day.NeedsCount);

    internal static async Task<TodayModel> Load(DeskRequest request, CancellationToken cancellation)
    {
        var at = request.Context;
        var today = at.Site.Today;
        var programme = at.Grains.ProgrammeQueries.GetToday(request.By, request.Organisation, cancellation);
        if (!at.IsCentre)
        {
            return new(await programme, Hosted: []);
        }

        var hosted = await HostedEntry.Load(request, today, today, cancellation);
        var doors = await at.Grains.OpeningHoursQueries.ListStatusesOfCentres(
            [request.Organisation],
            at.Site.Now,
            cancellation
        );
        var visits = await at.Grains.VisitCounts(request.Organisation).Get(request.By, today.Year, cancellation);
        return new(await programme, hosted)
        {
            Door = doors.FirstOrDefault(),
            Visits = visits.Value?.Find(new VisitTally(today)),
        };
    }
}
