using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Closings;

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
        var question = await Load(request, cancellation);

        // A page that was left open overnight must not open another day than it named.
        if (HoursForm.ParseDate(request.ReadLine(ChoiceFields.ShownDay)) != question.Scope.From)
        {
            return await Show(request.WithError(request.Context.Words.PageWasOutOfDate), cancellation);
        }

        var closings = grains.Closings(request.Organisation);
        var outcome = await closings.Reopen(request.CreateCommand(), question.ReadAnswer(request), cancellation);
        if (ClosingAnswers.DescribeFailure(request, outcome) is { } failure)
        {
            return await Show(request.WithError(failure), cancellation);
        }

        var message = question.House is null ? ClosingMessages.ChoicesSaved : ClosingMessages.Reopened;
        return await answers.RedirectToCalls(request, outcome.Value!, request.Context.HomePath, message, cancellation);
    }

    private async Task<ReopeningQuestion> Load(DeskRequest request, CancellationToken cancellation)
    {
        var today = request.Context.Site.Today;
        ClosingScope scope = new(today, today) { OnlyRow = request.RouteValues.GetValueOrDefault("rad") };
        var question = await new ReopeningQuestion(request.Path, scope, House: null).WithProgramme(request, cancellation);
        if (scope.OnlyRow is not null)
        {
            return question;
        }

        var programme = await grains.ProgrammeQueries.Today(request.By, request.Organisation, cancellation);
        return programme.HasClosing ? question with { House = new(today, today), Today = programme } : question;
    }
}
