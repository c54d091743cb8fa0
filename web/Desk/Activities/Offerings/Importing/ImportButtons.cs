namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>The values of the buttons of an imported list of offerings.</summary>
internal static class ImportButtons
{
    /// <summary>Publishes all rows that are clear.</summary>
    public const string Publish = "publiser";

    /// <summary>Saves them as drafts.</summary>
    public const string Draft = "utkast";
    public const string ReadAgain = "les";

    public static ImmutableArray<string> All { get; } = [Publish, Draft, ReadAgain];
}
