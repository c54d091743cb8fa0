using NetworkBackend.Agendas;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Selections;

/// <summary>The model of the page that makes addresses.</summary>
/// <param name="Choice">What was chosen.</param>
/// <param name="TypedFields">The fields as they were sent, also wrong ones.</param>
/// <param name="ErrorMessages">What is wrong, in sentences.</param>
/// <param name="PreviewItems">The first items of the list.</param>
public sealed record SharePageModel(
    ShareChoice Choice,
    ILookup<string, string> TypedFields,
    ImmutableArray<string> ErrorMessages,
    ImmutableArray<ListedItem> PreviewItems
)
{
    /// <summary>True if offerings without times match, and are left out.</summary>
    public bool OmitsUntimedOfferings { get; init; }
}

/// <summary>Renders the page on which webmasters choose a selection, and copy its address.</summary>
internal sealed class SharePages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const string Root = "del";

    public ImmutableArray<string> RootSegments => [Root];

    /// <summary>True for the path of the page, in any language.</summary>
    public static bool IsSharePagePath(string path) => Site.SplitLanguagePrefix(path).Path == $"/{Root}";

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) => path is [Root] ? RenderSharePage(at, SelectionReader.Split(query.Whole ?? ""), cancellation) : null;

    private async Task<Outcome<SitePage>> RenderSharePage(
        SiteContext at,
        ILookup<string, string> typed,
        CancellationToken cancellation
    )
    {
        var list = ShareChoice.ShareableLists.FirstOrDefault(it => typed[ShareChoice.ListParameter].Contains(it.Name))
            ?? ShareChoice.ShareableLists[0];
        var choice = typed.Contains("lang")
            ? ShareChoice.Of(list, typed)
            : ShareChoice.Of(list, typed).ForInterfaceLanguage(at.Words);
        ImmutableArray<string> errors =
        [
            .. choice.ParsedSelection.Errors.Keys.Select(it => at.Words.InvalidFieldMessage(it)),
            .. at.FindUnknownNames(choice.Selection).Select(it => at.Words.UnknownNameMessage(it)),
            .. choice.Selection.HasEmptyPeriod ? new[] { at.Words.EndsBeforeItBegins } : [],
        ];
        var items = errors.IsEmpty ? await LoadPreview(choice.WithoutActivities(), at, cancellation) : [];
        SharePageModel model = new(choice, typed, errors, [.. items])
        {
            OmitsUntimedOfferings = errors.IsEmpty && await OmitsUntimedOfferings(choice, at.Today, cancellation),
        };
        return await renderer.RenderSitePage<SharePage>(at with { FilterQuery = choice.QueryString }, model);
    }

    private async Task<bool> OmitsUntimedOfferings(ShareChoice choice, DateOnly today, CancellationToken cancellation)
    {
        if (choice.ChosenList != PublicList.Agenda || choice.Selection.WithAnyTime)
        {
            return false;
        }

        AgendaSelection selection = new(today, today) { Selection = choice.Selection, WithAnyTime = true };
        return !(await grains.AgendaQueries.ListOccurrences(selection, after: null, limit: 1, cancellation))
            .AnyTime
            .IsEmpty;
    }

    private async Task<IEnumerable<ListedItem>> LoadPreview(
        ShareChoice choice,
        SiteContext page,
        CancellationToken cancellation
    )
    {
        var selection = choice.Selection;
        var at = page with
        {
            Words = SiteWords.ForLanguage(selection.Language ?? "nb"),
            RequestedTextLanguage = selection.Language,
        };
        if (choice.ChosenList.Feed is { } feed)
        {
            var news = await grains.FeedQueries.ListBySelection(
                feed,
                selection,
                before: null,
                ShareChoice.Shown,
                cancellation
            );
            return news.Entries.Select(it => ListedItem.Of(it, at));
        }

        if (choice.ChosenList == PublicList.Agenda)
        {
            var agendaSelection = AgendaSelection.ForFeed(selection, at.Today);
            return (
                await AgendaFeedPage.Read(grains, agendaSelection, after: null, choice.PageSize, at, cancellation)
            ).Items;
        }

        if (choice.ChosenList == PublicList.Consultations)
        {
            var open = await grains.ConsultationQueries.ListCurrent(
                selection,
                after: null,
                ShareChoice.Shown,
                cancellation
            );
            return open.Select(it => ListedItem.Of(it, at));
        }

        var responses = await grains.ConsultationQueries.ListSubmittedResponses(
            selection,
            before: null,
            ShareChoice.Shown,
            cancellation
        );
        return responses.Select(it => ListedItem.Of(it, at));
    }
}
