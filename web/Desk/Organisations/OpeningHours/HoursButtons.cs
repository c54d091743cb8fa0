namespace NetworkBackend.Web.Desk.OpeningHours;

/// <summary>The values of the buttons for days with other opening hours.</summary>
internal static class HoursButtons
{
    public const string Closed = "stengt";
    public const string AsUsual = "vanlig";
    public const string OtherTimes = "tider";
    public const string AllDays = "ja";
    public const string OnlyOpenDays = "nei";
}
