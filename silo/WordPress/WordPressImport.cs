using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Members;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Silo.WordPress;

/// <summary>The WordPress site to import.</summary>
/// <param name="ExportPath">Its export file, or a folder with all parts of it.</param>
/// <param name="UploadsFolder">A copy of its folder <c>wp-content/uploads</c>; null to import no pictures.</param>
/// <param name="OwningCentreId">
/// The centre that owns the pages, and the posts whose categories name no centre; null for the site of the network.
/// </param>
/// <param name="ServerUrl">The public URL of this server; null if it is unknown.</param>
public sealed record WordPressImportSource(
    string ExportPath,
    string? UploadsFolder,
    string? OwningCentreId,
    Uri? ServerUrl = null
);

/// <summary>The result of an import.</summary>
/// <param name="ImportedPostCount">The number of posts that were imported now.</param>
/// <param name="ImportedPageCount">The number of pages that were imported now.</param>
/// <param name="ImportedPictureCount">The number of pictures that were imported now.</param>
/// <param name="AlreadyImportedCount">The number of items that had been imported before.</param>
/// <param name="SkippedItemLines">What could not be imported, each thing with the reason.</param>
/// <param name="ImportedDocumentCount">The number of documents that were imported now.</param>
/// <param name="WronglyPublicTextCount">
/// How many texts and files an earlier import published that may not be public there; the first lines of
/// <paramref name="SkippedItemLines"/>.
/// </param>
public sealed record WordPressReport(
    int ImportedPostCount,
    int ImportedPageCount,
    int ImportedPictureCount,
    int AlreadyImportedCount,
    ImmutableArray<string> SkippedItemLines,
    int ImportedDocumentCount = 0,
    int WronglyPublicTextCount = 0
)
{
    /// <summary>
    /// How many pictures an earlier import should not have taken. Their lines come before all others.
    /// </summary>
    public int WrongPictureCount { get; init; }
}

