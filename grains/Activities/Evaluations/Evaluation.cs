using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Ids;

namespace NetworkBackend.Evaluations;

/// <summary>
/// The questions about an activity, and the number of times each answer was given. Holds no individual answers.
/// </summary>
internal sealed record Evaluation
{
    /// <summary>The lowest threshold if a service asked for the activity: it may know the people who answer.</summary>
    private const int MinThresholdForService = 5;

    public static Evaluation None { get; } = new();

    public ImmutableArray<EvaluationQuestion> Questions { get; init; } = [];
    public DateTimeOffset Until { get; init; }
    public int HiddenBelow { get; init; }
    public int Version { get; init; }
    public bool IsClosed { get; init; }
    public int Answered { get; init; }

    /// <summary>The counted answers, by the question's key.</summary>
    public ImmutableDictionary<string, Tally> Tallies { get; init; } = ImmutableDictionary<string, Tally>.Empty;

    /// <summary>The hashes of erased answers.</summary>
    public ImmutableArray<string> Redacted { get; init; } = [];

    /// <summary>Those of them of which a part is left, under another hash.</summary>
    public ImmutableArray<string> Shortened { get; init; } = [];

    [JsonIgnore]
    public DateTimeOffset? ClosingDueAt => Version == 0 || IsClosed ? null : Until;

    public bool IsOpen(ActivityAccess standing, DateTimeOffset now) =>
        Version > 0 && !IsClosed && now < Until && standing.HasBegun;

    /// <summary>Creates or replaces the questions.</summary>
    /// <param name="standing">The activity's state as the caller sees it.</param>
    /// <param name="basedOn">The version that the change is based on; 0 for a new evaluation.</param>
    /// <param name="plan">The questions and their settings.</param>
    /// <param name="language">The language of the common questions.</param>
    public Decision<EvaluationEvent> SetQuestions(
        ActivityAccess standing,
        int basedOn,
        EvaluationPlan plan,
        string language,
        DateTimeOffset now
    )
    {
        ImmutableArray<EvaluationQuestion> questions =
        [
            .. plan.Questions.Select(it => ToValidQuestion(it, language)).OfType<EvaluationQuestion>(),
        ];
        var (until, timeRefusal) = Oslo.InstantOrRefusalOf(plan.Until);
        var refusal = CheckCanSetQuestions(standing, basedOn)
            ?? CheckQuestions(plan, questions)
            ?? CheckAnonymityThreshold(standing, plan.HiddenBelow)
            ?? timeRefusal
            ?? PlannedQuestionFields.All.CheckEach(plan.Questions, []);
        if (refusal is not null)
        {
            return refusal;
        }

        if (until <= now)
        {
            return EvaluationRefusals.UntilToCome;
        }

        var keepsQuestions = questions.SequenceEqual(Questions);
        var changesOnlyDeadline = keepsQuestions && plan.HiddenBelow == MinimumAnswersToShowResults(standing);
        if (Answered > 0 && !changesOnlyDeadline)
        {
            return EvaluationRefusals.HasAnswers;
        }

        var isUnchanged = keepsQuestions && until == Until && plan.HiddenBelow == HiddenBelow;
        return isUnchanged
            ? Decision.AlreadySo
            : new EvaluationPlanned(questions, until!.Value, plan.HiddenBelow, standing.IsListed);
    }

    private Refusal? CheckCanSetQuestions(ActivityAccess standing, int basedOn) =>
        standing switch
        {
            { NotArranging: { } refusal } => refusal,
            _ when basedOn != Version => EvaluationRefusals.StaleVersion(Version),
            _ when IsClosed => EvaluationRefusals.Closed,
            _ => null,
        };

    private static Refusal? CheckQuestions(EvaluationPlan plan, ImmutableArray<EvaluationQuestion> valid)
    {
        var hasInvalidQuestion = valid.Length != plan.Questions.Length;
        var hasDuplicateKey = valid.DistinctBy(it => it.Key).Count() != valid.Length;
        return valid.IsEmpty || hasInvalidQuestion || hasDuplicateKey ? EvaluationRefusals.NotQuestions : null;
    }

    private static Refusal? CheckAnonymityThreshold(ActivityAccess standing, int hiddenBelow) =>
        hiddenBelow switch
        {
            < 3 or > 100 => EvaluationRefusals.OutOfReach,
            < MinThresholdForService when standing.IsCommissioned => EvaluationRefusals.TooFewForService,
            _ => null,
        };

