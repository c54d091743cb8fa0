using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Offerings;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.Activities;

/// <summary>The order of a list of activities.</summary>
internal enum ActivityOrder
{
    /// <summary>Latest start first.</summary>
    Latest,

    /// <summary>Next start first.</summary>
    Soonest,
}

/// <summary>The filter and page of a list of activities.</summary>
internal sealed record ActivityListFilter(ActivityFilter Filter, Page Page, ActivityCursor? Before)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private static readonly string[] states = [.. EnumNames.ApiNamesOf(typeof(ActivityState))];

    private static readonly SelectionRules rules = new(
        "centre",
        "member",
        "network",
        "region",
        "topic",
        "tag",
        "kind",
        "from",
        "to",
        "lang"
    )
    {
        Kinds = SelectionRules.NamesOf<ActivityKind>(),
    };

    public Problem? Problem =>
        Page.Problem ?? (Page.After is not null && Before is null ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<ActivityListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var filter = new ActivityFilter(
            Centre: null,
            Network: null,
            Kind: null,
            query.ReadEnum<ActivityState>("state"),
            From: null,
            To: null,
            query.ReadText("series", 64)
        )
        {
            Selection = query.ReadSelection(rules),
            States =
            [
                .. query
                    .ReadListOf("states", states)
                    .Select(it => EnumNames.TryParse(it, out ActivityState state) ? state : default),
            ],
            Offering = query.ReadId<OfferingId>("offering"),
            IsSoonestFirst = query.ReadEnum<ActivityOrder>("order") == ActivityOrder.Soonest,
        };
        if (filter is { IsSoonestFirst: true, Selection.From: null })
        {
            filter = filter with { From = http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow() };
        }

        var page = query.ReadPaginationParameters();
        return new(new ActivityListFilter(filter, page, ParseCursor(page.After)));
    }

    /// <summary>An activity's sort key, for cursors.</summary>
    public static string CursorKeyOf(ActivityView activity) => TimeCursorKey.Format(activity.Dated, activity.Id.Value);

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentSelectionAndEnableCache(
            rules,
            "start",
            ("centre", "Staff who name only their own centre also see what it plans or is invited to."),
            ("lang", "An activity has only one text.")
        );
        builder.DocumentOptionalQueryParameter("series", "Only activities of this series.", maximum: 64);
        builder.DocumentOptionalQueryParameter(
            "offering",
            "Only activities that are dates of this offering.",
            typeof(OfferingId)
        );
        builder.DocumentOptionalQueryParameter("state", "Only activities in this state.", typeof(ActivityState));
        builder.DocumentListQueryParameter(
            "states",
            "Only activities in one of these states, separated by commas.",
            states
        );
        builder.DocumentOptionalQueryParameter(
            "order",
            "latest sorts by start, the latest first (default). soonest starts with the next one, from now or from `from`.",
            typeof(ActivityOrder)
        );
        builder.DocumentPaginationParameters();
    }

    private static ActivityCursor? ParseCursor(string? key) =>
        TimeCursorKey.Parse<ActivityId>(key) is { } place ? new(place.Time, place.Id) : null;
}

/// <summary>The filter and page of a list of registrations.</summary>
internal sealed record RegistrationListFilter(RegistrationState? State, Page Page, RegistrationId? After)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem =>
        Page.Problem ?? (Page.After is not null && After is null ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<RegistrationListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var state = query.ReadEnum<RegistrationState>("state");
        var page = query.ReadPaginationParameters();
        return new(
            new RegistrationListFilter(state, page, RegistrationId.TryFrom(page.After, out var after) ? after : null)
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter("state", "Only registrations in this state.", typeof(RegistrationState));
        builder.DocumentPaginationParameters();
    }
}

/// <summary>Whether a format or schedule change is only simulated.</summary>
internal sealed record DryRun(bool IsDry, Problem? Problem) : IBoundParameter, IEndpointParameterMetadataProvider
{
    public static ValueTask<DryRun?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var isDry = query.ReadEnum<BooleanParameter>("dryRun") == BooleanParameter.True;
        return new(new DryRun(isDry, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            "dryRun",
            "true returns a preview and changes nothing.",
            typeof(BooleanParameter)
        );
}
