using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>The phrases in feeds, in one language. RSS readers expect the language tag with its region.</summary>
internal sealed record FeedWords(
    string Language, string Region, string Joint, string All, string Members, string Feeds, string Older, string Changed, string Imported,
    string And, string Near)
{
    private static readonly FeedWords bokmal = new(
        Language: "nb",
        Region: "nb-NO",
        Joint: "Felles saker",
        All: "Alle saker",
        Members: "for medlemmer",
        Feeds: "Nyheter fra nettverket",
        Older: "Eldre saker",
        Changed: "Endret",
        Imported: "Hentet utenfra",
        And: "og",
        Near: "nær");

    private static readonly FeedWords nynorsk = new(
        Language: "nn",
        Region: "nn-NO",
        Joint: "Felles saker",
        All: "Alle saker",
        Members: "for medlemmer",
        Feeds: "Nyheiter frå nettverket",
        Older: "Eldre saker",
        Changed: "Endra",
        Imported: "Henta utanfrå",
        And: "og",
        Near: "nær");

    private static readonly FeedWords english = new(
        Language: "en",
        Region: "en",
        Joint: "Joint news",
        All: "All news",
        Members: "for members",
        Feeds: "News from the network",
        Older: "Older",
        Changed: "Changed",
        Imported: "From elsewhere",
        And: "and",
        Near: "near");

    /// <summary>The phrases in a language. Readers of Sámi get Norwegian.</summary>
    public static FeedWords ForLanguage(string? language) => language switch
    {
        "nn" => nynorsk,
        "en" => english,
        _ => bokmal,
    };

    /// <summary>The names of what is selected, the centres first.</summary>
    public ImmutableArray<string> NamesOfSelectedFilters(FeedId feed, Selection selection, SiteContext site)
    {
        var centres = selection.Centres.Select(site.NameOf).ToArray();
        string[] joinedCentres = centres is [_, .., var last] ? [$"{string.Join(", ", centres[..^1])} {And} {last}"] : centres;

        // A tag, a word or a place cannot begin a title: "nær Hamar" does not say what the list is.
        var needsHeading = feed == FeedId.All && selection is { Centres: [], Members: [], Networks: [], Topics: [] };
        string[] heading = needsHeading ? [All] : joinedCentres;
        return [.. heading, .. site.FilterLabelsOf(selection, Language, Near)];
    }

    /// <summary>The title of a selection, such as "Felles saker: KBT og VÅRRES, håp".</summary>
    public string TitleOf(NamedFeed feed, ImmutableArray<string> selected)
    {
        var omitsFeedTitle = feed.Feed == FeedId.All && !selected.IsEmpty;
        string[] parts = omitsFeedTitle ? [.. selected] : [.. selected.Prepend(TitleOf(feed)).Distinct()];
        return parts.Length == 1 ? parts[0] : $"{parts[0]}: {string.Join(", ", parts[1..])}";
    }

    /// <summary>The title of a feed.</summary>
    public string TitleOf(NamedFeed feed) => (feed.Feed.Value.Split('/'), feed.Name) switch
    {
        (["joint"], _) => Joint,
        (["all"], _) => All,
        (["topics", var topic], _) => RecoveryTopic.LabelOf(topic, Language),
        ([.., "members"], { } name) => $"{name}, {Members}",
        (_, { } name) => name,
        _ => feed.Feed.Value,
    };
}
