using NetworkBackend.Pages;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.SitePages;

/// <summary>The versions of a static page, in the language of the interface.</summary>
internal sealed class StaticPageVersions(IGrainFactory grains) : IVersionedTextKind
{
    public const string Name = "side";

    public string PathSegment => Name;

    public async Task<VersionedText?> Find(DeskRequest request, CancellationToken cancellation)
    {
        if (
            !PageId.TryFrom(request.RouteValues["id"], out var id)
            || grains.Page(id) is not { } page
            || !(await page.ListVersions(request.By, long.MaxValue, 1, cancellation)).Succeeded
            || (await page.Get(cancellation)).Value is not { Texts.IsEmpty: false } view
        )
        {
            return null;
        }

        UpdateText Shown(IEnumerable<UpdateText> texts) =>
            texts.OrderBy(text => text.Language != request.Context.Words.Language).First();
        return new(Shown(view.Texts).Title, request.Context.Links.SitePage(id), view.Version)
        {
            IsPublic = true,
            ListVersionsBefore = async (before, limit) =>
                (await page.ListVersions(request.By, before, limit, cancellation))
                    .OrEmpty()
                    .Select(one => new VersionInList(one.Number, one.By, one.Texts.IsEmpty)),
            ReadVersion = async number =>
            {
                var versions = await page.ListVersions(request.By, number + 1, 1, cancellation);
                if (versions.FirstOrNull()?.Texts is not { IsEmpty: false } texts)
                {
                    return null;
                }

                var earlier = Shown(texts);
                return new(
                    [
                        Field.SingleLine(request.Context.Words.Title, "tittel", earlier.Title),
                        Field.TextArea(request.Context.Words.Text, "tekst", earlier.Body),
                    ],
                    async (command, expected) =>
                    {
                        var translations = view.Texts.Where(text => text.Language != earlier.Language);
                        var conditional = command with { Expected = expected };
                        var revised = await page.Revise(
                            conditional,
                            new PageChange([earlier, .. translations]),
                            cancellation
                        );
                        return revised.Refusal;
                    }
                );
            },
        };
    }
}
