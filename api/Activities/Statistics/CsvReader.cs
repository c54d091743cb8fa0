using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Statistics;

/// <summary>The program for which a CSV file is written.</summary>
/// <param name="IsExcel">True for Excel with Norwegian settings, false for RFC 4180.</param>
/// <param name="Problem">The validation error; null if the request is valid.</param>
internal sealed record CsvReader(bool IsExcel, Problem? Problem) : IBoundParameter, IEndpointParameterMetadataProvider
{
    private static readonly string[] programs = ["excel"];

    public static ValueTask<CsvReader?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(new CsvReader(query.ReadOneOf("for", programs) is not null, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentChoiceQueryParameter(
            "for",
            "excel returns a file for Excel with Norwegian settings: semicolons, a byte order mark and Norwegian headings.",
            programs
        );
}
