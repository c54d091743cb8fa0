using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Pages;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Imports the pages of a site, one after the other.</summary>
internal sealed class PageImporter(
    IGrainFactory grains,
    IEventStore store,
    ImportHistory history,
    SiteRedirects redirects,
    ImportedSite site,
    SkippedItems skipped
)
{
    private const string Stream = "page/g:";

    /// <summary>The number of pages that were not here before.</summary>
    public int AddedCount { get; private set; }

    /// <summary>The number of pages that an earlier import had brought.</summary>
    public int AlreadyImportedCount { get; private set; }

    /// <summary>Returns where the content of a page is now; null if it could not be taken, or is erased.</summary>
    public async Task<string?> ImportAndReturnPath(ImportedText text, CancellationToken cancellation)
    {
        if (text.CleanedText.MarkdownWithAltTexts(text.Title) is not { Length: > 0 } body)
        {
            var instead = site.OwningCentre switch
            {
                null => "/nyheter",
                { } centre when text.RenderedText.UnsupportedShortcodesAndBlocks.IsEmpty => $"/nyheter?senter={centre}",
                { } centre => $"/sentre/{centre}",
            };
            skipped.Add(text, $"it has no text of its own; its URL leads to {instead}");
            return instead;
        }

        ImmutableArray<UpdateText> texts = [new(text.Language, text.Title, body)];
        if (await FindImportedId(text.Item, cancellation) is not { } id)
        {
            return await Add(text, texts, cancellation);
        }

        AlreadyImportedCount++;
        if ((await grains.Page(id).GetIncludingHidden(Caller.System, cancellation)).Value is not { } page)
        {
            await redirects.RedirectItem(text.Item, id.Path, isLinkErased: true, cancellation);
            return null;
        }

        if (!page.IsHidden)
        {
            await UpdateFromWordPress(page, text, texts, cancellation);
        }

        return page.Slug.Path;
    }

    /// <summary>
    /// Removes a page that is no longer public. True if this import has done so. A page that somebody has changed here
    /// is only hidden, because a removal erases it, and the export does not have their text.
    /// </summary>
    public async Task<bool> Withdraw(WordPressItem page, CancellationToken cancellation)
    {
        if (await FindImportedId(page, cancellation) is not { } id || PageId.Fixed.Contains(id))
        {
            return false;
        }

        if ((await grains.Page(id).Get(cancellation)).Value is not { } stored)
        {
            return false;
        }

        if (!await history.IsUnchangedSinceImport("page", id.Value, cancellation))
        {
            var step = string.Create(CultureInfo.InvariantCulture, $"hide-page-{stored.Version}");
            return (await grains.Page(id).Hide(site.CommandFor(step, page), cancellation)).Succeeded;
        }

        var command = site.CommandFor("remove-page", page) with { Expected = stored.Version };
        return (await grains.Page(id).Remove(command, cancellation)).Succeeded;
    }

    /// <summary>Returns where an earlier import published a page; null if it is not there.</summary>
    public async Task<string?> FindPublishedPath(WordPressItem page, CancellationToken cancellation) =>
        await FindImportedId(page, cancellation) is { } id
            ? (await grains.Page(id).Get(cancellation)).Value?.Slug.Path
            : null;

    private async Task<string?> Add(ImportedText text, ImmutableArray<UpdateText> texts, CancellationToken cancellation)
    {
        var path = site.PathToDerivePageIdFrom(text.Item);
        var slugs = PageSlugs.CandidatesBestFirst(text.Item, path, site.OwningCentre, site.UniqueHashOf(text.Item));
        var command = site.CommandFor("page", text.Item) with { Expected = 0 };
        Refusal? refusal = null;
        foreach (var slug in slugs)
        {
            var page = grains.Page(await grains.PageQueries.GetId(slug, cancellation));
            if ((await page.Get(cancellation)).Succeeded)
            {
                continue;
            }

            var outcome = await page.Import(command, site.OwningCentre, new(texts, Slug: slug), cancellation);
            if (outcome.Succeeded)
            {
                AddedCount++;
                return slug.Path;
            }

            refusal = outcome.Refusal;
        }

        skipped.Add(text, refusal?.Detail ?? "pages with all its possible names exist");
        return null;
    }

    /// <summary>The page that an earlier import made of an item; null if there was none.</summary>
    private async Task<PageId?> FindImportedId(WordPressItem item, CancellationToken cancellation)
    {
        foreach (var isOld in site.BasePath.Length > 0 ? new[] { false, true } : [false])
        {
            var stream = (await store.FindCommand(site.CommandFor("page", item, isOld).Id, cancellation))?.Stream;
            if (
                stream?.StartsWith(Stream, StringComparison.Ordinal) == true
                && PageId.TryFrom(stream[Stream.Length..], out var id)
                && (!isOld || await redirects.WasRedirectedTo(item, id.Path, cancellation))
            )
            {
                return id;
            }
        }

        return null;
    }

    /// <summary>
    /// Brings along what was changed in WordPress, and names the centre, which release 0.3.0 did not know.
    /// </summary>
    private async Task UpdateFromWordPress(
        PageView page,
        ImportedText text,
        ImmutableArray<UpdateText> texts,
        CancellationToken cancellation
    )
    {
        var id = page.Id;
        var isOurs = await history.IsUnchangedSinceImport("page", id.Value, cancellation);
        if (PageId.Fixed.Contains(id))
        {
            if (isOurs)
            {
                skipped.Add(
                    text,
                    $"an earlier import made it the page {id.Path} of the whole network; write that page anew if this is wrong"
                );
            }

            return;
        }

        var wantedTexts = isOurs ? texts : page.Texts;
        if (!wantedTexts.SequenceEqual(page.Texts) || (page.Centre is null && site.OwningCentre is not null))
        {
            var command = site.CommandFor(
                string.Create(CultureInfo.InvariantCulture, $"page-{page.Version}"),
                text.Item
            ) with
            {
                Expected = page.Version,
            };
            skipped.SucceededOrRecordRefusal(
                await grains.Page(id).Import(command, page.Centre ?? site.OwningCentre, new(wantedTexts), cancellation),
                text
            );
        }
    }
}
