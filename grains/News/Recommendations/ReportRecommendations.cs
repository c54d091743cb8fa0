using System.Globalization;
using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Recommendations;

/// <param name="Service">The service; null if it is no member.</param>
/// <param name="Entries">Its history, oldest first.</param>
internal sealed record Recommendation(
    int Number,
    OrganisationId? Service,
    ImmutableArray<RecommendationHistoryEntry> Entries
)
{
    [JsonIgnore]
    public RecommendationHistoryEntry LastWrittenEntry => Entries.Last(it => it.Step == RecommendationStep.Written);

    /// <summary>True if the service has answered the current text.</summary>
    [JsonIgnore]
    public bool IsAnswered =>
        Entries.Last(it => it.Step != RecommendationStep.Seen).Step == RecommendationStep.Answered;

    /// <summary>When both look again.</summary>
    [JsonIgnore]
    public DateOnly? FollowUpDate => Entries[^1].Again;

    /// <summary>Without the texts that are no longer public, unless the caller's organisation is involved.</summary>
    public Recommendation AsSeenBy(Caller by)
    {
        var involved = Entries.Select(it => (OrganisationId?)it.By).Append(Service).OfType<OrganisationId>();
        if (by.MayReadUpdates() && involved.Any(by.MayReadFor))
        {
            return this;
        }

        var entries = Entries.Select((entry, index) => IsPublic(index) ? entry : entry with { Hash = null });
        return this with { Entries = [.. entries] };
    }

    /// <summary>A later wording or answer replaces the earlier one. Observations add to each other.</summary>
    private bool IsPublic(int index)
    {
        var step = Entries[index].Step;
        return step == RecommendationStep.Seen || Entries.Skip(index + 1).All(it => it.Step != step);
    }
}

/// <summary>What the decisions have to know about the report.</summary>
/// <param name="OwnerCentre">The centre that owns it.</param>
/// <param name="IsMaterial">True if it is marked as material.</param>
/// <param name="IsPublic">True if everybody may read it.</param>
/// <param name="UnknownServices">The named services that are neither centres nor members.</param>
/// <param name="ServicesWithoutStaff">The services where nobody can answer.</param>
internal sealed record ReportFacts(
    OrganisationId OwnerCentre,
    UpdateState State,
    bool IsMaterial,
    bool IsPublic,
    ImmutableArray<OrganisationId> UnknownServices,
    ImmutableArray<OrganisationId> ServicesWithoutStaff
);

/// <summary>The recommendations of a report. Holds hashes of texts, not the texts.</summary>
internal sealed record ReportRecommendations
{
    public const int MaxCount = 50;

    public static ReportRecommendations None { get; } = new();

    public OrganisationId Owner { get; init; }

    public ImmutableArray<Recommendation> Items { get; init; } = [];

    /// <summary>The highest number so far. None is used twice.</summary>
    public int Last { get; init; }

    /// <summary>
    /// The text of a new answer or observation, as it is stored. One that repeats the last keeps its hash.
    /// </summary>
    public StoredText? TextToStore(int number, RecommendationStep step, string text)
    {
        if (Find(number) is not { Entries: var entries })
        {
            return null;
        }

        var unchanged =
            entries[^1].Step == step
                ? StoredTextIfHashMatches(number, entries.Length - 1, entries[^1], text.Trim())
                : null;
        return unchanged ?? TextToStore(number, entries.Length, text.Trim());
    }

    /// <summary>Recommendations can be read with their report, until it is withdrawn.</summary>
    /// <param name="report">The report as the caller sees it.</param>
    public static Refusal? CheckCanRead(Outcome<UpdateView> report)
    {
        if (!report.Succeeded)
        {
            return report.Refusal;
        }

        return report.Value.State == UpdateState.Withdrawn ? UpdateRefusals.Withdrawn : null;
    }

