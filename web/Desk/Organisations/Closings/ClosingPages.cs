using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.PersonalData;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>Closes today, cancels one row of today's programme, and settles the programme of a saved closing.</summary>
internal sealed class ClosingPages(ClosingAnswers answers) : IDeskSection
{
    private static readonly string savedClosingRoute = DeskLinks.Routes.Hours.ClosedPeriod("{from}", "{until}");
    private static readonly string rowRoute = DeskLinks.Routes.CancelToday("{rad}");

    public ImmutableArray<DeskPage> Pages =>
        [
            new("closeTodayPage", "GET", DeskLinks.Routes.CloseToday, Role.Editor, Show),
            CreateForm("closeToday", DeskLinks.Routes.CloseToday),
            new("cancelTodayPage", "GET", rowRoute, Role.Editor, Show),
            CreateForm("cancelToday", rowRoute),
            new("closingPage", "GET", savedClosingRoute, Role.Reader, Show),
            CreateForm("answerClosing", savedClosingRoute),
        ];

    private DeskPage CreateForm(string name, string route) =>
        new(name, "POST", route, Role.Editor, Answer)
        {
            FindPublicTexts = TextsToPublish.FromExceptionReason,
            IsSafeToResend = true,
        };

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        await Load(request, cancellation) is { } question
            ? await answers.Ask(request, question, cancellation)
            : DeskResponse.Redirect(request.Context.HomePath);

    private async Task<DeskResponse> Answer(DeskRequest request, CancellationToken cancellation)
    {
        if (await Load(request, cancellation) is not { } question)
        {
            return DeskResponse.Redirect(request.Context.HomePath);
        }

        // A page that was left open overnight must not close another day than it named.
        if (HoursForm.ParseDate(request.ReadLine(ChoiceFields.ShownDay)) != question.Query.From)
        {
            return await answers.Ask(request.WithError(request.Context.Words.PageWasOutOfDate), question, cancellation);
        }

        var returnPath = request.RouteValues.ContainsKey("from") ? request.Path : request.Context.HomePath;
        return await answers.Answer(request, question, returnPath, cancellation);
    }

    private static async Task<ClosingQuestion?> Load(DeskRequest request, CancellationToken cancellation) =>
        QuestionInPath(request) is { } question ? (await question.WithProgramme(request, cancellation)).Value : null;

    private static ClosingQuestion? QuestionInPath(DeskRequest request)
    {
        var today = request.Context.Site.Today;
        if (request.RouteValues.TryGetValue("rad", out var row))
        {
            return new(request.Path, new(today, today) { OnlyRow = row });
        }

        if (!request.RouteValues.TryGetValue("from", out var from))
        {
            return request.Context.IsCentre ? ClosingQuestion.ForClosing(request, today) : null;
        }

        var first = HoursForm.ParseDate(from);
        var last = HoursForm.ParseDate(request.RouteValues["until"]);
        return first <= last ? new(request.Path, new(first.Value, last.Value)) : null;
    }
}
