using System.Net;
using NetworkBackend.Feeds;
using NetworkBackend.Places;
using NetworkBackend.Selections;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Updates;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Selections;

/// <summary>What a webmaster has chosen, and the addresses for it.</summary>
public sealed record ShareChoice(PublicList ChosenList, SelectionReader ParsedSelection)
{
    /// <summary>The number of items in the snippet and in its preview.</summary>
    public const int Shown = 5;

    /// <summary>The name of the parameter that chooses the list.</summary>
    public const string ListParameter = "list";

    /// <summary>
    /// The name of the input for tags with commas between them. A <c>tag</c> is never split: it can have a comma.
    /// </summary>
    public const string TypedTagsParameter = "tags";

    private const int ShownOfDays = 100;

    public static ImmutableArray<PublicList> ShareableLists { get; } =
    [
        PublicList.Of(FeedId.All),
        PublicList.Of(FeedId.Joint),
        PublicList.Agenda,
        PublicList.Responses,
        PublicList.Consultations,
    ];

    public Selection Selection => ParsedSelection.Selection;

    /// <summary>The size of the snippet's pages. It reads them all if the selection has a number of days.</summary>
    public int PageSize => Selection.Days is null ? Shown : ShownOfDays;

    /// <summary>The query string of the page that shows this choice.</summary>
    public string QueryString => string.Join('&', ParsedSelection.Parts.Prepend($"{ListParameter}={ChosenList.Name}"));

    /// <summary>The other places that the typed one may mean, with their counties.</summary>
    public ImmutableArray<string> AlternativePlaces =>
        Selection.Place is { } place ? SelectedArea.FromText(place)?.OnlyPlace?.OtherCandidates ?? [] : [];

    /// <summary>The places that count, if more were typed; otherwise null.</summary>
    public string? PlacesUsedIfSomeIgnored
    {
        get
        {
            var typed = Selection.Place;
            var area = typed is null ? null : SelectedArea.FromText(typed);
            return area is not null && area.OmitsNamesListedIn(typed!) ? area.CommaSeparatedNames : null;
        }
    }

    /// <summary>
    /// Forms also send empty fields, and links from another list parameters that this one lacks. Both are left out.
    /// </summary>
    public static ShareChoice Of(PublicList list, ILookup<string, string> query) =>
        new(
            list,
            new SelectionReader(list.Rules, name =>
                ParameterValues(query, name)
                    .Select(it => it.Trim())
                    .Where(it => it.Length > 0 && list.Rules.Parameters.Contains(name))
            )
        );

    /// <summary>The choice for a list of the site, from the parameters that have a value.</summary>
    public static ShareChoice Of(PublicList list, params (string Name, string? Value)[] parameters) =>
        Of(list, parameters.ToLookup(it => it.Name, it => it.Value ?? ""));

    /// <summary>
    /// The same for another list, which has kinds of its own. A period that lies ahead does not suit a list of what has
    /// been.
    /// </summary>
    public ShareChoice ForList(PublicList other)
    {
        var keepsPeriod = IsListOfUpcoming(ChosenList) == IsListOfUpcoming(other);
        var parts = keepsPeriod ? QueryPartsWithout("kind") : QueryPartsWithout("kind", "from", "to");
        return Of(other, SelectionReader.Split(string.Join('&', parts)));
    }

    /// <summary>
    /// The same for a website's short list, from which a term's activities would push all other news.
    /// </summary>
    public ShareChoice WithoutActivities() => WithParameter("withActivities", "false");

    /// <summary>The same near another place.</summary>
    public ShareChoice WithPlace(string place) => WithParameter("place", place);

    /// <summary>
    /// The same with another value of a parameter, if the list takes it; with an empty one, without it.
    /// </summary>
    public ShareChoice WithParameter(string name, string value) =>
        Of(
            ChosenList,
            SelectionReader.Split(
                string.Join('&', QueryPartsWithout(name).Append($"{name}={Uri.EscapeDataString(value)}"))
            )
        );

    /// <summary>
    /// The same for readers of an interface: in English for those who read English, unless it names a language.
    /// </summary>
    public ShareChoice ForInterfaceLanguage(SiteWords words) =>
        words.IsEnglish && Selection.Language is null && ParsedSelection.Errors.Count == 0
            ? Of(ChosenList, SelectionReader.Split(string.Join('&', ParsedSelection.Parts.Append("lang=en"))))
            : this;

    /// <summary>The path of the feed in a format.</summary>
    public string FeedPath(string extension = "rss", params string[] more) =>
        PathWithSelection($"/feeds/{ChosenList.Name}.{extension}", more);

    /// <summary>A path with the selection.</summary>
    public string PathWithSelection(string path, params string[] more) =>
        $"{path}?{string.Join('&', ParsedSelection.Parts.Concat(more))}".TrimEnd('?');

    /// <summary>
    /// The HTML for other sites. Its link names no tag and no word, because it ends up in a visitor's history.
    /// </summary>
    public string EmbedHtml(SiteContext at)
    {
        var words = SiteWords.ForLanguage(Selection.Language ?? at.Words.Language);
        SiteLinks links = new(words.Prefix);
        var near = Selection.Place is { } place ? $"?sted={Uri.EscapeDataString(place)}" : "";
        var (page, text) = ChosenList switch
        {
            { Feed: not null } => (links.News, words.AllNews),
            _ when ChosenList == PublicList.Agenda => (links.Offerings + near, words.WhatIsOnElsewhere),
            _ => (links.Responses, words.Responses),
        };
        return $"""
            <div data-feed="{WebUtility.HtmlEncode(
                at.PublicOrigin + WithoutActivities().FeedPath("rss", $"limit={PageSize}")
            )}">
              <a href="{WebUtility.HtmlEncode(at.PublicOrigin + page)}">{text}</a>
            </div>
            <script type="module" src="{at.PublicOrigin}/site/embed.js"></script>
            """;
    }

    private static bool IsListOfUpcoming(PublicList list) =>
        list == PublicList.Agenda || list == PublicList.Consultations;

    private static IEnumerable<string> ParameterValues(ILookup<string, string> query, string name) =>
        name == "tag"
            ? query[name].Concat(query[TypedTagsParameter].SelectMany(TagLineParser.SplitIntoTags))
            : query[name];

    private IEnumerable<string> QueryPartsWithout(params string[] names) =>
        ParsedSelection.Parts.Where(it => !names.Contains(it.Split('=')[0]));
}
