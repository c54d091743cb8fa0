using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Pages;

namespace NetworkBackend.Silo.WordPress;

/// <summary>
/// The uploaded files of a WordPress site: what a text shows and links to, and where the copies of the files are.
/// Thread-safe.
/// </summary>
internal sealed partial class Uploads
{
    private readonly FrozenDictionary<long, WordPressItem> _byId;
    private readonly Dictionary<string, WordPressItem> _byPath = new(StringComparer.Ordinal);
    private readonly ILookup<long, WordPressItem> _byParent;
    private readonly string? _folder;
    private readonly HashSet<string> _hosts;
    private readonly HashSet<string> _files;
    private readonly ConcurrentDictionary<string, (WordPressItem Upload, string Target)> _taken = new(
        StringComparer.Ordinal
    );

    /// <param name="folder">A copy of the folder <c>wp-content/uploads</c>; null if there is none.</param>
    public Uploads(WordPressExport export, string? folder)
    {
        All = [.. export.Items.Where(it => it.Upload is not null)];
        _byId = All.ToFrozenDictionary(it => it.Id);
        _byParent = All.ToLookup(it => it.ParentId);
        var addresses = All.Select(it => it.Upload!.Url).ToArray();
        var home = export.HomeUrl?.AbsoluteUri ?? export.Items.FirstOrDefault()?.Url ?? "";
        _hosts = [.. addresses.Append(home).Select(ComparableHostOf)];
        _files = [.. addresses.Select(OriginalMonthAndFileName)];

        // Before others, so that a file with the same name as an original is found by its own name.
        foreach (var item in All)
        {
            _byPath.TryAdd(ComparablePath(item.Upload!.Url), item);
        }

        // Telephones' photos are stored smaller, as foto-scaled.jpg, and their copies are named after the original.
        foreach (var item in All.Where(it => EditedSuffixPattern().IsMatch(it.Upload!.Url)))
        {
            _byPath.TryAdd(ComparablePath(EditedSuffixPattern().Replace(item.Upload!.Url, "")), item);
        }

        _folder = folder is null
            ? null
            : new[] { Path.Combine(folder, "wp-content", "uploads"), Path.Combine(folder, "uploads"), folder }.First(
                it => it == folder || Directory.Exists(it)
            );
    }

    public IReadOnlyList<WordPressItem> All { get; }

    public bool HasLocalFolder => _folder is not null;

    /// <summary>The imported uploads, each with its path on this site.</summary>
    public IEnumerable<(WordPressItem Upload, string Target)> ImportedWithPaths => _taken.Values;

    /// <summary>Remembers where an imported upload is.</summary>
    public void MarkImported(WordPressItem upload, string target) => _taken[upload.Upload!.Url] = (upload, target);

    /// <summary>The path of an imported upload on this site; null if it was not imported.</summary>
    public string? ImportedPathOf(WordPressItem upload) => _taken.GetValueOrDefault(upload.Upload!.Url).Target;

    public WordPressItem? Find(long id) => _byId.GetValueOrDefault(id);

    /// <summary>
    /// The uploads that a text shows as pictures, in their order, without repetitions. Also those that the export does
    /// not list.
    /// </summary>
    /// <param name="item">The post or page.</param>
    /// <param name="shown">The URLs of the pictures that are for readers, as opposed to emoji and trackers.</param>
    public IEnumerable<WordPressItem> PicturesShownIn(
        WordPressItem item,
        WordPressText text,
        IEnumerable<string> shown
    ) => ResolveByUrl(text, shown).Concat(PicturesInShortcodes(item, text)).DistinctBy(it => it.Upload!.Url);

    /// <summary>The uploads that the shortcodes of a text show.</summary>
    public IEnumerable<WordPressItem> PicturesInShortcodes(WordPressItem item, WordPressText text)
    {
        var attached = text.ShowsAllPictures ? _byParent[item.Id].Where(IsPicture) : [];
        return text
            .PictureIds.Select(Find)
            .OfType<WordPressItem>()
            .Concat(attached.ExceptBy(text.ExcludedPictureIds, it => it.Id));
    }

    /// <summary>The upload for each URL of a picture in a text.</summary>
    public IEnumerable<WordPressItem> ResolveByUrl(WordPressText text, IEnumerable<string> shown)
    {
        var ids = ImgTagPattern()
            .Matches(text.Html)
            .Select(it => (Source: SrcAttributePattern().Match(it.Value), Id: PictureIdPattern().Match(it.Value)))
            .Where(it => it is { Source.Success: true, Id.Success: true })
            .ToLookup(
                it => ComparablePath(WebUtility.HtmlDecode(it.Source.Groups[1].Value)),
                it => long.Parse(it.Id.Groups[1].ValueSpan, CultureInfo.InvariantCulture)
            );

        // The number alone proves nothing: it comes along when a picture is copied from another site.
        return shown.Select(address =>
            ids[ComparablePath(address)].Select(Find).FirstOrDefault(it => HasSameOriginalFile(it, address))
            ?? ResolveByUrl(address)
        );
    }

