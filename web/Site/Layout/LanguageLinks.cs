using System.Net;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Layout;

/// <summary>The links to the same page in other languages, as HTML. Each names its language in that language.</summary>
/// <remarks>
/// <para>The language is chosen as follows.</para>
/// <para>For the site: the language in the URL's path: <c>/sentre</c> is Bokmål, <c>/nn/sentre</c> is Nynorsk, and
/// <c>/en/sentre</c> is English. Pages link to their translations with <c>hreflang</c>.</para>
/// <para>For the desk: the person's last choice, on every device and at each of their centres. The query parameter
/// <c>?sprak=</c> (Norwegian for "language") changes the choice to <c>nb</c>, <c>nn</c> or <c>en</c>. An operator's
/// choice is stored only in the browser.</para>
/// <para>For sign-up, evaluation and the volunteers' check-in list: the value of <c>?sprak=</c>. Links on the site and
/// in e-mails include this parameter.</para>
/// <para>For e-mail to staff: the language that they use at the desk.</para>
/// <para>For e-mail to participants, and their certificates: the language of the page on which they signed up. If
/// somebody else registered them, the activity's language is used.</para>
/// <para>For feeds and calendars: the value of <c>?lang=</c>. Links on English pages include this parameter.</para>
/// <para>For error pages: the language in the URL, otherwise the browser's preferred language.</para>
/// <para>Other text is shown as it was written, with a <c>lang</c> attribute for screen readers.</para>
/// <para>When the desk is set to English, the default language of a new update, offering or activity is English. A
/// joint response goes to Norwegian authorities, so it defaults to Bokmål or Nynorsk, whichever the centre uses.</para>
/// </remarks>
internal static class LanguageLinks
{
    /// <summary>
    /// For people who cannot read the page. It is outside the menu, which they would have to find first.
    /// </summary>
    public static string HeaderLinkHtml(SiteWords words, Func<SiteWords, string> addressIn)
    {
        var (other, name) = words.IsEnglish ? (SiteWords.Bokmal, "Norsk") : (SiteWords.English, "English");
        return $"<a class=\"language\" {LinkAttributes(other, addressIn)}>{name}</a>";
    }

    /// <summary>A list item for each other language.</summary>
    public static string FooterListItemsHtml(SiteWords words, Func<SiteWords, string> addressIn) =>
        string.Concat(
            from other in SiteWords.All
            where other != words
            select $"<li><a {LinkAttributes(other, addressIn)}>{other.OwnName}</a></li>"
        );

    /// <summary>The same for the desk, where the list is in the header.</summary>
    public static string DeskListItemsHtml(SiteWords words, Func<SiteWords, string> addressIn) =>
        string.Concat(
            from other in SiteWords.All
            where other != words
            select $"<li><a class=\"language\" {LinkAttributes(other, addressIn)}>{other.OwnName}</a></li>"
        );

    private static string LinkAttributes(SiteWords other, Func<SiteWords, string> addressIn) =>
        $"href=\"{WebUtility.HtmlEncode(addressIn(other))}\" lang=\"{other.Language}\" rel=\"alternate\"";
}
