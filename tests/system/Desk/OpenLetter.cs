using Microsoft.Playwright;
using NetworkBackend.Tests.Site;
using static NetworkBackend.Tests.Desk.RespondingOnPhones;

namespace NetworkBackend.Tests.Desk;

/// <summary>A letter on its lead's phone. Suggestion n replaces the first word of paragraph n in section 1.</summary>
/// <param name="Path">The joint text's path in the API.</param>
internal sealed record OpenLetter(Phone Lead, Client Colleague, Client Party, string Path) : IAsyncDisposable
{
    private const string Paragraph = "Vi ber om et sted å gå, del 0.\n\n";

    /// <summary>Leaves out what differs between any two loads, and the marks of focus and open menus.</summary>
    private const string Describe = """
        () => {
          const copy = document.querySelector('main').cloneNode(true);
          copy.querySelectorAll('section, p').forEach((it) => it.removeAttribute('tabindex'));
          copy.querySelectorAll('.tools').forEach((it) => it.removeAttribute('open'));
          const sorted = (it) => [...it.attributes].map(({ name, value }) => `${name}=${value}`).sort();
          const ownText = (it) => [...it.childNodes].map((node) => node.nodeValue ?? '|').join('');
          const lines = [...copy.querySelectorAll('*')].map((it) => [it.tagName, sorted(it), ownText(it), it.value]);
          return [document.title, ...lines].join('\n').replaceAll(copy.querySelector('[name=nr]').value, 'nr');
        }
        """;

    public IPage Page => Lead.Page;

    public static async Task<OpenLetter> WithSuggestions(SiteInABrowser site, int count)
    {
        var lead = await site.CreateCentre();
        var party = await site.CreateCentre();
        var colleague = await site.CreatePersonFor(lead, "leader");
        var created = await colleague.Post("/v1/consultations", ExampleItems.Consultation(lead)).IsStatus(201);
        var id = created.Text("id");
        var path = $"/v1/consultations/{id}/response";
        var text = string.Concat(Enumerable.Range(1, count).Select(it => Paragraph.Replace("0", $"{it}")));
        var sections = new[] { new { title = "Krav", text }, new { title = "Grunner", text = "Mange **er** alene." } };
        string[] centres = [party];
        await colleague
            .Post(
                path,
                new
                {
                    lead,
                    centres,
                    leadFinishes = true,
                    sections,
                }
            )
            .IsStatus(201);
        var author = await site.CreatePersonFor(party, "leader");
        foreach (var from in Enumerable.Range(0, count).Select(it => it * Paragraph.Length))
        {
            var suggestion = new
            {
                basedOn = 1,
                from,
                to = from + "Vi".Length,
                replacement = "Sentrene",
            };
            await author.Post($"{path}/sections/1/amendments", suggestion).IsStatus(201);
        }

        var phone = await Phone.SignIn(site.Browser, site, lead);
        await phone.Page.GotoAsync($"{phone.Home}/svar/{id}");
        await phone.Page.EvaluateAsync("window.isFirstLoad = true");
        return new(phone, colleague, author, path);
    }

    public ILocator Card(int number) => Page.Locator($"#forslag-{number}");

    public Task Accept(int number) => Lead.Tap(Card(number).Locator("[value=godta]"));

    public ILocator CommentField(int number) => Card(number).Locator("[name=kommentar]");

    public async Task TypeComment(int number, string text)
    {
        await Card(number).Locator(".links > details:not(.reword) > summary").ClickAsync();
        await CommentField(number).FillAsync(text);
    }

    public async Task Announces(string result)
    {
        await Assertions.Expect(Page.Locator("#announcement[role=status]")).ToContainTextAsync(result);
        await Assertions.Expect(Page.Locator("#videre")).ToContainTextAsync(result);
    }

    public static async Task HasFocusInView(ILocator element)
    {
        await Assertions.Expect(element).ToBeFocusedAsync();
        await Assertions.Expect(element).ToBeInViewportAsync();
    }

    public async Task EqualsAFreshLoad()
    {
        Assert.True(await Page.EvaluateAsync<bool>("'isFirstLoad' in window"), "The page was loaded again.");
        var fresh = await Page.Context.NewPageAsync();
        await fresh.GotoAsync(Page.Url);
        var expected = await fresh.EvaluateAsync<string>(Describe);
        await fresh.CloseAsync();
        Assert.Equal(expected, await Page.EvaluateAsync<string>(Describe));
    }

    public ValueTask DisposeAsync() => Page.Context.DisposeAsync();
}
