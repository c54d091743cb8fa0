using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Evaluations;

internal static class EvaluationApiRules
{
    public static ApiRule EvaluationWorkflow =>
        new(
            [EvaluationOperations.PutEvaluation],
            """
            Defines the questionnaire with which participants evaluate the activity. You can write your own questions,
            or choose standard questions by their `key`. `GET /v1/evaluations/questions` lists the standard questions.

            Each participant can answer once, after the activity has begun: `POST …/evaluation/answers`. People without
            an API key send a `code` that organisers create with `POST …/evaluation/codes`.

            The evaluation closes permanently at the time in its field `until`, or when you send
            `POST …/evaluation/close`. Organisers can then read `GET …/evaluation/results`. Once the activity is
            `reported`, the results are public, except for free-text answers. The design page explains [how the answers
            stay anonymous](/docs/manual/design/privacy#evaluations).
            """
        );

    public static ApiRule RedactingFreeTextAnswers =>
        new(
            [EvaluationOperations.RedactEvaluation],
            """
            When the evaluation is closed, this permanently erases the free-text answer that you quote in `text`. Without
            `text`, it erases all free-text answers, including hidden ones. The counts are kept.

            To take out a name and keep the rest, add `words`, such as `["Kari Nordmann", "Karis"]`. Each of these whole
            words or phrases becomes `[…]` wherever the answer has it, in upper or lower case. An answer cannot be edited in
            any other way. If it lacks one of the `words`, nothing changes (`422 evaluation.no_such_words`).
            """
        );

    public static ApiRule HidingResultsForAnonymity =>
        new(
            [EvaluationOperations.GetEvaluationResults],
            """
            To protect anonymity, a question's results are hidden if it has fewer than `hiddenBelow` answers. All results
            are hidden if fewer people than that answered the evaluation. With a
            [`commissioner`](/docs/activities#proposeActivity), `hiddenBelow` is at least 5. Nobody sees results while the
            evaluation is open, because comparing them before and after a person answers would reveal that answer.
            """
        );

    public static ApiRule ChangingAfterFirstAnswer =>
        new(
            [EvaluationOperations.PutEvaluation],
            """
            After the first answer, only the closing time, `until`, can change.
            """
        );
}
