using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Evaluations;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Evaluations;

/// <summary>A question in an evaluation: a common one, given by its key alone, or one of your own.</summary>
internal sealed record AskedRequest
{
    /// <summary>The key of a common question, or a new one for your own: letters a–z, digits and hyphens.</summary>
    [StringLength(64, MinimumLength = 1)]
    public required string Key { get; init; }

    /// <summary>For your own question: the type of answer.</summary>
    public QuestionKind? Kind { get; init; }

    /// <summary>For your own question: the text, one line.</summary>
    [StringLength(PlannedQuestionLimits.Text, MinimumLength = 1)]
    public string? Text { get; init; }

    /// <summary>For your own question of kind <c>choice</c>: the options.</summary>
    [MaxLength(PlannedQuestionLimits.OptionsItems), Each(1, PlannedQuestionLimits.Options)]
    public ImmutableArray<string> Options { get; init; } = [];

    public PlannedQuestion ToQuestion() => new(Key, Kind, Text, Options);
}

/// <summary>The questions about an activity, and their settings.</summary>
internal sealed record EvaluationRequest
{
    [MinLength(1), MaxLength(50)]
    public required ImmutableArray<AskedRequest> Questions { get; init; }

    /// <summary>The end of the evaluation, with an offset, or without one in Norwegian local time.</summary>
    [TimeInNorway]
    public required string Until { get; init; }

    /// <summary>The minimum number of answers for results to be shown, to protect anonymity.</summary>
    [Range(3, 100)]
    public int HiddenBelow { get; init; } = 5;

    public EvaluationPlan ToPlan() =>
        new([.. Questions.Select(it => it.ToQuestion())], TimeInNorwayAttribute.ParseMoment(Until), HiddenBelow);
}

/// <summary>Free-text answers are erased permanently. The counts stay.</summary>
internal sealed record RedactEvaluationRequest
{
    /// <summary>
    /// The answer, exactly as the results have it. Omit it to erase all, also those that too few gave to be shown.
    /// </summary>
    [StringLength(2 * EvaluationAnswerLimits.Text + 1, MinimumLength = 1)] // a gap can be longer than the word that it replaced
    public string? Text { get; init; }

    /// <summary>
    /// Erases only these whole words or phrases of <c>text</c>, in upper or lower case. Each becomes <c>[…]</c>.
    /// </summary>
    [MinLength(1), MaxLength(50), Each(1, 1000)]
    public ImmutableArray<string>? Words { get; init; }

    /// <summary>The reason, for the audit log. It must not repeat the erased content.</summary>
    [StringLength(CommandTextLimits.RedactionReason, MinimumLength = 1)]
    public required string Reason { get; init; }
}

/// <summary>A request for codes.</summary>
internal sealed record CodesRequest
{
    /// <summary>The number of codes.</summary>
    [Range(1, 1000)]
    public required int Count { get; init; }
}

/// <summary>The answer to one question.</summary>
internal sealed record GivenRequest
{
    [StringLength(64, MinimumLength = 1)]
    public required string Key { get; init; }

    /// <summary>For a scale, a number from 1 to 5. For a choice, the number of the option, from 1.</summary>
    [Range(1, 20)]
    public int? Value { get; init; }

    /// <summary>A free-text answer. It should not contain names.</summary>
    [StringLength(EvaluationAnswerLimits.Text)]
    public string? Text { get; init; }

    public EvaluationAnswer ToAnswer() => new(Key, Value, Text);
}

/// <summary>A participant's answers.</summary>
internal sealed record AnswersRequest
{
    /// <summary>A code from the organisers. Participants with an API key of their own omit it.</summary>
    [StringLength(40, MinimumLength = 1)]
    public string? Code { get; init; }

    [MinLength(1), MaxLength(50)]
    public required ImmutableArray<GivenRequest> Answers { get; init; }
}

/// <summary>A question in an evaluation.</summary>
/// <param name="Key">The key, used in answers.</param>
/// <param name="Kind">The type of answer.</param>
/// <param name="Text">The question.</param>
/// <param name="Options">The options of a choice.</param>
/// <param name="Common">True for a common question, whose results can be compared between activities.</param>
internal sealed record AskedResponse(
    string Key,
    QuestionKind Kind,
    string Text,
    ImmutableArray<string> Options,
    bool Common
)
{
    public static AskedResponse From(EvaluationQuestion question) =>
        new(question.Key, question.Kind, question.Text, question.Options, question.IsCommon);
}

/// <summary>A common question.</summary>
/// <param name="Key">The key, used to include the question in an evaluation.</param>
/// <param name="Kind">The type of answer.</param>
/// <param name="Texts">The question in each language.</param>
internal sealed record CommonQuestionResponse(
    string Key,
    QuestionKind Kind,
    ImmutableSortedDictionary<string, string> Texts
)
{
    public static CommonQuestionResponse From(CommonQuestion question) =>
        new(
            question.Key,
            question.Kind,
            ImmutableSortedDictionary.CreateRange(
                StringComparer.Ordinal,
                [new("nb", question.Nb), new("nn", question.Nn), new KeyValuePair<string, string>("en", question.En)]
            )
        );
}

