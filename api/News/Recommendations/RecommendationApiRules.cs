using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Recommendations;

internal static class RecommendationApiRules
{
    public static ApiRule RecommendationWorkflow =>
        new(
            [RecommendationOperations.PutRecommendations],
            """
            A report is an update that has the field [`material`](/docs/updates#draftUpdate). It can have up to 50
            recommendations, each of which proposes an action to a health or welfare service, such as a clinic. Everybody who
            can read the report can read them. They disappear when the report is withdrawn or erased.

            1. The owner of the report writes the recommendations with `PUT …/recommendations`.
            2. The service answers with `PUT …/recommendations/{number}/answer`: `will-do`, `partly` or `will-not`.
            3. At a later follow-up, the report's owner or the service records what has been done about the recommendation, with
            `POST …/recommendations/{number}/seen`.

            [Tasks](/docs/manual/reference/types#tasks) remind the organisations to answer and to follow up.
            """
        );

    public static ApiRule ReplacingTheRecommendationList =>
        new(
            [RecommendationOperations.PutRecommendations],
            """
            Send the whole list, with the `number` of each existing recommendation and none for new ones. If the service is
            registered on this server as a centre or member, put its id in `service`. Otherwise, give its `name`.

            If you edit a recommendation, the service must answer again. You cannot remove a recommendation while its
            current text has an answer.
            """
        );

    public static ApiRule RecordingAnswerAndFollowUpDay =>
        new(
            [RecommendationOperations.AnswerRecommendation],
            """
            If the service has no editors on this server, the report's owner records the answer. `again` is the day on which
            the owner and the service follow up; only `will-not` can omit it.
            """
        );

    public static ApiRule ErasingEarlierTexts =>
        new(
            [RecommendationOperations.PutRecommendations, RecommendationOperations.AnswerRecommendation],
            """
            `eraseEarlier: true` in a recommendation or an answer erases its earlier texts permanently. Without it, their
            `text` in `history` is shown to the organisations involved, and not to the public.
            """
        );
}
