namespace NetworkBackend.Evaluations;

/// <summary>The refusals for evaluations. Their codes are public and never change.</summary>
internal static class EvaluationRefusals
{
    public static Refusal NotFound { get; } = new(RefusalKind.NotFound, "evaluation.not_found", "The activity has no evaluation.");
    public static Refusal NoResults { get; } = new(
        RefusalKind.NotFound, "evaluation.no_results",
        "No results are available to you. Organisers see them when the evaluation is closed, others when the activity is reported.");
    public static Refusal NotQuestions { get; } = new(
        RefusalKind.Invalid, "evaluation.questions",
        "Each question needs its own key, in the format of an id. A standard question has no other fields. "
        + "Your own questions need a kind and one line of text. A choice needs 2 to 20 different options, and other kinds have none.");
    public static Refusal UntilToCome { get; } = new(RefusalKind.Invalid, "evaluation.until", "Give a closing time in the future.");
    public static Refusal OutOfReach { get; } = new(
        RefusalKind.Invalid, "evaluation.hidden_below", "The minimum number of answers for results must be from 3 to 100.");
    public static Refusal TooFewForService { get; } = new(
        RefusalKind.Invalid, "evaluation.hidden_below_five",
        "A service asked for this activity and may know the people who answer, so `hiddenBelow` must be at least 5.");
    public static Refusal HasAnswers { get; } = new(
        RefusalKind.Conflict, "evaluation.has_answers", "The evaluation has answers, so only its closing time can change.");
    public static Refusal Closed { get; } = new(
        RefusalKind.Conflict, "evaluation.closed", "The evaluation is closed. It accepts no answers, and its questions cannot change.");
    public static Refusal NotBegun { get; } = new(RefusalKind.Conflict, "evaluation.not_begun", "You can answer when the activity has begun.");
    public static Refusal NotThere { get; } = new(
        RefusalKind.Forbidden, "evaluation.not_participant",
        "Only participants can answer. Use the key of a person with a seat, or a code from the organisers.");
    public static Refusal NoSuchCode { get; } = new(
        RefusalKind.Forbidden, "evaluation.code", "The code is not valid for this evaluation. Type it as printed. Hyphens, spaces and case do not matter.");
    public static Refusal NotAnswers { get; } = new(
        RefusalKind.Invalid, "evaluation.answers",
        "Answer at least one question, and each only once, by its key. Send 1 to 5 for a scale, the option's number for a choice, and text for others.");

    public static Refusal NotClosed { get; } = new(
        RefusalKind.Conflict, "evaluation.not_closed", "Nobody can read answers while the evaluation is open. Close it, and then erase them.");

    public static Refusal NoSuchAnswer { get; } = new(
        RefusalKind.Invalid, "evaluation.no_such_answer", "The results have no such answer. Send its whole text, exactly as the results have it.");

    public static Refusal NoSuchWords { get; } = new(
        RefusalKind.Invalid, "evaluation.no_such_words", "Send the answer as `text`, and in `words` only whole words or phrases that it has.");

    public static Refusal StaleVersion(int version) => CommonRefusals.StaleVersion(version);
}
