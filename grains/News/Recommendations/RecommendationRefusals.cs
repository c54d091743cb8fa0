namespace NetworkBackend.Recommendations;

/// <summary>The refusals for recommendations. Their codes are public and never change.</summary>
internal static class RecommendationRefusals
{
    public static Refusal NotFound { get; } = new(RefusalKind.NotFound, "recommendations.not_found", "The update has no recommendations.");
    public static Refusal NotTheOwner { get; } = new(
        RefusalKind.Forbidden, "recommendations.not_owner", "Only the centre that owns the report can write its recommendations. Use a key of its editors.");
    public static Refusal NotAMaterial { get; } = new(
        RefusalKind.Conflict, "recommendations.not_material", "Only reports have recommendations. Mark the update with `material` first.");
    public static Refusal TooMany { get; } = new(
        RefusalKind.Invalid, "recommendations.too_many", "A report has up to 50 recommendations. Combine some.");
    public static Refusal NoText { get; } = new(RefusalKind.Invalid, "recommendations.no_text", "Write what is recommended or answered.");
    public static Refusal NoService { get; } = new(
        RefusalKind.Invalid, "recommendations.no_service",
        "Say which service each recommendation is for: the id of a member in `service`, or for others the `name` in one line.");
    public static Refusal NoSuchNumber { get; } = new(
        RefusalKind.NotFound, "recommendations.no_such_number",
        "The report has no recommendation with this `number`. Send each number once, and new recommendations without one.");
    public static Refusal AnswerStays { get; } = new(
        RefusalKind.Conflict, "recommendations.answered",
        "A recommendation with an answer cannot be removed. If it is wrong, change its text: the service is asked again.");
    public static Refusal NotTheService { get; } = new(
        RefusalKind.Forbidden, "recommendations.not_service",
        "Only editors of the service can answer. If it has none here, the centre that owns the report records the answer that it got.");
    public static Refusal NotPublished { get; } = new(
        RefusalKind.Conflict, "recommendations.not_published", "Publish the report first, so that the service can read it.");
    public static Refusal NoDate { get; } = new(
        RefusalKind.Invalid, "recommendations.no_date", "Say with `again` when you both look at what became of it.");
    public static Refusal DateToCome { get; } = new(RefusalKind.Invalid, "recommendations.date_past", "`again` must be after today.");
    public static Refusal NotAnswered { get; } = new(
        RefusalKind.Conflict, "recommendations.not_answered", "The service has not answered this recommendation yet.");

    public static Refusal NoSuchService(string ids) => new(
        RefusalKind.Invalid, "recommendations.no_such_service", $"Each `service` must be a registered centre or member. These are neither: {ids}.");
}
