using System.Globalization;
using System.Text.RegularExpressions;

namespace NetworkBackend.Silo.WordPress;

/// <summary>
/// The uploads that the shortcodes of a text certainly showed. An unknown plugin's numbers may be those of its own
/// albums, and an unknown setting may hide pictures.
/// </summary>
internal sealed partial class ShortcodePictures
{
    private const string Gallery = "gallery";

    private static readonly string[] numberKeys =
    [
        "ids",
        "include",
        "image",
        "images",
        "image_id",
        "gallery_ids",
        "attachment_id",
    ];

    // csharpier-ignore
    private static readonly string[] galleryKeys =
    [
        "ids", "include", "exclude", "columns", "size", "link", "order", "orderby", "type", "itemtag", "icontag",
        "captiontag",
    ];

    /// <summary>The shortcodes of page builders, with the value that has numbers of the media library.</summary>
    private static readonly Dictionary<string, string> builders = new(StringComparer.Ordinal)
    {
        ["vc_single_image"] = "image",
        ["vc_gallery"] = "images",
        ["vc_images_carousel"] = "images",
        ["vc_media_grid"] = "include",
        ["vc_masonry_media_grid"] = "include",
        ["et_pb_gallery"] = "gallery_ids",
        ["av_gallery"] = "ids",
        ["av_masonry_gallery"] = "ids",
    };

    /// <summary>The ids of the uploads that are named, in order.</summary>
    public List<long> PictureIds { get; } = [];

    /// <summary>True if a gallery shows the pictures uploaded for the text, except <see cref="ExcludedIds"/>.</summary>
    public bool ShowsAllPictures { get; private set; }

    public List<long> ExcludedIds { get; } = [];

    public static bool IsKnownShortcode(string name) => name == Gallery || builders.ContainsKey(name);

    public static bool RefersToUploads(string name, ILookup<string, string> values) =>
        name == Gallery || numberKeys.SelectMany(it => values[it]).Any(IdListPattern().IsMatch);

    /// <summary>False if it is not certain what the shortcode showed.</summary>
    public bool TryAddShortcode(string name, ILookup<string, string> values)
    {
        if (name == Gallery)
        {
            return TryAddGallery(values);
        }

        // WPBakery keeps the number when somebody chooses another source.
        var isOfLibrary = values["source"].All(it => it == "media_library");
        if (!isOfLibrary || !builders.TryGetValue(name, out var key) || ParseIds(values[key]) is not { } numbers)
        {
            return false;
        }

        PictureIds.AddRange(numbers);
        return true;
    }

    private bool TryAddGallery(ILookup<string, string> values)
    {
        var named = ParseIds(values.Contains("ids") ? values["ids"] : values["include"]);
        var excluded = ParseIds(values["exclude"]);
        if (named is null || excluded is null)
        {
            return false;
        }

        if (named.Length > 0)
        {
            PictureIds.AddRange(named.Except(excluded));
            return true;
        }

        if (values.Any(it => !galleryKeys.Contains(it.Key)))
        {
            return false;
        }

        ShowsAllPictures = true;
        ExcludedIds.AddRange(excluded);
        return true;
    }

    /// <summary>Empty without a value; null unless there is one list of numbers.</summary>
    private static long[]? ParseIds(IEnumerable<string> values) =>
        values.ToArray() switch
        {
            [] => [],
            [var list] when IdListPattern().IsMatch(list) =>
            [
                .. list.TrimEnd(',', ' ').Split(',').Select(it => long.Parse(it, CultureInfo.InvariantCulture)),
            ],
            _ => null,
        };

    [GeneratedRegex("^ *[0-9]{1,18}(?: *, *[0-9]{1,18})*[ ,]*$")]
    private static partial Regex IdListPattern();
}
