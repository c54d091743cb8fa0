using System.Net;
using System.Text.Encodings.Web;
using System.Text.Unicode;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Layout;

/// <summary>Renders Razor components as static HTML, without scripts or interactivity. Thread-safe.</summary>
/// <remarks>
/// <para>An update's page is rendered from the read model, so that a crawler does not activate a grain for every
/// update.</para>
/// <para>The public site is for a person who is looking for a recovery centre to visit today. It must work on an old
/// phone, never send anybody to a closed centre, and give a telephone number even while the database is down.</para>
/// <para>The site must show news as soon as it is published, and must work with screen readers. The centres have nobody
/// who could run a separate web application. The server therefore renders complete HTML pages itself, and keeps them in
/// the same cache as feeds. The language is part of the URL, so a page never depends on a cookie or a header.</para>
/// <para>Any change to public data empties the whole cache, and each page is rendered again at its next request. With
/// thousands of changes a minute, the cache would hardly help.</para>
/// <para>Rejected alternative: A site generator or a separate front end. It is a second system to run, and news appears
/// minutes later.</para>
/// <para>Rejected alternative: Interactive Blazor. It needs sticky sessions and JavaScript.</para>
/// <para>Rejected alternative: A cookie for the language. Proxies could not cache pages.</para>
/// </remarks>
internal sealed class PageRenderer(ILoggerFactory logs) : IDisposable, ISingleton
{
    /// <summary>
    /// The encoder keeps all Unicode letters; by default, the framework would encode å as a character reference.
    /// </summary>
    private readonly ServiceProvider _services = new ServiceCollection()
        .AddSingleton(HtmlEncoder.Create(UnicodeRanges.All))
        .AddSingleton(logs)
        .BuildServiceProvider();

    /// <summary>Renders a page of the public site.</summary>
    public async Task<SitePage> RenderSitePage<TPage>(SiteContext at, object? model = null)
        where TPage : IComponent => new(await RenderHtml<TPage>(at, model));

    /// <summary>Renders a page of the desk; with status 422 if it shows an error message.</summary>
    public async Task<DeskResponse> RenderDeskPage<TPage>(DeskContext at, object? model = null)
        where TPage : DeskComponent =>
        new()
        {
            PageContent = await RenderHtml<TPage>(at, model),
            StatusCode = at.ErrorMessage is null ? StatusCodes.Status200OK : StatusCodes.Status422UnprocessableEntity,
        };

    private async Task<string> RenderHtml<TPage>(object at, object? model)
        where TPage : IComponent
    {
        Dictionary<string, object?> parameters = new() { [nameof(PageOf<object>.At)] = at };
        if (model is not null)
        {
            parameters[nameof(PageOf<object>.Model)] = model;
        }

        await using HtmlRenderer renderer = new(_services, logs);
        return await renderer.Dispatcher.InvokeAsync(async () =>
            (await renderer.RenderComponentAsync<TPage>(ParameterView.FromDictionary(parameters))).ToHtmlString()
        );
    }

    public void Dispose() => _services.Dispose();
}

/// <summary>The base class of the site's pages with a model.</summary>
/// <typeparam name="TModel">The type of the model.</typeparam>
public abstract class PageOf<TModel> : ComponentBase
{
    /// <summary>The rendering context.</summary>
    [Parameter, EditorRequired]
    public required SiteContext At { get; set; }

    [Parameter, EditorRequired]
    public required TModel Model { get; set; }

    protected SiteWords Words => At.Words;

    protected SiteLinks Links => At.Links;

    /// <summary>Renders sanitised HTML without encoding it.</summary>
    protected static MarkupString RawHtml(string safe) => new(safe);

    /// <summary>Renders a list of links, e.g. "Sagatun, KBT og VÅRRES".</summary>
    protected MarkupString JoinLinks(IEnumerable<(string Address, string Name)> links) =>
        RawHtml(
            Words.JoinWithAnd([
                .. links.Select(it =>
                    $"<a href=\"{WebUtility.HtmlEncode(it.Address)}\">{WebUtility.HtmlEncode(it.Name)}</a>"
                ),
            ])
        );
}
