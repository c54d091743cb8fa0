using Microsoft.AspNetCore.Http;
using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The model of the page on which somebody ticks the changes of a whole text.</summary>
/// <param name="CarriedFields">The editor's form, which the page sends on.</param>
public sealed record ChangeListModel(
    SectionModel Section,
    EditReview Review,
    ImmutableHashSet<string> TickedKeys,
    IFormCollection CarriedFields
)
{
    /// <summary>What she has answered about similar sentences, by the keys of their changes.</summary>
    public ImmutableDictionary<string, string> Answers { get; init; } = ImmutableDictionary<string, string>.Empty;
}

/// <summary>What becomes of a whole text that was sent.</summary>
/// <param name="BasedOn">The version that the text is for.</param>
/// <param name="Text">It has only the chosen changes.</param>
/// <param name="List">The page to show instead of applying the text; null if there is none.</param>
/// <param name="IsOutdated">True if the section has changed since the list was shown, perhaps by this very form.</param>
internal sealed record ChosenChanges(int BasedOn, string Text, DeskResponse? List = null, bool IsOutdated = false);

/// <summary>Lists the changes of a whole text before they go out, so that an older copy undoes nothing unseen.</summary>
internal sealed class ChangeList(IGrainFactory grains, PageRenderer renderer) : ISingleton
{
    public const string TickField = "endring";
    public const string ShownField = "viste-endringer";
    public const string VersionField = "sammenlignet";
    public const string TickAllButton = "kryss-alle";
    public const string TakeAllButton = "ta-alle";

    /// <summary>A question's field has the key of its change after this.</summary>
    public const string QuestionPrefix = "ligner-";
    public const string Replace = "erstatt";
    public const string KeepBoth = "begge";
    public const string LeaveOut = "utelat";

    private static readonly string[] ownFields = [TickField, ShownField, VersionField, TickAllButton, TakeAllButton];

    /// <param name="basedOn">The version that the text was edited from, or has been merged with.</param>
    public async Task<Outcome<ChosenChanges>> Choose(
        DeskRequest request,
        SectionModel model,
        int basedOn,
        string text,
        CancellationToken cancellation
    )
    {
        // Scripts that send no digests were shown no page, and could not answer this one.
        if (!ReadSentFields(request).ContainsKey(FormMerge.Base))
        {
            return new ChosenChanges(basedOn, text);
        }

        EditToReview edit = new(model.SectionNumber, basedOn, text)
        {
            ChosenKeys = [.. ReadTicks(request), .. ReadKeysAnswered(request, Replace)],
            KeysKeepingBoth = [.. ReadKeysAnswered(request, KeepBoth)],
        };
        var reviewed = await grains
            .Consultation(model.Consultation.Id)
            .PreviewSectionEdit(request.By, edit, cancellation);
        return await reviewed.Then(it => Choose(request, model, it, text));
    }

    private async Task<ChosenChanges> Choose(DeskRequest request, SectionModel model, EditReview review, string text)
    {
        var shownVersion = request.ReadNumber(VersionField);
        if (review.Changes.IsEmpty || (shownVersion is null && !review.MustBeShown))
        {
            return new(review.Version, text);
        }

        var words = request.Context.Words;
        if (shownVersion is null || request.HasField(TickAllButton))
        {
            return new(review.Version, text, await RenderList(request, model, review));
        }

        if (shownVersion != review.Version)
        {
            var list = await RenderList(request.WithError(words.TextChangedWhileListing), model, review);
            return new(review.Version, text, list, IsOutdated: true);
        }

        if (request.HasField(TakeAllButton))
        {
            return new(review.Version, text);
        }

        var answered = ReadAnswers(request).Where(it => it.Value is Replace or KeepBoth).Select(it => it.Key);
        return review.Changes.IntersectBy(ReadTicks(request).Concat(answered), it => it.Key).Any()
            ? new(review.Version, review.Result)
            : new(review.Version, text, await RenderList(request.WithError(words.NoChangeIsTicked), model, review));
    }

    /// <summary>A change that she has seen keeps her choice, and a new one gets its usual tick.</summary>
    private async Task<DeskResponse> RenderList(DeskRequest request, SectionModel model, EditReview review)
    {
        var shown = request.ReadText(ShownField).Split(' ').ToHashSet();
        var byDefault = review.Changes.Where(it =>
            request.HasField(TickAllButton) || (it.Doubt == ChangeDoubt.None && !shown.Contains(it.Key))
        );
        var carried = ReadSentFields(request).Where(it => !ownFields.Contains(it.Key) && !IsQuestionField(it.Key));
        ChangeListModel list = new(
            model,
            review,
            [.. byDefault.Select(it => it.Key), .. ReadTicks(request)],
            new FormCollection(carried.ToDictionary())
        )
        {
            Answers = ReadAnswers(request),
        };
        return await renderer.RenderDeskPage<ChangeListPage>(request.Context, list);
    }

    private static IFormCollection ReadSentFields(DeskRequest request) =>
        request.FieldsBeforeMerge ?? request.SubmittedFields;

    private static IEnumerable<string> ReadTicks(DeskRequest request) =>
        request.SubmittedFields[TickField].OfType<string>();

    private static ImmutableDictionary<string, string> ReadAnswers(DeskRequest request) =>
        request
            .SubmittedFields.Where(it => IsQuestionField(it.Key))
            .ToImmutableDictionary(it => it.Key[QuestionPrefix.Length..], it => it.Value.ToString());

    private static IEnumerable<string> ReadKeysAnswered(DeskRequest request, string answer) =>
        ReadAnswers(request).Where(it => it.Value == answer).Select(it => it.Key);

    private static bool IsQuestionField(string name) => name.StartsWith(QuestionPrefix, StringComparison.Ordinal);
}
