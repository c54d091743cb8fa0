using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.Statistics;

/// <summary>The filter for attendance figures.</summary>
internal sealed record AttendanceParameters(AttendanceFilter Filter, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private static readonly SelectionRules rules = new("centre", "kind", "from", "to")
    {
        Kinds = SelectionRules.NamesOf<ActivityKind>(),
    };

    public static ValueTask<AttendanceParameters?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        AttendanceFilter filter = new(query.ReadSelection(rules), query.ReadInteger("year"));
        return new(new AttendanceParameters(filter, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentSelectionAndEnableCache(rules, "start");
        builder.DocumentOptionalQueryParameter(
            "year",
            "Only activities that began in this year, in the time zone Europe/Oslo.",
            typeof(int)
        );
    }
}
