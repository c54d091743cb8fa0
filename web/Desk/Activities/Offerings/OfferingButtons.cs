namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>The values of the buttons that change an offering's state.</summary>
internal static class OfferingButtons
{
    public const string Publish = "publiser";
    public const string Pause = "pause";
    public const string End = "avslutt";
}
