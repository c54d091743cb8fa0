using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Updates;

namespace NetworkBackend.Recommendations;

/// <summary>What a service says it will do about a recommendation.</summary>
public enum ServiceAnswer
{
    WillDo,

    /// <summary>It will do a part of it.</summary>
    Partly,

    /// <summary>It will not do it.</summary>
    WillNot,
}

/// <summary>What happened to a recommendation.</summary>
public enum RecommendationStep
{
    /// <summary>The centre wrote it, or changed it. A new text has no answer yet.</summary>
    Written,

    /// <summary>The service answered.</summary>
    Answered,

    /// <summary>Both looked again at what became of it.</summary>
    Seen,
}

/// <summary>A recommendation, as a centre writes it.</summary>
/// <param name="Number">The number of an existing one; null for a new one.</param>
/// <param name="Text">What the service should do.</param>
/// <param name="Service">The service; null if it is no member.</param>
/// <param name="Name">The name of a service that is no member, in one line.</param>
/// <param name="ErasesEarlier">True to erase its earlier texts.</param>
[GenerateSerializer, Immutable, Alias("written-recommendation")]
public sealed partial record WrittenRecommendation(
    int? Number,
    [Text(1000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true)] string Text,
    OrganisationId? Service,
    [Text(200, ErasedBy.Redaction, Public = true)] string? Name,
    bool ErasesEarlier = false
);

/// <summary>The request to answer a recommendation.</summary>
/// <param name="Answer">What the service will do.</param>
/// <param name="Text">In its own words.</param>
/// <param name="Again">When both look again. Only a service that will not do it can omit it.</param>
[GenerateSerializer, Immutable, Alias("recommendation-answer")]
public sealed partial record RecommendationAnswer(
    ServiceAnswer Answer,
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true)] string Text,
    DateOnly? Again
);

/// <summary>One step in the history of a recommendation.</summary>
/// <param name="Step">What happened.</param>
/// <param name="At">When.</param>
/// <param name="By">The organisation that recorded it.</param>
/// <param name="Text">The text; null if it was erased, or is no longer public.</param>
/// <param name="Answer">What the service will do, if it answered.</param>
/// <param name="Again">When both look again, if they agreed on a date.</param>
[GenerateSerializer, Immutable, Alias("recommendation-entry")]
public sealed partial record RecommendationEntry(
    RecommendationStep Step,
    DateTimeOffset At,
    OrganisationId By,
    string? Text,
    ServiceAnswer? Answer = null,
    DateOnly? Again = null
);

/// <summary>A recommendation with what became of it.</summary>
/// <param name="Number">Its number, from 1. It stays the same.</param>
/// <param name="Service">The service; null if it is no member.</param>
/// <param name="Name">The name of a service that is no member.</param>
/// <param name="History">All steps, oldest first.</param>
[GenerateSerializer, Immutable, Alias("recommendation-view")]
public sealed partial record RecommendationView(
    int Number,
    OrganisationId? Service,
    string? Name,
    ImmutableArray<RecommendationEntry> History
)
{
    /// <summary>The current text.</summary>
    public RecommendationEntry Written => History.Last(it => it.Step == RecommendationStep.Written);

    /// <summary>The answer to the current text; null if there is none.</summary>
    public RecommendationEntry? Answer =>
        History.LastOrDefault(it => it.Step != RecommendationStep.Seen) is { Step: RecommendationStep.Answered } answer
            ? answer
            : null;

    /// <summary>When both look again; null if no date is left.</summary>
    public DateOnly? Again => History[^1].Again;
}

/// <summary>The recommendations of a report.</summary>
/// <param name="Update">The update that has the report.</param>
/// <param name="Version">Increases with every change.</param>
/// <param name="Owner">The centre that wrote them.</param>
/// <param name="Items">The recommendations, in their order.</param>
[GenerateSerializer, Immutable, Alias("recommendations-view")]
public sealed partial record RecommendationsView(
    UpdateId Update,
    long Version,
    OrganisationId Owner,
    ImmutableArray<RecommendationView> Items
)
{
    /// <summary>Their changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } =
        new(
            "recommendations",
            "/v1/updates/{id}/recommendations",
            "recommendations.answered",
            "recommendations.changed",
            "recommendations.seen"
        );
}
