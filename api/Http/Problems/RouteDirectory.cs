using Microsoft.AspNetCore.Routing.Patterns;
using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Problems;

/// <summary>A route of the API.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Path">The template of the path.</param>
/// <param name="Summary">What the operation does.</param>
internal sealed record RouteBody(string Method, string Path, string Summary);

/// <summary>Finds the routes that a caller with a wrong path or method may have meant.</summary>
/// <remarks>It reads only templates, so its answer does not reveal whether a resource exists.</remarks>
internal sealed class RouteDirectory(EndpointDataSource endpoints) : ISingleton
{
    /// <summary>More than any template has. The rest of a longer path stays in one piece.</summary>
    private const int MaxSegments = 16;

    private readonly Lazy<Template[]> _templates = new(() => ReadTemplates(endpoints));

    public static bool Covers(PathString path) => path.StartsWithSegments("/v1", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the routes at and directly under the longest template that the path begins with.</summary>
    public ImmutableArray<RouteBody> FindNear(string path)
    {
        var segments = path.Split('/', MaxSegments, StringSplitOptions.RemoveEmptyEntries);
        var nearest = _templates.Value.GroupBy(it => it.CountMatching(segments)).MaxBy(it => it.Key);
        return nearest is null ? [] : [.. nearest.Where(it => it.ParentDepth <= nearest.Key).Select(it => it.Route)];
    }

    private static Template[] ReadTemplates(EndpointDataSource source)
    {
        RouteBody[] routes =
        [
            .. from endpoint in source.Endpoints.OfType<RouteEndpoint>()
            let operation = endpoint.Metadata.GetMetadata<Operation>()
            let path = PathOf(endpoint.RoutePattern)
            where operation is not null && Covers(path)
            let method = endpoint.Metadata.GetRequiredMetadata<HttpMethodMetadata>().HttpMethods[0]
            select new RouteBody(method, path, operation.Summary),
        ];
        return
        [
            .. routes
                .OrderBy(it => it.Path, StringComparer.Ordinal)
                .Select(it => new Template(it, ParentDepthOf(it, routes))),
        ];
    }

    private static int ParentDepthOf(RouteBody route, RouteBody[] allBodies)
    {
        var ancestors = allBodies.Where(it => route.Path.StartsWith($"{it.Path}/", StringComparison.Ordinal));
        return ancestors.Select(it => it.Path.AsSpan().Count('/')).DefaultIfEmpty().Max();
    }

    /// <summary>The path as the reference prints it, without constraints.</summary>
    private static string PathOf(RoutePattern pattern) =>
        string.Concat(pattern.PathSegments.Select(it => $"/{string.Concat(it.Parts.Select(TextOf))}"));

    private static string TextOf(RoutePatternPart part) =>
        part switch
        {
            RoutePatternParameterPart parameter => $"{{{parameter.Name}}}",
            RoutePatternSeparatorPart separator => separator.Content,
            _ => ((RoutePatternLiteralPart)part).Content,
        };

    /// <param name="ParentDepth">
    /// The number of segments of the nearest route above it. That can be several segments up, as from
    /// <c>…/organisers/{centre}/accept</c>.
    /// </param>
    private sealed record Template(RouteBody Route, int ParentDepth)
    {
        private readonly string[] _segments = Route.Path.Split('/', StringSplitOptions.RemoveEmptyEntries);

        public int CountMatching(string[] given) => _segments.Zip(given, Matches).TakeWhile(it => it).Count();

        private static bool Matches(string declared, string given) =>
            declared.StartsWith('{') || declared.Equals(given, StringComparison.OrdinalIgnoreCase);
    }
}
