using System.Text.RegularExpressions;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>Links the requests that the manual names, such as <c>POST …/shape</c>, to their fields and rules.</summary>
internal sealed partial class OperationLinks(IReadOnlyList<Chapter> chapters)
{
    private readonly (string Method, string Path, string Address)[] _operations =
    [
        .. from chapter in chapters
        from entry in chapter.Entries
        select (entry.Method, PathPlaceholderPattern().Replace(entry.Path, "{}"), $"{chapter.Address}#{entry.Name}"),
    ];

    public string LinkRequestMentionsToReference(string html) =>
        MethodAndPathPattern().Replace(html, LinkRequestToOperation);

    /// <summary>A shortened path that fits several operations stays text.</summary>
    private string LinkRequestToOperation(Match request)
    {
        var path = PathPlaceholderPattern().Replace(request.Groups["path"].Value, "{}");
        var candidates = _operations
            .Where(it =>
                it.Method == request.Groups["method"].Value && it.Path.EndsWith(path, StringComparison.Ordinal)
            )
            .ToArray();
        return candidates is [var operation] ? $"<a href=\"{operation.Address}\">{request.Value}</a>" : request.Value;
    }

    [GeneratedRegex(@"<code>(?<method>GET|PUT|POST|PATCH|DELETE) …?(?<path>/[^?<\s]+)[^<\s]*</code>(?!</a>)")]
    private static partial Regex MethodAndPathPattern();

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex PathPlaceholderPattern();
}
