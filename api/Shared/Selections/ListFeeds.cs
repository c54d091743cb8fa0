using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.Consultations;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Selections;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.Selections;

/// <summary>The selection and page of what is on next.</summary>
internal sealed record AgendaFeedFilter(Selection Selection, Page Page) : IBound, IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.AgendaProblem;

    public static ValueTask<AgendaFeedFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(new AgendaFeedFilter(query.Selection(SelectionRules.Agenda), query.Page()));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.TakesAgenda(from: "Default: now.", to: "Default: no end.");
        builder.TakesPage();
    }
}

/// <summary>Renders what is on next, and the submitted responses, for feed readers and the websites of partners.</summary>
internal sealed class ListFeeds(SelectedFiles files, IGrainFactory grains) : ISingleton
{
    public Task<FeedFile> Agenda(AgendaFeedFilter filter, FeedFormat format, HttpContext http) => files.Get(filter.Selection, http, async at =>
    {
        var (selection, page) = filter;
        var agenda = await grains.AgendaQueries.Read(AgendaSelection.NextOfEach(selection, at.Today), page.AfterOccurrence, page.Limit, http.RequestAborted);
        var items = agenda.Items.Select(it => ListedItem.Of(it, at));
        if (format == FeedFormat.Rss)
        {
            var elsewhere = AgendaItem.Elsewhere(at);
            items = items.DefaultIfEmpty(new("agenda", elsewhere.Title, elsewhere.Text, elsewhere.Address) { RssKey = elsewhere.Key });
        }

        var title = at.TitleOf(at.Words.WhatHappensNext, selection);
        return new ListDocument(PublicList.Agenda, title, at.Links.Offerings, at, page, new([.. items], page.NextOf(agenda))).In(format);
    });

    public Task<FeedFile> Responses(ResponseListFilter filter, FeedFormat format, HttpContext http) => files.Get(filter.Selection, http, async at =>
    {
        var items = await filter.Read(grains, it => ListedItem.Of(it, at), http.RequestAborted);
        var title = at.TitleOf(at.Words.Responses, filter.Selection);
        return new ListDocument(PublicList.Responses, title, at.Links.Responses, at, filter.Page, items).In(format);
    });
}
