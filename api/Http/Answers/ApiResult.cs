using System.Globalization;
using System.Reflection;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Positions;

namespace NetworkBackend.Api.Http.Answers;

/// <summary>A response record of a versioned resource.</summary>
internal interface IHasEntityTag
{
    /// <summary>The <c>ETag</c> of this representation. Not serialised.</summary>
    EntityTag Tag { get; }
}

/// <summary>A response record that must not be cached.</summary>
internal interface ISensitive;

/// <summary>
/// The result of an endpoint, a representation or a problem, with the headers that all responses need.
/// </summary>
/// <typeparam name="T">The response record.</typeparam>
internal sealed record ApiResult<T> : IResult, IPreparableResult, IEndpointMetadataProvider
    where T : class
{
    public T? Value { get; init; }

    public Problem? Problem { get; init; }

    public int? Status { get; init; }

    /// <summary>The URL of a created resource.</summary>
    public string? Location { get; init; }

    /// <summary>The event log position of a write; 0 if nothing was recorded.</summary>
    public long Position { get; init; }

    /// <summary>True if this repeats the response to an earlier request.</summary>
    public bool Replayed { get; init; }

    public static implicit operator ApiResult<T>(Problem problem) => new() { Problem = problem };

    public static implicit operator ApiResult<T>(T value) => new() { Value = value };

    public Task ExecuteAsync(HttpContext http)
    {
        var isRead = HttpMethods.IsGet(http.Request.Method) || HttpMethods.IsHead(http.Request.Method);
        if (Position > 0)
        {
            http.Response.Headers[ReadYourWritesMiddleware.Header] = Position.ToString(CultureInfo.InvariantCulture);
        }

        if (Replayed)
        {
            http.Response.Headers["Idempotency-Replayed"] = "true";
        }

        if (Problem is not null)
        {
            return Problem.ExecuteAsync(http);
        }

        return isRead ? SendResponseToRead(http, Value!) : SendResponseToWrite(http, Value!);
    }

    public PreparedResponse? PrepareIfCacheable() =>
        Problem is null && Value is not (ISensitive or IHasEntityTag) ? PrepareJsonResponse(Value!, tag: null) : null;

    private static async Task SendResponseToRead(HttpContext http, T value)
    {
        var response = PrepareJsonResponse(
            value,
            value is IHasEntityTag tagged ? await EntityTagWithRestoreTime(http, tagged) : null
        );
        http.Response.Headers.Link = response.Links;
        await (
            value is ISensitive
                ? response.Representation.SendOrNotModified(http, "no-store")
                : response.ExecuteAsync(http)
        );
    }

    private static PreparedResponse PrepareJsonResponse(T value, EntityTag? tag)
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(value, Json.Options);
        return new(new Representation(body, "application/json", tag ?? EntityTag.Of(body)))
        {
            Links = value is IPaged { Next: { } next } ? $"<{next}>; rel=\"next\"" : null,
        };
    }

    private static ValueTask<EntityTag> EntityTagWithRestoreTime(HttpContext http, IHasEntityTag tagged) =>
        http.RequestServices.GetRequiredService<RestoreTime>().AddToEntityTag(tagged.Tag, http.RequestAborted);

    private async Task SendResponseToWrite(HttpContext http, T value)
    {
        var response = http.Response;
        var operation = http.GetEndpoint()?.Metadata.GetMetadata<Operation>();
        response.StatusCode = Status ?? operation?.Status ?? StatusCodes.Status200OK;
        response.Headers.CacheControl = "no-store";
        response.Headers.Location = Location;
        if (value is IHasEntityTag tagged)
        {
            response.Headers.ETag = (await EntityTagWithRestoreTime(http, tagged)).Value;
            if (operation?.Precondition == PreconditionRule.MatchOrCreate)
            {
                // The server may normalise a body, so the ETag belongs to the representation in this response and not
                // to the request (RFC 9110, 9.3.4 and 8.7).
                response.Headers.ContentLocation = http.Request.Path.ToUriComponent();
            }
        }

        if (response.StatusCode != StatusCodes.Status204NoContent)
        {
            await response.WriteAsJsonAsync(value, Json.Options, "application/json", http.RequestAborted);
        }
    }

    public static void PopulateMetadata(MethodInfo method, EndpointBuilder builder) =>
        builder.Metadata.Add(
            typeof(T) == typeof(NoContent)
                ? new ProducesResponseTypeMetadata(StatusCodes.Status204NoContent)
                : new ProducesResponseTypeMetadata(StatusCodes.Status200OK, typeof(T), ["application/json"])
        );
}

internal static class ApiResults
{
    /// <summary>Converts the outcome of a grain call to a response.</summary>
    /// <param name="view">Converts the grain's view to the response record.</param>
    /// <param name="variant">
    /// The variant of the representation that the caller may see, for the <c>ETag</c> of a 412.
    /// </param>
    public static ApiResult<TResponse> ToResult<TView, TResponse>(
        this Outcome<TView> outcome,
        Func<TView, TResponse> view,
        string? variant = null
    )
        where TResponse : class =>
        new()
        {
            Value = outcome.Succeeded ? view(outcome.Value) : null,
            Problem = outcome.Refusal?.ToProblem(variant),
            Position = outcome.Position,
            Replayed = outcome.Replayed,
        };
}
