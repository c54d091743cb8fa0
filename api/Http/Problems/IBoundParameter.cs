namespace NetworkBackend.Api.Http.Problems;

/// <summary>A handler parameter that is read from the request, with the error if that failed.</summary>
internal interface IBoundParameter
{
    /// <summary>The error; if there is one, the handler does not run.</summary>
    Problem? Problem { get; }
}
