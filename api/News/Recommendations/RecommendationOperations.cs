using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Callers;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Recommendations;

internal static class RecommendationOperations
{
    private static readonly Access service = Access.Of(Role.Editor, "the service, or of the report's owner if the service has none");

    public static Operation GetRecommendations { get; } = Operation.Read(
        "getRecommendations", "Returns the recommendations of a report, with the services' answers.")
        with { MayBeGone = true, PermissionForMore = UpdatePermissions.Read };
    public static Operation PutRecommendations { get; } = Operation.Put(
        "putRecommendations", "Creates or changes the recommendations of a report.", "updates.write").For(Access.Of(Role.Editor, "the update's owner"))
        with { MayBeGone = true };
    public static Operation AnswerRecommendation { get; } = Operation.Write(
        "answerRecommendation", "Records what a service will do about a recommendation, and when both look again.", "updates.write").For(service)
        with { MayBeGone = true };
    public static Operation SeeRecommendation { get; } = Operation.Write(
        "seeRecommendation", "Records what became of a recommendation.", "updates.write")
        .For(Access.Of(Role.Editor, "the service, or of the report's owner")) with { MayBeGone = true };
}
