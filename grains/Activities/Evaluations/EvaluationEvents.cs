using System.Text.Json.Serialization;

namespace NetworkBackend.Evaluations;

[JsonDerivedType(typeof(EvaluationPlanned), "evaluation.planned")]
[JsonDerivedType(typeof(EvaluationCodesMade), "evaluation.codes_made")]
[JsonDerivedType(typeof(EvaluationAnswered), "evaluation.answered")]
[JsonDerivedType(typeof(EvaluationClosed), "evaluation.closed")]
[JsonDerivedType(typeof(EvaluationRedacted), "evaluation.redacted")]
internal abstract record EvaluationEvent;

/// <summary>The questions were created or replaced.</summary>
/// <param name="Until">The end of the evaluation.</param>
/// <param name="HiddenBelow">The minimum number of answers for results to be shown.</param>
/// <param name="IsPublic">True if everybody found the activity at that time.</param>
internal sealed record EvaluationPlanned(
    ImmutableArray<EvaluationQuestion> Questions,
    DateTimeOffset Until,
    int HiddenBelow,
    bool IsPublic = false
) : EvaluationEvent;

/// <summary>Codes for participants were created. They are derived from a secret and stored nowhere.</summary>
internal sealed record EvaluationCodesMade(int Count) : EvaluationEvent;

/// <summary>Somebody answered, anonymously.</summary>
internal sealed record EvaluationAnswered(ImmutableArray<GivenAnswer> Answers) : EvaluationEvent;

/// <summary>The evaluation was closed.</summary>
/// <param name="Dated">The activity's start, for comparisons.</param>
/// <param name="IsPublic">True if everybody found the activity at that time.</param>
/// <param name="HiddenBelow">The minimum number of answers from now on; null if it stays.</param>
internal sealed record EvaluationClosed(DateTimeOffset Dated, bool IsPublic = false, int? HiddenBelow = null)
    : EvaluationEvent;

/// <summary>Free-text answers with these hashes were erased.</summary>
/// <param name="Reason">Why.</param>
/// <param name="Replacement">The hash of the text that is left, if only some words were erased.</param>
/// <param name="Hidden">
/// If a name was taken out of the hidden answers: those that had it, which can be none. Null for other erasures.
/// </param>
internal sealed record EvaluationRedacted(
    ImmutableArray<string> Hashes,
    string Reason,
    string? Replacement = null,
    ImmutableArray<ShortenedAnswer>? Hidden = null
) : EvaluationEvent;

/// <summary>The hash of an erased answer, and the hash of what is left of it.</summary>
internal sealed record ShortenedAnswer(string Hash, string Replacement);

/// <summary>An answer to one question.</summary>
/// <param name="Value">The chosen number; null for a free-text answer.</param>
/// <param name="TextHash">The hash of the stored text; null for other answers.</param>
internal sealed record GivenAnswer(string Key, int? Value, string? TextHash);
