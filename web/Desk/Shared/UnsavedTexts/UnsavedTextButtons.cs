namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>The values of the buttons for a discarded text.</summary>
internal static class UnsavedTextButtons
{
    public const string Restore = "hent";
    public const string Erase = "slett";

    public static ImmutableArray<string> All { get; } = [Restore, Erase];
}
