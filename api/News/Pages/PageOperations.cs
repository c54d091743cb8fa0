using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Pages;

internal static class PageOperations
{
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "a centre that coordinates the national network, or that the page belongs to");

    public static Operation ListPages { get; } = Operation.CreateRead("listPages", "Lists the site's static pages.");
    public static Operation GetPage { get; } = Operation.CreateRead("getPage", "Returns a static page of the site.");
    public static Operation PutPage { get; } = Operation.CreateConditionalPut("putPage", "Creates or changes a static page of the site.", "pages.write").WithAccess(editors);
    public static Operation PatchPage { get; } = Operation.CreateConditionalWrite(
        "patchPage", "Changes single fields of a page of the site.", "pages.write").WithAccess(editors);
    public static Operation DeletePage { get; } = Operation.CreateWrite("deletePage", "Deletes a static page of the site.", "pages.write", 204)
        .WithAccess(editors);
}
