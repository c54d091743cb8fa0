using NetworkBackend.Versions;

namespace NetworkBackend.Pages;

/// <summary>A static page of the site. Keyed by <see cref="PageId"/>.</summary>
[Alias("page"), GrainKey<PageId>('g')]
public interface IPageGrain : IGrainWithStringKey
{
    /// <summary>
    /// Writes the page with its files, and erases earlier ones if asked to. For editors of the centres that coordinate
    /// the national network, and of the centre that it belongs to. A hidden page becomes public again. Idempotent.
    /// </summary>
    [Alias("revise")]
    Task<Outcome<PageView>> Revise(Command command, PageChange change, CancellationToken cancellation);

    /// <summary>
    /// Creates the page, or returns <c>page.id_taken</c>. Any centre's editors can create one for it, with an id that
    /// begins with <see cref="PageId.PrefixOf"/>.
    /// </summary>
    [Alias("create")]
    Task<Outcome<PageView>> Create(Command command, NewPage page, CancellationToken cancellation);

    /// <summary>
    /// Writes a page of a centre's earlier website; null for one of the whole network. For operators.
    /// </summary>
    [Alias("bring")]
    Task<Outcome<PageView>> Import(
        Command command,
        OrganisationId? centre,
        PageChange change,
        CancellationToken cancellation
    );

    /// <summary>Returns the versions of the page before a number, newest first. For those who may write it.</summary>
    [Alias("versions")]
    Task<Outcome<ImmutableArray<TextVersion>>> ListVersions(
        Caller by,
        long before,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Takes the page from the public, and keeps it for those who may write it.</summary>
    [Alias("hide")]
    Task<Outcome<PageId>> Hide(Command command, CancellationToken cancellation);

    /// <summary>Deletes the page with its texts and files, also the earlier ones.</summary>
    [Alias("remove")]
    Task<Outcome<PageId>> Remove(Command command, CancellationToken cancellation);

    /// <summary>Returns the page if it is public, or <c>page.not_found</c>.</summary>
    [Alias("get")]
    Task<Outcome<PageView>> Get(CancellationToken cancellation);

    /// <summary>The same, but those who may write the page also get it while it is hidden.</summary>
    [Alias("get-including-hidden")]
    Task<Outcome<PageView>> GetIncludingHidden(Caller by, CancellationToken cancellation);
}
