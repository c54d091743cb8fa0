using System.Globalization;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Updates;
using NetworkBackend.Web.Pictures;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// The byline and pictures of an entry as part of its content, because most feed readers show nothing else.
/// </summary>
internal static class EntryHtml
{
    public static string RenderBylineAndFigures(SyndicatedEntry entry, string language, string site)
    {
        var words = SiteWords.ForLanguage(language);
        var byline = entry.Byline is { } writer ? $"<p>{EscapeHtml(words.BylineOf(writer))}</p>" : "";
        return byline + RenderFigures(entry.Figures(), site, words);
    }

    public static string RenderFigures(IEnumerable<Figure> figures, string site, SiteWords words) =>
        string.Concat(figures.Select(it => RenderFigures(it, site, words)));

    private static string RenderFigures(Figure figure, string site, SiteWords words)
    {
        var picture = figure.Picture;
        var credit = figure.Credit is null ? "" : $" <small>{EscapeHtml(words.PhotoCreditOf(figure.Credit))}</small>";
        var caption = figure.HasText ? $"<figcaption>{EscapeHtml(figure.Caption ?? "")}{credit}</figcaption>" : "";
        var size = string.Create(
            CultureInfo.InvariantCulture,
            $"width=\"{picture.Width}\" height=\"{picture.Height}\""
        );
        var address = EscapeHtml(site + PictureUrls.PathOf(picture));
        return $"<figure><img src=\"{address}\" alt=\"{EscapeHtml(picture.Caption.Alt)}\" {size} loading=\"lazy\">{caption}</figure>";
    }

    private static string EscapeHtml(string text) =>
        FeedXmlWriter.EscapeHtml(text).Replace("\"", "&quot;", StringComparison.Ordinal);
}
