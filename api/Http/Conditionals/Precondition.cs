namespace NetworkBackend.Api.Http.Conditionals;

/// <summary>Whether a write needs a precondition.</summary>
internal enum PreconditionRule
{
    /// <summary>Optional, for resources that cannot be read alone, and for creation.</summary>
    Optional,

    /// <summary><c>If-Match</c> is required.</summary>
    Match,

    /// <summary><c>If-Match</c> is required, or <c>If-None-Match: *</c> to create.</summary>
    MatchOrCreate,
}

/// <summary>The precondition of a write.</summary>
/// <param name="Expected">The expected version, as in <see cref="Callers.Command"/>: 0 to create, null for any.</param>
/// <param name="MustExist">True for <c>If-Match: *</c>.</param>
/// <param name="Problem">The problem with the headers.</param>
internal readonly record struct Precondition(long? Expected, bool MustExist, Problem? Problem)
{
    public static Precondition Of(HttpRequest request, PreconditionRule rule)
    {
        var match = request.Headers.IfMatch;
        var noneMatch = request.Headers.IfNoneMatch;
        return (match.Count, noneMatch.Count) switch
        {
            (0, 0) => new(
                Expected: null,
                MustExist: false,
                rule switch
                {
                    PreconditionRule.Match => GatewayProblems.PreconditionRequired,
                    PreconditionRule.MatchOrCreate => GatewayProblems.PreconditionOrCreate,
                    _ => null,
                }
            ),
            (0, 1) when rule == PreconditionRule.MatchOrCreate && noneMatch[0]?.Trim() == "*" => new(
                0,
                MustExist: false,
                Problem: null
            ),
            (1, 0) when match[0]?.Trim() == "*" => new(Expected: null, MustExist: true, Problem: null),
            (> 0, 0) when EntityTag.HighestVersionInIfMatch(match) is { } version => new(
                version,
                MustExist: false,
                Problem: null
            ),
            _ => new(Expected: null, MustExist: false, GatewayProblems.PreconditionInvalid),
        };
    }
}
