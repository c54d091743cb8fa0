using System.Globalization;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Traces;
using NetworkBackend.Persons;

namespace NetworkBackend.Api.Http.Problems;

/// <summary>An error response (RFC 9457).</summary>
/// <param name="Status">The HTTP status.</param>
/// <param name="Code">Stable and public, e.g. <c>update.not_invited</c>.</param>
/// <param name="Detail">A sentence that says what to do.</param>
internal sealed record Problem(int Status, string Code, string Detail) : IResult
{
    /// <summary>The errors by JSON path or by parameter.</summary>
    public ImmutableSortedDictionary<string, ImmutableArray<string>>? Errors { get; init; }

    /// <summary>The value of <c>Retry-After</c>, in seconds.</summary>
    public int? RetryAfterSeconds { get; init; }

    /// <summary>The current version of the resource.</summary>
    public EntityTag? Current { get; init; }

    /// <summary>The changes since the version that the request was based on.</summary>
    public ImmutableArray<SinceBody>? Since { get; init; }

    /// <summary>For concurrent edits of a text: the sent text compared with the current one.</summary>
    public ImmutableArray<DifferenceBody>? Difference { get; init; }

    /// <summary>The value of <c>WWW-Authenticate</c>.</summary>
    public string? Challenge { get; init; }

    /// <summary>True if the key lacks the operation's permission, which the response then names.</summary>
    public bool NamesPermission { get; init; }

    /// <summary>True if the path or method is wrong. Under <c>/v1</c>, the response then lists nearby routes.</summary>
    public bool ListsRoutes { get; init; }

    /// <summary>The same problem with errors by JSON path.</summary>
    public Problem WithErrors(IEnumerable<KeyValuePair<string, ImmutableArray<string>>> errors) =>
        this with
        {
            Errors = errors.ToImmutableSortedDictionary(StringComparer.Ordinal),
        };

    public Task ExecuteAsync(HttpContext http)
    {
        if (StreamReconnects.ShouldAskClientToReconnect(http.Request, Status))
        {
            return StreamReconnects.SendEmptyStreamWithRetry(http, RetryAfterSeconds ?? 0);
        }

        var response = http.Response;
        response.StatusCode = Status;
        var headers = response.Headers;
        headers.CacheControl = "no-store";
        headers.ContentLanguage = "en";
        headers.ETag = Current?.Value;
        headers.WWWAuthenticate = Challenge;
        headers.RetryAfter = RetryAfterSeconds?.ToString(CultureInfo.InvariantCulture);
        if (ErrorPage.IsPreferredOverJsonBy(http.Request))
        {
            return ErrorPage.Write(http, this, TraceIds.GetOrAssign(http));
        }

        var permission = NamesPermission ? http.GetEndpoint()?.Metadata.GetMetadata<Operation>()?.Permission : null;
        var body = new ProblemBody(
            Type: $"/problems/{Code}",
            Title: ProblemTitles.Of(Status),
            Status: Status,
            Detail: Detail,
            Instance: http.Request.Path.Value ?? "/",
            Code: Code,
            TraceId: TraceIds.GetOrAssign(http),
            Permission: permission,
            Errors: Errors,
            Since: Since,
            Difference: Difference,
            Routes: FindNearbyRoutes(http)
        );
        return response.WriteAsJsonAsync(body, Json.Options, "application/problem+json", http.RequestAborted);
    }

    private ImmutableArray<RouteBody>? FindNearbyRoutes(HttpContext http) =>
        ListsRoutes && RouteDirectory.Covers(http.Request.Path)
            ? http.RequestServices.GetRequiredService<RouteDirectory>().FindNear(http.Request.Path.Value!)
            : null;
}

/// <summary>The JSON body of a problem.</summary>
/// <param name="Type">The path of the page that explains the error.</param>
/// <param name="Title">A title that depends on the status only.</param>
/// <param name="Status">The HTTP status.</param>
/// <param name="Detail">A sentence that says what to do.</param>
/// <param name="Instance">The path of the request.</param>
/// <param name="Code">A stable code for programs.</param>
/// <param name="TraceId">The trace id, to quote when asking for help.</param>
/// <param name="Permission">The missing permission; only for <c>auth.out_of_scope</c>.</param>
/// <param name="Errors">The errors by JSON path or by parameter.</param>
/// <param name="Since">
/// The changes since the version that the request was based on, oldest first; only for some <c>precondition.failed</c>.
/// </param>
/// <param name="Difference">
/// For concurrent edits of a text: the sent text compared with the current one; only for some
/// <c>precondition.failed</c>.
/// </param>
/// <param name="Routes">
/// The routes nearest to the request's path; only for <c>route.not_found</c> and <c>method.not_allowed</c> under
/// <c>/v1</c>.
/// </param>
internal sealed record ProblemBody(
    string Type,
    string Title,
    int Status,
    string Detail,
    string Instance,
    string Code,
    string TraceId,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Permission,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        ImmutableSortedDictionary<string, ImmutableArray<string>>? Errors,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<SinceBody>? Since,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<DifferenceBody>? Difference,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<RouteBody>? Routes
);

/// <summary>A change since the version that a request was based on.</summary>
/// <param name="Type">The type of the change.</param>
/// <param name="At">The time of the change.</param>
/// <param name="Person">The person who made it; null if the key belongs to no person.</param>
/// <param name="Organisation">The organisation of the key; null for an operator.</param>
/// <param name="Changed">
/// The changed fields, followed by a dot and the language or centre if one of several has changed.
/// </param>
internal sealed record SinceBody(
    string Type,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    ImmutableArray<string> Changed
)
{
    public static SinceBody From(ChangeSince change) =>
        new(change.Type, change.At, change.Person, change.Organisation, change.Changed);
}

/// <summary>A part of a text after concurrent edits. All parts in order give each of the three texts.</summary>
/// <param name="Kind">Who changed it. In a conflict both did, in different ways.</param>
/// <param name="Before">The text that both edits are based on.</param>
/// <param name="Yours">The sent text.</param>
/// <param name="Theirs">The current text.</param>
internal sealed record DifferenceBody(DifferenceKind Kind, string Before, string Yours, string Theirs)
{
    public static DifferenceBody From(DifferencePart part) => new(part.Kind, part.Before, part.Yours, part.Theirs);
}
