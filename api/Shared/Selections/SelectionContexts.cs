using NetworkBackend.Api.Feeds;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Selections;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Selections;

/// <summary>
/// Gives the names and words for showing a selection, and refuses one that names something that does not exist.
/// </summary>
internal sealed class SelectionContexts(SiteDirectory directory, TimeProvider clock) : ISingleton
{
    public Task<SiteContext> LoadSiteContext(Selection selection, HttpContext http) =>
        LoadSiteContext(selection, FeedAddresses.UrlOf(http.Request).Site, http.RequestAborted);

    public Task<SiteContext> LoadSiteContext(Selection selection, string site, CancellationToken cancellation) =>
        directory.WithCentresAndNetworks(
            new SiteContext(SiteWords.ForLanguage(selection.Language ?? "nb"), site, "/", clock.GetUtcNow())
            {
                RequestedTextLanguage = selection.Language,
            },
            cancellation
        );

    /// <summary>
    /// For lists that answer an unknown centre or network with no items: the problem of an unknown region or place.
    /// </summary>
    public async Task<Problem?> CheckLocationExists(Selection selection, HttpContext http) =>
        selection.IsByLocation
            ? CheckNamedItemsExist(
                selection with
                {
                    Centres = [],
                    Members = [],
                    Networks = [],
                },
                await LoadSiteContext(selection, http),
                _ => null
            )
            : null;

    /// <summary>The problem of a feed or calendar; null if everything exists, also the period.</summary>
    public static Problem? CheckFeedPeriodAndNames(Selection selection, SiteContext at) =>
        selection.HasEmptyPeriod
            ? GatewayProblems.Query.WithErrors([new("to", ["must be the day of `from`, or later than `from`"])])
            : CheckNamedItemsExist(selection, at, name => name is "region" or "county" ? null : FeedEndpoints.NotFound);

    /// <param name="at">The names of what exists.</param>
    /// <param name="problemOf">The list's own problem for a parameter; null for that of an invalid query.</param>
    public static Problem? CheckNamedItemsExist(Selection selection, SiteContext at, Func<string, Problem?> problemOf)
    {
        if (
            at.FindUnknownNames(selection).GroupBy(it => it.ParameterName, it => it.RequestedValue).FirstOrDefault()
            is not { } unknown
        )
        {
            return null;
        }

        var names = string.Join("`, `", unknown);
        var advice = unknown.Key switch
        {
            "region" when at.AllRegions.Any() => $"The centres' regions are {string.Join(", ", at.AllRegions)}.",
            "region" => "No centre has named its region.",
            "county" => $"The counties are {string.Join(", ", SelectionNames.AllCounties)}.",
            "place" => "Check the spelling, or send a Norwegian postcode.",
            _ => $"`/v1/{unknown.Key}s` has the ids of all.",
        };
        if (problemOf(unknown.Key) is { } own)
        {
            return own with { Detail = $"There is no {unknown.Key} `{names}`. {advice}" };
        }

        return GatewayProblems.Query.WithErrors([new(unknown.Key, [$"`{names}` is unknown. {advice.TrimEnd('.')}"])]);
    }
}
