namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The values of the buttons with which an invited organiser answers, and of the owner's.</summary>
internal static class OrganiserButtons
{
    public const string Accept = "ja";
    public const string Decline = "nei";
    public const string Acknowledge = "lest";
    public const string AcknowledgeRemoval = "lest-fjernet";
    public const string TakeBack = "ta-tilbake";
    public const string AskAgain = "igjen";
    public const string Remove = "fjern";

    public static ImmutableArray<string> Answers { get; } = [Accept, Decline, Acknowledge, AcknowledgeRemoval];

    public static ImmutableArray<string> OfOwner { get; } = [TakeBack, AskAgain, Remove];
}
