using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Api.Http.Auth;

/// <summary>An operation of the API. Every endpoint has one.</summary>
/// <param name="Name">Its <c>operationId</c>.</param>
/// <param name="Summary">One line for the documentation.</param>
/// <param name="Permission">The permission that a key with scopes needs; null for public reads.</param>
/// <param name="Status">The status of a successful response.</param>
internal sealed record Operation(
    string Name,
    string Summary,
    string? Permission = null,
    int Status = StatusCodes.Status200OK
)
{
    /// <summary>The required roles.</summary>
    public Access Access { get; init; } = Access.Everybody;

    /// <summary>
    /// The permission that a key with scopes needs to see more than the public does; null if there is no more to see.
    /// </summary>
    public string? PermissionForMore { get; init; }

    /// <summary>
    /// The rate limit tokens that it costs. One for data in memory, otherwise in proportion to the processor time
    /// (tests/bench/README.md).
    /// </summary>
    public int Cost { get; init; } = 1;

    /// <summary>
    /// True for a feed. Its newest page is in memory and costs one token; older pages and filtered requests cost
    /// <see cref="Cost"/>.
    /// </summary>
    public bool HasNewestInMemory { get; init; }

    /// <summary>Whether it needs <c>If-Match</c>.</summary>
    public PreconditionRule Precondition { get; init; }

    /// <summary>True for a creation that returns 200 for something that existed before.</summary>
    public bool MayBeThere { get; init; }

    /// <summary>True if it returns 404 for something in its query. A missing resource in the path always can.</summary>
    public bool MayBeMissing { get; init; }

    /// <summary>True for a read that returns 409 before a certain time. Writes always can.</summary>
    public bool MayBeEarly { get; init; }

    /// <summary>True if it returns 410 for something that existed before.</summary>
    public bool MayBeGone { get; init; }

    /// <summary>True if it returns 302 for something that has moved.</summary>
    public bool MayBeElsewhere { get; init; }

    /// <summary>True for large files, of which clients can request a part (RFC 9110, 14).</summary>
    public bool HasRanges { get; init; }

    /// <summary>
    /// True for documents with a WebSub subscription. Their responses name the topic and the hub (WebSub, 4).
    /// </summary>
    public bool IsSubscribable { get; init; }

    /// <summary>True for a write that needs no key, because something else in the request authorises it.</summary>
    public bool NeedsNoKey { get; init; }

    /// <summary>True if it needs a credential, whatever its scopes.</summary>
    public bool NeedsKey { get; init; }

    /// <summary>True if another standard defines the requests (WebSub, server-sent events).</summary>
    public bool IsProtocol { get; init; }

    /// <summary>A read; public unless it is <see cref="WithAccess"/> certain roles.</summary>
    public static Operation CreateRead(string name, string summary, string? permission = null) =>
        new(name, summary, permission);

    /// <summary>A write; only for operators unless it is <see cref="WithAccess"/> other roles.</summary>
    public static Operation CreateWrite(
        string name,
        string summary,
        string permission,
        int status = StatusCodes.Status200OK
    ) => new(name, summary, permission, status) { Access = Access.Operators };

    /// <summary>A write that needs the version on which it is based, as <c>If-Match</c>.</summary>
    public static Operation CreateConditionalWrite(
        string name,
        string summary,
        string permission,
        int status = StatusCodes.Status200OK
    ) => CreateWrite(name, summary, permission, status) with { Precondition = PreconditionRule.Match };

    /// <summary>A write that creates a resource, or replaces the version in <c>If-Match</c>.</summary>
    public static Operation CreateConditionalPut(string name, string summary, string permission) =>
        CreateWrite(name, summary, permission) with
        {
            Precondition = PreconditionRule.MatchOrCreate,
        };

    /// <summary>The same operation for these roles.</summary>
    public Operation WithAccess(Access access) => this with { Access = access };

    /// <summary>True if the caller's scopes allow it. What the role allows is decided by the grain.</summary>
    public bool IsWithinScopesOf(Caller caller) => Permission is null || caller.HasScope(Permission);
}
