using Microsoft.Playwright;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>
/// The sole leader of a new installation has no passkey, and gets no help after her first link. A field counts as one
/// tap.
/// </summary>
[Trait("Size", "long")]
public sealed class ChangingDevices(AgeingSessions server) : IClassFixture<AgeingSessions>
{
    private const string Home = "/desk/fyret";

    private readonly Inbox _inbox = new(server, "kari@fyret.example");

    [BrowserFact]
    public async Task a_sole_leader_moves_from_phone_to_computer_and_later_signs_in_from_email_links()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = SiteInABrowser.Chromium, Args = ["--no-sandbox"] }
        );
        var phone = await NewDevice(browser, width: 390);
        var computer = await NewDevice(browser, width: 1280);
        await server
            .Operator.Put("/v1/centres/fyret", new { kind = "local", name = "Fyret" }, ("If-None-Match", "*"))
            .IsStatus(201);

        await SetAddress(phone);
        await ContinueDraft(phone, computer);
        var course = await CourseWithParticipant();
        server.Clock.Now += TimeSpan.FromDays(2);
        await computer.Open($"{Home}/aktiviteter/{course}");
        await computer.Press("Avlys");
        await computer.Fill("grunn", "Snø");
        await computer.Press("Avlys aktiviteten");

        phone.Taps = 0;
        await phone.Open(await LinkTo("/folk"));
        await phone.ShowsNo("Per Prøvesen");
        await phone.Press("Send meg en lenke");
        await phone.Open(await LinkTo("/logg-inn"));
        await phone.SignIn();

        Assert.Matches("(?s)Per Prøvesen.*40 40 40 40", await phone.Text());
        Assert.Equal(4, phone.Taps);
        await phone.Open($"{Home}/meg");
        await phone.Open($"{Home}/kolleger");
        await phone.Open("/logg-inn");

        server.Clock.Now += TimeSpan.FromDays(3);
        await AnswerJointText(phone);
    }

    private async Task AnswerJointText(Device phone)
    {
        var neighbour = await server.CreateCentre();
        using var lead = await Visitor.SignInAt(server, neighbour, "leader");
        await lead.Open($"/desk/{neighbour}/svar/ny");
        await lead.Press("Lagre", ("tittel", "Ny lov"), ("fra", "Departementet"), ("frist", "2099-03-01"));
        await lead.Press("Be om signaturer", ("tekst-del", "Vi støtter forslaget."), ("med", "fyret"));

        phone.Taps = 0;
        await phone.Open(await LinkTo("/svar/"));
        await phone.Choose("Ja");
        await phone.Press("Gi svar");

        Assert.Contains("1 av 2 har signert", await phone.Text(), StringComparison.Ordinal);
        Assert.Equal(3, phone.Taps);
    }

    private async Task SetAddress(Device phone)
    {
        await phone.Open($"/logg-inn?kode={await Visitor.IssueLink(server, "fyret", "leader")}");
        await phone.SignIn();
        await phone.Fill("innloggingsadresse", _inbox.Address);
        await phone.Press("Bruk e-post");
        await phone.Open(await _inbox.WaitForNextLink());
        await phone.Press("Bekreft adressen");

        await phone.ShowsNo("neste gang");
        Assert.Equal(6, phone.Taps);
    }

    private async Task ContinueDraft(Device phone, Device computer)
    {
        await phone.Follow("Skriv en sak");
        await phone.Page.RunAndWaitForResponseAsync(
            () => phone.Page.GetByRole(AriaRole.Textbox).First.FillAsync("Nytt kurs i vinter"),
            response => response.Url.Contains("/ulagret", StringComparison.Ordinal)
        );

        await computer.Open("/desk");
        await computer.Fill("innloggingsadresse", _inbox.Address);
        await computer.Press("Send meg en lenke");
        await computer.Open(await LinkTo("/logg-inn"));
        await computer.SignIn();
        await computer.Follow("Nytt kurs i vinter");

        Assert.Equal("Nytt kurs i vinter", await computer.Page.GetByRole(AriaRole.Textbox).First.InputValueAsync());
        Assert.Equal(6, computer.Taps);
    }

    /// <summary>Skips e-mails about other tasks.</summary>
    private async Task<string> LinkTo(string page)
    {
        var links = _inbox.LinksIn(await _inbox.WaitForNext());
        return links.FirstOrDefault(it => it.Contains(page, StringComparison.Ordinal)) ?? await LinkTo(page);
    }

    private async Task<string> CourseWithParticipant()
    {
        var day = $"{Oslo.DayOf(server.Clock.Now).AddDays(5):O}";
        var course = await server.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity("fyret", $"{day}T14:00", $"{day}T16:00", "Skrivekurs", seats: 8, place: "Hamar")
        );
        var path = $"/v1/activities/{course.Text("id")}";
        await server.Operator.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        await server.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        var participant = new
        {
            mode = "physical",
            name = "Per Prøvesen",
            phone = "40 40 40 40",
        };
        await server.Operator.Post($"{path}/registrations", participant).IsStatus(201);
        return course.Text("id");
    }

    private async Task<Device> NewDevice(IBrowser browser, int width) =>
        new(
            await browser.NewPageAsync(
                new()
                {
                    BaseURL = server.Public.Http.BaseAddress!.AbsoluteUri,
                    Locale = "nb-NO",
                    ViewportSize = new() { Width = width, Height = 844 },
                }
            )
        );

    /// <summary>Checks each page that it reaches for barriers and for its width.</summary>
    private sealed record Device(IPage Page)
    {
        public int Taps { get; set; }

        public Task<string> Text() => Page.InnerTextAsync("main");

        public async Task ShowsNo(string text) => Assert.DoesNotContain(text, await Text(), StringComparison.Ordinal);

        public Task Open(string path) => Navigate(Page.GotoAsync(path));

        public Task Press(string button) =>
            Navigate(SiteInABrowser.Follow(Page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true })));

        public Task SignIn() => Navigate(SiteInABrowser.Follow(SiteInABrowser.SignInButton(Page)));

        public Task Follow(string link) =>
            Navigate(SiteInABrowser.Follow(Page.GetByRole(AriaRole.Link, new() { Name = link, Exact = true })));

        public Task Choose(string option)
        {
            Taps++;
            return Page.GetByRole(AriaRole.Radio, new() { Name = option, Exact = true }).CheckAsync();
        }

        public Task Fill(string field, string value)
        {
            Taps++;
            return Page.FillAsync($"[name={field}]", value);
        }

        private async Task Navigate(Task navigation)
        {
            Taps++;
            await navigation;
            Assert.Empty(await Axe.Violations(Page));
            Assert.Equal(
                Page.ViewportSize!.Width,
                await Page.EvaluateAsync<int>("document.documentElement.scrollWidth")
            );
        }
    }
}
