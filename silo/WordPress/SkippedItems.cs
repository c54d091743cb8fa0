using System.Collections.Concurrent;
using System.Globalization;
using NetworkBackend.Files;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Collects what an import does not take, each thing with the reason. Thread-safe.</summary>
/// <remarks>No erasure reaches the report, so it has only the numbers of items that may not be public.</remarks>
internal sealed class SkippedItems
{
    private static readonly string[] order = ["post", "page"];

    // csharpier-ignore
    /// <summary>Types of items with which WordPress stores its own settings.</summary>
    private static readonly string[] settings =
    [
        "nav_menu_item", "revision", "custom_css", "customize_changeset", "oembed_cache", "user_request", "wp_global_styles", "wp_navigation", "wp_template",
        "wp_template_part", "wp_font_family", "wp_font_face",
    ];

    private readonly ConcurrentBag<(int Place, string Type, long Id, string Line)> _all = [];
    private readonly ConcurrentDictionary<long, bool> _listedByNumber = [];
    private readonly ConcurrentDictionary<
        string,
        (WordPressItem Upload, string? Why, ImmutableSortedSet<string> Users)
    > _uploads = new(StringComparer.Ordinal);

    /// <summary>
    /// One line for each thing: first what is public here and not there, then posts, pages, and the rest.
    /// </summary>
    /// <param name="uploads">The files, of which some were imported in the end.</param>
    public ImmutableArray<string> ReportLines(Uploads uploads)
    {
        var uploadLines =
            from file in _uploads.Values
            let isPicture = Uploads.IsPicture(file.Upload)
            where uploads.ImportedPathOf(file.Upload) is null || (isPicture && !file.Users.IsEmpty)
            let users = file.Users.IsEmpty ? "no imported text uses it" : $"used by {string.Join(", ", file.Users)}"
            let why = file.Why ?? SkipReason(file.Upload, uploads.HasLocalFolder, !file.Users.IsEmpty)
            let name = NameOf(file.Upload, isUsed: !file.Users.IsEmpty, uploads)
            select SortableLine(
                isPicture ? "picture" : "file",
                file.Upload.Id,
                $"{name.Address}: {(why is null ? "" : $"{why}; ")}{users}{name.Caption}"
            );
        return
        [
            .. _all.Concat(uploadLines)
                .OrderBy(it => it.Place)
                .ThenBy(it => it.Type, StringComparer.Ordinal)
                .ThenBy(it => it.Id)
                .ThenBy(it => it.Line, StringComparer.Ordinal)
                .Select(it => it.Line),
        ];
    }

    public static bool IsSiteSetting(WordPressItem item) => settings.Contains(item.Type);

    /// <summary>How many texts and files are public here, and perhaps not there.</summary>
    public int WronglyPublicTextCount => _all.Count(it => it.Place == -1);

    /// <summary>How many pictures an earlier import should not have taken.</summary>
    public int WrongPictureCount => _all.Count(it => it.Place == -2);

    /// <summary>These come before everything else.</summary>
    public void AddWrongPicture(ImportedText post, string finding) =>
        _all.Add(
            SortableLine(post.Item.Type, post.Item.Id, $"{DescribeItem(post.Item, post.Title)}: {finding}") with
            {
                Place = -2,
            }
        );

    public void Add(WordPressItem item, string title, string why) =>
        _all.Add(SortableLine(item.Type, item.Id, $"{DescribeItem(item, title)}: {why}"));

    /// <summary>Adds an item without its title, which can name somebody who was never or is no longer public.</summary>
    public void AddByNumber(WordPressItem item, string why)
    {
        _listedByNumber[item.Id] = true;
        _all.Add(SortableLine(item.Type, item.Id, $"{DescribeItem(item.Type, item.Id, title: null)}: {why}"));
    }

    /// <summary>Adds something that WordPress stores in several items.</summary>
    public void Add(string type, string name, string why) => _all.Add(SortableLine(type, 0, $"{type} '{name}': {why}"));

    /// <summary>
    /// Asks about a text that an earlier import published, and that may not be public there. These are listed first.
    /// </summary>
    /// <param name="there">Its path on this server, which ends with its id or slug.</param>
    public void AddWronglyPublicText(string type, long id, string why, string there)
    {
        var name = there.Split('/')[^1];
        var remedy =
            type == "page"
                ? $"choose 'Remove page' at the desk, or send DELETE /v1/pages/{name}"
                : $"choose 'Withdraw update' at the desk, or send POST /v1/updates/{name}/withdraw with a reason and If-Match: *";
        var finding = $"{DescribeItem(type, id, title: null)}: {why}, but an earlier import published it at {there}";
        _all.Add(SortableLine(type, id, $"{finding}. Should it stay public? If not, {remedy}") with { Place = -1 });
    }

    /// <summary>Asks about a file that an earlier import published, and that may not be public there.</summary>
    public void AddWronglyPublicFile(ImportedText text, UpdateId update, FileId file, string why)
    {
        var item = text.Item;
        var finding = $"{DescribeItem(item, text.Title)}: /nyheter/{update} still has the file {file}, but {why}";
        var line = $"{finding}. Should it stay public? If not, remove it from the update at the desk";
        _all.Add(SortableLine(item.Type, item.Id, line) with { Place = -1 });
    }

