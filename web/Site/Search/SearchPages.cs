using NetworkBackend.Activities;
using NetworkBackend.OpeningHours;
using NetworkBackend.Pages;
using NetworkBackend.Search;
using NetworkBackend.SiteSearch;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpeningHours;
using NetworkBackend.Web.Pages;

namespace NetworkBackend.Web.Search;

/// <summary>Renders the search page.</summary>
internal sealed class SearchPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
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
        var words = query.Words ?? "";
        SiteQuestion question = new(words, query.Place, at.Now, query.IsLiteral, query.AfterFound, query.LocalOffset);
        var found = await grains.SiteSearchQueries.GetResults(question, cancellation);
        var answer = await RemoveDuplicateAnnouncements(found, cancellation);

        // Somebody may write her trouble where the place is asked for.
        var typed = OpenCentresOnPages.IsMoreThanPlaceName(query.Place, answer.Place)
            ? $"{words} {query.Place}"
            : words;
        var help = await grains.HelpWordQueries.ListMatches(typed, at.Words.Language, cancellation);
        SearchPageModel model = new(query, answer, help);
        if (question.IsFirstPage)
        {
            model = model with
            {
                Answer = WithFixedPage(answer, words, at),
                Surroundings = await Surroundings.Load(answer, grains, at, cancellation),
                MatchingMembers = await FoundMember.FindByName(words, grains, at, cancellation),
            };
        }

        var page = await renderer.RenderSitePage<SearchPage>(at, model);
        var doorsOfHits = answer.LocalHits.Select(it => it.Door).OfType<OpeningStatus>();
        return page.WithExpiryAtStatusChange([
            .. model.Surroundings?.Doors ?? [],
            .. answer.Place?.Doors ?? [],
            .. doorsOfHits,
        ]);
    }

    /// <summary>A fixed page is not in the index until an editor writes it, so it is found by its title.</summary>
    private static SiteAnswer WithFixedPage(SiteAnswer answer, string words, SiteContext at)
    {
        var hits =
            from id in PageId.Fixed
            let title = StaticPages.DefaultTextOf(id, at.Words)?.Title
            where
                words.Equals(title, StringComparison.OrdinalIgnoreCase)
                && answer.Hits.All(it => it.Thing.Id != id.Value)
            let language = StaticPages.FixedLanguageOf(id) ?? at.Words.Language
            let page = Surroundings.ToThing(ThingKind.Page, id.Value, title, language)
            select new SiteHit(page, HitFit.Fits, Distance: null);
        return answer with { Hits = [.. hits, .. answer.Hits] };
    }

    /// <summary>Removes the announcements of activities that are among the results themselves.</summary>
    private async Task<SiteAnswer> RemoveDuplicateAnnouncements(SiteAnswer answer, CancellationToken cancellation)
    {
        var activities = answer
            .LocalHits.Concat(answer.Hits)
            .Where(it => it.Thing.Kind == ThingKind.Activity)
            .Select(it => new ActivityId(it.Thing.Id))
            .ToHashSet();
        if (activities.Count == 0)
        {
            return answer;
        }

        var updates = answer.Hits.RemoveAll(it => it.Thing.Kind != ThingKind.Update);
        var announced = await grains.UpdateQueries.ListAnnouncedActivities(
            [.. updates.Select(it => new UpdateId(it.Thing.Id))],
            cancellation
        );
        var duplicates = updates.Where(
            (_, number) => announced[number] is { } activity && activities.Contains(activity)
        );
        return answer with { Hits = answer.Hits.RemoveRange(duplicates) };
    }
}
