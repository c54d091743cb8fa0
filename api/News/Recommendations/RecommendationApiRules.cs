using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Recommendations;

internal static class RecommendationApiRules
{
    public static ApiRule Answering =>
        new(
            [RecommendationOperations.AnswerRecommendation],
            """
            If the service has no editors on this server, the report's owner records the answer. `again` is the day on which
            the owner and the service follow up; only `will-not` can omit it.
            """
        );

    public static ApiRule Erasing =>
        new(
            [RecommendationOperations.PutRecommendations, RecommendationOperations.AnswerRecommendation],
            """
            `eraseEarlier: true` in a recommendation or an answer erases its earlier texts permanently.
            """
        );

    public static ApiRule Writing =>
        new(
            [RecommendationOperations.PutRecommendations],
            """
            Send the whole list, with the `number` of each existing recommendation and none for new ones. If the service is
            registered on this server as a centre or member, put its id in `service`. Otherwise, give its `name`.

            If you edit a recommendation, the service must answer again. You cannot remove a recommendation while its
            current text has an answer.
            """
        );
}
