namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The values of the buttons that say where backups are made.</summary>
internal static class BackupButtons
{
    public const string Here = "her";
    public const string Elsewhere = "andre";

    public static ImmutableArray<string> All { get; } = [Here, Elsewhere];
}
