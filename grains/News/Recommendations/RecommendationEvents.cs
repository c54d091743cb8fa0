using System.Text.Json.Serialization;

namespace NetworkBackend.Recommendations;

/// <summary>The events of a report's recommendations. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(RecommendationsChanged), "recommendations.changed")]
[JsonDerivedType(typeof(RecommendationAnswered), "recommendations.answered")]
[JsonDerivedType(typeof(RecommendationSeen), "recommendations.seen")]
[JsonDerivedType(typeof(RecommendationsRedacted), "recommendations.redacted")]
internal abstract record RecommendationEvent;

/// <param name="Owner">The centre that writes them.</param>
/// <param name="Items">All of them, in their order; empty if they were erased.</param>
/// <param name="At">When.</param>
/// <param name="IsPublic">True if everybody may read the report.</param>
internal sealed record RecommendationsChanged(
    OrganisationId Owner,
    ImmutableArray<ListedRecommendation> Items,
    DateTimeOffset At,
    bool IsPublic
) : RecommendationEvent;

/// <param name="Entry">The answer.</param>
/// <param name="IsPublic">True if everybody may read the report.</param>
internal sealed record RecommendationAnswered(int Number, RecommendationHistoryEntry Entry, bool IsPublic)
    : RecommendationEvent;

/// <inheritdoc cref="RecommendationAnswered"/>
internal sealed record RecommendationSeen(int Number, RecommendationHistoryEntry Entry, bool IsPublic)
    : RecommendationEvent;

/// <summary>Texts were erased.</summary>
internal sealed record RecommendationsRedacted(ImmutableArray<string> Hashes) : RecommendationEvent;

/// <param name="Service">The service; null if it is no member. Then its name is the first line of the text.</param>
internal sealed record ListedRecommendation(int Number, OrganisationId? Service, string Hash);

/// <summary>A step in the history of a recommendation, with the hash of its text; null if that was erased.</summary>
internal sealed record RecommendationHistoryEntry(
    RecommendationStep Step,
    DateTimeOffset At,
    OrganisationId By,
    string? Hash,
    ServiceAnswer? Answer = null,
    DateOnly? Again = null
);
