using System.Globalization;
using System.Text.Encodings.Web;
using NetworkBackend.Activities;
using NetworkBackend.OpenDoors;
using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpenDoors;

namespace NetworkBackend.Web.Search;

/// <summary>The model of the search page.</summary>
/// <param name="SearchText">The search query, if there is one.</param>
/// <param name="SearchResults">The results, best first.</param>
/// <param name="NextPageUrl">The URL of the next page, if there is one.</param>
/// <param name="SuggestedQueries">Alternative queries that have results, if this one has none.</param>
public sealed record SearchPageModel(
    string? SearchText,
    ImmutableArray<FoundThing> SearchResults,
    string? NextPageUrl,
    ImmutableArray<string> SuggestedQueries
)
{
    /// <summary>What the help words among the search words lead to. It stands above the results.</summary>
    public ImmutableArray<FoundHelp> HelpAboveResults { get; init; } = [];

    /// <summary>Centres to visit for somebody who needs help, open ones first.</summary>
    public ImmutableArray<Door> CentresToVisit { get; init; } = [];

    /// <summary>The centres as seen from the place that the words name; null if they name none.</summary>
    public DoorsFromPlace? CentresNearSearchedPlace { get; init; }

    /// <summary>
    /// True if nothing was found. The visitor may need help all the same, so the numbers and an open centre stand
    /// below.
    /// </summary>
    public bool HasNoResults { get; init; }

    /// <summary>The member organisations that the words name.</summary>
    public ImmutableArray<FoundMember> MatchingMembers { get; init; } = [];
}

/// <summary>Renders the search page.</summary>
internal sealed class SearchPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const int PageSize = 20;
    private const int MaxSuggestions = 5;
    private const int DoorsShown = 3;

    public static SiteMenuEntry MenuEntry { get; } = new(6, it => it.Search, it => it.Search);

    public ImmutableArray<string> RootSegments => ["sok"];

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            ["sok"] => RunSearch(at, query, cancellation),
            _ => null,
        };

    private async Task<Outcome<SitePage>> RunSearch(SiteContext at, PageQuery query, CancellationToken cancellation)
    {
        if (query.Words is not { } words || !words.Any(char.IsLetterOrDigit))
        {
            var doors = await LoadCentresToVisit(at, cancellation);
            SearchPageModel nothing = new(query.Words, SearchResults: [], NextPageUrl: null, SuggestedQueries: [])
            {
                HelpAboveResults = HelpNumbersAsResults(at.Words.Language),
                CentresToVisit = doors,
            };
            return (await renderer.RenderSitePage<SearchPage>(at, nothing)).WithExpiryAtStatusChange(doors.AsSpan());
        }

        // Somebody who asks for a place wants to go there, and somebody in a crisis needs help: both stand before what
        // the network has written.
        var isFirst = query.AfterFound is null;
        var help = isFirst ? await grains.HelpWordQueries.Find(words, at.Words.Language, cancellation) : [];
        var nearby = isFirst ? await grains.DoorQueries.Near(words, at.Now, cancellation) : null;
        var things = await RunSearch(words, query.AfterFound, PageSize + 1, cancellation);
        var members = isFirst ? await FoundMember.FindByName(words, grains, at, cancellation) : [];
        var isLost = isFirst && things.IsEmpty && members.IsEmpty && help.IsEmpty;
        nearby = nearby is { IsGuess: true } && !isLost ? null : nearby; // many words are nearly the name of a place
        var allDoors = (isLost || !help.IsEmpty) && nearby is null ? await LoadCentresToVisit(at, cancellation) : [];
        var page = things[..Math.Min(PageSize, things.Length)];
        var shownThings = await RemoveDuplicateAnnouncements(page, cancellation);
        string? more = null;
        if (things.Length > PageSize)
        {
            var last = page[^1].Place;
            var cursor = string.Create(CultureInfo.InvariantCulture, $"{last.Tier}_{last.Number}");
            more = $"{at.Links.Search}?q={UrlEncoder.Default.Encode(words)}&fra={cursor}";
        }

        SearchPageModel results = new(
            words,
            shownThings,
            more,
            shownThings.IsEmpty ? await SuggestQueries(words, cancellation) : []
        )
        {
            HelpAboveResults = isLost ? HelpNumbersAsResults(at.Words.Language) : help,
            CentresToVisit = allDoors,
            CentresNearSearchedPlace = nearby,
            HasNoResults = isLost,
            MatchingMembers = members,
        };
        return (await renderer.RenderSitePage<SearchPage>(at, results)).WithExpiryAtStatusChange([
            .. allDoors,
            .. nearby?.Doors ?? [],
        ]);
    }

    private Task<ImmutableArray<Door>> LoadCentresToVisit(SiteContext at, CancellationToken cancellation) =>
        grains.DoorQueries.ToVisit([], DoorsShown, at.Now, cancellation);

    private static ImmutableArray<FoundHelp> HelpNumbersAsResults(string language) =>
        [
            .. HelpNumbers
                .ForLanguage(language)
                .Select(it => new FoundHelp(HelpKind.Telephone, it.DisplayNumber, it.LongLabel, "")),
        ];

    /// <summary>Removes the announcements of activities that are among the results themselves.</summary>
    private async Task<ImmutableArray<FoundThing>> RemoveDuplicateAnnouncements(
        ImmutableArray<FoundThing> things,
        CancellationToken cancellation
    )
    {
        var activities = things
            .Where(it => it.Kind == ThingKind.Activity)
            .Select(it => new ActivityId(it.Id))
            .ToHashSet();
        if (activities.Count == 0)
        {
            return things;
        }

        ImmutableArray<FoundThing> updates = things.RemoveAll(it => it.Kind != ThingKind.Update);
        var announced = await grains.UpdateQueries.AnnouncedActivities(
            [.. updates.Select(it => new UpdateId(it.Id))],
            cancellation
        );
        return things.RemoveRange(
            updates.Where((_, number) => announced[number] is { } activity && activities.Contains(activity))
        );
    }

    /// <summary>
    /// Suggests each word alone. A single word is shortened to a prefix, because misspellings are more frequent at the
    /// end of a word.
    /// </summary>
    private async Task<ImmutableArray<string>> SuggestQueries(string words, CancellationToken cancellation)
    {
        string[] all =
        [
            .. words
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(it => it.Trim('"', '*', ',', '.'))
                .Where(it => it.Length > 2)
                .Distinct()
                .Take(MaxSuggestions),
        ];
        var candidates = all.Length > 1 ? all : all.SelectMany(WildcardPrefixesOf);
        var suggestions = ImmutableArray.CreateBuilder<string>();
        foreach (var word in candidates)
        {
            if (!(await RunSearch(word, null, 1, cancellation)).IsEmpty)
            {
                suggestions.Add(word);
                if (all.Length == 1)
                {
                    break;
                }
            }
        }

        return suggestions.ToImmutable();
    }

    private static IEnumerable<string> WildcardPrefixesOf(string word) =>
        Enumerable.Range(1, word.Length / 2).Select(cut => $"{word[..^cut]}*").Where(it => it.Length > 4);

    private Task<ImmutableArray<FoundThing>> RunSearch(
        string words,
        SearchCursor? after,
        int limit,
        CancellationToken cancellation
    ) => grains.SearchQueries.FindAll(Caller.Public, new Selection { Words = words }, after, limit, cancellation);
}
