using System.Collections.Frozen;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace NetworkBackend.Web.Layout;

/// <summary>The static files and inline SVG icons of the site.</summary>
public static partial class SiteFiles
{
    private static readonly (string Name, string MediaType)[] names =
    [
        ("site.css", "text/css; charset=utf-8"),
        ("icon.svg", "image/svg+xml"),
        ("desk.css", "text/css; charset=utf-8"),
        ("desk.js", "text/javascript; charset=utf-8"),
        ("embed.js", "text/javascript; charset=utf-8"),
        ("share.js", "text/javascript; charset=utf-8"),
        ("street.svg", "image/svg+xml"),
        ("norway.svg", "image/svg+xml"),
        ("share.jpg", "image/jpeg"),
    ];

    private static readonly FrozenDictionary<string, (byte[] Content, string MediaType)> files =
        names.ToFrozenDictionary(
            it => $"/site/{it.Name}",
            it => (ReadEmbeddedFile(it.Name), it.MediaType),
            StringComparer.Ordinal
        );

    private static readonly FrozenDictionary<string, string> addresses = files.ToFrozenDictionary(
        it => it.Key,
        it => $"{it.Key}?v={Convert.ToHexStringLower(SHA256.HashData(it.Value.Content))[..12]}",
        StringComparer.Ordinal
    );

    public static string StyleSheetUrl { get; } = HashedUrlOf("site.css");

    /// <summary>
    /// Returns the URL of a file. It contains a hash of the content, so that browsers can cache it permanently.
    /// </summary>
    public static string HashedUrlOf(string name) => addresses[$"/site/{name}"];

    /// <summary>The network's logo: five points connected to a light in the middle.</summary>
    public const string Mark =
        """<svg viewBox="0 0 40 40" width="34" height="34" aria-hidden="true"><path d="M20 20V6M20 20l13.3-4.3M20 20l8.2 11.3M20 20l-8.2 11.3M20 20 6.7 15.7" stroke="#ffcb52" stroke-width="2"/><g fill="#fff"><circle cx="20" cy="6" r="3.6"/><circle cx="33.3" cy="15.7" r="3.6"/><circle cx="28.2" cy="31.3" r="3.6"/><circle cx="11.8" cy="31.3" r="3.6"/><circle cx="6.7" cy="15.7" r="3.6"/></g><circle cx="20" cy="20" r="5.5" fill="#ffcb52"/></svg>""";

    /// <summary>Returns the file at a path; null if there is none.</summary>
    public static (byte[] Content, string MediaType)? Find(string path) =>
        files.TryGetValue(path, out var file) ? file : null;

    /// <summary>
    /// Reads an embedded file. The desk's files lose their comments and indentation, and its script is joined from its
    /// source files.
    /// </summary>
    private static byte[] ReadEmbeddedFile(string name)
    {
        if (name == "desk.css")
        {
            return WithoutCommentsAndIndentation(ConcatenateResources([$"site/{name}"]));
        }

        if (name != "desk.js")
        {
            return ConcatenateResources([$"site/{name}"]);
        }

        var parts = typeof(SiteFiles)
            .Assembly.GetManifestResourceNames()
            .Where(it => it.StartsWith("site/desk/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
        return WithoutCommentsAndIndentation(ConcatenateResources(parts));
    }

    private static byte[] WithoutCommentsAndIndentation(byte[] file)
    {
        var text = Encoding.UTF8.GetString(file);
        return Encoding.UTF8.GetBytes(CommentsAndIndentation().Replace(text, ""));
    }

    private static byte[] ConcatenateResources(IEnumerable<string> parts)
    {
        var assembly = typeof(SiteFiles).Assembly;
        using MemoryStream all = new();
        foreach (var part in parts)
        {
            using var content = assembly.GetManifestResourceStream(part)!;
            content.CopyTo(all);
        }

        return all.ToArray();
    }

    /// <summary>Comments with lines of their own, types within a line, and indentation.</summary>
    [GeneratedRegex(
        @"^[ \t]*(?:/\*(?:(?!\*/)[\s\S])*\*/|//.*)[ \t]*\n|^[ \t]+|/\*\* @type [^*]*\*/ ",
        RegexOptions.Multiline
    )]
    private static partial Regex CommentsAndIndentation();
}
