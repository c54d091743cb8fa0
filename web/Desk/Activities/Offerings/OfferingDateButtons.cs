namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>The values of the buttons that change one date of an offering.</summary>
internal static class OfferingDateButtons
{
    public const string Cancel = "avlys";
    public const string ChangeTime = "tid";
    public const string Undo = "angre";
    public const string AsUsual = "vanlig";
    public const string GoAhead = "likevel";
    public const string WriteNote = "beskjed";

    public static ImmutableArray<string> All { get; } = [Cancel, ChangeTime, Undo, AsUsual, GoAhead, WriteNote];
}
