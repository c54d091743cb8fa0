using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;
using NetworkBackend.Tests.Agendas;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Site;

/// <summary>Houses in several towns, and the pages that show their doors.</summary>
internal static class DoorPages
{
    /// <summary>A centre with a telephone, whose checked hours are 9 to 15 on weekdays.</summary>
    public static CentreWithHours HouseIn(string town, string id) =>
        new(
            new(id),
            Planned.Centre.Profile with
            {
                Name = id,
                Place = town,
                Region = null,
                Contact = new CentreContact("62 00 00 01") { Address = $"Storgata 1, {town}" },
            },
            Planned.Centre.Hours! with
            {
                Checked = Planned.Monday,
            }
        );

    public static async Task<IElement> Render<TPage>(object model, DateTimeOffset now)
        where TPage : IComponent
    {
        using PageRenderer renderer = new(NullLoggerFactory.Instance);
        var page = await renderer.RenderSitePage<TPage>(new(SiteWords.Bokmal, "", "/", now), model);
        return new HtmlParser().ParseDocument(page.Content!).QuerySelector("main")!;
    }

    public static IElement? RowOf(this IElement page, string centre) =>
        page.QuerySelector($".doors h3 a[href='/sentre/{centre}']")?.Closest("li");

    /// <summary>The paragraphs of an element, with ordinary spaces.</summary>
    public static string[] Paragraphs(this IElement element) =>
        [.. element.QuerySelectorAll("p").Select(it => it.TextContent.Replace('\u00a0', ' '))];
}
