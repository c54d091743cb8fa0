using System.Collections.Concurrent;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Pages;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Redirects the URLs of an imported site. Thread-safe.</summary>
/// <remarks>
/// <para>The proxy has to pass on the <c>Host</c> header, because two imported sites can use the same path, and the
/// server then needs the domain to choose the right redirect.</para>
/// </remarks>
internal sealed class SiteRedirects(IGrainFactory grains, IEventStore store, TimeProvider clock, ImportedSite site)
{
    /// <summary>Queries with which WordPress accepts the id of any text or file.</summary>
    private static readonly string[] ids = ["p", "page_id", "attachment_id"];

    private readonly ConcurrentDictionary<long, string> _targets = [];
    private readonly ConcurrentDictionary<long, bool> _withErasedLink = [];
    private readonly EarlierPaths _earlier = new(site.Export);

    /// <summary>Redirects all URLs of a post or page.</summary>
    /// <param name="item">The post or page.</param>
    /// <param name="there">Its path here.</param>
    /// <param name="isLinkErased">
    /// True to store only the URLs with its number. The others may have an erased name.
    /// </param>
    /// <param name="cancellation">Stops waiting.</param>
    public Task RedirectItem(WordPressItem item, string there, bool isLinkErased, CancellationToken cancellation)
    {
        if (isLinkErased)
        {
            _withErasedLink[item.Id] = true;
            return SaveRedirects(RedirectsTo(there, NumberedAddressesOf(item)), cancellation);
        }

        if (item.Id > 0)
        {
            _targets[item.Id] = there;
        }

        return SaveRedirects(
            OldAddressesOf(item).Concat(_earlier.FormerPathsOf(item)).Select(it => (site.Host, it, there)),
            cancellation
        );
    }

    /// <summary>
    /// Redirects uploads, and the page that WordPress has for each. A picture that was not imported leads to the text
    /// that it was uploaded for; another file does not, because a link in that text would seem to do nothing.
    /// </summary>
    public async Task RedirectUploads(Uploads uploads, CancellationToken cancellation)
    {
        foreach (var upload in uploads.All.Concat(uploads.ImportedWithPaths.Select(it => it.Upload)).Distinct())
        {
            var file = uploads.ImportedPathOf(upload);
            var there = _targets.GetValueOrDefault(upload.Id) ?? _targets.GetValueOrDefault(upload.ParentId);

            // The page of an upload is below that of its post.
            var pages = _withErasedLink.ContainsKey(upload.ParentId)
                ? NumberedAddressesOf(upload)
                : OldAddressesOf(upload);
            await SaveRedirects(
                [
                    .. RedirectsTo(there ?? file, pages),
                    .. RedirectsTo(
                        file ?? (Uploads.IsPicture(upload) ? there : null),
                        Uploads.ComparablePaths(upload.Upload!)
                    ),
                ],
                cancellation
            );
        }
    }

    /// <summary>
    /// Redirects lists, and the front page of a centre's site, unless the whole network has that host now.
    /// </summary>
    public Task RedirectListsAndFrontPage(Uri? here, CancellationToken cancellation)
    {
        var isOfNetwork =
            site.OwningCentre is null
            || LegacyUrlRedirects.NormaliseHost(here?.IdnHost ?? "") == LegacyUrlRedirects.NormaliseHost(site.Host);
        (string, string, string)[] front = isOfNetwork
            ? []
            :
            [
                (
                    site.Host,
                    site.BasePath.Length > 0 ? site.BasePath : LegacyUrlRedirects.Front,
                    $"/sentre/{site.OwningCentre}"
                ),
            ];
        var lists = ListRedirects.ListOldAndNewPaths(site).ToArray();
        return SaveRedirects(
            front
                .Concat(lists.Select(it => (site.Host, it.From, it.To)))
                .Concat(lists.Select(it => ("", it.From, it.ToOfAny))),
            cancellation
        );
    }

    /// <summary>True if an earlier import redirected the URL or the number of an item to a path.</summary>
    public async Task<bool> WasRedirectedTo(WordPressItem item, string there, CancellationToken cancellation)
    {
        if (!Uri.TryCreate(item.Url, UriKind.Absolute, out var link))
        {
            return false;
        }

        // An erasure deletes the URL, and WordPress changes it in the trash.
        foreach (var address in NumberedAddressesOf(item).Take(1).Prepend(link.AbsolutePath))
        {
            var path = LegacyUrlRedirects.NormalisePath(address);
            if (
                await grains.PageQueries.GetRedirectTarget(path, link.IdnHost, isOnlyOfHost: false, cancellation)
                == there
            )
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Reports texts that an earlier import published, and that somebody has deleted in WordPress since.
    /// </summary>
    public async Task ReportDeletedInWordPress(
        ImportHistory history,
        SkippedItems skipped,
        CancellationToken cancellation
    )
    {
        var there = site.Export.Items.Select(it => it.Id).ToHashSet();
        var types = site.Export.Items.Select(it => it.Type).ToHashSet(); // an export can have posts only
        var before = await history.ListRedirectedItems(site.Host, site.BasePath, cancellation);
        foreach (var text in before.GroupBy(it => it.There).Where(it => !it.Any(old => there.Contains(old.Id))))
        {
            var (type, isPublic) = text.Key.Split('/') switch
            {
                ["", "nyheter", var id] when UpdateId.TryFrom(id, out var update) => (
                    "post",
                    (await grains.Update(update).Get(Caller.Public, cancellation)).Value
                        is { Content.Texts.IsEmpty: false }
                ),
                ["", "sider", var name] when PageId.TryFrom(name, out var slug) => (
                    "page",
                    await IsPagePublic(slug, cancellation)
                ),
                _ => ("", false),
            };
            if (isPublic && types.Contains(type))
            {
                skipped.AddWronglyPublicText(
                    type,
                    text.Min(it => it.Id),
                    "it is not in the export, perhaps because it was deleted",
                    text.Key
                );
            }
        }
    }

    private async Task<bool> IsPagePublic(PageId slug, CancellationToken cancellation)
    {
        var id = await grains.PageQueries.GetId(slug, cancellation);
        return (await grains.Page(id).Get(cancellation)).Value is { Texts.IsEmpty: false };
    }

    private IEnumerable<(string, string, string)> RedirectsTo(string? there, IEnumerable<string> addresses) =>
        there is null ? [] : addresses.Select(it => (site.Host, it, there));

    private IEnumerable<string> OldAddressesOf(WordPressItem item) =>
        NumberedAddressesOf(item)
            .Prepend(Uri.TryCreate(item.Url, UriKind.Absolute, out var link) ? link.AbsolutePath : "");

    private IEnumerable<string> NumberedAddressesOf(WordPressItem item) =>
        ids.Where(_ => item.Id > 0)
            .Select(it => string.Create(CultureInfo.InvariantCulture, $"{site.BasePath}?{it}={item.Id}"));

    private async Task SaveRedirects(
        IEnumerable<(string Host, string From, string To)> addresses,
        CancellationToken cancellation
    )
    {
        Statement[] rows =
        [
            .. addresses
                .Select(it => it with { From = LegacyUrlRedirects.NormalisePath(it.From) })
                .Where(it => it.From.Length > 0)
                .Select(it => LegacyUrlRedirects.SaveRedirectStatement(it.Host, it.From, it.To)),
        ];
        if (rows.Length > 0)
        {
            await store.Write([.. rows], clock.GetUtcNow(), cancellation);
        }
    }
}
