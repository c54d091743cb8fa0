using System.Collections.Immutable;
using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.Extensions.Caching.Memory;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Site;
using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>Which activities a website shows.</summary>
/// <param name="Centres">Only of these centres; empty for all.</param>
/// <param name="Network">Only of this network.</param>
/// <param name="Words">The phrases.</param>
/// <param name="Query">The same in canonical order, including the question mark; empty for none.</param>
/// <param name="Limit">The maximum number.</param>
/// <param name="Problem">The validation error; null if the request is valid.</param>
internal sealed record ActivityFeedFilter(
    ImmutableArray<OrganisationId> Centres, NetworkId? Network, SiteWords Words, string Query, int Limit, Problem? Problem)
    : IBound, IEndpointParameterMetadataProvider
{
    private static readonly string[] languages = ["nb", "nn"];

    public static ValueTask<ActivityFeedFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var centres = query.Ids<OrganisationId>("centre", FeedSelections.MostCentres);
        var (network, language) = (query.Id<NetworkId>("network"), query.OneOf("lang", languages));
        var page = query.Page();
        return new(new ActivityFeedFilter(
            centres, network, SiteWords.In(language ?? "nb"), page.Query, page.Limit, page.Problem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.Takes("centre", "Only what is on at these centres: one id, or several separated by commas.",
            most: FeedSelections.MostCentres * 65);
        builder.Takes("network", "Only activities of this network.", typeof(NetworkId));
        builder.TakesWord("lang", "The language of dates and phrases. Default: nb.", languages);
        builder.Takes("limit", "The maximum number of items, from 1 to 100. Default: 20.", typeof(int), Page.Largest);
    }
}

/// <summary>
/// Writes what is on next as RSS, for the websites of partners. The soonest is first and items have no date of publication, because websites would sort by it.
/// Each document is cached until public data changes, but for at most a minute, because activities end.
/// </summary>
internal sealed class ActivityFeed(SiteDirectory directory, SiteVersion version, FeedDocumentLimiter room, IGrainFactory grains, TimeProvider clock)
    : IDisposable, ISingleton
{
    private const string Path = "/feeds/activities.rss";
    private const long MostBytes = 8_000_000;
    private static readonly TimeSpan kept = TimeSpan.FromMinutes(1);
    private readonly MemoryCache made = new(new MemoryCacheOptions { SizeLimit = MostBytes });

    public async Task<FeedFile> Get(ActivityFeedFilter filter, HttpContext http)
    {
        var site = FeedAddresses.Of(http.Request).Site;
        var key = (site, filter.Query, await version.Now(http.RequestAborted));
        if (made.TryGetValue(key, out FeedFile? known))
        {
            return known!;
        }

        FeedSelection selection = new(FeedId.All, null, filter.Network, null) { Centres = filter.Centres };
        if (await grains.Unknown(selection, http.RequestAborted) is { } problem)
        {
            return problem;
        }

        using var turn = await room.Enter(http);
        if (turn is null)
        {
            return GatewayProblems.Overloaded;
        }

        var at = await directory.WithNames(new(filter.Words, site, Path, clock.GetUtcNow()), http.RequestAborted);
        var coming = AgendaSelection.Coming(at.Today) with { Centres = filter.Centres, Network = filter.Network, IsFirstOfEach = true };
        var agenda = await grains.AgendaQueries.Read(coming, null, filter.Limit, http.RequestAborted);
        ImmutableArray<AgendaItem> next = [.. agenda.Items.Select(it => AgendaItem.Of(it, at)).DefaultIfEmpty(AgendaItem.Elsewhere(at))];
        var names = await Task.WhenAll(selection.Centres.Select(FeedId.OfCentre).Concat(selection.Feeds.Where(it => it != FeedId.All))
            .Select(it => grains.SyndicationQueries.NameOf(it, http.RequestAborted)));
        var title = string.Join(": ", new[]
        {
            filter.Words.WhatHappensNext, names.Length == 0 ? null : FeedWords.In(filter.Words.Language).TitleOf(new(FeedId.All, null), [.. names]),
        }.OfType<string>());
        var content = Write(title, next, filter, at);
        return made.Set(key, FeedFile.Of(content, FeedFormat.Rss.MediaType), new MemoryCacheEntryOptions
        {
            Size = content.Length, AbsoluteExpirationRelativeToNow = kept,
        });
    }

    public void Dispose() => made.Dispose();

    private static byte[] Write(string title, ImmutableArray<AgendaItem> next, ActivityFeedFilter filter, SiteContext at)
    {
        using FeedXmlWriter xml = new();
        xml.OpenRoot("rss", null, [("atom", "http://www.w3.org/2005/Atom")], ("version", "2.0")).Open("channel");
        xml.Add("title", title).Add("link", at.Host + at.Links.Offerings).Add("description", title).Add("language", FeedWords.In(at.Words.Language).Region)
            .Add("ttl", "60").Add("atom:link", null, ("rel", "self"), ("type", FeedFormat.Rss.Type), ("href", at.Host + Path + filter.Query));
        foreach (var it in next)
        {
            xml.Open("item").Add("title", it.Title).Add("link", at.Host + it.Address).AddIfAny("description", FeedXmlWriter.AsHtml(it.Text))
                .Add("guid", at.Host + it.Key, ("isPermaLink", "false")).Close();
        }

        return xml.Close().Close().ToArray();
    }
}
