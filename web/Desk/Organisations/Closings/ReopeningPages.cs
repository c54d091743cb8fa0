using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>Opens the house after all, and undoes the cancellations that staff choose.</summary>
internal sealed class ReopeningPages(IGrainFactory grains, ReopeningAnswers answers) : IDeskSection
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
        await answers.Ask(request, await Load(request, cancellation));

    private async Task<DeskResponse> Answer(DeskRequest request, CancellationToken cancellation)
    {
        var question = await Load(request, cancellation);

        // A page that was left open overnight must not open another day than it named.
        if (HoursForm.ParseDate(request.ReadLine(ChoiceFields.ShownDay)) != question.Scope.From)
        {
            return await answers.Ask(request.WithError(request.Context.Words.PageWasOutOfDate), question);
        }

        return await answers.Answer(request, question, request.Context.HomePath, cancellation);
    }

    private async Task<ReopeningQuestion> Load(DeskRequest request, CancellationToken cancellation)
    {
        var today = request.Context.Site.Today;
        if (request.RouteValues.TryGetValue("rad", out var row))
        {
            var day = HoursForm.ParseDate(request.Query[ClosingPaths.DayParameter].ToString()) ?? today;
            var path = day == today ? request.Path : request.Context.Links.RestoreDay(row, day);
            ReopeningQuestion aboutRow = new(path, new(day, day) { OnlyRow = row }, House: null);
            return await aboutRow.WithProgramme(request, cancellation);
        }

        ReopeningQuestion aboutToday = new(request.Path, new(today, today), House: null);
        var question = await aboutToday.WithProgramme(request, cancellation);
        var programme = await grains.ProgrammeQueries.GetToday(request.By, request.Organisation, cancellation);
        return programme.HasClosing ? question with { House = new(today, today), Today = programme } : question;
    }
}
