using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Caching.Memory;

namespace NetworkBackend.Html;

/// <summary>
/// Caches the HTML of texts, so that it is rendered once for many readers. Entries are found by the hash of the text
/// and expire after two minutes without a reader. Redacted texts are no longer requested, so they expire too.
/// </summary>
internal static class RenderedHtmlCache
{
    private const long MaxCharacters = 16_000_000;
    private static readonly TimeSpan idle = TimeSpan.FromMinutes(2);
    private static readonly MemoryCache kept = new(
        new MemoryCacheOptions { SizeLimit = MaxCharacters, ExpirationScanFrequency = TimeSpan.FromMinutes(1) }
    );

    public static string GetOrRender(string markdown)
    {
        var key = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(markdown)));
        return kept.GetOrCreate(key, entry =>
        {
            var html = HtmlSanitizer.RenderMarkdown(markdown);
            entry.SetSize(html.Length + 1).SetSlidingExpiration(idle);
            return html;
        })!;
    }
}
