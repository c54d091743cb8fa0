using NetworkBackend.Changes;
using NetworkBackend.Feeds;
using NetworkBackend.Files;
using NetworkBackend.Ids;
using NetworkBackend.Updates;

namespace NetworkBackend.Pages;

/// <summary>The id of a static page, or its slug: the last part of its address, e.g. <c>kontakt</c>.</summary>
[GenerateSerializer, Immutable, Alias("page-id"), SlugFormat("om")]
public readonly partial record struct PageId(string Value)
{
    /// <summary>The pages of the whole network that always exist, each with its own path.</summary>
    public static ImmutableArray<PageId> Fixed { get; } =
    [new("om"), new("kontakt"), new("personvern"), new("tilgjengelighet"), new("lettlest"), new("davvisamegiella")];

    /// <summary>The page's path on the site. That of an id leads to that of the slug.</summary>
    public string Path => Fixed.Contains(this) ? $"/{Value}" : $"/sider/{Value}";

    /// <summary>
    /// How the id of a page that a centre creates begins. A very long id is cut, to leave room for the rest.
    /// </summary>
    public static string PrefixOf(OrganisationId centre)
    {
        const int MaxLength = 50;
        var beginning = centre.Value[..Math.Min(centre.Value.Length, MaxLength)];
        return $"{beginning.TrimEnd('-')}-";
    }
}

/// <summary>A static page of the site: about, contact, privacy, accessibility or a custom one.</summary>
/// <param name="Id">Its id, which stays in logs after the page is erased.</param>
/// <param name="Slug">The last part of its address. Some pages have their id there.</param>
/// <param name="Version">Increases with every change.</param>
/// <param name="Texts">Its text in each language.</param>
/// <param name="Changed">When it was last edited.</param>
/// <param name="Centre">The centre that it belongs to; null for a page of the whole network.</param>
[GenerateSerializer, Immutable, Alias("page-view")]
public sealed partial record PageView(
    PageId Id,
    PageId Slug,
    long Version,
    ImmutableArray<UpdateText> Texts,
    DateTimeOffset Changed,
    OrganisationId? Centre = null
)
{
    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } = new("page", "/v1/pages/{id}", "page.removed", "page.written");

    /// <summary>Its files, which everybody can read as long as a public page has them.</summary>
    [Id(0)]
    public ImmutableArray<AttachedFile> Files { get; init; } = [];

    /// <summary>True if only its editors can read it.</summary>
    [Id(1)]
    public bool IsHidden { get; init; }
}

/// <summary>What a page says and shows from now on.</summary>
/// <param name="Texts">Its text in each language.</param>
/// <param name="Files">
/// Its files, in their order; null if they stay. The caller edits for the centre that has a new one.
/// </param>
/// <param name="ErasesEarlier">
/// True to erase all earlier texts and files, because they may contain personal data. Otherwise the page's editors can
/// read the texts, and take them back.
/// </param>
/// <param name="Slug">
/// What <see cref="IPageQueries.GetId"/> was given to find the page. A new page gets it as its address.
/// </param>
[GenerateSerializer, Immutable, Alias("page-change")]
public sealed partial record PageChange(
    ImmutableArray<UpdateText> Texts,
    ImmutableArray<FileId>? Files = null,
    bool ErasesEarlier = false,
    PageId? Slug = null
);

/// <summary>A page that does not exist yet.</summary>
/// <param name="Centre">The centre that it belongs to; null for the whole network.</param>
/// <param name="Content">Its texts and files.</param>
[GenerateSerializer, Immutable, Alias("new-page")]
public sealed partial record NewPage(OrganisationId? Centre, PageChange Content);

/// <summary>A static page in a list.</summary>
/// <param name="Texts">Title and summary in each language.</param>
[GenerateSerializer, Immutable, Alias("page-summary")]
public sealed partial record PageSummary(PageId Id, PageId Slug, ImmutableArray<EntryText> Texts);
