namespace NetworkBackend.Pages;

/// <summary>The refusals for pages. Their codes are public and never change.</summary>
internal static class PageRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "page.not_found", "The page does not exist. `/v1/pages` lists the pages. The site itself starts at `/`.");
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "page.not_editor",
        "Editors and leaders of the national network's coordinators can edit the site's pages, and those of a centre its own pages. "
        + "Use a key with one of these roles.");
    public static Refusal IdTaken { get; } = new(RefusalKind.Conflict, "page.id_taken", "Another page has this id. Choose another one.");
    public static Refusal NoText { get; } = new(
        RefusalKind.Invalid, "page.no_text", "A page needs a text in at least one language. To remove the page from the site, use `DELETE`.");
    public static Refusal LanguageTwice { get; } = new(
        RefusalKind.Invalid, "page.language_twice", "A page has one text for each language. Remove the duplicate.");
    public static Refusal NoSuchFile { get; } = new(
        RefusalKind.Invalid, "page.no_such_file",
        "One of the `files` does not exist, or belongs to a centre that you do not edit for. Upload it for your own centre with `POST /v1/files`.");
    public static Refusal FileTwice { get; } = new(
        RefusalKind.Invalid, "page.file_twice", "Two of the `files` are versions of the same one. Send the newer one only.");
}
