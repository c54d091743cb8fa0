using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.CalendarFeeds;

/// <summary>The language of a calendar's own words.</summary>
/// <param name="Words">The texts in that language.</param>
/// <param name="Site">The public scheme and host.</param>
/// <param name="Source">The calendar's URL, from which it is refreshed in the same language.</param>
/// <param name="Problem">What is wrong with the query, if anything.</param>
internal sealed record CalendarLanguage(SiteWords Words, string Site, string Source, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    private static readonly string[] languages = [.. SiteWords.All.Select(it => it.Language)];

    /// <inheritdoc cref="CalendarHead.Restored"/>
    public DateTimeOffset? Restored { get; init; }

    public static async ValueTask<CalendarLanguage?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var language = query.ReadOneOf("lang", languages);
        var site = $"{http.Request.Scheme}://{http.Request.Host}";
        var source = $"{site}{http.Request.Path}{(language is null ? "" : $"?lang={language}")}";
        return new(SiteWords.ForLanguage(language ?? "nb"), site, source, query.CombinedErrorsProblem)
        {
            Restored = await RestoreTime.GetForRequest(http),
        };
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentChoiceQueryParameter(
            "lang",
            "The language of the calendar's own words, such as its name. Default: nb.",
            languages
        );
}
