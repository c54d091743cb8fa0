using NetworkBackend.Activities;
using NetworkBackend.Evaluations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Evaluations;

/// <summary>A paper slip with a one-time evaluation code.</summary>
/// <param name="QrCodeSvg">A QR code with the link to the evaluation, as SVG.</param>
public sealed record EvaluationSlip(string OneTimeCode, string QrCodeSvg);

/// <summary>The model of an activity's evaluation, for organisers.</summary>
/// <param name="Evaluation">The evaluation; null before it is set up.</param>
/// <param name="Results">The results, after it has closed.</param>
/// <param name="NewSlips">Newly created slips.</param>
public sealed record EvaluationModel(
    ActivityView Activity,
    EvaluationView? Evaluation,
    EvaluationResults? Results,
    ImmutableArray<EvaluationSlip> NewSlips
);

/// <summary>The model of the evaluation form.</summary>
/// <param name="Evaluation">The evaluation, if there is one.</param>
/// <param name="SlipCode">The one-time code from a slip.</param>
/// <param name="PrivateLinkCode">The code of the participant's private link, if they came from there.</param>
public sealed record EvaluationFormModel(
    ActivityView Activity,
    EvaluationView? Evaluation,
    string SlipCode,
    string PrivateLinkCode
);

/// <summary>The evaluation form for participants, and the results for organisers.</summary>
internal sealed class EvaluationPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public const int MaxTextLength = 1000;

    private const int MaxSlips = 500;

    public ImmutableArray<DeskPage> Pages =>
        [
            new("slipsPage", "GET", ActivityLinks.Route.Evaluation, Role.Editor, ShowOrganiserPage),
            new("changeEvaluation", "POST", ActivityLinks.Route.Evaluation, Role.Editor, ApplyEvaluationButton)
            {
                AllowedButtonValues = [EvaluationButtons.MakeSlips, EvaluationButtons.Close, DeskButtons.Erase],
                DropsFormFromHistory = true,
            },
            new("reportFile", "GET", ActivityLinks.Route.ReportDocx, Role.Reader, DownloadReport),
            new(
                "evaluationPage",
                "GET",
                ActivityPaths.EvaluationFormPath(new ActivityId("{id}")),
                Role.None,
                ShowQuestions
            ),
            new(
                "answerEvaluation",
                "POST",
                ActivityPaths.EvaluationFormPath(new ActivityId("{id}")),
                Role.None,
                SubmitAnswers
            )
            {
                DropsFormFromHistory = true,
            },
        ];

    private async Task<DeskResponse> ShowOrganiserPage(DeskRequest request, CancellationToken cancellation) =>
        await FindActivityWithActions(request, cancellation) is { } activity && activity.Allows(ActivityAction.Organise)
            ? await RenderOrganiserPage(request, activity, [], cancellation)
            : DeskResponse.Redirect(request.Context.Links.Activities);

    /// <summary>
    /// Creates slips to hand out, closes the evaluation and shows its results, or erases an answer or words of it.
    /// </summary>
    private async Task<DeskResponse> ApplyEvaluationButton(DeskRequest request, CancellationToken cancellation)
    {
        if (await FindActivityWithActions(request, cancellation) is not { } activity)
        {
            return DeskResponse.Redirect(request.Context.Links.Activities);
        }

        var evaluation = grains.Evaluation(activity.Id);
        if (request.SubmittedFields.ContainsKey("ord"))
        {
            var words = request
                .ReadLine("ord", MaxTextLength)
                .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            var shortened = await evaluation.RedactWords(
                request.CreateCommand(),
                request.ReadText("hva"),
                [.. words],
                request.Context.Words.ErasedByCentre,
                cancellation
            );
            return shortened.Succeeded
                ? DeskResponse.Redirect(request.Path, ActivityMessages.WordsRemoved)
                : await RenderOrganiserPage(request.WithError(shortened.Refusal), activity, [], cancellation);
        }

        if (request.PressedButton is EvaluationButtons.Close or DeskButtons.Erase)
        {
            Refusal? refusal;
            if (request.PressedButton == EvaluationButtons.Close)
            {
                refusal = (await evaluation.Close(request.CreateCommand(), cancellation)).Refusal;
            }
            else
            {
                var redacted = await evaluation.RedactAnswers(
                    request.CreateCommand(),
                    request.ReadText("hva"),
                    request.Context.Words.ErasedByCentre,
                    cancellation
                );
                refusal = redacted.Refusal;
            }

            var message = request.PressedButton == DeskButtons.Erase ? ActivityMessages.EvaluationAnswerErased : null;
            return refusal is null
                ? DeskResponse.Redirect(request.Path, message)
                : await RenderOrganiserPage(request.WithError(refusal), activity, [], cancellation);
        }

        var codes = await evaluation.OpenAndCreateCodes(
            request.CreateCommand(),
            Math.Clamp(request.ReadNumber("antall") ?? 1, 1, MaxSlips),
            cancellation
        );
        if (!codes.Succeeded)
        {
            return await RenderOrganiserPage(request.WithError(codes.Refusal), activity, [], cancellation);
        }

        var slips = codes.Value.Select(code => new EvaluationSlip(
            code,
            QrCodes.ToSvg(
                $"{request.Context.Site.PublicOrigin}{ActivityPaths.EvaluationFormPath(activity.Id)}?kode={code}"
            )
        ));
        var page = await RenderOrganiserPage(request, activity, [.. slips], cancellation);
        return page with { ClearsUnsavedText = true };
    }

    private async Task<DeskResponse> ShowQuestions(DeskRequest request, CancellationToken cancellation) =>
        await FindPublicActivity(request, cancellation) is { } activity
            ? await RenderQuestions(
                request,
                activity,
                request.Query["kode"].FirstOrDefault() ?? "",
                request.Query["lenke"].FirstOrDefault() ?? "",
                cancellation
            )
            : DeskResponse.Redirect(request.Context.Site.Links.Activities);

    private async Task<DeskResponse> SubmitAnswers(DeskRequest request, CancellationToken cancellation)
    {
        if (
            await FindPublicActivity(request, cancellation) is not { } activity
            || (await grains.Evaluation(activity.Id).Get(Caller.Public, cancellation)).Value is not { } askedEvaluation
        )
        {
            return DeskResponse.Redirect(request.Context.Site.Links.Activities);
        }

        ImmutableArray<EvaluationAnswer> answers =
        [
            .. from question in askedEvaluation.Questions
            let typed = request.ReadText(question.Key, EvaluationAnswerLimits.Text).Trim()
            where typed.Length > 0
            select question.Kind == QuestionKind.Text
                ? new EvaluationAnswer(question.Key, null, typed)
                : new EvaluationAnswer(question.Key, request.ReadNumber(question.Key) ?? 0, null),
        ];
        var code = request.ReadLine("kode", 40);
        var link = request.ReadLine("lenke", 100);
        var answered = await grains
            .Evaluation(activity.Id)
            .SubmitAnswers(
                request.CreateCommand() with
                {
                    By = link.Length > 0 ? PrivateLink.Of(link) : Caller.Public,
                },
                link.Length > 0 ? null : code,
                answers,
                cancellation
            );
        return answered.Succeeded
            ? await renderer.RenderDeskPage<ThanksPage>(request.Context, activity)
            : await RenderQuestions(request.WithError(answered.Refusal), activity, code, link, cancellation);
    }

    private async Task<DeskResponse> DownloadReport(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<ActivityId>() is { } id
        && (await grains.Minutes(id).GetReportFile(request.By, ActivityFileFormat.Docx, cancellation)).Value is { } file
            ? DeskResponse.WordDocument(file.Content)
            : DeskResponse.Redirect(request.Context.Links.Activities);

    private async Task<ActivityView?> FindActivityWithActions(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<ActivityId>() is { } id
            ? (await grains.Activity(id).GetWithActions(request.By, cancellation)).Value
            : null;

    private async Task<ActivityView?> FindPublicActivity(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<ActivityId>() is { } id
            ? (await grains.Activity(id).Get(Caller.Public, cancellation)).Value
            : null;

    private async Task<DeskResponse> RenderOrganiserPage(
        DeskRequest request,
        ActivityView activity,
        ImmutableArray<EvaluationSlip> slips,
        CancellationToken cancellation
    )
    {
        var askedEvaluation = (await grains.Evaluation(activity.Id).Get(request.By, cancellation)).Value;
        var results = askedEvaluation is { IsClosed: true }
            ? (await grains.Evaluation(activity.Id).GetResults(request.By, cancellation)).Value
            : null;
        return await renderer.RenderDeskPage<EvaluationCodesPage>(
            request.Context,
            new EvaluationModel(activity, askedEvaluation, results, slips)
        );
    }

    private async Task<DeskResponse> RenderQuestions(
        DeskRequest request,
        ActivityView activity,
        string code,
        string link,
        CancellationToken cancellation
    ) =>
        await renderer.RenderDeskPage<EvaluationPage>(
            request.Context,
            new EvaluationFormModel(
                activity,
                (await grains.Evaluation(activity.Id).Get(Caller.Public, cancellation)).Value,
                code,
                link
            )
        );
}
