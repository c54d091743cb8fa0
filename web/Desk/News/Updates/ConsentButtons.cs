namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The values of the buttons for the consents to a joint update.</summary>
internal static class ConsentButtons
{
    public const string Accept = "ja";
    public const string Decline = "nei";
    public const string Withdraw = "trekk";
    public const string Comment = "kommenter";
    public const string TakeBackQuestion = "ta-tilbake";
    public const string AskAgain = "igjen";
    public const string Remove = "fjern";
    public const string EraseWords = "slett";
    public const string Acknowledge = "lest";

    public static ImmutableArray<string> All { get; } =
    [Accept, Decline, Withdraw, Comment, TakeBackQuestion, AskAgain, Remove, EraseWords, Acknowledge];
}
