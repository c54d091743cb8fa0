using System.Globalization;
using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Finds the file that readers saw for an <c>img</c>. Where a script loads it late, <c>src</c> is only a placeholder.
/// </summary>
internal static partial class PictureAddress
{
    private static readonly string[] lazyAttributes =
    [
        "data-src",
        "data-lazy-src",
        "data-original",
        "data-orig-src",
        "data-lazy",
    ];

    /// <summary>Its URL; null if it has none on the web.</summary>
    public static Uri? FindDisplayedUrl(IElement picture, Uri? baseUrl) =>
        CandidateUrls(picture)
            .Where(it => !string.IsNullOrWhiteSpace(it))
            .Select(it =>
                Uri.TryCreate(baseUrl, it!.Trim(), out var absolute) && LinkCleaner.IsWebUrl(absolute) ? absolute : null
            )
            .FirstOrDefault(it => it is not null);

    private static IEnumerable<string?> CandidateUrls(IElement picture)
    {
        foreach (var attribute in lazyAttributes)
        {
            yield return picture.GetAttribute(attribute);
        }

        yield return LargestInSourceSet(LazySourceSet(picture));
        yield return picture.GetAttribute("src");
        yield return LargestInSourceSet(picture.GetAttribute("srcset"));
        if (picture.ParentElement is { LocalName: "picture", FirstElementChild: { LocalName: "source" } source })
        {
            yield return LargestInSourceSet(LazySourceSet(source) ?? source.GetAttribute("srcset"));
        }
    }

    private static string? LazySourceSet(IElement element) =>
        element.GetAttribute("data-srcset") ?? element.GetAttribute("data-lazy-srcset");

    private static string? LargestInSourceSet(string? set) =>
        SourceSetEntryPattern()
            .Matches(set ?? "")
            .MaxBy(it =>
                double.TryParse(it.Groups["size"].ValueSpan, CultureInfo.InvariantCulture, out var size) ? size : 1
            )
            ?.Groups["url"]
            .Value.TrimEnd(',');

    /// <summary>A URL, which can contain commas, with its width or density.</summary>
    [GeneratedRegex(@"(?<url>[^\s,]\S*)(?:\s+(?<size>[0-9.]+)[wx](?=[\s,]|$))?")]
    private static partial Regex SourceSetEntryPattern();
}
