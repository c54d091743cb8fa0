namespace NetworkBackend.Web.Desk.Activities.Evaluations;

/// <summary>The values of the buttons of an activity's evaluation.</summary>
internal static class EvaluationButtons
{
    public const string MakeSlips = "lapper";
    public const string Close = "lukk";
}
