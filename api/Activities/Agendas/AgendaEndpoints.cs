using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;

namespace NetworkBackend.Api.Agendas;

/// <summary>The selection and page of the agenda.</summary>
/// <param name="Selection">What is asked for; null if the request has a problem.</param>
internal sealed record AgendaFilter(AgendaSelection? Selection, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private const int MaxDays = 366;
    private const int UsualItems = 100;
    private const int MaxItems = 500;

    private static readonly Problem noSuchDays = new(
        422,
        "agenda.days",
        "`to` must be `from` or later, at most a year later, and before the year 9998."
    );

    public Problem? Problem => Page.QueryOrCursorProblem ?? (Selection is null ? noSuchDays : null);

    public static ValueTask<AgendaFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new AgendaFilter(
                query.ReadAgendaSelection(http, MaxDays),
                query.ReadPaginationParameters(usual: UsualItems, maxLimit: MaxItems)
            )
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentAgendaParameters(from: "Default: today.", to: "At most a year later. Default: a week.");
        builder.DocumentPaginationParameters(UsualItems, MaxItems);
    }
}

internal sealed class AgendaEndpoints : IEndpoints
{
    private static readonly Problem noSuchPlace = new(
        404,
        "agenda.no_such_place",
        "No municipality, town or postcode in Norway has this name. Check the spelling. Without `place`, everything is listed."
    );

    private static readonly Problem noSuchCentre = new(
        404,
        "agenda.no_such_centre",
        "One of these centres does not exist. `/v1/centres` has the ids of all."
    );

    public static ApiChapter Chapter { get; } =
        new(
            "Agenda",
            "What is on, day by day: dates of offerings and activities, and whether people can count on each."
        );

    public static void Map(ApiRoutes routes) =>
        routes
            .V1.MapGroup("/agenda")
            .InChapter(Chapter)
            .MapMethods("", Endpoints.GetAndHeadMethods, List)
            .WithOperation(AgendaOperations.ListAgenda);

    private static async Task<ApiResult<AgendaResponse>> List(
        AgendaFilter filter,
        HttpContext http,
        IGrainFactory grains,
        SelectionContexts contexts,
        CancellationToken cancellation
    )
    {
        var agendaSelection = filter.Selection! with { WithCancelledCourseDays = true };
        var site = await contexts.LoadSiteContext(agendaSelection.Selection, http);
        if (
            SelectionContexts.CheckNamedItemsExist(agendaSelection.Selection, site, ProblemForUnknownCentreOrPlace) is
            { } problem
        )
        {
            return problem;
        }

        var agenda = await grains.AgendaQueries.ListOccurrences(
            agendaSelection,
            filter.Page.OccurrenceCursor,
            filter.Page.Limit,
            cancellation
        );
        return AgendaResponse.Of(agenda, filter.Page.NextAgendaPageUrl(agenda), site);
    }

    private static Problem? ProblemForUnknownCentreOrPlace(string parameter) =>
        parameter switch
        {
            "centre" => noSuchCentre,
            "place" => noSuchPlace,
            _ => null,
        };
}

internal static class AgendaOperations
{
    public static Operation ListAgenda { get; } =
        Operation.CreateRead(
            "listAgenda",
            "Lists what is on, and whether it takes place. Covers one week unless `to` is given."
        ) with
        {
            Cost = RequestCosts.Page,
            MayBeMissing = true,
        };
}
