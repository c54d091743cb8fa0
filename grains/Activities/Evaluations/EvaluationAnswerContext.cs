using System.Collections.Immutable;

namespace NetworkBackend.Evaluations;

/// <summary>Facts about one participant's answers that the evaluation does not hold.</summary>
/// <param name="HasTicket">True if the caller's code is valid or, without a code, if they have a seat.</param>
internal sealed record EvaluationAnswerContext(bool HasTicket)
{
    /// <summary>True if the caller sent a code, valid or not.</summary>
    public bool HasCode { get; init; }

    /// <summary>True if the person has answered with another sign-up.</summary>
    public bool IsRepeat { get; init; }

    /// <summary>The answers with their texts. Events have only the hashes.</summary>
    public ImmutableArray<EvaluationAnswer> Sent { get; init; } = [];
}
