using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Pages;

internal static class PageApiRules
{
    public static ApiRule Files =>
        new(
            [PageOperations.PutPage],
            """
            Without `files`, the page keeps its files; `[]` removes them. If you send `files`, the page's files that you
            leave out of the list are erased.

            Each `PUT` erases the page's previous text, because it may have named people.
            """
        );
}