    /// <param name="items">All recommendations, in their order.</param>
    public Decision<RecommendationEvent> Write(
        Caller by,
        ReportFacts report,
        ImmutableArray<WrittenRecommendation> items,
        DateTimeOffset now
    )
    {
        var texts = TextsToStore(items);
        var last = Last;
        ImmutableArray<ListedRecommendation> listed =
        [
            .. items.Select((it, i) => new ListedRecommendation(it.Number ?? ++last, it.Service, texts[i].Hash)),
        ];
        if (!by.MayEditFor(report.OwnerCentre))
        {
            return RecommendationRefusals.NotTheOwner;
        }

        var refusal = CheckCanChange(report)
            ?? CheckWrittenRecommendations(report, items)
            ?? CheckRecommendationNumbers(items, listed)
            ?? WrittenRecommendationFields.All.CheckEach(items, stored: []);
        if (refusal is not null)
        {
            return refusal;
        }

        var isSame = listed.SequenceEqual(
            Items.Select(it => new ListedRecommendation(it.Number, it.Service, it.LastWrittenEntry.Hash ?? ""))
        );
        RecommendationsChanged changed = new(report.OwnerCentre, listed, now, report.IsPublic);
        var decision = AppendErasure(
            isSame ? [] : [changed],
            isSame ? this : With(changed),
            RecommendationStep.Written,
            [.. items.Where(it => it is { ErasesEarlier: true, Number: not null }).Select(it => it.Number!.Value)]
        );
        return decision.Storing(texts);
    }

    private static Refusal? CheckWrittenRecommendations(
        ReportFacts report,
        ImmutableArray<WrittenRecommendation> items
    ) =>
        items switch
        {
            { IsEmpty: false } when !report.IsMaterial => RecommendationRefusals.NotAMaterial,
            { Length: > MaxCount } => RecommendationRefusals.TooMany,
            _ when items.Any(it => string.IsNullOrWhiteSpace(it.Text)) => RecommendationRefusals.NoText,
            _ when !items.All(HasEitherServiceIdOrName) => RecommendationRefusals.NoService,
            _ when !report.UnknownServices.IsEmpty => RecommendationRefusals.NoSuchService(
                string.Join(", ", report.UnknownServices)
            ),
            _ => null,
        };

    private static bool HasEitherServiceIdOrName(WrittenRecommendation item) =>
        (item.Service is not null) ^ OneLine.IsValid(item.Name ?? "");

    private Refusal? CheckRecommendationNumbers(
        ImmutableArray<WrittenRecommendation> items,
        ImmutableArray<ListedRecommendation> listed
    )
    {
        var numbers = listed.Select(it => it.Number).ToHashSet();
        var hasDuplicate = numbers.Count < listed.Length;
        var hasUnknown = items.Any(it => it.Number is { } number && Find(number) is null);
        if (hasDuplicate || hasUnknown)
        {
            return RecommendationRefusals.NoSuchNumber;
        }

        var removesAnswered = Items.Any(it => it.IsAnswered && !numbers.Contains(it.Number));
        return removesAnswered ? RecommendationRefusals.AnswerStays : null;
    }

    /// <param name="number">The number of the recommendation.</param>
    /// <param name="answer">What the service answers.</param>
    /// <param name="erasesEarlier">True to erase earlier answers to it.</param>
    /// <param name="today">The current day in Norway.</param>
    public Decision<RecommendationEvent> Answer(
        Caller by,
        ReportFacts report,
        int number,
        RecommendationAnswer answer,
        bool erasesEarlier,
        DateTimeOffset now,
        DateOnly today
    )
    {
        if (Find(number) is not { } recommendation)
        {
            return RecommendationRefusals.NoSuchNumber;
        }

        var answering =
            recommendation.Service is { } service && !report.ServicesWithoutStaff.Contains(service)
                ? service
                : report.OwnerCentre;
        if (!by.MayEditFor(answering))
        {
            return RecommendationRefusals.NotTheService;
        }

        var lacksDate = answer is { Again: null, Answer: not ServiceAnswer.WillNot };
        var refusal = CheckCanAnswer(report, answer.Text, answer.Again, today)
            ?? (lacksDate ? RecommendationRefusals.NoDate : null)
            ?? RecommendationAnswerFields.All.Check(answer);
        if (refusal is not null)
        {
            return refusal;
        }

        var storedText = TextToStore(number, RecommendationStep.Answered, answer.Text)!;
        RecommendationHistoryEntry entry = new(
            RecommendationStep.Answered,
            now,
            answering,
            storedText.Hash,
            answer.Answer,
            answer.Again
        );
        RecommendationAnswered answered = new(number, entry, report.IsPublic);
        return AddStepUnlessRepeated(recommendation, entry, answered, erasesEarlier).Storing(storedText);
    }

