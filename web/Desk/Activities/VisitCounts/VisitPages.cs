using NetworkBackend.Offerings;
using NetworkBackend.VisitCounts;
using NetworkBackend.Web.Desk.Agendas;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.VisitCounts;

/// <summary>The model of the page with a month's numbers of visits.</summary>
/// <param name="Month">The month in the house.</param>
/// <param name="Year">The numbers of its year.</param>
/// <param name="Groups">The weekly groups that can have a total.</param>
public sealed record VisitMonthModel(VisitTally Month, VisitYear Year, ImmutableArray<OfferingView> Groups);

/// <summary>Takes the visits to the house in any month.</summary>
internal sealed class VisitPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("visitsPage", "GET", DeskLinks.Routes.MonthsVisits, Role.Reader, ShowMonth),
            new("countMonthsVisits", "POST", DeskLinks.Routes.MonthsVisits, Role.Editor, CountMonth),
        ];

    private async Task<DeskResponse> CountMonth(DeskRequest request, CancellationToken cancellation)
    {
        if (await VisitWriter.Save(request, cancellation) is { } error)
        {
            return await ShowMonth(request.WithError(error), cancellation);
        }

        var yearsPage = $"{request.Context.Links.YearFigures}?{YearModel.Parameter}={MonthOf(request).First.Year}";
        return DeskResponse.Redirect(yearsPage, OfferingMessages.AttendanceSaved);
    }

    private async Task<DeskResponse> ShowMonth(DeskRequest request, CancellationToken cancellation)
    {
        var month = MonthOf(request);
        var year = await grains.VisitCounts(request.Organisation).Get(request.By, month.First.Year, cancellation);
        if (!year.Succeeded)
        {
            return DeskResponse.Redirect(request.Context.Links.YearFigures);
        }

        var offerings = await PaginatedLists.ReadAll<OfferingView>(
            (last, limit) =>
                grains.OfferingQueries.List(request.By, request.Organisation, last?.Id.Value, limit, cancellation)
        );
        var startOfYear = NorwegianDates.StartOfDay(new DateTime(month.First.Year, 1, 1));
        var groups = offerings.RemoveAll(it =>
            it.State == OfferingState.Draft || (it.State == OfferingState.Ended && it.Changed < startOfYear)
        );
        return await renderer.RenderDeskPage<VisitMonthPage>(
            request.Context,
            new VisitMonthModel(month, year.Value, groups)
        );
    }

    /// <summary>Any other value than a month that has begun gives the current one, which the heading names.</summary>
    private static VisitTally MonthOf(DeskRequest request)
    {
        var today = request.Context.Site.Today;
        var asked = request.HasField(VisitPaths.MonthParameter)
            ? request.ReadLine(VisitPaths.MonthParameter)
            : request.Query[VisitPaths.MonthParameter].ToString();
        return
            VisitTally.Parse(asked) is { IsMonth: true, First.Year: >= YearModel.FirstYear } month
            && month.First <= today
            ? month
            : new(new DateOnly(today.Year, today.Month, 1), IsMonth: true);
    }
}
