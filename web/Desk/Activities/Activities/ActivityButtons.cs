using NetworkBackend.Web.Desk.Activities.Editing;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The values of the buttons that save an activity or change its state.</summary>
internal static class ActivityButtons
{
    public const string Publish = "publiser";
    public const string Cancel = "avlys";
    public const string Postpone = "utsett";
    public const string Resume = "gjenoppta";

    /// <summary>The button that gives up a <see cref="PendingStep"/>.</summary>
    public const string OnlySave = "bare-lagre";
    public const string Open = "apne";
    public const string MarkHeld = "holdt";
    public const string SaveCount = "antall";
    public const string PublishReport = "rapport";
    public const string GoAhead = "likevel";
    public const string Undo = "angre";
    public const string DraftUpdate = "sak";
    public const string ProposeDate = "ny";
    public const string AnswerDates = "svar";

    public static ImmutableArray<string> StateChangeButtons { get; } =
    [Open, MarkHeld, SaveCount, PublishReport, GoAhead, Undo];
}
