using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Outcomes;
using NetworkBackend.Pages;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Imports the pages of a site, one after the other.</summary>
internal sealed class ImportedPages(
    IGrainFactory grains,
    IEventStore store,
    WrittenHere written,
    SiteRedirects redirects,
    ImportedSite site,
    LeftBehind left
)
{
    private const string Stream = "page/g:";

    /// <summary>The number of pages that were not here before.</summary>
    public int Added { get; private set; }

    /// <summary>The number of pages that an earlier import had brought.</summary>
    public int Known { get; private set; }

    /// <summary>Returns where the content of a page is now; null if it could not be taken.</summary>
    public async Task<string?> Take(ImportedText text, CancellationToken cancellation)
    {
        if (text.Clean.WithPictureDescriptions(text.Title) is not { Length: > 0 } body)
        {
            var instead = site.Owner switch
            {
                null => "/nyheter",
                { } centre when text.Text.Missing.IsEmpty => $"/nyheter?senter={centre}",
                { } centre => $"/sentre/{centre}",
            };
            left.Add(text, $"it has no text of its own; its URL leads to {instead}");
            return instead;
        }

        ImmutableArray<UpdateText> texts = [new(text.Language, text.Title, body)];
        if (await IdOf(text.Item, cancellation) is not { } id)
        {
            return await Add(text, texts, cancellation);
        }

        Known++;
        await Renew(id, text, texts, cancellation);
        return id.Path;
    }

    /// <summary>Returns where an earlier import published a page; null if it is not there.</summary>
    public async Task<string?> Find(WordPressItem page, CancellationToken cancellation) =>
        await IdOf(page, cancellation) is { } id && (await grains.Page(id).Get(cancellation)).Succeeded
            ? id.Path
            : null;

    private async Task<string?> Add(ImportedText text, ImmutableArray<UpdateText> texts, CancellationToken cancellation)
    {
        Refusal? refusal = null;
        foreach (var id in PageIds.For(text.Item, site.NamingPathOf(text.Item), site.Owner, site.DigestOf(text.Item)))
        {
            if ((await grains.Page(id).Get(cancellation)).Succeeded)
            {
                continue;
            }

            var outcome = await grains
                .Page(id)
                .Bring(site.CommandFor("page", text.Item) with { Expected = 0 }, site.Owner, texts, cancellation);
            if (outcome.Succeeded)
            {
                Added++;
                return id.Path;
            }

            refusal = outcome.Refusal;
        }

        left.Add(text, refusal?.Detail ?? "pages with all its possible names exist");
        return null;
    }

    /// <summary>The page that an earlier import made of an item; null if there was none.</summary>
    private async Task<PageId?> IdOf(WordPressItem item, CancellationToken cancellation)
    {
        foreach (var isOld in site.Folder.Length > 0 ? new[] { false, true } : [false])
        {
            var stream = (await store.FindCommand(site.CommandFor("page", item, isOld).Id, cancellation))?.Stream;
            if (
                stream?.StartsWith(Stream, StringComparison.Ordinal) == true
                && PageId.TryFrom(stream[Stream.Length..], out var id)
                && (!isOld || await redirects.LedTo(item, id.Path, cancellation))
            )
            {
                return id;
            }
        }

        return null;
    }

    /// <summary>
    /// Brings along what was changed in WordPress, and names the centre, which release 0.3.0 did not know. A page that was deleted here stays so.
    /// </summary>
    private async Task Renew(
        PageId id,
        ImportedText text,
        ImmutableArray<UpdateText> texts,
        CancellationToken cancellation
    )
    {
        if ((await grains.Page(id).Get(cancellation)).Value is not { } page)
        {
            return;
        }

        var isOurs = await written.IsAsImported("page", id.Value, cancellation);
        if (PageId.Fixed.Contains(id))
        {
            if (isOurs)
            {
                left.Add(
                    text,
                    $"an earlier import made it the page {id.Path} of the whole network; write that page anew if this is wrong"
                );
            }

            return;
        }

        var wanted = isOurs ? texts : page.Texts;
        if (!wanted.SequenceEqual(page.Texts) || (page.Centre is null && site.Owner is not null))
        {
            var command = site.CommandFor(
                string.Create(CultureInfo.InvariantCulture, $"page-{page.Version}"),
                text.Item
            ) with
            {
                Expected = page.Version,
            };
            left.Check(await grains.Page(id).Bring(command, page.Centre ?? site.Owner, wanted, cancellation), text);
        }
    }
}
