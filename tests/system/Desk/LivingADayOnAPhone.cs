using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>A sick day with a group, a course with twelve people to call, and a meeting online.</summary>
[Trait("Size", "long")]
public class LivingADayOnAPhone(LivingADayOnAPhone.SiteWithClock site) : IClassFixture<LivingADayOnAPhone.SiteWithClock>
{
    private const int PhoneHeight = 844;

    [BrowserFact]
    public Task a_sick_day_takes_three_taps_and_twelve_calls_fit_in_two_screens() =>
        CloseCallAndReopen(hasScripts: true);

    [BrowserFact]
    public Task a_sick_day_works_without_scripts() => CloseCallAndReopen(hasScripts: false);

    private async Task CloseCallAndReopen(bool hasScripts)
    {
        using var day = await StagedDay.Create(site, site.Clock);
        var course = await AddProgramme(day);
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = PhoneHeight },
                Locale = "nb-NO",
                JavaScriptEnabled = hasScripts,
            }
        );
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, day.Centre, "leader"));
        await page.GotoAsync($"{site.Address}{day.Home}");
        await Assertions.Expect(Link("Skriv en sak")).ToBeInViewportAsync();
        await Assertions.Expect(page.Locator("header nav > ul > li:not(.on-phones)")).ToHaveCountAsync(8);
        await CheckPage("today");

        await SiteInABrowser.Follow(Link("Steng i dag"));
        await CheckPage("closing");
        await page.Locator("fieldset", new() { HasText = "Nettmøte" }).GetByLabel("Går likevel").CheckAsync();
        await SiteInABrowser.Follow(Button("Steng og gi beskjed"));

        Assert.Equal("cancelled", await day.StateOf(course));
        await Assertions.Expect(Link("SMS")).ToHaveCountAsync(12);
        var lastCall = (await page.Locator(".to-tell li").Last.BoundingBoxAsync())!;
        Trials.Note($"Twelve calls, scripts {hasScripts}: the last line ends at {lastCall.Y + lastCall.Height} px");
        Assert.InRange(lastCall.Y + lastCall.Height, 0, 2 * PhoneHeight);

        await SiteInABrowser.Follow(Button("Har fått beskjed").Last);
        await Assertions.Expect(Button("Angre")).ToBeInViewportAsync();
        await CheckPage("calls");
        await SiteInABrowser.Follow(Button("Angre"));
        await Assertions.Expect(Button("Har fått beskjed")).ToHaveCountAsync(12);

        await SiteInABrowser.Follow(Link("I dag"));
        await CheckPage("closed");
        await Assertions.Expect(page.Locator("main li", new() { HasText = "18.00" })).ToContainTextAsync("Avlyst");
        await SiteInABrowser.Follow(Link("Åpne likevel"));
        await CheckPage("reopening");
        await page.GetByLabel("Angre avlysningen").CheckAsync();
        await SiteInABrowser.Follow(Button("Åpne likevel"));
        Assert.Equal("on", await day.StateOf(course));

        await page.GotoAsync($"{site.Address}{day.Home}");
        await page.GetByLabel("Hvor mange kom?").FillAsync("9");
        await SiteInABrowser.Follow(Button("Lagre").Last);
        await SiteInABrowser.Follow(Link("Årets tall"));
        await Assertions.Expect(page.Locator("#uke")).ToHaveTextAsync("Faste grupper: minst 9 besøk");
        await CheckPage("year");

        ILocator Link(string name) => page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });

        ILocator Button(string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

        async Task CheckPage(string name) =>
            Assert.Equal((name, ""), (name, string.Join('\n', hasScripts ? await Axe.Violations(page) : [])));
    }

    private static async Task<string> AddProgramme(StagedDay day)
    {
        await day.AddGroup("Morgenkaffe", 6);
        await day.AddGroup("Torsdagsmiddag", 13);
        await day.AddActivity("Nettmøte", 15, isOnline: true);
        var course = await day.AddActivity("Mestringskurs", 18, [-7, 0, 7]);
        foreach (var (index, letter) in "ABCDEFGHIJKL".Index())
        {
            await day.AddParticipant(course, $"Person{letter} Prøve", $"400 00 0{10 + index}");
        }

        return course;
    }

    public sealed class SiteWithClock : SiteInABrowser
    {
        internal SetClock Clock { get; } = new(TestClock.Now);

        protected override void Add(IServiceCollection services) => Clock.Set(services);
    }
}