    public void Add(ImportedText text, string why) => Add(text.Item, text.Title, why);

    /// <summary>Adds a text that was refused. True if it was not.</summary>
    public bool SucceededOrRecordRefusal<T>(Outcome<T> outcome, ImportedText text)
    {
        if (!outcome.Succeeded)
        {
            Add(text, outcome.Refusal.Detail);
        }

        return outcome.Succeeded;
    }

    /// <summary>Adds what an imported text had and the site cannot show.</summary>
    public void AddUnsupportedParts(ImportedText text, Uploads uploads)
    {
        var lacksLead = text.Item.FeaturedPictureId is { } lead && uploads.Find(lead) is null;
        var missing = string.Join(", ", text.RenderedText.PictureIds.Where(it => uploads.Find(it) is null));
        foreach (
            var (isThere, why) in new[]
            {
                (text.Item.CommentCount > 0, $"its comments are not taken ({text.Item.CommentCount})"),
                (
                    !text.RenderedText.UnsupportedShortcodesAndBlocks.IsEmpty,
                    $"what WordPress and plugins showed in it is not taken: {string.Join(", ", text.RenderedText.UnsupportedShortcodesAndBlocks)}"
                ),
                (
                    !text.Item.CustomFieldNames.IsEmpty,
                    $"its custom fields are not taken: {string.Join(", ", text.Item.CustomFieldNames)}"
                ),
                (lacksLead, $"its leading picture (attachment {text.Item.FeaturedPictureId}) is not in the export"),
                (missing.Length > 0, $"these attachments of its galleries are not in the export: {missing}"),
                (text.CleanedText.IsTruncated, "its text is too long, and the end is not taken"),
            }
        )
        {
            if (isThere)
            {
                Add(text, why);
            }
        }
    }

    /// <summary>
    /// Adds all uploads that a page shows or links to, because pages have none, and returns the documents among them.
    /// Those may be taken later.
    /// </summary>
    public IEnumerable<WordPressItem> SkipUploadsAndReturnDocuments(ImportedText page, Uploads uploads)
    {
        WordPressItem[] files =
        [
            .. uploads.UploadsLinkedInText(page.RenderedText, page.BaseUrl).Where(it => !Uploads.IsPicture(it)),
        ];
        foreach (var upload in files.Concat(PostPicture.AllShownInPost(page, uploads).Select(it => it.Upload)))
        {
            AddSkippedUpload(upload, page.Item, page.Title);
        }

        return files.Where(DocumentImporter.IsDocument);
    }

    /// <summary>Adds a file that stays behind.</summary>
    /// <param name="upload">The file.</param>
    /// <param name="user">A text that shows it or links to it; null if there is none.</param>
    /// <param name="title">The title of that text.</param>
    /// <param name="why">Why it could not be taken; null for the usual reason.</param>
    public void AddSkippedUpload(
        WordPressItem upload,
        WordPressItem? user = null,
        string title = "",
        string? why = null
    ) =>
        _uploads.AddOrUpdate(
            upload.Upload!.Url,
            _ => (upload, why, user is null ? [] : [DescribeItem(user, title)]),
            (_, known) =>
                known with
                {
                    Why = known.Why ?? why,
                    Users = user is null ? known.Users : known.Users.Add(DescribeItem(user, title)),
                }
        );

    /// <summary>A file's name and caption say as much as the title of the item that it was uploaded for.</summary>
    private (string Address, string Caption) NameOf(WordPressItem upload, bool isUsed, Uploads uploads)
    {
        var belongsToUnnamed = upload.ParentId != 0 && _listedByNumber.ContainsKey(upload.ParentId);
        if (!isUsed && (belongsToUnnamed || uploads.RestrictionReason(upload) is not null))
        {
            return (upload.Id.ToString(CultureInfo.InvariantCulture), Caption: "");
        }

        var caption = ImportedSite.ToPlainText(upload.Excerpt);
        return (upload.Upload!.Url, caption.Length > 0 ? $"; its caption: {caption}" : "");
    }

    private static string? SkipReason(WordPressItem upload, bool hasFiles, bool isUsed)
    {
        var isPicture = Uploads.IsPicture(upload);
        if (!isPicture && !DocumentImporter.IsDocument(upload))
        {
            return "files of this type are not taken";
        }

        if (!hasFiles)
        {
            return "there is no uploads folder; import again with --import-uploads";
        }

        if (!isUsed)
        {
            return null;
        }

        return isPicture
            ? "pages have no pictures here"
            : "pages have no files; name the centre of the site with --import-owner";
    }

    private static string DescribeItem(WordPressItem item, string title) => DescribeItem(item.Type, item.Id, title);

    private static string DescribeItem(string type, long id, string? title) =>
        title is null
            ? string.Create(CultureInfo.InvariantCulture, $"{type} {id}")
            : string.Create(CultureInfo.InvariantCulture, $"{type} {id} '{title}'");

    private static (int Place, string Type, long Id, string Line) SortableLine(string type, long id, string text) =>
        (
            Array.IndexOf(order, type) is >= 0 and var place ? place : order.Length,
            type,
            id,
            text.StartsWith(type, StringComparison.Ordinal) ? text : $"{type} {text}"
        );
}
