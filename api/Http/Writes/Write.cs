using System.Reflection;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Idempotency;
using NetworkBackend.Ids;

namespace NetworkBackend.Api.Http.Writes;

/// <summary>A request body that may be omitted, which is the same as an empty object.</summary>
internal interface IOptionalBody;

/// <summary>An empty request body.</summary>
internal sealed record Nothing : IOptionalBody;

/// <summary>A request that changes something: its body, and the command for the grain.</summary>
/// <typeparam name="TBody">The request record.</typeparam>
internal sealed class Write<TBody> : IBoundParameter, IEndpointParameterMetadataProvider
    where TBody : class
{
    private readonly TBody? _body;
    private readonly Command? _command;

    private Write(Problem problem) => Problem = problem;

    private Write(TBody body, Command command, bool mustExist)
    {
        _body = body;
        _command = command;
        RequiresExistingResource = mustExist;
    }

    public Problem? Problem { get; }

    /// <summary>The validated body.</summary>
    public TBody Body => _body ?? throw new InvalidOperationException("did not bind");

    public Command Command => _command ?? throw new InvalidOperationException("did not bind");

    /// <summary>True for <c>If-None-Match: *</c>.</summary>
    public bool IsCreateOnly => Command.Expected == 0;

    /// <summary>True for <c>If-Match: *</c>.</summary>
    public bool RequiresExistingResource { get; }

    /// <summary>The id of the resource that this request creates. A repeated request gets the same id.</summary>
    public TId DeriveId<TId>(string prefix)
        where TId : struct, IId<TId> =>
        TId.TryFrom(CommandIds.DeriveResourceId(prefix, Command.Id), out var id)
            ? id
            : throw new InvalidOperationException("made an id of the wrong shape");

    public static async ValueTask<Write<TBody>?> BindAsync(HttpContext http)
    {
        var request = http.Request;
        var operation = http.GetEndpoint()?.Metadata.GetMetadata<Operation>();
        var precondition = Precondition.Of(request, operation?.Precondition ?? default);
        if (!IdempotencyKey.TryRead(request.Headers[IdempotencyKey.Header], out var key))
        {
            return new(GatewayProblems.IdempotencyKey);
        }

        var read = await BodyReader.ReadJson(request);
        var valid = await ValidateWithoutReadOnlyFields(http, read, precondition.Expected);
        var problem = valid.Problem ?? precondition.Problem;
        if (problem is not null)
        {
            return new(problem);
        }

        var caller = http.Caller();
        var path = request.Path.Value!;
        var id = CommandIds.Create(caller, request.Method, path, key, operation?.Permission);
        var fingerprint = CommandIds.FingerprintRequest(
            request.Method,
            path,
            read.IsAbsent ? [] : CanonicalJson.Serialise(read.Element)
        );
        return new(
            Deserialise(valid),
            new Command(caller, id, fingerprint, precondition.Expected),
            precondition.MustExist
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        if (typeof(TBody) != typeof(Nothing))
        {
            string[] types = IsMergePatch ? ["application/merge-patch+json", "application/json"] : ["application/json"];
            builder.Metadata.Add(new AcceptsMetadata(types, typeof(TBody), IsBodyOptional));
        }
    }

    /// <summary>The body as the request record takes it, or its problem.</summary>
    private static async ValueTask<ReadBody> ValidateWithoutReadOnlyFields(
        HttpContext http,
        ReadBody read,
        long? expected
    )
    {
        if (read.IsAbsent)
        {
            return read.Problem is not null || IsBodyOptional ? read : GatewayProblems.Malformed;
        }

        if (BodyValidator.Validate(read.Element, typeof(TBody)) is null)
        {
            return read;
        }

        var roundTrips = http.RequestServices.GetRequiredService<RoundTrips>();
        var writable = await roundTrips.RemoveReadOnlyFields(http, read.Element, typeof(TBody), expected);
        return writable with
        {
            Problem = writable.Problem
                ?? await roundTrips.ValidateAllowingStoredTexts(http, writable.Element, typeof(TBody)),
        };
    }

    private static TBody Deserialise(ReadBody read) =>
        (read.IsAbsent ? EmptyObject : read.Element).Deserialize<TBody>(Json.Options)!;

    private static bool IsBodyOptional => typeof(TBody).IsAssignableTo(typeof(IOptionalBody));

    private static bool IsMergePatch => typeof(TBody).IsAssignableTo(typeof(IMergePatch));

    private static JsonElement EmptyObject { get; } = JsonElement.Parse("{}"u8);
}