/// <summary>
/// Imports posts, pages and pictures of a WordPress site, and redirects its URLs to them. Ids are derived from those in
/// WordPress, so another import completes an interrupted one without duplicates. It also brings along what was changed
/// in WordPress since, except in texts that somebody has changed here.
/// </summary>
/// <remarks>
/// <para>A repeated import adds missing pictures to posts that were imported earlier. A post that the server has also
/// received from a feed or from a program that mirrors the website through the API is not duplicated.</para>
/// </remarks>
internal sealed class WordPressImport(
    IGrainFactory grains,
    IEventStore store,
    ImportHistory history,
    PictureImporter pictures,
    DocumentImporter documents,
    TimeProvider clock
)
{
    private const int AtOnce = 4;
    private const int MaxCentres = 1000;

    private readonly SkippedItems _skipped = new();

    /// <param name="source">The site to import.</param>
    /// <param name="progress">Called with the number of finished items, and of all items.</param>
    /// <param name="cancellation">Interrupts the import; another one continues it.</param>
    /// <exception cref="SiloRefusedException">The file cannot be read, or the owner is not a centre.</exception>
    public async Task<WordPressReport> Run(
        WordPressImportSource source,
        Action<long, long> progress,
        CancellationToken cancellation
    )
    {
        var site = await ReadSite(source, cancellation);
        Uploads uploads = new(site.Export, source.UploadsFolder);
        ReusedBlocks blocks = new(site.Export);
        SiteRedirects redirects = new(grains, store, clock, site);
        PageImporter pages = new(grains, store, history, redirects, site, _skipped);
        WrongPictures wrongPictures = new(grains, site, uploads);
        PostImporter posts = new(
            grains,
            history,
            pictures,
            documents,
            redirects,
            site,
            uploads,
            wrongPictures,
            _skipped
        );
        var rest = site
            .Export.Items.Where(it =>
                it.Upload is null && it.Type != ReusedBlocks.Type && !SkippedItems.IsSiteSetting(it)
            )
            .ToArray();
        List<WordPressItem> ofPages = [];
        var done = 0;

        // Pages first and in order: which of two gets a name must not depend on chance.
        foreach (var page in rest.Where(it => it.Type == "page").OrderBy(it => it.Url.Length).ThenBy(it => it.Id))
        {
            await Take(page, cancellation);
            progress(++done, rest.Length);
        }

        ParallelOptions options = new() { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellation };
        await Parallel.ForEachAsync(rest.Where(it => it.Type != "page"), options, async (item, token) =>
        {
            await Take(item, token);
            progress(Interlocked.Increment(ref done), rest.Length);
        });
        foreach (
            var document in ofPages
                .DistinctBy(it => it.Upload!.Url)
                .Where(it => site.OwningCentre is not null && uploads.ImportedPathOf(it) is null)
        )
        {
            await Take(document, cancellation);
        }

        foreach (var upload in uploads.All.Where(it => uploads.ImportedPathOf(it) is null))
        {
            _skipped.AddSkippedUpload(upload);
        }

        await wrongPictures.AddToImportReport(_skipped, cancellation);
        blocks.ReportUnused(_skipped);
        SiteMenus.ReportSkipped(site.Export, _skipped);
        await redirects.ReportDeletedInWordPress(history, _skipped, cancellation);
        await redirects.RedirectUploads(uploads, cancellation);
        await redirects.RedirectListsAndFrontPage(source.ServerUrl, cancellation);
        return new(
            posts.AddedCount,
            pages.AddedCount,
            pictures.AddedCount,
            posts.AlreadyImportedCount + pages.AlreadyImportedCount,
            _skipped.ReportLines(uploads),
            documents.AddedCount,
            _skipped.WronglyPublicTextCount
        )
        {
            WrongPictureCount = _skipped.WrongPictureCount,
        };

        async Task Skip(ImportedText text, string reason, CancellationToken token)
        {
            var item = text.Item;

            // A plugin's marker can be misread, so the report asks about a text that has only that.
            var isWithdrawn = item.Type switch
            {
                _ when item is { HasPassword: false, Status: null or "publish" } => false,
                "page" => await pages.Withdraw(item, token),
                "post" => await posts.Withdraw(text, token),
                _ => false,
            };
            var copy = item.Type switch
            {
                "page" => await pages.FindPublishedPath(item, token),
                "post" => await posts.FindPublishedPath(text, token),
                _ => null,
            };
            if (copy is null)
            {
                _skipped.AddByNumber(item, isWithdrawn ? $"{reason}, so it is now withdrawn here" : reason);
            }
            else
            {
                _skipped.AddWronglyPublicText(item.Type, item.Id, reason, copy);
            }
        }

        async Task Take(WordPressItem item, CancellationToken token)
        {
            var text = ImportedText.Of(item, site, blocks);
            if (SkipReason(text, site) is { } reason)
            {
                await Skip(text, reason, token);
            }
            else if (
                await (
                    item.Type == "page"
                        ? pages.ImportAndReturnPath(text, token)
                        : posts.ImportAndReturnPath(text, token)
                ) is
                { } there
            )
            {
                await redirects.RedirectItem(item, there, await history.IsLinkErased(there, token), token);
                _skipped.AddUnsupportedParts(text, uploads);
                if (item.Type == "page")
                {
                    ofPages.AddRange(_skipped.SkipUploadsAndReturnDocuments(text, uploads));
                }
            }
        }
    }

    private async Task<ImportedSite> ReadSite(WordPressImportSource source, CancellationToken cancellation)
    {
        var centres = await grains.CentreQueries.List(
            kind: null,
            region: null,
            closed: false,
            after: null,
            MaxCentres,
            cancellation
        );
        if (source.OwningCentreId is not null && centres.All(it => it.Id.Value != source.OwningCentreId))
        {
            throw new SiloRefusedException(
                $"There is no centre '{source.OwningCentreId}'. Choose one of these with --import-owner: {string.Join(", ", centres.Select(it => it.Id))}."
            );
        }

        var export = WordPressExport.Read(source.ExportPath);
        foreach (var item in export.Items.Where(it => it.Id == 0))
        {
            const string Reason = "it has no id in the file";
            if (item.IsMarkedPublic)
            {
                _skipped.Add(item, ImportedSite.ToPlainText(item.TitleHtml), Reason);
            }
            else
            {
                _skipped.AddByNumber(item, Reason);
            }
        }

        return new(
            export with
            {
                Items = export.Items.RemoveAll(it => it.Id == 0),
            },
            source.OwningCentreId is { } owner ? new OrganisationId(owner) : null,
            centres
        );
    }

    /// <summary>Why an item stays behind; null for public posts and pages.</summary>
    private static string? SkipReason(ImportedText text, ImportedSite site) =>
        text.Item switch
        {
            { Upload: not null } => text.RenderedText.RestrictionReason,
            { HasPassword: true } => "it has a password",
            { Status: null } => "the file does not say whether it was public",
            { Status: not "publish" } => $"it was not public ({text.Item.Status})",
            { Type: not ("post" or "page") } => "it is neither a post nor a page",
            _ when FindPluginMarker(text, site) is { } restriction => restriction,
            _ when site.RestrictionPlugin is { } plugin =>
                $"{plugin} decided who saw it, and the export does not say who",
            _ => null,
        };

    /// <summary>Why a plugin may have kept this very item from some readers; null without a sign of that.</summary>
    private static string? FindPluginMarker(ImportedText text, ImportedSite site) =>
        text.Item switch
        {
            { RestrictingField: { } field } => $"not everybody may have seen it ({field})",
            _ when text.Item.Terms.FirstOrDefault(term => site.Export.RestrictedTermSlugs.Contains(term.Slug))
                    is { } term => $"not everybody may have seen what is in '{term.NameHtml}'",
            _ => text.RenderedText.RestrictionReason ?? AccessRestrictions.FindRestrictionInText(text.Item.Excerpt),
        };
}

