namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The values of the buttons with which an invited organiser answers.</summary>
internal static class OrganiserButtons
{
    public const string Accept = "ja";
    public const string Decline = "nei";
    public const string Acknowledge = "lest";

    public static ImmutableArray<string> All { get; } = [Accept, Decline, Acknowledge];
}