    /// <summary>The uploads of the site that a text links to.</summary>
    public IEnumerable<WordPressItem> UploadsLinkedInText(WordPressText text, Uri? baseUrl) =>
        (
            from link in LinkHrefPattern().Matches(text.Html)
            let address = Uri.TryCreate(baseUrl, WebUtility.HtmlDecode(link.Groups[1].Value), out var absolute)
            && absolute.IsAbsoluteUri
                ? absolute
                : null
            where
                address is not null
                && (
                    _byPath.ContainsKey(ComparablePath(address.AbsoluteUri))
                    || (IsOnSiteHost(address.AbsoluteUri) && UploadsFolderPattern().IsMatch(address.AbsolutePath))
                )
            select ResolveByUrl(address.AbsoluteUri)
        ).DistinctBy(it => it.Upload!.Url);

    /// <summary>True for pictures in formats that the site can show.</summary>
    public static bool IsPicture(WordPressItem upload) =>
        PictureFilePattern().IsMatch(ComparablePath(upload.Upload!.Url));

    /// <summary>The copy of an upload, never a file outside of the folder; null if it is missing.</summary>
    public string? FindLocalFile(WordPressUpload upload)
    {
        if (_folder is null)
        {
            return null;
        }

        var path = Uri.UnescapeDataString(
            Uri.TryCreate(upload.Url, UriKind.Absolute, out var address) ? address.AbsolutePath : upload.Url
        );
        var root = Path.GetFullPath(_folder);
        var within = UploadsFolderPattern().Match(path) is { Success: true } folder
            ? path[(folder.Index + folder.Length)..]
            : null;

        // macOS decomposes the letter å in the names of files.
        return new[] { upload.PathInUploadsFolder, within, MonthAndFilePattern().Match(path).Value }
            .Where(it => !string.IsNullOrEmpty(it))
            .SelectMany(it => new[] { it!, EditedSuffixPattern().Replace(it!, "") })
            .Distinct()
            .SelectMany(it => new[] { it.Normalize(NormalizationForm.FormC), it.Normalize(NormalizationForm.FormD) })
            .Select(it => Path.GetFullPath(Path.Combine(root, it.TrimStart('/'))))
            .FirstOrDefault(it =>
                it.StartsWith($"{root}{Path.DirectorySeparatorChar}", StringComparison.Ordinal) && File.Exists(it)
            );
    }

    /// <summary>Why an upload stays behind: not everybody could open it. Null without a sign of that.</summary>
    /// <param name="isInUpdate">True if its update has it already. Only a password or a status takes it away.</param>
    public string? RestrictionReason(WordPressItem upload, bool isInUpdate = false)
    {
        if (upload.HasPassword)
        {
            return "it has a password";
        }

        if (upload.Status is not (null or "" or "inherit" or "publish"))
        {
            return $"it was not public ({upload.Status})";
        }

        return isInUpdate ? null : FindSignOfRestriction(upload);
    }

    /// <summary>A guess, from the upload's fields, address and folder.</summary>
    private string? FindSignOfRestriction(WordPressItem upload)
    {
        if (upload.RestrictingField is { } field)
        {
            return $"not everybody may have seen it ({field})";
        }

        if (MayBelongToOtherSite(upload))
        {
            return "it may be a file of another website";
        }

        if (FindLocalFile(upload.Upload!) is { } file && IsRestrictedFolder(Path.GetDirectoryName(file)!))
        {
            return "not everybody could open the files in its folder";
        }

        return null;
    }

    /// <summary>
    /// True for the folder of a plugin for members or sales, or one that the web server of the site kept closed.
    /// </summary>
    private bool IsRestrictedFolder(string folder)
    {
        var root = Path.GetFullPath(_folder!);
        var rules = Path.Combine(folder, ".htaccess");
        return RestrictedFolderPattern().IsMatch(Path.GetRelativePath(root, folder))
            || (
                File.Exists(rules)
                && DenyAllRulePattern().IsMatch(FilesSectionPattern().Replace(File.ReadAllText(rules), ""))
            )
            || (folder.Length > root.Length && IsRestrictedFolder(Path.GetDirectoryName(folder)!));
    }

    /// <summary>
    /// The path of an upload for comparisons, without the host of a service that delivers its pictures.
    /// </summary>
    public static string ComparablePath(string address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var absolute)
            ? LegacyUrlRedirects.NormalisePath(
                JetpackHostPattern().IsMatch(absolute.IdnHost)
                    ? FirstPathSegmentPattern().Replace(absolute.AbsolutePath, "")
                    : absolute.AbsolutePath
            )
            : "";

    /// <summary>The paths of an upload, also that of the original of a photo that was stored smaller.</summary>
    public static IEnumerable<string> ComparablePaths(WordPressUpload upload) =>
        new[] { ComparablePath(upload.Url), ComparablePath(EditedSuffixPattern().Replace(upload.Url, "")) }.Distinct();

