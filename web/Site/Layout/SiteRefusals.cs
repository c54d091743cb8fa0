namespace NetworkBackend.Web.Layout;

/// <summary>Errors of the public site. The codes are public and never change.</summary>
internal static class SiteRefusals
{
    public static Refusal NoSuchPage { get; } =
        new(RefusalKind.NotFound, "page.not_found", "The page does not exist. Start at the front page, or search.");

    public static Refusal NoTextLeft { get; } =
        new(RefusalKind.Gone, "update.no_text_left", "All texts of this update were redacted.");
}
