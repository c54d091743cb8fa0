namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>The values of the buttons with which an organisation answers a mention.</summary>
internal static class MentionButtons
{
    public const string Accept = "ja";
    public const string Decline = "nei";
    public const string Acknowledge = "lest";

    public static ImmutableArray<string> All { get; } = [Accept, Decline, Acknowledge];
}