    /// <summary>
    /// The upload with a URL, or that it is a smaller copy of: <c>bilde-300x200.jpg</c>. One that the export does not
    /// list has the id 0.
    /// </summary>
    private WordPressItem ResolveByUrl(string address)
    {
        var path = ComparablePath(address);
        var listed = _byPath.GetValueOrDefault(path)
            ?? _byPath.GetValueOrDefault(SizeSuffixPattern().Replace(path, ""));
        return (IsOnSiteHost(address) ? listed : null)
            ?? new(
                0,
                "attachment",
                "inherit",
                "",
                address,
                "",
                0,
                PublishedAt: null,
                "",
                "",
                Terms: [],
                HasPassword: false,
                0,
                FeaturedPictureId: null,
                new WordPressUpload(address, PathInUploadsFolder: null, AltText: null),
                CustomFieldNames: []
            );
    }

    private bool IsOnSiteHost(string address) => _hosts.Contains(ComparableHostOf(address));

    /// <summary>The uploads folder can have another file of that name. Sites in a network share their host.</summary>
    private bool MayBelongToOtherSite(WordPressItem upload) =>
        upload is { Id: 0, Upload.Url: var address }
        && (!IsOnSiteHost(address) || _files.Contains(OriginalMonthAndFileName(address)));

    private static bool HasSameOriginalFile(WordPressItem? upload, string address) =>
        upload is not null && OriginalMonthAndFileName(upload.Upload!.Url) == OriginalMonthAndFileName(address);

    /// <summary>The month and name of the original, which stay when a site moves.</summary>
    private static string OriginalMonthAndFileName(string address)
    {
        var path = EditedSuffixPattern().Replace(SizeSuffixPattern().Replace(ComparablePath(address), ""), "");
        return MonthAndFilePattern().Match(path) is { Success: true } month ? month.Value : path;
    }

    private static string ComparableHostOf(string address)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var absolute))
        {
            return "";
        }

        var host = JetpackHostPattern().IsMatch(absolute.IdnHost)
            ? absolute.AbsolutePath.Split('/')[1]
            : absolute.IdnHost;
        return LegacyUrlRedirects
            .NormaliseHost(host)
            .Replace(".files.wordpress.com", ".wordpress.com", StringComparison.Ordinal);
    }

    /// <summary>Jetpack delivers pictures from i0.wp.com/{host}/{path}.</summary>
    [GeneratedRegex(@"^i[0-9]\.wp\.com$")]
    private static partial Regex JetpackHostPattern();

    [GeneratedRegex("^/[^/]+(?=/)")]
    private static partial Regex FirstPathSegmentPattern();

    [GeneratedRegex(@"<img\b[^>]*>", RegexOptions.IgnoreCase)]
    private static partial Regex ImgTagPattern();

    [GeneratedRegex("""\ssrc\s*=\s*["']?([^"'\s>]+)""", RegexOptions.IgnoreCase)]
    private static partial Regex SrcAttributePattern();

    [GeneratedRegex(@"\bwp-image-([0-9]{1,18})\b")]
    private static partial Regex PictureIdPattern();

    [GeneratedRegex("""<a\b[^>]*?\shref\s*=\s*["']?([^"'\s>]+)""", RegexOptions.IgnoreCase)]
    private static partial Regex LinkHrefPattern();

    [GeneratedRegex(@"\.(?:jpe?g|png|gif|webp)$")]
    private static partial Regex PictureFilePattern();

    /// <summary>
    /// The folders of uploads: of a site, of one in a network of sites, and of one in an old network.
    /// </summary>
    [GeneratedRegex(@"/(?:uploads/(?:sites/[0-9]+/)?|files/)")]
    private static partial Regex UploadsFolderPattern();

    [GeneratedRegex(
        "(?:^|/)(?:_pda|dlm_uploads|woocommerce_uploads|edd)(?:/|$)|privat|protect|restrict|members?[-_]?only",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex RestrictedFolderPattern();

    [GeneratedRegex(
        @"^\s*(?:deny\s+from\s+all|require\s+all\s+denied)",
        RegexOptions.IgnoreCase | RegexOptions.Multiline
    )]
    private static partial Regex DenyAllRulePattern();

    /// <summary>Rules for some files only, such as programs, which no site delivers.</summary>
    [GeneratedRegex(@"<(Files(?:Match)?)\b.*?</\1>", RegexOptions.IgnoreCase | RegexOptions.Singleline)]
    private static partial Regex FilesSectionPattern();

    /// <summary>WordPress.com has no such folder.</summary>
    [GeneratedRegex("[0-9]{4}/[0-9]{2}/[^/]+$")]
    private static partial Regex MonthAndFilePattern();

    [GeneratedRegex(@"-[0-9]{1,5}x[0-9]{1,5}(?=\.[a-z0-9]+$)")]
    private static partial Regex SizeSuffixPattern();

    [GeneratedRegex(@"-(?:scaled|rotated)(?=\.[A-Za-z0-9]+$)")]
    private static partial Regex EditedSuffixPattern();
}
