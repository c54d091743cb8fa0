using Microsoft.AspNetCore.WebUtilities;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>
/// Passes to the page after a form which translations stayed as they were, although their original was changed.
/// </summary>
internal static class UnchangedTranslations
{
    private const string Parameter = "uendret";

    /// <summary>Adds their languages to the address of that page. The original is the first text.</summary>
    public static string AddToUrl(string address, ImmutableArray<UpdateText> before, ImmutableArray<UpdateText> after)
    {
        var isChanged =
            before is [var original, ..] && after.Any(it => it.Language == original.Language && it != original);
        var unchanged = isChanged ? after.Intersect(before) : [];
        return unchanged.Aggregate(address, (url, text) => QueryHelpers.AddQueryString(url, Parameter, text.Language));
    }

    public static ImmutableArray<string> ReadFromUrl(DeskContext at)
    {
        var query = QueryHelpers.ParseQuery(at.PageUrl.Split('?', 2).ElementAtOrDefault(1));
        return [.. UpdateForm.AllLanguages.Where(it => query.GetValueOrDefault(Parameter).Contains(it))];
    }
}
