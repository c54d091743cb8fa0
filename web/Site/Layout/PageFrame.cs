using System.Globalization;
using System.Net;
using System.Text;
using NetworkBackend.Generators;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Networks;
using NetworkBackend.Web.Pages;
using NetworkBackend.Web.Selections;
using NetworkBackend.Web.Updates;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Layout;

/// <summary>
/// What stands around the content of every page for visitors: help, menu and footer, as HTML. Also for pages that must
/// work when nothing else does, such as errors.
/// </summary>
public static partial class PageFrame
{
    private const string Phone =
        """<symbol id="phone" viewBox="0 0 24 24"><path fill="currentColor" d="M7 3h3l1.6 4.2-2 1.5a11 11 0 0 0 5.7 5.7l1.5-2L21 14v3.5a2.5 2.5 0 0 1-2.5 2.5A15.5 15.5 0 0 1 4 5.5 2.5 2.5 0 0 1 6.5 3z"/></symbol>""";

    private const string House =
        """<symbol id="house" viewBox="0 0 24 24"><path d="M12 2 1.5 11H4v11h16V11h2.5z" fill="currentColor"/><path class="pane" d="M7 12h4v4H7zM13.5 12h4v10h-4z"/></symbol>""";

    /// <summary>The icons that pages refer to, e.g. <c>#phone</c>.</summary>
    private const string Icons =
        $"""<svg class="unseen" width="0" height="0" aria-hidden="true">{House}{Phone}</svg>""";

    /// <summary>The help numbers in one line, to be tapped.</summary>
    public static string HelpBarHtml(SiteWords words)
    {
        StringBuilder html = new(
            $"<aside class=\"help-bar\" aria-label=\"{words.HelpNow}\"><div class=\"wrap\"><b>{words.HelpNow}</b>\n"
        );
        foreach (var number in HelpNumbers.ForLanguage(words.Language).Where(it => it.ShortLabel is not null))
        {
            html.Append(
                CultureInfo.InvariantCulture,
                $"<a href=\"{number.TelUri}\"><b>{number.DisplayNumber}</b> {number.ShortLabel}</a>\n"
            );
        }

        return html.Append("</div></aside>\n").ToString();
    }

    /// <summary>Everything before the content.</summary>
    /// <param name="words">The texts of the site.</param>
    /// <param name="here">The path of the page, to mark it in the menu.</param>
    /// <param name="addressIn">The same page in a language.</param>
    public static string HeaderHtml(SiteWords words, string name, string here, Func<SiteWords, string> addressIn) =>
        HeaderHtml(words, name, SiteFiles.Mark, here, addressIn, hasHelpBar: true);

    /// <summary>The same with the network's own logo, as HTML.</summary>
    internal static string HeaderHtml(
        SiteWords words,
        string name,
        string logo,
        string here,
        Func<SiteWords, string> addressIn,
        bool hasHelpBar
    )
    {
        var menu = MenuHtml(words, here);
        var helpBar = hasHelpBar ? HelpBarHtml(words) : "";
        return $"""
            <a class="skip" href="#innhold">{words.SkipToContent}</a>
            {Icons}
            {helpBar}<header class="header"><div class="wrap">
            <a class="brand" href="{new SiteLinks(words.Prefix).FrontPagePath}">{logo}{WebUtility.HtmlEncode(name)}</a>
            <nav class="menu" aria-label="{words.Menu}">{menu}</nav>
            {LanguageLinks.HeaderLinkHtml(words, addressIn)}
            <details><summary>{words.Menu}</summary>{menu}</details>
            </div></header>

            """;
    }

    /// <summary>Everything after the content.</summary>
    /// <param name="words">The texts of the site.</param>
    /// <param name="addressIn">The same page in a language.</param>
    public static string FooterHtml(SiteWords words, Func<SiteWords, string> addressIn)
    {
        SiteLinks links = new(words.Prefix);
        StringBuilder html = new(
            $"<footer class=\"footer\"><div class=\"wrap\">\n<h2>{words.NeedHelpNow}</h2>\n<ul class=\"numbers\">\n"
        );
        foreach (var number in HelpNumbers.ForLanguage(words.Language))
        {
            html.Append(
                CultureInfo.InvariantCulture,
                $"<li><a href=\"{number.TelUri}\">{number.DisplayNumber}</a><p class=\"small\">{number.LongLabel}</p></li>\n"
            );
        }

        return html.Append(
                CultureInfo.InvariantCulture,
                $"""
                </ul>
                <ul>
                <li><a href="{links.About}">{words.About}</a></li>
                <li><a href="{links.Contact}">{words.Contact}</a></li>
                <li><a href="{links.Networks}">{words.Networks}</a></li>
                <li><a href="{links.Privacy}">{words.Privacy}</a></li>
                <li><a href="{links.Accessibility}">{words.Accessibility}</a></li>
                <li><a href="/feeds.html?lang={words.Language}">{words.GetTheNews}</a></li>
                <li><a href="{links.ShareOnWebsite}">{words.ShowOnYourSite}</a></li>
                {LanguageLinks.FooterListItemsHtml(words, addressIn)}
                <li><a href="{links.EasyToRead}" lang="nb">Lettlest</a></li>
                <li><a href="{links.SamiLanguagePage}" lang="se" hreflang="se">Davvisámegiella</a></li>
                <li><a href="{DeskPathFor(words)}" rel="nofollow">{words.ForStaff}</a></li>
                <li><a href="/docs" hreflang="en">{words.ForDevelopers}</a></li>
                </ul>
                </div></footer>

                """
            )
            .ToString();
    }

    [AllValues]
    private static partial IEnumerable<SiteMenuEntry> MenuEntries();

    private static string MenuHtml(SiteWords words, string here)
    {
        SiteLinks links = new(words.Prefix);
        var current = IsCurrentSection(links.Activities, here) ? links.Offerings : here; // both are views of one list
        var entries = MenuEntries()
            .OrderBy(it => it.SortOrder)
            .Select(it => (Address: it.PagePath(links), Name: it.Label(words)));
        return $"<ul>{string.Concat(entries.Select(it => $"<li><a href=\"{it.Address}\"{(IsCurrentSection(it.Address, current) ? " aria-current=\"page\"" : "")}>{it.Name}</a></li>"))}</ul>";
    }

    private static bool IsCurrentSection(string address, string here) =>
        here == address || here.StartsWith($"{address}/", StringComparison.Ordinal);

    private static string DeskPathFor(SiteWords words) =>
        words.IsEnglish ? $"{DeskLinks.Choice}?sprak=en" : DeskLinks.Choice;
}
