namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>The values of the buttons of a list's preview.</summary>
internal static class ImportButtons
{
    /// <summary>Saves the ticked rows, and publishes the new ones.</summary>
    public const string Publish = "publiser";

    /// <summary>Saves the new ones as drafts.</summary>
    public const string Draft = "utkast";
    public const string ReadAgain = "les";

    public static ImmutableArray<string> All { get; } = [Publish, Draft, ReadAgain];
}
