using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Pages;

internal static class PageApiRules
{
    public static ApiRule WritePermissions =>
        new(
            [PageOperations.PutPage],
            """
            Writes a text of the site that is not news. Editors of the centres that coordinate the national network can
            write every such page. A page that has the field `centre` belongs to that centre, whose editors can change
            it, too. They create it with *New page* at the desk, or it comes from their [old
            website](/docs/manual/operate/wordpress). Its slug begins with the centre's id. It leaves the search and the
            sitemap when the centre closes. `DELETE` removes a page. If you delete a built-in page, such as `/om`
            (About), it shows its default text again.
            """
        );

    public static ApiRule IdAndSlug =>
        new(
            [PageOperations.PutPage],
            """
            `/v1/pages/{id}` takes a page's `id` or its `slug`. To create a page, put the slug that you want into the
            URL. The page then gets an `id` that says nothing, because ids stay in the change log, and a slug can name a
            person. Store that `id` if you follow the change log. `DELETE` erases the slug, and the redirects to it.

            A built-in page, and a centre's page from the desk, have their id as their slug.
            """
        );

    public static ApiRule AttachedFiles =>
        new(
            [PageOperations.PutPage],
            """
            Without `files`, the page keeps its files; `[]` removes them. If you send `files`, the page's files that you
            leave out of the list are erased.

            Each `PUT` erases the page's previous text, because it may have named people.
            """
        );
}
