using System.Reflection;
using System.Text.RegularExpressions;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Http.Problems;

/// <summary>Returns the error of a parameter, so that handlers need no checks.</summary>
internal sealed class BindingErrorFilter : IEndpointFilter
{
    private const int MaxErrors = 50;

    public ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        if (http.Response.StatusCode == StatusCodes.Status400BadRequest)
        {
            // The framework itself binds only the ids in the path, so one of them is invalid.
            http.Response.StatusCode = StatusCodes.Status200OK;
            return new(InvalidIdProblem(http));
        }

        if (CheckUnknownParameters(http) is { } unknown)
        {
            return new(unknown);
        }

        foreach (var argument in context.Arguments)
        {
            if (argument is IBoundParameter { Problem: { } problem })
            {
                return new(problem);
            }
        }

        return next(context);
    }

    /// <summary>Names the invalid id and its format.</summary>
    private static Problem InvalidIdProblem(HttpContext http)
    {
        var problem = HttpMethods.IsPut(http.Request.Method) ? GatewayProblems.IdInvalid : GatewayProblems.IdMalformed;
        var wrong =
            from parameter in http.GetEndpoint()!.Metadata.GetRequiredMetadata<MethodInfo>().GetParameters()
            let form = IdFormats.Of(parameter.ParameterType)
            where form is not null && !Regex.IsMatch($"{http.Request.RouteValues[parameter.Name!]}", form.Pattern)
            select $"The {parameter.Name} in the URL has the wrong format. It must be {form.Description}.";
        return problem with { Detail = wrong.FirstOrDefault() ?? problem.Detail };
    }

    /// <summary>Refuses undocumented query parameters: a misspelled filter would otherwise return everything.</summary>
    private static Problem? CheckUnknownParameters(HttpContext http)
    {
        if (http.Request.Query.Count == 0 || IsBrowserPage(http.Request))
        {
            return null;
        }

        var known = http.GetEndpoint()!.Metadata.OfType<QueryParameter>().Select(it => it.Name).ToArray();
        var error = ImmutableArray.Create(
            known.Length == 0
                ? "is unknown; this operation has no parameters"
                : $"is unknown; the parameters are {string.Join(", ", known)}"
        );
        var errors = http
            .Request.Query.Keys.Except(known, StringComparer.Ordinal)
            .Take(MaxErrors)
            .Select(name => KeyValuePair.Create(name.Length <= 40 ? name : name[..40] + "…", error));
        return errors.Any() ? GatewayProblems.Query.WithErrors(errors.DistinctBy(it => it.Key)) : null;
    }

    /// <summary>True for pages that people open from links, which others may have extended with parameters.</summary>
    private static bool IsBrowserPage(HttpRequest request) =>
        request.Path.Value is { } path
        && path.EndsWith(".html", StringComparison.Ordinal)
        && !path.StartsWith("/v1/", StringComparison.Ordinal);
}
