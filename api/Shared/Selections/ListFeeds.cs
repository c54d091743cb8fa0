using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.Consultations;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Selections;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.Selections;

/// <summary>The selection and page of what is on next.</summary>
internal sealed record AgendaFeedFilter(Selection Selection, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.QueryOrCursorProblem;

    public static ValueTask<AgendaFeedFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var selection = query.ReadSelection(SelectionRules.Agenda);
        var usualLimit = selection.Days is null ? Page.Usual : Page.MaxSize;
        return new(new AgendaFeedFilter(selection, query.ReadPaginationParameters(usual: usualLimit)));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentAgendaParameters(from: "Default: now.", to: "Default: no end.", SelectionRules.Agenda);
        builder.DocumentPaginationParameters();
    }
}

/// <summary>The queries for documents of lists other than news.</summary>
internal sealed class ListFeeds(IGrainFactory grains) : ISingleton
{
    public async Task<FeedOutput> ReadAgendaFeed(FeedRequest request, SiteContext at, CancellationToken cancellation)
    {
        var page = request.Page;
        var selection = AgendaSelection.ForFeed(request.Selection, at.Today);
        var agenda = await AgendaFeedPage.Read(grains, selection, page.OccurrenceCursor, page.Limit, at, cancellation);
        var items = agenda.Items.AsEnumerable();
        if (request.Format == FeedFormat.Rss)
        {
            var elsewhere = AgendaItem.EmptyFeedPlaceholder(at);
            items = items.DefaultIfEmpty(
                new("agenda", elsewhere.Title, elsewhere.PracticalDetails, elsewhere.PagePath)
            );
        }

        var next = agenda.NextCursor is { } cursor ? page.NextPageUrl(cursor.Write()) : null;
        return ToFeedOutput(
            request,
            at,
            at.Words.AgendaFeedTitle,
            at.Links.Offerings,
            new ListResponse<ListedItem>([.. items], next)
        );
    }

    public async Task<FeedOutput> ReadSubmittedResponsesFeed(
        FeedRequest request,
        SiteContext at,
        CancellationToken cancellation
    )
    {
        ResponseListFilter filter = new(request.Selection, request.Page);
        var items = await filter.ReadSubmittedResponsesPage(grains, it => ListedItem.Of(it, at), cancellation);
        return ToFeedOutput(request, at, at.Words.Responses, at.Links.Responses, items);
    }

    public async Task<FeedOutput> ReadOpenConsultationsFeed(
        FeedRequest request,
        SiteContext at,
        CancellationToken cancellation
    )
    {
        ConsultationFeedFilter filter = new(request.Selection, request.Page);
        var open = await grains.ConsultationQueries.ListCurrent(
            request.Selection,
            filter.After,
            request.Page.Fetch,
            cancellation
        );
        var items = request.Page.ToListResponse(
            open,
            it => ConsultationListFilter.CursorKeyOf(it.Consultation),
            it => ListedItem.Of(it, at)
        );
        return ToFeedOutput(request, at, at.Words.OpenConsultations, at.Links.Responses, items);
    }

    /// <summary>
    /// Visitors follow the path of the home page, so it is that of the whole list, without the selection.
    /// </summary>
    private static FeedOutput ToFeedOutput(
        FeedRequest request,
        SiteContext at,
        string name,
        string home,
        ListResponse<ListedItem> page
    )
    {
        var entries = page.Items.Select(it => FeedOutputEntry.Of(it, request));
        return new(request, at.TitleOf(name, request.Selection), [.. entries], page.Next)
        {
            Home = at.PublicOrigin + home,
            Author = at.SiteName,
        };
    }
}