/// <summary>The evaluation of an activity.</summary>
/// <param name="Activity">The activity, as in <c>GET /v1/activities/{id}</c>.</param>
/// <param name="Questions">What participants are asked. An answer names its question by <c>key</c>.</param>
/// <param name="Until">The end of the evaluation.</param>
/// <param name="HiddenBelow">The minimum number of answers for results to be shown.</param>
/// <param name="Open">True while answers are accepted.</param>
/// <param name="Closed">True after the evaluation has ended.</param>
/// <param name="Answered">The number of participants who answered. Returned to organisers only.</param>
internal sealed record EvaluationResponse(
    ActivityId Activity,
    ImmutableArray<AskedResponse> Questions,
    DateTimeOffset Until,
    int HiddenBelow,
    bool Open,
    bool Closed,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Answered
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static EvaluationResponse From(EvaluationView evaluation) =>
        new(
            evaluation.Activity,
            [.. evaluation.Questions.Select(AskedResponse.From)],
            evaluation.Until,
            evaluation.HiddenBelow,
            evaluation.IsOpen,
            evaluation.IsClosed,
            evaluation.Answered
        )
        {
            Tag = EntityTag.Of(
                evaluation.Version,
                $"{(evaluation.IsOpen ? "open" : "shut")}{(evaluation.Answered is { } answered ? $"-{answered}" : "")}"
            ),
        };
}

/// <summary>
/// New codes for participants. They are returned only once, and again if the same request is repeated.
/// </summary>
internal sealed record CodesResponse(ImmutableArray<string> Codes) : ISensitive;

/// <summary>The results of one question.</summary>
/// <param name="Question">What was asked, with its key, its type of answer and its options.</param>
/// <param name="Hidden">True if the question has too few answers.</param>
/// <param name="Answered">The number of answers; null if hidden.</param>
/// <param name="Counts">How often each number was given, starting with 1.</param>
/// <param name="Mean">The mean, for a scale.</param>
/// <param name="Texts">The free-text answers, in random order. Returned to organisers only.</param>
internal sealed record QuestionResultResponse(
    AskedResponse Question,
    bool Hidden,
    int? Answered,
    ImmutableArray<int> Counts,
    double? Mean,
    ImmutableArray<string> Texts
)
{
    public static QuestionResultResponse From(QuestionResult result) =>
        new(
            AskedResponse.From(result.Question),
            result.IsHidden,
            result.Answered,
            result.Counts,
            result.Mean,
            result.Texts
        );
}

/// <summary>The results of an evaluation.</summary>
/// <param name="Activity">The activity, as in <c>GET /v1/activities/{id}</c>.</param>
/// <param name="HiddenBelow">The minimum number of answers for results to be shown.</param>
/// <param name="Hidden">True if the evaluation has too few answers.</param>
/// <param name="Answered">The number of participants who answered; null if hidden.</param>
/// <param name="Questions">The results of each question.</param>
internal sealed record ResultsResponse(
    ActivityId Activity,
    int HiddenBelow,
    bool Hidden,
    int? Answered,
    ImmutableArray<QuestionResultResponse> Questions
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static ResultsResponse From(EvaluationResults results) =>
        new(
            results.Activity,
            results.HiddenBelow,
            results.Answered is null,
            results.Answered,
            [.. results.Questions.Select(QuestionResultResponse.From)]
        )
        {
            Tag = EntityTag.Of(results.Version, results.IsFull ? "full" : null),
        };
}

/// <summary>The results of a common question for one activity.</summary>
/// <param name="Activity">The activity, as in <c>GET /v1/activities/{id}</c>.</param>
/// <param name="Title">The activity's title.</param>
/// <param name="Kind"><c>gathering</c> is a samling, <c>seminar</c> a fagdag, and <c>dialogue</c> a dialogmøte.</param>
/// <param name="Series">The series that the activity belongs to.</param>
/// <param name="Network">The activity's network.</param>
/// <param name="Organisers">The activity's organisers.</param>
/// <param name="Starts">The activity's start, or the start of its period.</param>
/// <param name="Answered">The number of answers.</param>
/// <param name="Counts">How often each number was given, starting with 1.</param>
/// <param name="Mean">
/// The average answer on the scale from 1 (not at all) to 5 (very much), rounded to two decimals.
/// </param>
internal sealed record ComparedResponse(
    ActivityId Activity,
    string Title,
    ActivityKind Kind,
    string? Series,
    NetworkId? Network,
    ImmutableArray<OrganisationId> Organisers,
    DateTimeOffset Starts,
    int Answered,
    ImmutableArray<int> Counts,
    double Mean
)
{
    public static ComparedResponse From(ComparedResult result) =>
        new(
            Activity: result.Activity,
            Title: result.Title,
            Kind: result.Kind,
            Series: result.Series,
            Network: result.Network,
            Organisers: result.Organisers,
            Starts: result.Dated,
            Answered: result.Answered,
            Counts: result.Counts,
            Mean: result.Mean
        );
}