    /// <summary>
    /// Records what was seen when both looked again. The parameters are those of <see cref="Answer"/>.
    /// </summary>
    public Decision<RecommendationEvent> See(
        Caller by,
        ReportFacts report,
        int number,
        string text,
        DateOnly? again,
        bool erasesEarlier,
        DateTimeOffset now,
        DateOnly today
    )
    {
        if (Find(number) is not { } recommendation)
        {
            return RecommendationRefusals.NoSuchNumber;
        }

        var observer =
            by.MayEditFor(report.OwnerCentre) || recommendation.Service is not { } service
                ? report.OwnerCentre
                : service;
        if (!by.MayEditFor(observer))
        {
            return RecommendationRefusals.NotTheService;
        }

        var refusal = CheckCanAnswer(report, text, again, today)
            ?? (recommendation.IsAnswered ? null : RecommendationRefusals.NotAnswered)
            ?? CommandTextFields.Observation.Check(text);
        if (refusal is not null)
        {
            return refusal;
        }

        var storedText = TextToStore(number, RecommendationStep.Seen, text)!;
        RecommendationHistoryEntry entry = new(RecommendationStep.Seen, now, observer, storedText.Hash, Again: again);
        RecommendationSeen seen = new(number, entry, report.IsPublic);
        return AddStepUnlessRepeated(recommendation, entry, seen, erasesEarlier).Storing(storedText);
    }

    /// <summary>Erases all of them with the report.</summary>
    public Decision<RecommendationEvent> EraseAll(DateTimeOffset now) =>
        Items.IsEmpty
            ? Decision.AlreadySo
            : AppendErasure([new RecommendationsChanged(Owner, [], now, IsPublic: false)], None, default, []);

    public Recommendation? Find(int number) => Items.FirstOrDefault(it => it.Number == number);

    /// <inheritdoc cref="Recommendation.AsSeenBy"/>
    public ReportRecommendations AsSeenBy(Caller by) => this with { Items = [.. Items.Select(it => it.AsSeenBy(by))] };

    public ReportRecommendations With(RecommendationEvent change) =>
        change switch
        {
            RecommendationsChanged changed => this with
            {
                Owner = changed.Owner,
                Last = Math.Max(Last, changed.Items.Select(item => item.Number).DefaultIfEmpty().Max()),
                Items = [.. changed.Items.Select(item => RecommendationAfter(item, changed))],
            },
            RecommendationAnswered answered => With(answered.Number, answered.Entry),
            RecommendationSeen seen => With(seen.Number, seen.Entry),
            RecommendationsRedacted redacted => this with
            {
                Items = [.. Items.Select(it => RecommendationAfter(it, redacted))],
            },
            _ => this,
        };

    private static Recommendation RecommendationAfter(Recommendation item, RecommendationsRedacted redacted)
    {
        var entries = item.Entries.Select(it => redacted.Hashes.Contains(it.Hash!) ? it with { Hash = null } : it);
        return item with { Entries = [.. entries] };
    }

    private Recommendation RecommendationAfter(ListedRecommendation listed, RecommendationsChanged change)
    {
        var before = Find(listed.Number);
        if (before is not null && (before.Service, before.LastWrittenEntry.Hash) == (listed.Service, listed.Hash))
        {
            return before;
        }

        RecommendationHistoryEntry writtenEntry = new(RecommendationStep.Written, change.At, change.Owner, listed.Hash);
        before ??= new(listed.Number, listed.Service, Entries: []);
        return before with { Service = listed.Service, Entries = before.Entries.Add(writtenEntry) };
    }

    private ReportRecommendations With(int number, RecommendationHistoryEntry entry)
    {
        var items = Items.Select(it => it.Number == number ? it with { Entries = it.Entries.Add(entry) } : it);
        return this with { Items = [.. items] };
    }