    /// <summary>Opens the usual evaluation, unless the organisers have one.</summary>
    public Decision<EvaluationEvent> OpenDefaultEvaluation(
        ActivityAccess standing,
        ActivityView activity,
        DateTimeOffset now
    ) =>
        Version > 0
            ? Decision.AlreadySo
            : SetQuestions(standing, basedOn: 0, DefaultEvaluation.CreatePlan(activity, now), standing.Language, now);

    /// <summary>The same, if enough people attended for their answers to be anonymous.</summary>
    public Decision<EvaluationEvent> OpenDefaultIfEnoughAttended(
        ActivityAccess standing,
        ActivityView activity,
        DateTimeOffset now
    ) =>
        DefaultEvaluation.HasEnoughParticipants(activity)
            ? OpenDefaultEvaluation(standing, activity, now)
            : Decision.AlreadySo;

    public Decision<EvaluationEvent> OpenAndIssueAnswerCodes(
        ActivityAccess standing,
        ActivityView activity,
        int count,
        DateTimeOffset now
    ) => OpenDefaultEvaluation(standing, activity, now).Then(events => With(events).IssueAnswerCodes(standing, count));

    /// <summary>
    /// Erases one answer, or all. Only shown answers can be named, so that nobody finds hidden ones by guessing.
    /// </summary>
    /// <param name="standing">The activity's state as the caller sees it.</param>
    /// <param name="hashes">The hashes that the answer is stored under; null for all answers.</param>
    /// <param name="reason">Why, for the audit log.</param>
    /// <param name="remainder">What is left of the answer; null if nothing is.</param>
    public Decision<EvaluationEvent> RedactAnswers(
        ActivityAccess standing,
        ImmutableArray<string>? hashes,
        string reason,
        StoredText? remainder = null
    )
    {
        var meant = hashes ?? [.. Tallies.Values.SelectMany(it => it.Texts)];
        ImmutableArray<string> left = [.. meant.Except(Redacted).Order(StringComparer.Ordinal)];
        return standing switch
        {
            { NotArranging: { } refusal } => refusal,
            _ when Version == 0 => EvaluationRefusals.NotFound,
            _ when !IsClosed => EvaluationRefusals.NotClosed,
            _ when hashes is not null && meant.Except(VisibleTextHashes()).Any() => EvaluationRefusals.NoSuchAnswer,

            // A colleague has removed words meanwhile. A success would hide that the rest is still there.
            _ when hashes is not null && meant.Any(Shortened.Contains) => EvaluationRefusals.NoSuchAnswer,
            _ when CommandTextFields.RedactionReason.Check(reason) is { } tooLong => tooLong,
            _ => left.IsEmpty ? Decision.AlreadySo : Erase(left, reason, remainder),
        };
    }

    private static Decision<EvaluationEvent> Erase(ImmutableArray<string> hashes, string reason, StoredText? remainder)
    {
        EvaluationRedacted redacted = new(hashes, reason, remainder?.Hash);
        var erasure = Decision.Of<EvaluationEvent>(redacted).Storing(remainder).Erasing(hashes);
        return erasure with { EventsWhoseWordsAreKept = [redacted] };
    }

    public Decision<EvaluationEvent> IssueAnswerCodes(ActivityAccess standing, int count) =>
        standing switch
        {
            { NotArranging: { } refusal } => refusal,
            _ when Version == 0 => EvaluationRefusals.NotFound,
            _ when IsClosed => EvaluationRefusals.Closed,
            _ => new EvaluationCodesMade(count),
        };

    /// <summary>Records an answer. The transaction checks that the same participant has not answered before.</summary>
    /// <param name="standing">The activity's state as the caller sees it.</param>
    public Decision<EvaluationEvent> RecordAnswers(
        ActivityAccess standing,
        EvaluationAnswerContext context,
        ImmutableArray<GivenAnswer> answers,
        DateTimeOffset now
    )
    {
        if (CheckAnswers(standing, context, answers, now) is { } refusal)
        {
            return refusal;
        }

        // A refusal would reveal to whoever signed up in their name that the person was there.
        if (context.HasAnsweredWithOtherSignUp)
        {
            return Decision.Of<EvaluationEvent>().Writing(context.TicketStatements);
        }

        EvaluationAnswered answered = new([.. answers.OrderBy(it => it.Key, StringComparer.Ordinal)]);
        return Decision.Of<EvaluationEvent>(answered).Storing(context.Texts).Writing(context.TicketStatements);
    }

