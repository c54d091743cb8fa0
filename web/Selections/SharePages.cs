using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Outcomes;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Selections;

/// <summary>The model of the page that makes addresses.</summary>
/// <param name="Choice">What was chosen.</param>
/// <param name="Typed">The fields as they were sent, also wrong ones.</param>
/// <param name="Errors">What is wrong, in sentences.</param>
/// <param name="Items">The first items of the list.</param>
public sealed record ShownShare(
    ShareChoice Choice,
    ILookup<string, string> Typed,
    ImmutableArray<string> Errors,
    ImmutableArray<ListedItem> Items
)
{
    /// <summary>True if offerings without times match, and are left out.</summary>
    public bool LacksAnyTime { get; init; }
}

/// <summary>Renders the page on which webmasters choose a selection, and copy its address.</summary>
internal sealed class SharePages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const string Root = "del";

    public ImmutableArray<string> Roots => [Root];

    /// <summary>True for the path of the page, in any language.</summary>
    public static bool IsAt(string path) => Site.Split(path).Path == $"/{Root}";

    public Task<Outcome<SitePage>>? Page(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) => path is [Root] ? Show(at, SelectionReader.Split(query.Whole ?? ""), cancellation) : null;

    private async Task<Outcome<SitePage>> Show(
        SiteContext at,
        ILookup<string, string> typed,
        CancellationToken cancellation
    )
    {
        var list = ShareChoice.Lists.FirstOrDefault(it => typed[ShareChoice.ListParameter].Contains(it.Name))
            ?? ShareChoice.Lists[0];
        var choice = typed.Contains("lang") ? ShareChoice.Of(list, typed) : ShareChoice.Of(list, typed).In(at.Words);
        ImmutableArray<string> errors =
        [
            .. choice.Reader.Errors.Keys.Select(it => at.Words.CheckField(it)),
            .. at.UnknownIn(choice.Selection).Select(it => at.Words.DoesNotExist(it)),
            .. choice.Selection.HasEmptyPeriod ? new[] { at.Words.EndsBeforeItBegins } : [],
        ];
        var items = errors.IsEmpty ? await Preview(choice.ForWebsites(), at, cancellation) : [];
        ShownShare shown = new(choice, typed, errors, [.. items])
        {
            LacksAnyTime = errors.IsEmpty && await LacksAnyTime(choice, at.Today, cancellation),
        };
        return await renderer.Render<SharePage>(at with { Chosen = choice.Query }, shown);
    }

    private async Task<bool> LacksAnyTime(ShareChoice choice, DateOnly today, CancellationToken cancellation)
    {
        if (choice.List != PublicList.Agenda || choice.Selection.WithAnyTime)
        {
            return false;
        }

        AgendaSelection wanted = new(today, today) { Selection = choice.Selection, WithAnyTime = true };
        return !(await grains.AgendaQueries.Read(wanted, after: null, limit: 1, cancellation)).AnyTime.IsEmpty;
    }

    private async Task<IEnumerable<ListedItem>> Preview(
        ShareChoice choice,
        SiteContext page,
        CancellationToken cancellation
    )
    {
        var selection = choice.Selection;
        var at = page with { Words = SiteWords.In(selection.Language ?? "nb"), TextLanguage = selection.Language };
        if (choice.List.Feed is { } feed)
        {
            var news = await grains.FeedQueries.Select(feed, selection, before: null, ShareChoice.Shown, cancellation);
            return news.Entries.Select(it => ListedItem.Of(it, at));
        }

        if (choice.List == PublicList.Agenda)
        {
            var wanted = AgendaSelection.NextOfEach(selection, at.Today);
            return (await ListedAgenda.Read(grains, wanted, after: null, ShareChoice.Shown, at, cancellation)).Items;
        }

        if (choice.List == PublicList.Consultations)
        {
            var open = await grains.ConsultationQueries.Current(
                selection,
                after: null,
                ShareChoice.Shown,
                cancellation
            );
            return open.Select(it => ListedItem.Of(it, at));
        }

        var responses = await grains.ConsultationQueries.Submitted(
            selection,
            before: null,
            ShareChoice.Shown,
            cancellation
        );
        return responses.Select(it => ListedItem.Of(it, at));
    }
}
