using NetworkBackend.Activities;
using NetworkBackend.Changes;
using NetworkBackend.Deadlines;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.Selections;

namespace NetworkBackend.Evaluations;

/// <summary>The type of answer to a question.</summary>
public enum QuestionKind
{
    /// <summary>A whole number from 1 (not at all) to 5 (very much).</summary>
    Scale,

    /// <summary>The number of one of the options, from 1.</summary>
    Choice,

    Text,
}

/// <summary>A question of an evaluation.</summary>
/// <param name="Key">The key that answers refer to; same format as an id.</param>
/// <param name="Kind">The type of answer.</param>
/// <param name="Text">The question, in the language of the activity.</param>
/// <param name="Options">The options of a choice, 2 to 20 lines.</param>
/// <param name="IsCommon">True for a standard question.</param>
[GenerateSerializer, Immutable, Alias("evaluation-question")]
public sealed partial record EvaluationQuestion(
    string Key,
    QuestionKind Kind,
    string Text,
    ImmutableArray<string> Options,
    bool IsCommon
)
{
    /// <summary>Returns a standard question in a language, and the organisers' own as they wrote it.</summary>
    public string TextIn(string language) =>
        CommonQuestions.All.FirstOrDefault(it => IsCommon && it.Key == Key)?.In(language) ?? Text;

    /// <summary>The highest number that can be answered; 0 for free text.</summary>
    public int Highest =>
        Kind switch
        {
            QuestionKind.Scale => 5,
            QuestionKind.Choice => Options.Length,
            _ => 0,
        };
}

/// <summary>A question to include: a standard question by its key alone, or a custom one.</summary>
/// <param name="Key">Its key; same format as an id.</param>
/// <param name="Kind">The type of answer; null for a standard question.</param>
/// <param name="Text">The text in one line; null for a standard question.</param>
/// <param name="Options">The options of a choice.</param>
[GenerateSerializer, Immutable, Alias("planned-question")]
public sealed partial record PlannedQuestion(
    string Key,
    QuestionKind? Kind,
    [Text(300, ErasedBy.Nothing, Public = true)] string? Text,
    [Text(200, ErasedBy.Nothing, MaxItems = 20, Public = true)] ImmutableArray<string> Options
);

/// <summary>The request to set up an evaluation.</summary>
/// <param name="Questions">1 to 50 questions with unique keys.</param>
/// <param name="Until">The deadline for answers.</param>
/// <param name="HiddenBelow">
/// The anonymity threshold k, 3 to 100: results of a question are hidden if fewer people answered it.
/// </param>
[GenerateSerializer, Immutable, Alias("evaluation-plan")]
public sealed partial record EvaluationPlan(ImmutableArray<PlannedQuestion> Questions, Moment Until, int HiddenBelow);

/// <summary>The evaluation of an activity.</summary>
/// <param name="Version">Increases when the questions change, not with answers.</param>
/// <param name="Until">The deadline for answers.</param>
/// <param name="HiddenBelow">The anonymity threshold k.</param>
/// <param name="IsOpen">True while answers are accepted.</param>
/// <param name="IsClosed">True after it has closed.</param>
/// <param name="Answered">The number of participants who have answered, for organisers.</param>
[GenerateSerializer, Immutable, Alias("evaluation-view")]
public sealed partial record EvaluationView(
    ActivityId Activity,
    int Version,
    ImmutableArray<EvaluationQuestion> Questions,
    DateTimeOffset Until,
    int HiddenBelow,
    bool IsOpen,
    bool IsClosed,
    int? Answered
)
{
    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } =
        new("evaluation", "/v1/activities/{id}/evaluation", "evaluation.changed", "evaluation.closed");
}

/// <summary>An answer to one question.</summary>
/// <param name="Value">The number; null for free text.</param>
/// <param name="Text">The free text.</param>
[GenerateSerializer, Immutable, Alias("evaluation-answer")]
public sealed partial record EvaluationAnswer(
    string Key,
    int? Value,
    [Text(10_000, ErasedBy.Redaction, Kind = TextKind.Paragraphs)] string? Text
);

/// <summary>The results of one question.</summary>
/// <param name="Answered">The number of answers; null if hidden.</param>
/// <param name="Counts">The number of answers for each value, from 1; empty if hidden or for free text.</param>
/// <param name="Texts">The free-text answers in an order that reveals nothing, for organisers.</param>
[GenerateSerializer, Immutable, Alias("question-result")]
public sealed partial record QuestionResult(
    EvaluationQuestion Question,
    int? Answered,
    ImmutableArray<int> Counts,
    ImmutableArray<string> Texts
)
{
    /// <summary>True if too few people answered.</summary>
    public bool IsHidden => Answered is null;

    /// <summary>The mean of a scale question; null for others or if hidden.</summary>
    public double? Mean => IsHidden || Question.Kind != QuestionKind.Scale ? null : MeanScoreFromCounts(Counts);

    internal static double MeanScoreFromCounts(ImmutableArray<int> counts) =>
        Math.Round(counts.Select((count, i) => (double)count * (i + 1)).Sum() / counts.Sum(), 2);
}

/// <summary>The results of an evaluation.</summary>
/// <param name="Version">As <see cref="EvaluationView.Version"/>.</param>
/// <param name="HiddenBelow">The anonymity threshold k.</param>
/// <param name="Answered">The number of participants who answered; null if below k.</param>
/// <param name="Questions">Results by question; empty if fewer than k participants answered at all.</param>
/// <param name="IsFull">True if free-text answers are included.</param>
[GenerateSerializer, Immutable, Alias("evaluation-results")]
public sealed partial record EvaluationResults(
    ActivityId Activity,
    int Version,
    int HiddenBelow,
    int? Answered,
    ImmutableArray<QuestionResult> Questions,
    bool IsFull
);

/// <summary>The results of a standard question for one activity.</summary>
/// <param name="Kind">Its type.</param>
/// <param name="Series">The series that it belongs to.</param>
/// <param name="Dated">Its start time.</param>
/// <param name="Answered">The number of answers.</param>
/// <param name="Counts">The number of answers for each value, from 1.</param>
[GenerateSerializer, Immutable, Alias("compared-result")]
public sealed partial record ComparedResult(
    ActivityId Activity,
    string Title,
    ActivityKind Kind,
    string? Series,
    NetworkId? Network,
    ImmutableArray<OrganisationId> Organisers,
    DateTimeOffset Dated,
    int Answered,
    ImmutableArray<int> Counts
)
{
    /// <summary>The mean of the scale.</summary>
    public double Mean => QuestionResult.MeanScoreFromCounts(Counts);
}

/// <summary>Selects results to compare. Null matches any.</summary>
/// <param name="Question">The key of a standard question with a scale.</param>
/// <param name="Selection">The activities, with the period in which they started.</param>
/// <param name="Series">Only activities in this series.</param>
[GenerateSerializer, Immutable, Alias("comparison-filter")]
public sealed partial record ComparisonFilter(string Question, Selection Selection, string? Series = null);
