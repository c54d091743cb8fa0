namespace NetworkBackend.Silo.WordPress;

/// <summary>An item of a WordPress export: a post, a page, an uploaded file, or something of a plugin.</summary>
/// <param name="Id">Its id in WordPress, unique within the site; 0 if the file does not say it.</param>
/// <param name="Type"><c>post</c>, <c>page</c>, <c>attachment</c>, <c>wp_block</c>, or a type of a plugin.</param>
/// <param name="Status"><c>publish</c> for public items; null if the file does not say it.</param>
/// <param name="TitleHtml">HTML, as WordPress stores it.</param>
/// <param name="Slug">The last part of its URL.</param>
/// <param name="ParentId">
/// The id of the page above a page, or of the item that a file was uploaded for; 0 for none.
/// </param>
/// <param name="PublishedAt">The publication time; null if it is unknown.</param>
/// <param name="Content">The text, as WordPress stores it.</param>
/// <param name="Excerpt">A summary that somebody wrote; usually empty.</param>
/// <param name="Terms">Its categories, tags and other terms.</param>
/// <param name="HasPassword">True if readers needed a password.</param>
/// <param name="CommentCount">How many comments visitors could read.</param>
/// <param name="FeaturedPictureId">The id of the leading picture's attachment.</param>
/// <param name="Upload">The uploaded file, if it is one.</param>
/// <param name="CustomFieldNames">The names of custom fields with a text, which themes and plugins show.</param>
internal sealed record WordPressItem(
    long Id,
    string Type,
    string? Status,
    string TitleHtml,
    string Url,
    string Slug,
    long ParentId,
    DateTimeOffset? PublishedAt,
    string Content,
    string Excerpt,
    ImmutableArray<WordPressTerm> Terms,
    bool HasPassword,
    int CommentCount,
    long? FeaturedPictureId,
    WordPressUpload? Upload,
    ImmutableArray<string> CustomFieldNames
)
{
    /// <summary>The field with which a plugin hides it from some readers; null for none.</summary>
    public string? RestrictingField { get; init; }

    /// <summary>The id of the text that an entry of a menu leads to; null if it is none, or leads elsewhere.</summary>
    public long? MenuTargetId { get; init; }

    /// <summary>The slugs that it had before.</summary>
    public ImmutableArray<string> OldSlugs { get; init; } = [];

    /// <summary>The dates that it had before, such as 2023-05-17.</summary>
    public ImmutableArray<string> OldDates { get; init; } = [];

    /// <summary>True unless its status, a password or a custom field keeps it from some readers.</summary>
    public bool IsMarkedPublic => this is { Status: "publish", HasPassword: false, RestrictingField: null };

    public IEnumerable<WordPressTerm> Categories => Terms.Where(it => it.Taxonomy == "category");

    public IEnumerable<WordPressTerm> Tags => Terms.Where(it => it.Taxonomy == "post_tag");
}

/// <summary>A category, a tag, or a term of a plugin.</summary>
/// <param name="Taxonomy"><c>category</c>, <c>post_tag</c> or another taxonomy.</param>
/// <param name="Slug">The last part of its URL.</param>
/// <param name="NameHtml">HTML, as WordPress stores it.</param>
internal sealed record WordPressTerm(string Taxonomy, string Slug, string NameHtml);

/// <summary>An uploaded file.</summary>
/// <param name="PathInUploadsFolder">Its path within the uploads folder; null if the export does not say it.</param>
/// <param name="AltText">The alternative text of a picture.</param>
internal sealed record WordPressUpload(string Url, string? PathInUploadsFolder, string? AltText);
