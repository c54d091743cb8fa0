using System.Globalization;
using System.Security.Cryptography;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Api.Http.Problems;

/// <summary>The errors of the gateway itself. The codes are public and never change.</summary>
internal static class GatewayProblems
{
    public static Problem RouteNotFound { get; } = new(
        404, "route.not_found",
        "Nothing exists at this URL. `/docs` lists all routes. Paths are in lower case and have no trailing slash.")
        { ListsRoutes = true };
    public static Problem MethodNotAllowed { get; } = new(
        405, "method.not_allowed", "Use one of the methods in the `Allow` header.") { ListsRoutes = true };
    public static Problem NotAcceptable { get; } = new(406, "accept.unsupported", "Only `application/json` is available here. Add it to the `Accept` header.");
    public static Problem TooLarge { get; } = new(413, "body.too_large", "Send at most 1 MiB.");

    /// <summary>The same for endpoints with a higher limit, in bytes.</summary>
    public static Problem BodyTooLargeProblem(int maxBytes) =>
        maxBytes <= BodyReader.MaxBytes ? TooLarge
            : TooLarge with { Detail = string.Create(CultureInfo.InvariantCulture, $"Send at most {maxBytes / (1024 * 1024)} MiB.") };

    public static Problem TooSlow { get; } = new(
        408, "body.too_slow", "The body took too long to arrive. Send it without pauses, or over a faster connection.");
    public static Problem MediaType { get; } = new(
        415, "body.media_type",
        "Send `application/json` in UTF-8, or `application/merge-patch+json` with `PATCH`. "
        + "Send pictures as `image/jpeg`, `image/png`, `image/webp` or `image/gif`, and other files as `application/octet-stream`.");
    public static Problem ContentEncoding { get; } = new(415, "body.content_encoding", "Send the body uncompressed, without a `Content-Encoding`.");
    public static Problem Malformed { get; } = new(400, "body.malformed", "Send well-formed JSON in UTF-8, at most 32 levels deep.");
    public static Problem Shape { get; } = new(400, "body.invalid", "The body does not match the schema; see `errors`.");
    public static Problem NullInPatch { get; } = new(
        422, "patch.null", "The field cannot be null. Leave it out to keep its value, or send an empty list to clear it.");
    public static Problem Query { get; } = new(400, "query.invalid", "A query parameter is invalid; see `errors`.");
    public static Problem IdInvalid { get; } = new(
        400, "id.invalid", "An id in the URL has the wrong format, so nothing can be created there. The response names the format.");
    public static Problem IdMalformed { get; } = new(
        404, "id.malformed",
        "An id in the URL has the wrong format. A name has 1 to 64 characters of a-z, 0-9 and hyphen, and starts and ends with a letter or digit. "
        + "Other ids have a prefix such as upd, per or key, a hyphen, and 8 to 40 characters of a-z and 0-9.");
    public static Problem Request { get; } = new(
        400, "request.malformed", "The request is incomplete or malformed. Check the `Content-Length` or the chunks of its body.");
    public static Problem CursorInvalid { get; } = new(
        400, "cursor.invalid", "The cursor is invalid. Use the list's next URL unchanged, with the same filter, or start again without a cursor.");
    public static Problem IdempotencyKey { get; } = new(
        400, "idempotency.key_invalid", "An `Idempotency-Key` must be a single value of 1 to 255 visible ASCII characters, with or without quotes.");
    public static Problem PreconditionOrCreate { get; } = new(
        428, "precondition.required", "Send `If-Match` with the `ETag` of the version that you read, or `If-None-Match: *` to create the resource.");
    public static Problem PreconditionRequired { get; } =
        PreconditionOrCreate with { Detail = "Send `If-Match` with the `ETag` of the version that you read." };
    public static Problem PreconditionInvalid { get; } = new(
        400, "precondition.invalid", "`If-Match` must be `*` or ETags in quotes, separated by commas. `If-None-Match` must be `*` for writes.");
    public static Problem PreconditionFailed => Explanations.ProblemForCode("precondition.failed") with
    {
        Detail = "The resource does not exist, so no version matches. To create it, leave `If-Match` out, or send `If-None-Match: *` with `PUT`.",
    };
    public static Problem PositionInvalid { get; } = new(400, "position.invalid", "`If-Position` must be a whole number from `X-Position`.");
    public static Problem PositionNotReached { get; } = new(
        503, "position.not_reached", "This server has not reached the position yet. Try again.") { RetryAfterSeconds = 1 };
    public static Problem AuthRequired { get; } = new(401, "auth.required", "Send `Authorization: Bearer` with an API key.") { Challenge = AuthenticationChallenges.Plain };
    public static Problem AuthInvalid { get; } = new(
        401, "auth.invalid", "The credential is invalid. Send `Authorization: Bearer` with a valid API key.") { Challenge = AuthenticationChallenges.Rejected };
    public static Problem OutOfScope { get; } = new(
        403, "auth.out_of_scope",
        "The key lacks the permission in this response. Ask for a key that has it: `/docs` says who can make one for each operation.") { NamesPermission = true };
    public static Problem Unavailable { get; } = new(
        503, "service.unavailable", "The service is temporarily unavailable. Try again.") { RetryAfterSeconds = 2 };
    public static Problem Overloaded => new(
        503, "service.overloaded", "The server is overloaded. Try again after `Retry-After`.") { RetryAfterSeconds = RandomNumberGenerator.GetInt32(1, 5) };
    public static Problem Unexpected { get; } = new(500, "service.failed", "An unexpected error occurred. Quote `traceId` when you ask for support.");

    /// <summary>The error for malformed JSON. Line and byte count from 1.</summary>
    public static Problem MalformedJsonProblemAt(long line, long column) => Malformed with
    {
        Detail = string.Create(CultureInfo.InvariantCulture,
            $"The body is not well-formed JSON in UTF-8, at most 32 levels deep: see line {line}, byte {column}."),
    };

    /// <summary>The error for an exceeded rate limit.</summary>
    public static Problem TooManyRequests(int retryAfterSeconds) =>
        new(429, "rate.limited", "The rate limit is exceeded. Try again after `Retry-After`.") { RetryAfterSeconds = retryAfterSeconds };

    /// <summary>The problem for a status that the framework returned without a body.</summary>
    public static Problem ForStatus(int status) => status switch
    {
        404 => RouteNotFound,
        405 => MethodNotAllowed,
        406 => NotAcceptable,
        408 => TooSlow,
        413 => TooLarge,
        415 => MediaType,
        >= 500 => Unexpected with { Status = status },
        _ => Request with { Status = status },
    };
}
