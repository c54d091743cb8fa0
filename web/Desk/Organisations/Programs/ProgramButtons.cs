namespace NetworkBackend.Web.Desk.Programs;

/// <summary>The values of the buttons that change a program's key.</summary>
internal static class ProgramButtons
{
    public const string Rotate = "bytt";
    public const string Revoke = "sperr";

    public static ImmutableArray<string> All { get; } = [Rotate, Revoke];
}
