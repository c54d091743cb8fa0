using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Evaluations;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>A paper slip with a one-time evaluation code.</summary>
/// <param name="QrCode">A QR code with the link to the evaluation, as SVG.</param>
public sealed record EvaluationSlip(string Code, string QrCode);

/// <summary>The model of an activity's evaluation, for organisers.</summary>
/// <param name="Evaluation">The evaluation; null before it is set up.</param>
/// <param name="Results">The results, after it has closed.</param>
/// <param name="Slips">Newly created slips.</param>
public sealed record EvaluationModel(
    ActivityView Activity,
    EvaluationView? Evaluation,
    EvaluationResults? Results,
    ImmutableArray<EvaluationSlip> Slips
);

/// <summary>The model of the evaluation form.</summary>
/// <param name="Evaluation">The evaluation, if there is one.</param>
/// <param name="Code">The one-time code from a slip.</param>
/// <param name="Link">The code of the participant's private link, if they came from there.</param>
public sealed record EvaluationFormModel(ActivityView Activity, EvaluationView? Evaluation, string Code, string Link);

/// <summary>The evaluation form for participants, and the results for organisers.</summary>
internal sealed class EvaluationPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public const int LongestWords = 1000;

    private const int MostSlips = 500;

    public ImmutableArray<DeskPage> Pages =>
        [
            new("slipsPage", "GET", ActivityLinks.Route.Evaluation, Role.Editor, Show),
            new("changeEvaluation", "POST", ActivityLinks.Route.Evaluation, Role.Editor, Change)
            {
                Buttons = [EvaluationButtons.MakeSlips, EvaluationButtons.Close, DeskButtons.Erase],
                HasPersonalData = true,
            },
            new("reportFile", "GET", ActivityLinks.Route.Report, Role.Reader, Report),
            new("evaluationPage", "GET", ActivityPaths.EvaluationForm(new("{id}")), Role.None, Ask),
            new("answerEvaluation", "POST", ActivityPaths.EvaluationForm(new("{id}")), Role.None, Answer)
            {
                HasPersonalData = true,
            },
        ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        await Find(request, request.By, cancellation) is { } activity
            ? await Page(request, activity, [], cancellation)
            : DeskResponse.To(request.At.Links.Activities);

    /// <summary>Creates slips to hand out, closes the evaluation and shows its results, or erases an answer or words of it.</summary>
    private async Task<DeskResponse> Change(DeskRequest request, CancellationToken cancellation)
    {
        if (await Find(request, request.By, cancellation) is not { } activity)
        {
            return DeskResponse.To(request.At.Links.Activities);
        }

        var evaluation = grains.Evaluation(activity.Id);
        if (request.Form.ContainsKey("ord"))
        {
            var words = request
                .Line("ord", LongestWords)
                .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            var shortened = await evaluation.RedactWords(
                request.Command(),
                request.Text("hva"),
                [.. words],
                request.At.Words.ErasedByCentre,
                cancellation
            );
            return shortened.Succeeded
                ? DeskResponse.To(request.Path, SharedMessages.Saved)
                : await Page(request.With(shortened.Refusal), activity, [], cancellation);
        }

        if (request.Button is EvaluationButtons.Close or DeskButtons.Erase)
        {
            Refusal? refusal;
            if (request.Button == EvaluationButtons.Close)
            {
                refusal = (await evaluation.Close(request.Command(), cancellation)).Refusal;
            }
            else
            {
                var redacted = await evaluation.Redact(
                    request.Command(),
                    request.Text("hva"),
                    request.At.Words.ErasedByCentre,
                    cancellation
                );
                refusal = redacted.Refusal;
            }

            var done = request.Button == DeskButtons.Erase ? SharedMessages.Deleted : null;
            return refusal is null
                ? DeskResponse.To(request.Path, done)
                : await Page(request.With(refusal), activity, [], cancellation);
        }

        var codes = await evaluation.HandOutCodes(
            request.Command(),
            Math.Clamp(request.Number("antall") ?? 1, 1, MostSlips),
            cancellation
        );
        if (!codes.Succeeded)
        {
            return await Page(request.With(codes.Refusal), activity, [], cancellation);
        }

        var slips = codes.Value.Select(code => new EvaluationSlip(
            code,
            QrCodes.Of($"{request.At.Site.Host}{ActivityPaths.EvaluationForm(activity.Id)}?kode={code}")
        ));
        var page = await Page(request, activity, [.. slips], cancellation);
        return page with { HasSaved = true };
    }

    private async Task<DeskResponse> Ask(DeskRequest request, CancellationToken cancellation) =>
        await Find(request, Caller.Public, cancellation) is { } activity
            ? await Questions(
                request,
                activity,
                request.Query["kode"].FirstOrDefault() ?? "",
                request.Query["lenke"].FirstOrDefault() ?? "",
                cancellation
            )
            : DeskResponse.To(request.At.Site.Links.Activities);

    private async Task<DeskResponse> Answer(DeskRequest request, CancellationToken cancellation)
    {
        if (
            await Find(request, Caller.Public, cancellation) is not { } activity
            || (await grains.Evaluation(activity.Id).Get(Caller.Public, cancellation)).Value is not { } asked
        )
        {
            return DeskResponse.To(request.At.Site.Links.Activities);
        }

        ImmutableArray<EvaluationAnswer> answers =
        [
            .. from question in asked.Questions
            let typed = request.Text(question.Key, EvaluationAnswerLimits.Text).Trim()
            where typed.Length > 0
            select question.Kind == QuestionKind.Text
                ? new EvaluationAnswer(question.Key, null, typed)
                : new EvaluationAnswer(question.Key, request.Number(question.Key) ?? 0, null),
        ];
        var code = request.Line("kode", 40);
        var link = request.Line("lenke", 100);
        var answered = await grains
            .Evaluation(activity.Id)
            .Answer(
                request.Command() with
                {
                    By = link.Length > 0 ? PrivateLink.Of(link) : Caller.Public,
                },
                link.Length > 0 ? null : code,
                answers,
                cancellation
            );
        return answered.Succeeded
            ? await renderer.Desk<ThanksPage>(request.At, activity)
            : await Questions(request.With(answered.Refusal), activity, code, link, cancellation);
    }

    private async Task<DeskResponse> Report(DeskRequest request, CancellationToken cancellation) =>
        request.Id<ActivityId>() is { } id
        && (await grains.Proceedings(id).Report(request.By, ActivityFileFormat.Docx, cancellation)).Value is { } file
            ? DeskResponse.Word(file.Content)
            : DeskResponse.To(request.At.Links.Activities);

    private async Task<ActivityView?> Find(DeskRequest request, Caller by, CancellationToken cancellation) =>
        request.Id<ActivityId>() is { } id ? (await grains.Activity(id).Get(by, cancellation)).Value : null;

    private async Task<DeskResponse> Page(
        DeskRequest request,
        ActivityView activity,
        ImmutableArray<EvaluationSlip> slips,
        CancellationToken cancellation
    )
    {
        var asked = (await grains.Evaluation(activity.Id).Get(request.By, cancellation)).Value;
        var results = asked is { IsClosed: true }
            ? (await grains.Evaluation(activity.Id).Results(request.By, cancellation)).Value
            : null;
        return await renderer.Desk<EvaluationCodesPage>(
            request.At,
            new EvaluationModel(activity, asked, results, slips)
        );
    }

    private async Task<DeskResponse> Questions(
        DeskRequest request,
        ActivityView activity,
        string code,
        string link,
        CancellationToken cancellation
    ) =>
        await renderer.Desk<EvaluationPage>(
            request.At,
            new EvaluationFormModel(
                activity,
                (await grains.Evaluation(activity.Id).Get(Caller.Public, cancellation)).Value,
                code,
                link
            )
        );
}
