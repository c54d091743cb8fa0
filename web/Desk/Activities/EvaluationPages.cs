using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Evaluations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>A paper slip with a one-time evaluation code.</summary>
/// <param name="Code">The code.</param>
/// <param name="QrCode">A QR code with the link to the evaluation, as SVG.</param>
public sealed record EvaluationSlip(string Code, string QrCode);

/// <summary>The model of an activity's evaluation, for organisers.</summary>
/// <param name="Activity">The activity.</param>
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
/// <param name="Activity">The activity.</param>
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
            new("slipsPage", "GET", "/desk/{organisation}/aktiviteter/{id}/lapper", Role.Editor, Show),
            new("changeEvaluation", "POST", "/desk/{organisation}/aktiviteter/{id}/lapper", Role.Editor, Change)
            {
                Buttons = ["lapper", "lukk", "slett"],
                HasPersonalData = true,
            },
            new("reportFile", "GET", "/desk/{organisation}/aktiviteter/{id}/rapport.docx", Role.Reader, Report),
            new("evaluationPage", "GET", "/evaluering/{id}", Role.None, Ask),
            new("answerEvaluation", "POST", "/evaluering/{id}", Role.None, Answer) { HasPersonalData = true },
        ];

    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation) =>
        await Find(it, it.By, cancellation) is { } activity
            ? await Page(it, activity, [], cancellation)
            : DeskResponse.To($"{it.At.Home}/aktiviteter");

    /// <summary>Creates slips to hand out, closes the evaluation and shows its results, or erases an answer or words of it.</summary>
    private async Task<DeskResponse> Change(DeskRequest it, CancellationToken cancellation)
    {
        if (await Find(it, it.By, cancellation) is not { } activity)
        {
            return DeskResponse.To($"{it.At.Home}/aktiviteter");
        }

        var evaluation = grains.Evaluation(activity.Id);
        if (it.Form.ContainsKey("ord"))
        {
            var words = it.Line("ord", LongestWords)
                .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            var shortened = await evaluation.RedactWords(
                it.Command(),
                it.Text("hva"),
                [.. words],
                it.At.Words.ErasedByCentre,
                cancellation
            );
            return shortened.Succeeded
                ? DeskResponse.To(it.Path, "lagret")
                : await Page(it.With(shortened.Refusal), activity, [], cancellation);
        }

        if (it.Button is "lukk" or "slett")
        {
            var refusal =
                it.Button == "lukk"
                    ? (await evaluation.Close(it.Command(), cancellation)).Refusal
                    : (
                        await evaluation.Redact(it.Command(), it.Text("hva"), it.At.Words.ErasedByCentre, cancellation)
                    ).Refusal;
            var done = it.Button == "slett" ? "slettet" : null;
            return refusal is null
                ? DeskResponse.To(it.Path, done)
                : await Page(it.With(refusal), activity, [], cancellation);
        }

        var codes = await evaluation.HandOutCodes(
            it.Command(),
            Math.Clamp(it.Number("antall") ?? 1, 1, MostSlips),
            cancellation
        );
        return codes.Succeeded
            ? (
                await Page(
                    it,
                    activity,
                    [
                        .. codes.Value.Select(code => new EvaluationSlip(
                            code,
                            QrCodes.Of($"{it.At.Site.Host}{DeskLinks.Evaluation}/{activity.Id}?kode={code}")
                        )),
                    ],
                    cancellation
                )
            ) with
            {
                HasSaved = true,
            }
            : await Page(it.With(codes.Refusal), activity, [], cancellation);
    }

    private async Task<DeskResponse> Ask(DeskRequest it, CancellationToken cancellation) =>
        await Find(it, Caller.Public, cancellation) is { } activity
            ? await Questions(
                it,
                activity,
                it.Query["kode"].FirstOrDefault() ?? "",
                it.Query["lenke"].FirstOrDefault() ?? "",
                cancellation
            )
            : DeskResponse.To(it.At.Site.Links.Activities);

    private async Task<DeskResponse> Answer(DeskRequest it, CancellationToken cancellation)
    {
        if (
            await Find(it, Caller.Public, cancellation) is not { } activity
            || (await grains.Evaluation(activity.Id).Get(Caller.Public, cancellation)).Value is not { } asked
        )
        {
            return DeskResponse.To(it.At.Site.Links.Activities);
        }

        ImmutableArray<EvaluationAnswer> answers =
        [
            .. from question in asked.Questions
            let typed = it.Text(question.Key, EvaluationAnswerLimits.Text).Trim()
            where typed.Length > 0
            select question.Kind == QuestionKind.Text
                ? new EvaluationAnswer(question.Key, null, typed)
                : new EvaluationAnswer(question.Key, it.Number(question.Key) ?? 0, null),
        ];
        var (code, link) = (it.Line("kode", 40), it.Line("lenke", 100));
        var answered = await grains
            .Evaluation(activity.Id)
            .Answer(
                it.Command() with
                {
                    By = link.Length > 0 ? PrivateLink.Of(link) : Caller.Public,
                },
                link.Length > 0 ? null : code,
                answers,
                cancellation
            );
        return answered.Succeeded
            ? await renderer.Desk<ThanksPage>(it.At, activity)
            : await Questions(it.With(answered.Refusal), activity, code, link, cancellation);
    }

    private async Task<DeskResponse> Report(DeskRequest it, CancellationToken cancellation) =>
        it.Id<ActivityId>() is { } id
        && (await grains.Proceedings(id).Report(it.By, ActivityFileFormat.Docx, cancellation)).Value is { } file
            ? DeskResponse.Word(file.Content)
            : DeskResponse.To($"{it.At.Home}/aktiviteter");

    private async Task<ActivityView?> Find(DeskRequest it, Caller by, CancellationToken cancellation) =>
        it.Id<ActivityId>() is { } id ? (await grains.Activity(id).Get(by, cancellation)).Value : null;

    private async Task<DeskResponse> Page(
        DeskRequest it,
        ActivityView activity,
        ImmutableArray<EvaluationSlip> slips,
        CancellationToken cancellation
    )
    {
        var asked = (await grains.Evaluation(activity.Id).Get(it.By, cancellation)).Value;
        var results = asked is { IsClosed: true }
            ? (await grains.Evaluation(activity.Id).Results(it.By, cancellation)).Value
            : null;
        return await renderer.Desk<EvaluationCodesPage>(it.At, new EvaluationModel(activity, asked, results, slips));
    }

    private async Task<DeskResponse> Questions(
        DeskRequest it,
        ActivityView activity,
        string code,
        string link,
        CancellationToken cancellation
    ) =>
        await renderer.Desk<EvaluationPage>(
            it.At,
            new EvaluationFormModel(
                activity,
                (await grains.Evaluation(activity.Id).Get(Caller.Public, cancellation)).Value,
                code,
                link
            )
        );
}
