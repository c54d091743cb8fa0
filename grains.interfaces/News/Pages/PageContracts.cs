using NetworkBackend.Changes;
using NetworkBackend.Feeds;
using NetworkBackend.Files;
using NetworkBackend.Ids;
using NetworkBackend.Updates;

namespace NetworkBackend.Pages;

/// <summary>The id of a static page, e.g. <c>kontakt</c>.</summary>
[GenerateSerializer, Immutable, Alias("page-id"), SlugFormat("om")]
public readonly partial record struct PageId(string Value)
{
    /// <summary>The pages of the whole network that always exist, each with its own path.</summary>
    public static ImmutableArray<PageId> Fixed { get; } =
    [new("om"), new("kontakt"), new("personvern"), new("tilgjengelighet"), new("lettlest"), new("davvisamegiella")];

    /// <summary>The page's path on the site.</summary>
    public string Path => Fixed.Contains(this) ? $"/{Value}" : $"/sider/{Value}";

    /// <summary>
    /// How the ids of a centre's pages begin. A very long id is cut, to leave room for the page's name.
    /// </summary>
    public static string PrefixOf(OrganisationId centre)
    {
        const int MaxLength = 50;
        var beginning = centre.Value[..Math.Min(centre.Value.Length, MaxLength)];
        return $"{beginning.TrimEnd('-')}-";
    }
}

/// <summary>A static page of the site: about, contact, privacy, accessibility or a custom one.</summary>
/// <param name="Id">Its id, which is also its path on the site.</param>
/// <param name="Version">Increases with every change.</param>
/// <param name="Texts">Its text in each language.</param>
/// <param name="Changed">When it was last edited.</param>
/// <param name="Centre">The centre that it belongs to; null for a page of the whole network.</param>
[GenerateSerializer, Immutable, Alias("page-view")]
public sealed partial record PageView(
    PageId Id,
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
[GenerateSerializer, Immutable, Alias("page-change")]
public sealed partial record PageChange(
    ImmutableArray<UpdateText> Texts,
    ImmutableArray<FileId>? Files = null,
    bool ErasesEarlier = false
);

/// <summary>A page that does not exist yet.</summary>
/// <param name="Centre">The centre that it belongs to; null for the whole network.</param>
/// <param name="Content">Its texts and files.</param>
[GenerateSerializer, Immutable, Alias("new-page")]
public sealed partial record NewPage(OrganisationId? Centre, PageChange Content);

/// <summary>A static page in a list.</summary>
/// <param name="Texts">Title and summary in each language.</param>
[GenerateSerializer, Immutable, Alias("page-summary")]
public sealed partial record PageSummary(PageId Id, ImmutableArray<EntryText> Texts);
