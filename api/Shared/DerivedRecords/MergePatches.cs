using System.Text.Json;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Api.DerivedRecords;

/// <summary>
/// Carries out a <c>PATCH</c> as the <c>PUT</c> of what it makes of the current version, so that both have the same
/// rules.
/// </summary>
internal static class MergePatches
{
    private const int Attempts = 20;

    private static readonly JsonSerializerOptions lenient = new(Json.Options)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip,
    };

    /// <summary>
    /// Reads and writes. With <c>If-Match: *</c>, both are repeated if somebody wrote in between, so that nothing is
    /// lost.
    /// </summary>
    /// <param name="get">Reads the resource.</param>
    /// <param name="view">Creates its response record.</param>
    /// <param name="put">Applies the patch to the request that would change nothing, and writes the result.</param>
    public static async Task<ApiResult<TResponse>> ApplyAsPut<TView, TRequest, TResponse>(
        Command command,
        Func<Task<Outcome<TView>>> get,
        Func<TView, TResponse> view,
        Func<Command, TRequest, Task<ApiResult<TResponse>>> put
    )
        where TResponse : class, IHasEntityTag
    {
        for (var attempt = 1; ; attempt++)
        {
            var stored = await get();
            if (!stored.Succeeded)
            {
                return stored.ToResult(view);
            }

            var current = view(stored.Value);
            var unchanged = JsonSerializer.SerializeToElement(current, Json.Options).Deserialize<TRequest>(lenient)!;
            var result = await put(
                command with
                {
                    Expected = command.Expected ?? EntityTag.HighestVersionInIfMatch(current.Tag.Value),
                },
                unchanged
            );
            if (
                result.Problem?.Status != StatusCodes.Status412PreconditionFailed
                || command.Expected is not null
                || attempt == Attempts
            )
            {
                return result;
            }
        }
    }
}
