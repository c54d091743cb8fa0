using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Microsoft.Extensions.Caching.Memory;

namespace NetworkBackend.Html;

/// <summary>
/// Caches the HTML of texts, so that it is rendered once for many readers. Entries are found by the hash of the text
/// and expire after two minutes without a reader. Redacted texts are no longer requested, so they expire too.
/// </summary>
internal static class RenderedHtmlCache
{
    private const long MaxCharacters = 16_000_000;

    /// <summary>The memory that an entry needs beside its content.</summary>
    private const int CharactersOfAnEntry = 200;

    private static readonly TimeSpan idle = TimeSpan.FromMinutes(2);
    private static readonly MemoryCache kept = new(
        new MemoryCacheOptions { SizeLimit = MaxCharacters, ExpirationScanFrequency = TimeSpan.FromMinutes(1) }
    );

    public static string GetOrRender(string markdown) =>
        GetOrCreate(nameof(HtmlSanitizer), markdown, () => HtmlSanitizer.RenderMarkdown(markdown), it => it.Length);

    /// <summary>Caches another rendering, which must follow from <paramref name="text"/> and never be changed.</summary>
    /// <param name="kind">Names the rendering, with all its options.</param>
    /// <param name="countCharacters">Estimates the size of the result.</param>
    public static T GetOrCreate<T>(string kind, string text, Func<T> render, Func<T, int> countCharacters)
    {
        var hash = Convert.ToHexString(SHA256.HashData(MemoryMarshal.AsBytes(text.AsSpan())));
        return kept.GetOrCreate($"{hash} {kind}", entry =>
        {
            var result = render();
            entry.SetSize(countCharacters(result) + CharactersOfAnEntry).SetSlidingExpiration(idle);
            return result;
        })!;
    }
}
