namespace NetworkBackend.Api.Http.Writes;

/// <summary>A request body that may repeat the id from the path, as the response has it.</summary>
internal interface IBodyWithId
{
    string? Id { get; }
}

internal static class PutRequestExtensions
{
    /// <summary>Handles a PUT that creates or changes a resource, with its preconditions.</summary>
    /// <param name="write">The request.</param>
    /// <param name="address">The path of the resource, which ends with its id.</param>
    /// <param name="get">Reads the resource; called for <c>If-Match: *</c> only.</param>
    /// <param name="put">Creates or changes the resource.</param>
    /// <param name="view">Creates the response record.</param>
    public static async Task<ApiResult<TResponse>> CreateOrReplace<TBody, TView, TResponse>(
        this Write<TBody> write,
        string address,
        Func<Task<Outcome<TView>>> get,
        Func<Task<Outcome<TView>>> put,
        Func<TView, TResponse> view
    )
        where TBody : class, IBodyWithId
        where TResponse : class
    {
        if (write.Body.Id is { } id && id != address[(address.LastIndexOf('/') + 1)..])
        {
            return GatewayProblems.Shape.WithErrors([new("$.id", ImmutableArray.Create("must be the id in the URL"))]);
        }

        if (write.RequiresExistingResource && !(await get()).Succeeded)
        {
            return GatewayProblems.PreconditionFailed;
        }

        var answer = (await put()).ToResult(view);
        return write.IsCreateOnly ? answer with { Status = StatusCodes.Status201Created, Location = address } : answer;
    }
}
