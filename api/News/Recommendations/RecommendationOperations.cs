using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Recommendations;

internal static class RecommendationOperations
{
    private static readonly Access service = Access.RoleInOrganisationOrOperator(Role.Editor, "the service, or of the report's owner if the service has none");

    public static Operation GetRecommendations { get; } = Operation.CreateRead(
        "getRecommendations", "Returns the recommendations of a report, with the services' answers.")
        with { MayBeGone = true, PermissionForMore = UpdatePermissions.Read };
    public static Operation PutRecommendations { get; } = Operation.CreateConditionalPut(
        "putRecommendations", "Creates or changes the recommendations of a report.", "updates.write").WithAccess(Access.RoleInOrganisationOrOperator(Role.Editor, "the update's owner"))
        with { MayBeGone = true };
    public static Operation AnswerRecommendation { get; } = Operation.CreateWrite(
        "answerRecommendation", "Records what a service will do about a recommendation, and when both look again.", "updates.write").WithAccess(service)
        with { MayBeGone = true };
    public static Operation SeeRecommendation { get; } = Operation.CreateWrite(
        "seeRecommendation", "Records what became of a recommendation.", "updates.write")
        .WithAccess(Access.RoleInOrganisationOrOperator(Role.Editor, "the service, or of the report's owner")) with { MayBeGone = true };
}
