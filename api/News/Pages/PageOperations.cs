using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Pages;

internal static class PageOperations
{
    private static readonly Access editors = Access.Of(Role.Editor, "a centre that coordinates the national network, or that the page belongs to");

    public static Operation ListPages { get; } = Operation.Read("listPages", "Lists the site's static pages.");
    public static Operation GetPage { get; } = Operation.Read("getPage", "Returns a static page of the site.");
    public static Operation PutPage { get; } = Operation.Put("putPage", "Creates or changes a static page of the site.", "pages.write").For(editors);
    public static Operation PatchPage { get; } = Operation.Change(
        "patchPage", "Changes single fields of a page of the site.", "pages.write").For(editors);
    public static Operation DeletePage { get; } = Operation.Write("deletePage", "Deletes a static page of the site.", "pages.write", 204).For(editors);
}
