namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The values of the buttons for an offering on days when the centre is closed.</summary>
internal static class ClosingButtons
{
    public const string GoAhead = "likevel";
    public const string Undo = "angre";

    public static ImmutableArray<string> All { get; } = [GoAhead, Undo];
}
