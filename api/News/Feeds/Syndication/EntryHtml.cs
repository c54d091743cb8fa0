using System.Globalization;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Updates;
using NetworkBackend.Web.Materials;
using NetworkBackend.Web.Pictures;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// The byline, pictures and files of an entry as part of its content, because most feed readers show nothing else.
/// </summary>
internal static class EntryHtml
{
    public static string RenderBylinePicturesAndFiles(SyndicatedEntry entry, string language, string site)
    {
        var words = SiteWords.ForLanguage(language);
        var byline = entry.Byline is { } writer ? $"<p>{EscapeHtml(words.BylineOf(writer))}</p>" : "";
        return byline + RenderFigures(entry.Figures(), site, words) + RenderFileLinks(entry, site, words);
    }

    /// <summary>RSS has only one enclosure for each item, and many readers show none.</summary>
    public static string RenderFileLinks(SyndicatedEntry entry, string site, SiteWords words)
    {
        var items =
            from file in entry.Files
            let address = EscapeHtml(site + FileUrls.LatestVersionPath(file))
            let typeAndSize = EscapeHtml(MaterialWords.FormatTypeAndSize(file, words))
            select $"<li><a href=\"{address}\">{EscapeHtml(file.Name)}</a> ({typeAndSize})</li>";
        return entry.Files.IsEmpty ? "" : $"<ul>{string.Concat(items)}</ul>";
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