    /// <summary>Records a step, unless it repeats the last one.</summary>
    private Decision<RecommendationEvent> AddStepUnlessRepeated(
        Recommendation recommendation,
        RecommendationHistoryEntry entry,
        RecommendationEvent change,
        bool erasesEarlier
    )
    {
        var isSame = recommendation.Entries[^1] with { At = entry.At } == entry;
        return AppendErasure(
            isSame ? [] : [change],
            isSame ? this : With(change),
            entry.Step,
            erasesEarlier ? [recommendation.Number] : []
        );
    }

    /// <summary>
    /// The events, and one that lists the texts to erase: those of removed recommendations, and earlier ones if
    /// somebody asked for it.
    /// </summary>
    /// <param name="after">The state after them.</param>
    /// <param name="step">The kind of steps whose earlier texts are erased.</param>
    /// <param name="numbers">The recommendations with these steps.</param>
    private Decision<RecommendationEvent> AppendErasure(
        ImmutableArray<RecommendationEvent> changes,
        ReportRecommendations after,
        RecommendationStep step,
        ImmutableArray<int> numbers
    )
    {
        var removed = Items.Where(it => after.Find(it.Number) is null).SelectMany(it => it.Entries);
        var steps = after
            .Items.Where(it => numbers.Contains(it.Number))
            .Select(it => it.Entries.Where(entry => entry.Step == step).ToArray())
            .ToArray();
        var current = steps.Select(it => it.LastOrDefault()?.Hash);
        ImmutableArray<string> hashes =
        [
            .. removed
                .Concat(steps.SelectMany(it => it.SkipLast(1)))
                .Select(it => it.Hash)
                .Except(current)
                .OfType<string>(),
        ];
        return hashes.IsEmpty ? changes : Decision.Of(changes.Add(new RecommendationsRedacted(hashes))).Erasing(hashes);
    }

    private static Refusal? CheckCanAnswer(ReportFacts report, string text, DateOnly? again, DateOnly today)
    {
        if (CheckCanChange(report) is { } refusal)
        {
            return refusal;
        }

        if (report.State != UpdateState.Published)
        {
            return RecommendationRefusals.NotPublished;
        }

        if (string.IsNullOrWhiteSpace(text))
        {
            return RecommendationRefusals.NoText;
        }

        return again <= today ? RecommendationRefusals.DateToCome : null;
    }

    private static Refusal? CheckCanChange(ReportFacts report) =>
        report.State is UpdateState.Draft or UpdateState.Inviting or UpdateState.Published
            ? null
            : UpdateRefusals.IsWithdrawn;

    /// <summary>The texts of a new list, as they are stored. One that did not change keeps its hash.</summary>
    private ImmutableArray<StoredText> TextsToStore(ImmutableArray<WrittenRecommendation> items)
    {
        var last = Last;
        return [.. items.Select(it => TextToStore(it.Number ?? ++last, it))];
    }

    private StoredText TextToStore(int number, WrittenRecommendation item)
    {
        var serviceName = item.Service is null ? item.Name?.Trim() : "";
        var text = $"{serviceName}\n{item.Text.Trim()}";
        var entries = Find(number)?.Entries ?? [];
        var (place, current) = entries.Index().LastOrDefault(it => it.Item.Step == RecommendationStep.Written);
        var unchanged = current is null ? null : StoredTextIfHashMatches(number, place, current, text);
        return unchanged ?? TextToStore(number, entries.Length, text);
    }

    private static StoredText? StoredTextIfHashMatches(
        int number,
        int place,
        RecommendationHistoryEntry entry,
        string text
    )
    {
        var storedText = TextToStore(number, place, text);
        return storedText.Hash == entry.Hash ? storedText : null;
    }

    /// <summary>The place makes the hash of each text its own, so that erasing one leaves the others.</summary>
    private static StoredText TextToStore(int number, int place, string text) =>
        StoredTextFactory.ToStored(string.Create(CultureInfo.InvariantCulture, $"{number}.{place}"), text);
}
