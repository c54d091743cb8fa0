using System.Globalization;
using NetworkBackend.Files;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Materials;

/// <summary>
/// The URLs of files. They can be printed: the name in them may be an old one, and a new version has the same.
/// </summary>
public static class FileUrls
{
    /// <summary>The path that all files are below, on the site and at each desk.</summary>
    public const string Folder = "/filer";

    /// <summary>The query parameter that selects an earlier version by its number.</summary>
    public const string Version = "versjon";

    /// <summary>Returns the path of the newest version.</summary>
    /// <param name="file">Any version.</param>
    /// <param name="desk">
    /// The start page of an organisation's desk, for a URL below it; null for the public one.
    /// </param>
    public static string LatestVersionPath(AttachedFile file, string? desk = null)
    {
        var name = Path.GetFileNameWithoutExtension(file.Name);
        var ending = Path.GetExtension(file.Name).ToLowerInvariant();
        return $"{desk}{Folder}/{file.Address}/{(SiteLinks.Slugify(name) is { Length: > 0 } slug ? slug : "fil")}{ending}";
    }

    /// <summary>Returns the path of exactly this version.</summary>
    public static string ExactVersionPath(AttachedFile file, string? desk = null) =>
        string.Create(CultureInfo.InvariantCulture, $"{LatestVersionPath(file, desk)}?{Version}={file.Number}");
}
