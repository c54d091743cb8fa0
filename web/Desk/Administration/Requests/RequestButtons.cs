namespace NetworkBackend.Web.Desk.Requests;

/// <summary>The values of the buttons that erase something from the results of a search for a person.</summary>
internal static class RequestButtons
{
    public const string RedactSignUp = "fjern-ord";
    public const string EraseUnsaved = "slett-ulagret";
    public const string RedactHiddenAnswers = "skjulte-svar";

    public static ImmutableArray<string> All { get; } = [RedactSignUp, EraseUnsaved, RedactHiddenAnswers];
}
