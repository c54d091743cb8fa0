using System.Globalization;
using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Http.Paging;

/// <summary>A response with a link to the next page.</summary>
internal interface IPaged
{
    /// <summary>The URL of the next page; null on the last.</summary>
    string? Next { get; }
}

/// <summary>A page of a list.</summary>
/// <typeparam name="T">The response record of an element.</typeparam>
/// <param name="Items">The elements.</param>
/// <param name="Next">The URL of the next page; null on the last.</param>
internal sealed record ListResponse<T>(ImmutableArray<T> Items, string? Next) : IPaged;

/// <summary>The requested page of a list.</summary>
/// <param name="Path">The path of the list.</param>
/// <param name="Filter">The parameters that filter the list, as a query without the question mark.</param>
/// <param name="Limit">The maximum number of elements.</param>
/// <param name="After">The key of the last element of the previous page.</param>
/// <param name="Problem">The problem with the request.</param>
internal sealed record Page(string Path, string Filter, int Limit, string? After, Problem? Problem = null)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public const int Usual = 20;
    public const int MaxSize = 100;

    /// <summary>The limit of this list if a request names none.</summary>
    public int UsualLimit { get; init; } = Usual;

    /// <summary>
    /// The number of elements to fetch: one more than the page has, to know whether another page follows.
    /// </summary>
    public int Fetch => Limit + 1;

    /// <summary>The filter and the limit in canonical order, including the question mark; empty for none.</summary>
    public string Query =>
        (Filter, Limit) switch
        {
            ("", Usual) => "",
            (_, Usual) => $"?{Filter}",
            ("", _) => string.Create(CultureInfo.InvariantCulture, $"?limit={Limit}"),
            _ => string.Create(CultureInfo.InvariantCulture, $"?{Filter}&limit={Limit}"),
        };

    /// <summary>
    /// The same key in lists whose keys are numbers from 1: 0 on the first page, null if it is not a number.
    /// </summary>
    public int? AfterNumber =>
        int.TryParse(After ?? "0", NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Creates the page from the fetched elements.</summary>
    public ListResponse<TResponse> ToListResponse<TView, TResponse>(
        ImmutableArray<TView> fetched,
        Func<TView, string> key,
        Func<TView, TResponse> view
    ) =>
        fetched.Length <= Limit
            ? new([.. fetched.Select(view)], null)
            : new([.. fetched.Take(Limit).Select(view)], NextPageUrl(key(fetched[Limit - 1])));

    /// <summary>The URL of the page after an element.</summary>
    public string NextPageUrl(string key, string parameter = "cursor")
    {
        var filter = Filter.Length == 0 ? "" : Filter + "&";
        var limit = Limit == UsualLimit ? "" : string.Create(CultureInfo.InvariantCulture, $"limit={Limit}&");
        return $"{Path}?{filter}{limit}{parameter}={Cursor.Encode(CursorScopeOf(Path, Filter), key)}";
    }

    /// <summary>The list that a cursor is bound to.</summary>
    public static string CursorScopeOf(string path, string filter) => $"{path}?{filter}";

    public static ValueTask<Page?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(query.ReadPaginationParameters());
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentPaginationParameters();
}
