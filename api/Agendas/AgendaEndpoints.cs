using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Feeds;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Members;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Agendas;

/// <summary>The days, the place, the centres and the language of a page of the agenda.</summary>
/// <param name="Selection">What is asked for; null if the request has a problem.</param>
/// <param name="Words">The language of titles and reasons.</param>
/// <param name="Page">The page.</param>
internal sealed record AgendaFilter(AgendaSelection? Selection, SiteWords Words, Page Page) : IBound, IEndpointParameterMetadataProvider
{
    private const int MostDays = 366;
    private const int UsualItems = 100;
    private const int MostItems = 500;

    private static readonly string[] languages = ["nb", "nn"];
    private static readonly Problem noSuchDays = new(422, "agenda.days", "`to` must be `from` or later, at most a year later, and before the year 9998.");

    public Problem? Problem => Page.AgendaProblem ?? (Selection is null ? noSuchDays : null);

    public static ValueTask<AgendaFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var (days, place, centres) = (query.Days(http, MostDays), query.Text("place"), query.Ids<OrganisationId>("centre", FeedSelections.MostCentres));
        var words = SiteWords.In(query.OneOf("lang", languages) ?? "nb");
        return new(
            new AgendaFilter(days is null ? null : days with { Place = place, Centres = centres }, words, query.Page(usual: UsualItems, largest: MostItems)));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.Takes("from", "The first day, for example 2027-01-11. Without it, today.", typeof(DateOnly));
        builder.Takes("to", "The last day, at most a year later. Without it, a week.", typeof(DateOnly));
        builder.Takes("place", "A municipality, town or postcode in Norway, as people type it: what is on within 60 kilometres, and online.");
        builder.Takes("centre", "Only what these centres are behind: one id, or several separated by commas.", most: FeedSelections.MostCentres * 65);
        builder.TakesWord("lang", "The language of titles, where there is a choice, and of standard reasons. Default: nb.", languages);
        builder.TakesPage(UsualItems, MostItems);
    }
}

internal sealed class AgendaEndpoints : IEndpoints
{
    private static readonly Problem noSuchPlace = new(
        404, "agenda.no_such_place", "No municipality, town or postcode in Norway has this name. Check the spelling. Without `place`, everything is listed.");

    private static readonly Problem noSuchCentre = new(404, "agenda.no_such_centre", "One of these centres does not exist. `/v1/centres` has the ids of all.");

    public static ApiChapter Chapter { get; } = new(
        "Agenda", "What is on, day by day: dates of offerings and activities, and whether people can count on each.");

    public static void Map(ApiRoutes routes) =>
        routes.V1.MapGroup("/agenda").Under(Chapter).MapMethods("", Endpoints.Read, List).Is(AgendaOperations.ListAgenda);

    private static async Task<ApiResult<AgendaResponse>> List(
        AgendaFilter filter, HttpContext http, IGrainFactory grains, SiteDirectory directory, TimeProvider clock, CancellationToken cancellation)
    {
        var selection = filter.Selection!;
        if (!(await grains.CentreQueries.Missing(selection.Centres, cancellation)).IsEmpty)
        {
            return noSuchCentre;
        }

        var agenda = await grains.AgendaQueries.Read(selection, filter.Page.AfterOccurrence, filter.Page.Limit, cancellation);
        var at = await directory.WithNames(new(filter.Words, $"{http.Request.Scheme}://{http.Request.Host}", "/", clock.GetUtcNow()), cancellation);
        return selection.Place is not null && agenda.Place is null ? noSuchPlace : AgendaResponse.Of(agenda, filter.Page.NextOf(agenda), at);
    }
}

internal static class AgendaOperations
{
    public static Operation ListAgenda { get; } = Operation.Read(
        "listAgenda", "Lists what is on from one day to another, and whether it takes place.") with { Cost = RequestCosts.Page, MayBeMissing = true };
}