    private Refusal? CheckAnswers(
        ActivityAccess standing,
        EvaluationAnswerContext context,
        ImmutableArray<GivenAnswer> answers,
        DateTimeOffset now
    ) =>
        standing switch
        {
            _ when Version == 0 => EvaluationRefusals.NotFound,
            _ when IsClosed || now >= Until => EvaluationRefusals.Closed,
            { HasBegun: false } => EvaluationRefusals.NotBegun,
            _ when context is { HasValidCodeOrSeat: false, WasCodeSent: true } => EvaluationRefusals.NoSuchCode,
            _ when !context.HasValidCodeOrSeat => EvaluationRefusals.NotThere,
            _ when !AreValidAnswers(answers) => EvaluationRefusals.NotAnswers,
            _ => EvaluationAnswerFields.All.CheckEach(context.SentAnswers, []),
        };

    /// <summary>Closes the evaluation, and erases who has answered.</summary>
    public Decision<EvaluationEvent> Close(ActivityAccess standing, ActivityId activity)
    {
        if ((standing.NotArranging ?? CheckExists()) is { } refusal)
        {
            return refusal;
        }

        Decision<EvaluationEvent> closing = IsClosed ? Decision.AlreadySo : CreateClosedEvent(standing);
        return closing.Writing(EvaluationTickets.EraseAllStatement(activity));
    }

    /// <summary>Closes the evaluation automatically when its time has passed.</summary>
    public Decision<EvaluationEvent> CloseIfDue(ActivityAccess standing, ActivityId activity, DateTimeOffset now) =>
        ClosingDueAt <= now
            ? Decision
                .Of<EvaluationEvent>(CreateClosedEvent(standing))
                .Writing(EvaluationTickets.EraseAllStatement(activity))
            : Decision.AlreadySo;

    public Refusal? CheckExists() => Version == 0 ? EvaluationRefusals.NotFound : null;

    /// <summary>
    /// The minimum number of answers. A service can have asked for the activity after the questions were written.
    /// </summary>
    public int MinimumAnswersToShowResults(ActivityAccess standing) =>
        standing.IsCommissioned && !IsClosed ? Math.Max(HiddenBelow, MinThresholdForService) : HiddenBelow;

    /// <summary>Why the caller cannot see the results; null if they can.</summary>
    public Refusal? CheckResultsVisible(ActivityAccess standing) =>
        IsClosed && (standing.IsOrganiser || standing.IsReported) ? null : EvaluationRefusals.NoResults;

    /// <summary>
    /// The counted answers to a question; null if the question or the evaluation has fewer than
    /// <see cref="HiddenBelow"/>.
    /// </summary>
    public Tally? VisibleTally(string key)
    {
        if (!IsClosed || Answered < HiddenBelow)
        {
            return null;
        }

        var tally = Tallies.GetValueOrDefault(key);
        return tally?.Answered >= HiddenBelow ? tally : null;
    }

    /// <summary>The hashes of the free-text answers that organisers see, or saw before they were erased.</summary>
    public IEnumerable<string> VisibleTextHashes() =>
        Questions.SelectMany(it => VisibleTally(it.Key)?.Texts ?? []).Distinct();

    public Evaluation With(EvaluationEvent change) =>
        change switch
        {
            EvaluationPlanned planned => this with
            {
                Questions = planned.Questions,
                Until = planned.Until,
                HiddenBelow = planned.HiddenBelow,
                Version = Version + 1,
            },
            EvaluationAnswered answered => this with
            {
                Answered = Answered + 1,
                Tallies = answered.Answers.Aggregate(Tallies, (all, answer) =>
                    all.SetItem(answer.Key, TallyOf(answer.Key).With(answer))
                ),
            },
            EvaluationClosed closed => this with
            {
                IsClosed = true,
                HiddenBelow = closed.HiddenBelow ?? HiddenBelow,
                Version = Version + 1,
            },
            // The version stays, because callers see no change.
            EvaluationRedacted { Hidden: { } hidden } redacted => this with
            {
                Redacted = Redacted.AddRange(redacted.Hashes),
                Tallies = Tallies.ToImmutableDictionary(tally => tally.Key, tally => tally.Value.With(hidden)),
            },
            EvaluationRedacted redacted => this with
            {
                Redacted = Redacted.AddRange(redacted.Hashes),
                Shortened = redacted.Replacement is null ? Shortened : Shortened.AddRange(redacted.Hashes),
                Tallies = Tallies.ToImmutableDictionary(tally => tally.Key, tally => tally.Value.With(redacted)),
                Version = Version + 1,
            },
            _ => this,
        };

