namespace NetworkBackend.Evaluations;

/// <summary>Facts about one participant's answers that the evaluation does not hold.</summary>
/// <param name="HasValidCodeOrSeat">True if the caller's code is valid or, without a code, if they have a seat.</param>
internal sealed record EvaluationAnswerContext(bool HasValidCodeOrSeat)
{
    /// <summary>True if the caller sent a code, valid or not.</summary>
    public bool WasCodeSent { get; init; }

    /// <summary>True if the person has answered with another sign-up.</summary>
    public bool HasAnsweredWithOtherSignUp { get; init; }

    /// <summary>The answers with their texts. Events have only the hashes.</summary>
    public ImmutableArray<EvaluationAnswer> SentAnswers { get; init; } = [];

    /// <summary>The same texts as they are stored, salted; null for an answer without one.</summary>
    public ImmutableArray<StoredText?> Texts { get; init; } = [];

    /// <summary>Marks the code or seat as used, and fails if it was. Empty without a valid one.</summary>
    public ImmutableArray<Statement> TicketStatements { get; init; } = [];
}
