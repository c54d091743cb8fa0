using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Evaluations;

internal static class EvaluationOperations
{
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "a centre that arranges the activity");

    public static Operation GetEvaluation { get; } = Operation.CreateRead("getEvaluation", "Returns the questions of an activity's evaluation.");
    public static Operation PutEvaluation { get; } = Operation.CreateConditionalPut(
        "putEvaluation", "Creates or changes an activity's evaluation.", "activities.write").WithAccess(editors);
    public static Operation MakeEvaluationCodes { get; } = Operation.CreateWrite(
        "makeEvaluationCodes", "Creates codes to hand out. Each lets one participant answer anonymously, without a key.", "activities.write", 201).WithAccess(editors);
    public static Operation AnswerEvaluation { get; } = new(
        "answerEvaluation", "Submits anonymous answers to an evaluation, once for each participant or code.", "registrations.write") { NeedsNoKey = true };
    public static Operation CloseEvaluation { get; } = Operation.CreateWrite(
        "closeEvaluation", "Closes an evaluation and returns its results.", "activities.write").WithAccess(editors);
    public static Operation RedactEvaluation { get; } = Operation.CreateWrite(
        "redactEvaluation", "Permanently removes free-text answers, or words of one, from a closed evaluation.", "activities.write").WithAccess(editors);
    public static Operation GetEvaluationResults { get; } = Operation.CreateRead(
        "getEvaluationResults", "Returns an evaluation's results. Organisers see them after it closes, everybody after the activity is reported.");
    public static Operation ListCommonQuestions { get; } = Operation.CreateRead("listCommonQuestions", "Lists the standard questions that all evaluations can use.");
    public static Operation CompareEvaluations { get; } = Operation.CreateRead(
        "compareEvaluations", "Compares answers to a standard question across activities, the latest first.") with { Cost = RequestCosts.Page };
}