/// <summary>A post or page with its text as it will be here.</summary>
/// <param name="Language">The language of title and text.</param>
/// <param name="RenderedText">The text as visitors saw it.</param>
/// <param name="CleanedText">The text as it is stored here.</param>
/// <param name="BaseUrl">The URL for relative links.</param>
internal sealed record ImportedText(
    WordPressItem Item,
    string Title,
    string Language,
    WordPressText RenderedText,
    CleanText CleanedText,
    Uri? BaseUrl
)
{
    public static ImportedText Of(WordPressItem item, ImportedSite site, ReusedBlocks blocks)
    {
        var baseUrl = Uri.TryCreate(item.Url, UriKind.Absolute, out var link) ? link : site.Export.HomeUrl;
        var text = WordPressText.Render(item.Content, blocks.ReadAndMarkUsed);
        var clean = ToCleanText(item, text.Html, baseUrl);
        var title = ImportedSite.TitleOf(item, clean.Plain);
        return new(item, title, site.LanguageOf(item, $"{title}\n{clean.Plain}"), text, clean, baseUrl);
    }

    /// <summary>The text as Markdown, without the captions that now stand below their pictures.</summary>
    public string MarkdownWithoutCaptions(IReadOnlyCollection<HtmlFigure> figures) =>
        ToCleanText(Item, HtmlFigures.WithoutCaptions(RenderedText.Html, BaseUrl, figures), BaseUrl).Markdown;

    private static CleanText ToCleanText(WordPressItem item, string html, Uri? baseUrl)
    {
        var clean = CleanText.FromHtml(html, baseUrl, null);
        var summary = CleanText.FromHtml(item.Excerpt, baseUrl, null);

        // Lists showed the summary instead of the beginning of the text, and do so here if it is that.
        return summary.IsEmpty || clean.ContainsText(summary)
            ? clean
            : CleanText.FromHtml($"<p>{item.Excerpt}</p>\n{html}", baseUrl, null);
    }
}
