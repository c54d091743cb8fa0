using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.Site;

/// <summary>All that a page of the site depends on in a request.</summary>
/// <param name="Host">The scheme and host of its links.</param>
/// <param name="Path">The path, with the language prefix.</param>
/// <param name="Query">The parsed query string.</param>
internal sealed record PageAddress(string Host, string Path, PageQuery Query)
{
    /// <param name="path">The main path of the page, if the request uses another one.</param>
    public static PageAddress Of(HttpRequest request, string? path = null)
    {
        path ??= request.Path.Value!;
        var query = PageQuery.From(name => request.Query[name] is [{ } value, ..] ? value : null);
        if (SharePages.IsSharePagePath(path))
        {
            // Only this page reads a selection from the whole query string.
            query = query with { Whole = request.QueryString.Value };
        }

        return new(OriginOf(request), path, query);
    }

    public static string OriginOf(HttpRequest request) => $"{request.Scheme}://{request.Host}";
}
