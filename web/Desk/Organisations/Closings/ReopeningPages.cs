using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The model of the question which of today's cancellations to undo.</summary>
/// <param name="FormPath">Where the answer is sent.</param>
/// <param name="OpensHouse">True if the answer also ends today's closing.</param>
/// <param name="Rows">The organisation's own cancellations that have not ended.</param>
public sealed record ReopeningQuestion(
    string FormPath,
    TodaysProgramme Programme,
    bool OpensHouse,
    ImmutableArray<ProgrammeRow> Rows
)
{
    /// <summary>The field with the keys of the rows that are to return.</summary>
    internal const string ChosenField = "tilbake";
}

/// <summary>Opens the house after all, and undoes the cancellations that staff choose.</summary>
internal sealed class ReopeningPages(IGrainFactory grains, PageRenderer renderer, ClosingAnswers answers) : IDeskSection
{
    private static readonly string rowRoute = DeskLinks.Routes.RestoreToday("{rad}");

    public ImmutableArray<DeskPage> Pages =>
        [
            new("reopenTodayPage", "GET", DeskLinks.Routes.ReopenToday, Role.Editor, Show),
            new("reopenToday", "POST", DeskLinks.Routes.ReopenToday, Role.Editor, Answer) { IsSafeToResend = true },
            new("restoreTodayPage", "GET", rowRoute, Role.Editor, Show),
            new("restoreToday", "POST", rowRoute, Role.Editor, Answer) { IsSafeToResend = true },
        ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        await renderer.RenderDeskPage<ReopeningPage>(request.Context, await Load(request, cancellation));

    private async Task<DeskResponse> Answer(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.Context.Words;
        if (HoursForm.ParseDate(request.ReadLine(ClosingQuestion.ShownDayField)) != request.Context.Site.Today)
        {
            return await Show(request.WithError(words.PageWasOutOfDate), cancellation);
        }

        var question = await Load(request, cancellation);
        var chosen = question.Rows.RemoveAll(it =>
            !request.SubmittedFields[ReopeningQuestion.ChosenField].Contains(it.Key)
        );
        var failure = await ClosingAnswers.DescribeFailure(request, async () =>
            await OpenHouse(request, question, cancellation) ?? await Restore(request, chosen, cancellation)
        );
        if (failure is not null)
        {
            return await Show(request.WithError($"{failure} {words.SendAgainForTheRest}"), cancellation);
        }

        var message = question.OpensHouse ? ClosingMessages.Reopened : ClosingMessages.ChoicesSaved;
        var activities = chosen.SelectMany(it => it.Activities);
        return await answers.RedirectToCalls(request, activities, request.Context.HomePath, message, cancellation);
    }

    private async Task<ReopeningQuestion> Load(DeskRequest request, CancellationToken cancellation)
    {
        var programme = await grains.ProgrammeQueries.Today(request.By, request.Organisation, cancellation);
        var onlyRow = request.RouteValues.GetValueOrDefault("rad");
        var cancelled = programme.Entries.Where(it =>
            it is { IsOwn: true, Occurrence: { IsCancelled: true, Cause: OccurrenceCause.CalledOff } }
            && it.Occurrence.Ends > request.Context.Site.Now
        );
        var rows = ProgrammeRow.GroupEntries(cancelled).RemoveAll(it => onlyRow is not null && it.Key != onlyRow);
        return new(request.Path, programme, OpensHouse: onlyRow is null && programme.HasClosing, rows);
    }

    private async Task<Refusal?> OpenHouse(
        DeskRequest request,
        ReopeningQuestion question,
        CancellationToken cancellation
    )
    {
        if (!question.OpensHouse)
        {
            return null;
        }

        var hours = grains.Hours(request.Organisation);
        var version = (await hours.Get(cancellation)).Value?.Version ?? 0;
        var command = ClosingSteps.CreateCommand(request, "hours", version);
        var opened = await hours.Reopen(command, new(request.Context.Site.Today), cancellation);
        return opened.Refusal;
    }

    /// <summary>
    /// The watcher must have passed on the open house and the groups' dates while the activities are still cancelled.
    /// Otherwise it would notify their participants a second time.
    /// </summary>
    private async Task<Refusal?> Restore(
        DeskRequest request,
        ImmutableArray<ProgrammeRow> rows,
        CancellationToken cancellation
    )
    {
        if (await ClosingSteps.RunEach(rows, it => RestoreGroup(request, it, cancellation)) is { } refusal)
        {
            return refusal;
        }

        await grains.HouseWatch.CatchUp(cancellation);
        return await ClosingSteps.RunEach(rows.SelectMany(it => it.Activities), it =>
            RestoreActivity(request, it, cancellation)
        );
    }

    /// <summary>Confirms the usual times, because resetting the date would also forget its head count.</summary>
    private async Task<Refusal?> RestoreGroup(DeskRequest request, ProgrammeRow row, CancellationToken cancellation)
    {
        var today = request.Context.Site.Today;
        var group = row.Group is { } listed
            ? (await grains.Offering(listed.Id).Get(request.By, cancellation)).Value
            : null;
        if (group is null || !group.Facts.Times.Exceptions.Any(it => it.IsClosing && it.Covers(today)))
        {
            return null;
        }

        WeeklyException asUsual = new(today, Until: null, Times: [], AsUsual: true);
        var command = ClosingSteps.CreateCommand(request, group.Id.Value, group.Version);
        var restored = await grains.Offering(group.Id).ChangeDate(command, asUsual, cancellation);
        return restored.Refusal;
    }

    private Task<Refusal?> RestoreActivity(DeskRequest request, ActivityView activity, CancellationToken cancellation)
    {
        var today = request.Context.Site.Today;
        var words = DeskWords.ForLanguage(activity.Profile.Language);
        var reason = words.UsualRestorationReason(NorwegianDates.FormatDateRange(today, today, words));
        var command = ClosingSteps.CreateCommand(request, activity.Id.Value, activity.Revision);
        return grains.Activity(activity.Id).RestoreDay(command, new(today, reason), cancellation);
    }
}
