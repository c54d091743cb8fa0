using NetworkBackend.Offerings;
using NetworkBackend.VisitCounts;
using NetworkBackend.Web.Desk.Agendas;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.Tasks;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.VisitCounts;

/// <summary>The model of the page with a month's numbers of visits.</summary>
/// <param name="Month">The month in the house.</param>
/// <param name="Year">The numbers of its year.</param>
/// <param name="Groups">The weekly groups that can have a total.</param>
public sealed record VisitMonthModel(VisitTally Month, VisitYear Year, ImmutableArray<OfferingView> Groups);

/// <summary>Takes today's visits to the house, and those of any month.</summary>
internal sealed class VisitPages(IGrainFactory grains, PageRenderer renderer, TaskPages firstPage) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("countTodaysVisits", "POST", DeskLinks.Routes.CountTodaysVisits, Role.Editor, CountToday),
            new("visitsPage", "GET", DeskLinks.Routes.MonthsVisits, Role.Reader, ShowMonth),
            new("countMonthsVisits", "POST", DeskLinks.Routes.MonthsVisits, Role.Editor, CountMonth),
        ];

    private async Task<DeskResponse> CountToday(DeskRequest request, CancellationToken cancellation)
    {
        if (VisitFields.ReadChanges(request) is [])
        {
            return DeskResponse.Redirect(request.Context.HomePath);
        }

        return await Save(request, cancellation) is { } error
            ? await firstPage.Show(request.WithError(error), cancellation)
            : DeskResponse.Redirect(request.Context.HomePath, OfferingMessages.AttendanceSaved);
    }

    private async Task<DeskResponse> CountMonth(DeskRequest request, CancellationToken cancellation)
    {
        if (await Save(request, cancellation) is { } error)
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

    /// <summary>Returns why nothing was saved; null if all was.</summary>
    private async Task<string?> Save(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.Context.Words;
        var changes = VisitFields.ReadChanges(request);
        var visits = grains.VisitCounts(request.Organisation);
        var outcome = await visits.RecordCounts(request.CreateCommand(), changes, cancellation);
        if (outcome.Refusal is not { Kind: RefusalKind.Conflict, Elements: { } overtaken })
        {
            return outcome.Succeeded ? null : words.RefusalMessageFor(outcome.Refusal);
        }

        var tallies = overtaken.Select(it => changes[it].Tally).ToArray();
        var year = await visits.Get(request.By, tallies[0].First.Year, cancellation);
        var saved = tallies.Select(it => words.VisitsWereSavedMeanwhile(it, year.Value?.Find(it)));
        return string.Join(' ', saved.Append(words.SaveVisitsAgain));
    }
}
