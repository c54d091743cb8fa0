using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Weekly;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Recommendations;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Recommendations;

/// <summary>A recommendation to a service.</summary>
internal sealed record RecommendationRequest
{
    /// <summary>The number of an existing recommendation. Omit it for a new one.</summary>
    [Range(1, int.MaxValue)]
    public int? Number { get; init; }

    /// <summary>What the service should do.</summary>
    [StringLength(WrittenRecommendationLimits.Text, MinimumLength = 1)]
    public required string Text { get; init; }

    /// <summary>The id of the service, if it is a member or a centre.</summary>
    public OrganisationId? Service { get; init; }

    /// <summary>The name of any other service, in one line.</summary>
    [StringLength(WrittenRecommendationLimits.Name, MinimumLength = 1)]
    public string? Name { get; init; }

    /// <summary>True to erase its earlier texts permanently, for example because they contain a name.</summary>
    public bool EraseEarlier { get; init; }

    public WrittenRecommendation ToRecommendation() => new(Number, Text, Service, Name, EraseEarlier);
}

/// <summary>All recommendations of a report, in their order.</summary>
internal sealed record RecommendationsRequest
{
    [MaxLength(50)]
    public required ImmutableArray<RecommendationRequest> Items { get; init; }
}

/// <summary>What a service answers.</summary>
internal sealed record RecommendationAnswerRequest
{
    public required ServiceAnswer Answer { get; init; }

    /// <summary>The answer in the service's own words.</summary>
    [StringLength(RecommendationAnswerLimits.Text, MinimumLength = 1)]
    public required string Text { get; init; }

    /// <summary>The day on which both look again. Required unless the answer is <c>will-not</c>.</summary>
    [Day]
    public string? Again { get; init; }

    /// <summary>True to erase the texts of earlier answers to this recommendation permanently.</summary>
    public bool EraseEarlier { get; init; }

    public RecommendationAnswer ToAnswer() => new(Answer, Text, DayAttribute.ParseOrNull(Again));
}

/// <summary>What became of a recommendation.</summary>
internal sealed record RecommendationSeenRequest
{
    /// <summary>What the service and the report's owner found when they looked at the recommendation again.</summary>
    [StringLength(CommandTextLimits.Observation, MinimumLength = 1)]
    public required string Text { get; init; }

    /// <summary>The next day on which both look again. Omit it if that is not necessary.</summary>
    [Day]
    public string? Again { get; init; }

    /// <summary>True to erase the texts of what was seen earlier permanently.</summary>
    public bool EraseEarlier { get; init; }
}

/// <summary>One step in the history of a recommendation.</summary>
/// <param name="Step">What happened.</param>
/// <param name="At">When it was recorded.</param>
/// <param name="By">
/// The organisation that recorded it. If the report's owner recorded an answer, the service has nobody here who could.
/// </param>
/// <param name="Text">The text; null if it was erased, or is no longer public.</param>
/// <param name="Answer">What the service will do; null for other steps.</param>
/// <param name="Again">The day on which both look again; null if there is none.</param>
internal sealed record RecommendationStepResponse(
    RecommendationStep Step,
    DateTimeOffset At,
    OrganisationId By,
    string? Text,
    ServiceAnswer? Answer,
    string? Again
)
{
    public static RecommendationStepResponse From(RecommendationEntry entry) =>
        new(entry.Step, entry.At, entry.By, entry.Text, entry.Answer, DayAttribute.FormatDayOrNull(entry.Again));
}

/// <summary>A recommendation with what became of it.</summary>
/// <param name="Number">Its number, which stays the same.</param>
/// <param name="Text">What the service should do.</param>
/// <param name="Service">The id of the service; null if it is neither a member nor a centre.</param>
/// <param name="Name">The name of a service without an id.</param>
/// <param name="Answer">What the service will do; null until it has answered the current text.</param>
/// <param name="Again">The day on which both look again; null if there is none.</param>
/// <param name="History">All steps, oldest first.</param>
internal sealed record RecommendationResponse(
    int Number,
    string? Text,
    OrganisationId? Service,
    string? Name,
    ServiceAnswer? Answer,
    string? Again,
    ImmutableArray<RecommendationStepResponse> History
)
{
    public static RecommendationResponse From(RecommendationView recommendation) =>
        new(
            recommendation.Number,
            recommendation.Written.Text,
            recommendation.Service,
            recommendation.Name,
            recommendation.Answer?.Answer,
            DayAttribute.FormatDayOrNull(recommendation.Again),
            [.. recommendation.History.Select(RecommendationStepResponse.From)]
        );
}

/// <summary>The recommendations of a report.</summary>
/// <param name="Id">The id of the update that has the report.</param>
/// <param name="Owner">The centre that wrote them.</param>
/// <param name="Items">The recommendations, in their order.</param>
internal sealed record RecommendationsResponse(
    UpdateId Id,
    OrganisationId Owner,
    ImmutableArray<RecommendationResponse> Items
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static RecommendationsResponse From(RecommendationsView recommendations) =>
        new(
            recommendations.Update,
            recommendations.Owner,
            [.. recommendations.Items.Select(RecommendationResponse.From)]
        )
        {
            Tag = EntityTag.Of(recommendations.Version),
        };
}
