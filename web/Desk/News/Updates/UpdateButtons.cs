namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The values of the buttons that write an update.</summary>
internal static class UpdateButtons
{
    public const string Publish = "publiser";
    public const string PublishNow = "na";
    public const string Unschedule = "uten";
    public const string Preview = "vis";

    /// <summary>The button that ends the comparison of an update with its original.</summary>
    public const string ShowAgain = "vis-igjen";

    /// <summary>The button that makes an earlier text the current one.</summary>
    public const string RestoreVersion = "tilbake";
}
