using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Changes;
using NetworkBackend.Feeds;
using NetworkBackend.Files;
using NetworkBackend.Ids;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;
using NetworkBackend.Versions;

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
}

/// <summary>A static page of the site: about, contact, privacy, accessibility or a custom one.</summary>
/// <param name="Id">Its id, which is also its path on the site.</param>
/// <param name="Version">Increases with every change.</param>
/// <param name="Texts">Its text in each language.</param>
/// <param name="Changed">When it was last edited.</param>
/// <param name="Centre">The centre that it belongs to; null for a page of the whole network.</param>
[GenerateSerializer, Immutable, Alias("page-view")]
public sealed partial record PageView(
    PageId Id, long Version, ImmutableArray<UpdateText> Texts, DateTimeOffset Changed, OrganisationId? Centre = null)
{
    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } = new("page", "/v1/pages/{id}", "page.removed", "page.written");

    /// <summary>Its files, which everybody can read as long as they are here.</summary>
    [Id(0)]
    public ImmutableArray<AttachedFile> Files { get; init; } = [];
}

/// <summary>What a page says and shows from now on.</summary>
/// <param name="Texts">Its text in each language.</param>
/// <param name="Files">Its files, in their order; null if they stay. The caller edits for the centre that has a new one.</param>
/// <param name="ErasesEarlier">
/// True to erase all earlier texts and files, because they may contain personal data. Otherwise the page's editors can read the texts, and take them back.
/// </param>
[GenerateSerializer, Immutable, Alias("page-change")]
public sealed partial record PageChange(ImmutableArray<UpdateText> Texts, ImmutableArray<FileId>? Files = null, bool ErasesEarlier = false);

/// <summary>A static page in a list.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Texts">Title and summary in each language.</param>
[GenerateSerializer, Immutable, Alias("page-summary")]
public sealed partial record PageSummary(PageId Id, ImmutableArray<EntryText> Texts);

/// <summary>A static page of the site. Keyed by <see cref="PageId"/>.</summary>
[Alias("page"), GrainKey<PageId>('g')]
public interface IPageGrain : IGrainWithStringKey
{
    /// <summary>
    /// Writes the page. For editors of the centres that coordinate the national network, and of the centre that it belongs to. Idempotent. Its files stay, and
    /// all earlier texts and files are erased.
    /// </summary>
    [Alias("write")] Task<Outcome<PageView>> Write(Command command, ImmutableArray<UpdateText> texts, CancellationToken cancellation);

    /// <summary>The same with files, and with a choice of what happens to earlier ones.</summary>
    [Alias("revise")] Task<Outcome<PageView>> Revise(Command command, PageChange change, CancellationToken cancellation);

    /// <summary>Writes a page of a centre's earlier website; null for one of the whole network. For operators.</summary>
    [Alias("bring")] Task<Outcome<PageView>> Bring(Command command, OrganisationId? centre, ImmutableArray<UpdateText> texts, CancellationToken cancellation);

    /// <summary>Returns the versions of the page before a number, newest first. For those who may write it.</summary>
    [Alias("versions")] Task<Outcome<ImmutableArray<TextVersion>>> Versions(Caller by, long before, int limit, CancellationToken cancellation);

    /// <summary>Deletes the page with its texts and files, also the earlier ones.</summary>
    [Alias("remove")] Task<Outcome<PageId>> Remove(Command command, CancellationToken cancellation);

    /// <summary>Returns the page, or <c>page.not_found</c>.</summary>
    [Alias("get")] Task<Outcome<PageView>> Get(CancellationToken cancellation);
}

/// <summary>Lists static pages. Stateless; any key works.</summary>
[Alias("page-queries"), GrainKey('q', "pages")]
public interface IPageQueries : IGrainWithStringKey
{
    /// <summary>Returns pages by id, after a cursor.</summary>
    [Alias("list")] Task<ImmutableArray<PageView>> List(string? after, int limit, CancellationToken cancellation);

    /// <summary>Returns the pages of a centre; with null those of the whole network.</summary>
    [Alias("of-centre")] Task<ImmutableArray<PageSummary>> OfCentre(OrganisationId? centre, int limit, CancellationToken cancellation);

    /// <summary>Returns where the content of an earlier website's URL is now; null if unknown.</summary>
    /// <param name="address">Its path, or a query such as <c>?p=12</c>; <c>?</c> for its front page.</param>
    /// <param name="host">Its host. Several earlier sites can have had the same path.</param>
    /// <param name="isOnlyOfHost">False to find also what only another host had at this path.</param>
    /// <param name="cancellation">Cancels the call.</param>
    [Alias("moved-to")] Task<string?> MovedTo(string address, string host, bool isOnlyOfHost, CancellationToken cancellation);
}
