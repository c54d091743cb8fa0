namespace NetworkBackend.Notifications;

/// <summary>The names of mail frequencies in the database.</summary>
internal static class MailFrequencyNames
{
    public static string NameOf(MailPace pace) =>
        pace switch
        {
            MailPace.Daily => "daily",
            MailPace.AtOnce => "at-once",
            _ => "never",
        };

    public static MailPace Parse(string name) =>
        name switch
        {
            "daily" => MailPace.Daily,
            "at-once" => MailPace.AtOnce,
            _ => MailPace.Never,
        };
}
