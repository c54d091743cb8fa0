using System.Globalization;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Materials;

/// <summary>The model of the list of materials.</summary>
/// <param name="Items">The materials, newest first, with their pictures.</param>
/// <param name="NextPageUrl">The URL of the next page, if there is one.</param>
public sealed record ShownMaterials(
    PageQuery ChosenFilters,
    ImmutableArray<(UpdateSummary Update, ShownPicture? Picture)> Items,
    string? NextPageUrl
);

/// <summary>Renders the list of reports, booklets, guides and films, however old they are.</summary>
internal sealed class MaterialPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const int PageSize = 20;

    public ImmutableArray<string> RootSegments => ["ressurser"];

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) => path is ["ressurser"] ? RenderMaterialList(at, query, cancellation) : null;

    public IAsyncEnumerable<SitemapEntry> SitemapEntries(SiteContext at, CancellationToken cancellation) =>
        new[] { new SitemapEntry(at.Links.Materials) }.ToAsyncEnumerable();

    private async Task<Outcome<SitePage>> RenderMaterialList(
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    )
    {
        UpdateFilter filter = new(
            Owner: null,
            query.Centre,
            query.Network,
            query.Topic,
            Tag: null,
            UpdateState.Published,
            From: null,
            To: null
        )
        {
            IsMaterial = true,
            Material = query.Kind,
            ForWhom = query.ForWhom,
            Language = query.Language,
            Selection = new() { Members = query.Member is { } member ? [member] : [] },
        };
        UpdateCursor? before = query.BeforeUpdate is { } place ? new(place.Dated, place.Id) : null;
        var summaries = await grains.UpdateQueries.List(Caller.Public, filter, before, PageSize + 1, cancellation);
        var page = summaries[..Math.Min(PageSize, summaries.Length)];
        var pictureIds = page.Select(it => it.Update.Content.Picture).OfType<PictureId>();
        var pictures = await grains.PictureQueries.ListByIds([.. pictureIds], cancellation);
        var picturesById = pictures.ToDictionary(it => it.Id);
        string? older = null;
        if (summaries.Length > PageSize)
        {
            var last = page[^1].Update;
            var languageQuery = query.Language is { } language ? $"lang={language}&" : "";
            var cursor = string.Create(CultureInfo.InvariantCulture, $"{last.Published!.Value.UtcTicks}_{last.Id}");
            older = $"{at.Links.Materials}?{query.WithoutPosition}{languageQuery}for={cursor}";
        }

        var materials = page.Select(material =>
            (material, material.Update.Content.Picture is { } picture ? picturesById.GetValueOrDefault(picture) : null)
        );
        return await renderer.RenderSitePage<MaterialsPage>(at, new ShownMaterials(query, [.. materials], older));
    }
}