    public Evaluation With(ImmutableArray<EvaluationEvent> events) =>
        events.Aggregate(this, (state, change) => state.With(change));

    private EvaluationClosed CreateClosedEvent(ActivityAccess standing)
    {
        var threshold = MinimumAnswersToShowResults(standing);
        return new(standing.Dated, standing.IsListed, threshold == HiddenBelow ? null : threshold);
    }

    private Tally TallyOf(string key) =>
        Tallies.GetValueOrDefault(key) ?? Tally.Of(Questions.First(it => it.Key == key));

    private bool AreValidAnswers(ImmutableArray<GivenAnswer> answers) =>
        !answers.IsEmpty && answers.DistinctBy(it => it.Key).Count() == answers.Length && answers.All(FitsItsQuestion);

    private bool FitsItsQuestion(GivenAnswer answer) =>
        Questions.FirstOrDefault(it => it.Key == answer.Key) is { } question
        && (
            question.Kind == QuestionKind.Text
                ? answer is { Value: null, TextHash: not null }
                : answer.TextHash is null && answer.Value >= 1 && answer.Value <= question.Highest
        );

    private static EvaluationQuestion? ToValidQuestion(PlannedQuestion question, string language)
    {
        if (CommonQuestions.Find(question.Key) is { } common)
        {
            var isUnchanged =
                question.Options.IsEmpty
                && (question.Kind ?? common.Kind) == common.Kind
                && (question.Text is null || question.Text == common.In(language));
            return isUnchanged ? new(common.Key, common.Kind, common.In(language), Options: [], IsCommon: true) : null;
        }

        if (question is not { Kind: { } kind, Text: { } text })
        {
            return null;
        }

        var isValid = IdShape.IsSlug(question.Key) && OneLine.IsValid(text) && AreValidOptions(kind, question.Options);
        return isValid ? new(question.Key, kind, text.Trim(), question.Options, IsCommon: false) : null;
    }

    private static bool AreValidOptions(QuestionKind kind, ImmutableArray<string> options) =>
        kind != QuestionKind.Choice
            ? options.IsEmpty
            : options.Length is >= 2 and <= 20
                && options.All(OneLine.IsValid)
                && options.Distinct().Count() == options.Length;
}

/// <summary>The counted answers to one question.</summary>
/// <param name="Answered">The number of answers.</param>
/// <param name="Counts">How often each number was given, starting with 1.</param>
/// <param name="Texts">
/// The hashes of free-text answers, sorted, so that the order does not reveal who answered when.
/// </param>
internal sealed record Tally(int Answered, ImmutableArray<int> Counts, ImmutableArray<string> Texts)
{
    public static Tally Of(EvaluationQuestion question) => new(0, [.. Enumerable.Repeat(0, question.Highest)], []);

    public Tally With(GivenAnswer answer) =>
        new(
            Answered + 1,
            answer.Value is { } value ? Counts.SetItem(value - 1, Counts[value - 1] + 1) : Counts,
            answer.TextHash is { } hash ? Texts.Insert(InsertionIndexOf(hash), hash) : Texts
        );

    /// <summary>What is left of an answer follows the erased one, so it keeps its place in the results.</summary>
    public Tally With(EvaluationRedacted erased)
    {
        if (erased.Replacement is not { } replacement)
        {
            return this;
        }

        var texts = Texts.SelectMany(it => erased.Hashes.Contains(it) ? new[] { it, replacement } : [it]);
        return this with { Texts = [.. texts] };
    }

    /// <summary>Nobody has seen these answers, so the hashes stay sorted. Shown answers keep their order.</summary>
    public Tally With(ImmutableArray<ShortenedAnswer> hidden)
    {
        var replacements = hidden.ToDictionary(it => it.Hash, it => it.Replacement);
        if (!Texts.Any(replacements.ContainsKey))
        {
            return this;
        }

        var texts = Texts.Select(it => replacements.GetValueOrDefault(it, it));
        return this with { Texts = [.. texts.Order(StringComparer.Ordinal)] };
    }

    /// <summary>The hashes are sorted already, so a binary search finds the position.</summary>
    private int InsertionIndexOf(string hash)
    {
        var index = Texts.BinarySearch(hash, StringComparer.Ordinal);
        return index < 0 ? ~index : index;
    }
}
