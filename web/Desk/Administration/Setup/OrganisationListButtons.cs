namespace NetworkBackend.Web.Desk.Setup;

/// <summary>The values of the buttons of a pasted list of organisations.</summary>
internal static class OrganisationListButtons
{
    public const string Preview = "vis";
    public const string Add = "legg-til";

    public static ImmutableArray<string> All { get; } = [Preview, Add];
}
