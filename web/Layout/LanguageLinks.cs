using System.Net;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Layout;

/// <summary>The links to the same page in other languages, as HTML. Each names its language in that language.</summary>
internal static class LanguageLinks
{
    /// <summary>For people who cannot read the page. It is outside the menu, which they would have to find first.</summary>
    public static string InHeader(SiteWords words, Func<SiteWords, string> addressIn)
    {
        var (other, name) = words.IsEnglish ? (SiteWords.Bokmal, "Norsk") : (SiteWords.English, "English");
        return $"<a class=\"language\" {Attributes(other, addressIn)}>{name}</a>";
    }

    /// <summary>A list item for each other language.</summary>
    public static string InFooter(SiteWords words, Func<SiteWords, string> addressIn) =>
        string.Concat(
            from other in SiteWords.All
            where other != words
            select $"<li><a {Attributes(other, addressIn)}>{other.OwnName}</a></li>"
        );

    private static string Attributes(SiteWords other, Func<SiteWords, string> addressIn) =>
        $"href=\"{WebUtility.HtmlEncode(addressIn(other))}\" lang=\"{other.Language}\" rel=\"alternate\"";
}
