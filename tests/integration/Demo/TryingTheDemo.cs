using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Feeds;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.OpeningHours;
using NetworkBackend.Silo.Demo;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Web.Desk.Demo;
using NetworkBackend.Web.Desk.VisitCounts;

namespace NetworkBackend.Tests.Demo;

/// <summary>The first five minutes of somebody who has started the server.</summary>
[Trait("Size", "long")]
public sealed partial class TryingTheDemo : IAsyncLifetime
{
    private static readonly string[] examples = ["eksempel-mjosa", "eksempel-midt", "eksempel-lagen", "eksempel-fjell"];
    private static readonly CancellationToken none = CancellationToken.None;
    private readonly DemoGateway _gateway = new();

    private IGrainFactory Grains => _gateway.Services.GetRequiredService<IGrainFactory>();

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => _gateway.DisposeAsync();

    [Fact]
    public Task the_demo_walkthrough_succeeds_on_the_night_of_christmas_eve() => Try("2026-12-24T23:00+01:00");

    [Theory]
    [InlineData("2027-01-01T00:01+01:00")]
    [InlineData("2027-03-26T12:00+01:00")]
    [InlineData("2027-03-27T16:00+01:00")]
    [InlineData("2027-07-18T12:00+02:00")]
    [InlineData("2027-10-31T02:30+01:00")]
    public Task the_demo_walkthrough_succeeds_at_new_year_easter_july_and_the_autumn_clock_change(string moment) =>
        Try(moment);

    private async Task Try(string moment)
    {
        _gateway.Loaded = DateTimeOffset.Parse(moment, CultureInfo.InvariantCulture).ToUniversalTime();
        await _gateway.InitializeAsync();
        await AssertAlive();
        await MarksExamples();
        using Visitor newcomer = new(_gateway.Public.Http.BaseAddress!);
        await HidesExamplesFromSearchEngines(newcomer);
        await SignsInOnce(newcomer);
        await ShowsTodayAndTheYear(newcomer);
        await PublishesTogether(newcomer);
        await SignsTogether(newcomer);
        await OrganisesTogether(newcomer);
        await CountsTodaysVisits(newcomer);
        await SharesTheWeek(newcomer);
        await PostsAsAMunicipality(newcomer);
        await AssertNotOperator(newcomer);
    }

    private async Task AssertAlive()
    {
        Assert.Contains(await Grains.OpeningHoursQueries.ListStatuses(_gateway.Loaded, none), it =>
            it.State == DoorState.Open
        );
        var today = Oslo.DayOf(_gateway.Loaded);
        foreach (var centre in examples)
        {
            var news = await Grains.FeedQueries.ListEntries(FeedId.OfCentre(new(centre)), long.MaxValue, 100, none);
            var newest = news.First(it => it.Texts.Any(text => text.Language == "en"));
            Assert.InRange(Oslo.DayOf(newest.Published), today.AddDays(-1), today);

            var tasks = (await Grains.StaffTaskQueries.List(Caller.System, new(centre), null, 100, none)).Value;
            string[] common = [TaskTypes.Call, TaskTypes.Invitation, TaskTypes.Section, TaskTypes.Consent];
            string[] ofResponse = centre switch
            {
                "eksempel-mjosa" => [TaskTypes.Signature, TaskTypes.Discussion],
                "eksempel-fjell" => [TaskTypes.Discussion],
                _ => [TaskTypes.Signature],
            };
            Assert.Equal(
                common.Concat(ofResponse).Order(StringComparer.Ordinal),
                tasks.Select(it => it.Type).Order(StringComparer.Ordinal)
            );
            Assert.DoesNotContain(tasks, it => it.Deadline <= _gateway.Loaded);
            var course = tasks.Single(it => it.Type == TaskTypes.Call).Activity!.Value;
            Assert.Equal(1, (await Grains.Activity(course).Get(Caller.System, none)).Value!.Pools.Single().Waiting);
        }
    }

    private async Task MarksExamples()
    {
        foreach (var centre in examples)
        {
            Assert.All(await ItemsInFeed(centre), it => Assert.Matches(ExampleSentence(), it));
            AssertMarked(await InCalendar($"centres/{centre}", "DESCRIPTION"), "oppdiktet eksempel");
            Assert.DoesNotContain(await TitlesInFeed(centre), it =>
                it.StartsWith("Eksempel", StringComparison.Ordinal)
            );

            // Discreet calendars leave the title out.
            AssertMarked(await InCalendar($"centres/{centre}/offerings", "LOCATION"));
        }

        Assert.DoesNotContain(await ItemsInFeed("sagatun"), it => it.Contains("oppdikt", StringComparison.Ordinal));
        var open = (await _gateway.Public.Get("/v1/activities?state=open")).Items.First().GetProperty("id");
        AssertMarked(await InCalendar($"appointments/{open}", "LOCATION"));
        Assert.Contains(
            "Ikke skriv ekte navn",
            await _gateway.Public.Http.GetStringAsync($"/pamelding/{open}"),
            StringComparison.Ordinal
        );

        static void AssertMarked(string[] texts, string mark = "eksempel")
        {
            Assert.NotEmpty(texts);
            Assert.All(texts, it => Assert.Contains(mark, it, StringComparison.OrdinalIgnoreCase));
        }
    }

    private async Task SignsInOnce(Visitor newcomer)
    {
        var codes = (await _gateway.Services.GetRequiredService<DemoLeader>().IssueSignInLink(none))!;
        using Visitor second = new(_gateway.Public.Http.BaseAddress!);
        await second.Open("/logg-inn");
        await second.Press("Logg inn", ("kode", second.Origin + DemoSignInPages.SignInPathFor(codes, "nb")));
        second.Shows("Du blir leder for disse eksemplene");
        await newcomer.Open(DemoSignInPages.SignInPathFor(codes, "nn"));
        await newcomer.Press("Logg inn");
        await newcomer.Follow("Fjell");
        Assert.Equal(
            ("/desk/eksempel-fjell", "nn"),
            (newcomer.Address, newcomer.Page.DocumentElement.GetAttribute("lang"))
        );

        await second.Press("Logg inn");
        Assert.Equal((401, ""), (second.Status, second.Cookies));
        await newcomer.Open(DemoSignInPages.SignInPathFor(codes, "nb"));
        Assert.Equal("/desk/eksempel-mjosa?sprak=nb", newcomer.Address);
    }

    private static async Task ShowsTodayAndTheYear(Visitor newcomer)
    {
        var firstPage = newcomer.Address;
        Assert.NotEmpty(newcomer.Page.QuerySelectorAll(".rows.day h3"));
        newcomer.ShowsNo("Ingenting på programmet i dag");

        await newcomer.Open("/desk/eksempel-mjosa/arets-tall");

        Assert.NotEmpty(newcomer.Page.QuerySelectorAll("[aria-labelledby=uke] td:not(.by)"));
        newcomer.Shows("Huset: minst");
        await newcomer.Open(firstPage);
    }

    private async Task PublishesTogether(Visitor newcomer)
    {
        Assert.Null(newcomer.Page.QuerySelector("main a[href$='/meg']")); // no deadline for choosing a sign-in
        await newcomer.Follow("Skriv en felles sak");
        var offered = newcomer
            .Page.QuerySelectorAll("aside > fieldset input[name=spor]")
            .Select(it => it.GetAttribute("value"));
        Assert.Equal(["eksempel-fjell", "eksempel-lagen", "eksempel-midt", "eksempel-kommune"], offered);
        await newcomer.Press(
            "Publiser",
            ("tittel-nb", "Vi prøver"),
            ("tekst-nb", "Sammen."),
            ("spor", "eksempel-midt")
        );
        Assert.DoesNotContain("Vi prøver", await TitlesInFeed("eksempel-midt"));
        newcomer.ShowsNo("Sentre å ringe");
        await newcomer.Follow("Fjell");
        Assert.Equal("/desk/eksempel-fjell", newcomer.Address); // not invited, so switching leaves the update
        await newcomer.Follow("Midt");
        var tasks = newcomer.Page.QuerySelectorAll(".tasks h2 a").Select(it => it.TextContent);

        // Only the four tasks with deadlines come first, so the invitation is on a laptop's first screen.
        Assert.Equal("Vi prøver", tasks.ElementAt(4));
        await newcomer.Follow("Vi prøver");
        await newcomer.Press("Ja, vi står bak");
        await Tests.Waiting.Until(async () => (await TitlesInFeed("eksempel-midt")).Contains("Vi prøver"));
        await newcomer.Follow("Se saken");
        Assert.StartsWith("/nyheter/vi-pr", newcomer.Address, StringComparison.Ordinal);
        await newcomer.Open("/desk/eksempel-midt");
    }

    private async Task SignsTogether(Visitor newcomer)
    {
        await newcomer.Follow("Signer et høringssvar");
        newcomer.Shows("Samtaler med gjester på de fire sentrene våre.");
        newcomer.Shows("To år er for kort til å ansette noen hos oss.");
        newcomer.Shows("Vil dere svare på nytt hvis vi godtar det?");
        foreach (var centre in new[] { "Lågen", "Mjøsa" })
        {
            await newcomer.Follow(centre);
            await newcomer.Press("Gi svar", ("svar", "Sign"));
        }

        await newcomer.Open("/desk/eksempel-mjosa");
        await newcomer.Follow("Signer et høringssvar");
        await newcomer.Press("Lag det ferdige svaret");
        await newcomer.Press("Vi har sendt svaret");
        await Tests.Waiting.Until(async () =>
            (await TitlesInFeed("eksempel-lagen")).Any(it => it.Contains("Åpent om kvelden", StringComparison.Ordinal))
        );
    }

    private async Task OrganisesTogether(Visitor newcomer)
    {
        var day = _gateway.Loaded.AddDays(10).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        await newcomer.Open("/desk/eksempel-fjell");
        await newcomer.Follow("Arranger noe sammen");
        Assert.Equal("eksempel-lagen", newcomer.Page.QuerySelector("input[name=spor]")!.GetAttribute("value"));
        await newcomer.PublishActivity(
            ("tittel", "Vaffeldag"),
            ("fra", $"{day}T12:00"),
            ("til", $"{day}T14:00"),
            ("hvor", "annet"),
            ("sted", "Fagernes"),
            ("spor", "eksempel-midt")
        );
        await newcomer.Follow("Midt");
        await newcomer.Press("Ja, vi er med og arrangerer");
        await Tests.Waiting.Until(async () => (await TitlesInFeed("eksempel-midt")).Contains("Vaffeldag"));
    }

    private async Task CountsTodaysVisits(Visitor newcomer)
    {
        await newcomer.Open("/desk/eksempel-midt");
        await newcomer.Follow("Tell årets besøk");
        var before = newcomer.Page.QuerySelector("#huset")!.TextContent;
        await newcomer.Follow(newcomer.Page.QuerySelectorAll("[aria-labelledby=huset] a")[^1].TextContent.Trim());
        await newcomer.Press("Lagre", (VisitFields.NameOf(new(Oslo.DayOf(_gateway.Loaded))), "90"));

        Assert.NotEqual(before, newcomer.Page.QuerySelector("#huset")!.TextContent);
    }

    private static async Task SharesTheWeek(Visitor newcomer)
    {
        await newcomer.Open("/desk/eksempel-midt");
        await newcomer.Follow("Del uka");

        var text = newcomer.Page.QuerySelector(".sharing textarea")!.TextContent;
        Assert.Contains("Morgenkaffe", text, StringComparison.Ordinal);
        Assert.Contains("Vi tar med kakao", text, StringComparison.Ordinal);
    }

    private static async Task PostsAsAMunicipality(Visitor newcomer)
    {
        await newcomer.Open("/desk/eksempel-midt");
        await newcomer.Follow("Kommunen");
        await newcomer.Follow("Eksempelnettverket");
        await newcomer.Follow("Skriv en sak");
        await newcomer.Press("Publiser", ("tittel-nb", "Hilsen fra rådhuset"), ("tekst-nb", "Velkommen."));
        await newcomer.Follow("Mjøsa");
        await newcomer.Follow("Nettverk");
        await newcomer.Follow("Eksempelnettverket");
        newcomer.Shows("Hilsen fra rådhuset");
    }

    private async Task AssertNotOperator(Visitor newcomer)
    {
        foreach (var page in new[] { "/desk/sagatun", "/drift" })
        {
            await newcomer.Open(page);
            Assert.StartsWith("/logg-inn", newcomer.Address, StringComparison.Ordinal);
        }

        await newcomer.Open(
            $"/logg-inn?kode={await _gateway.Services.GetRequiredService<FirstOperatorKey>().IssueSignInLink(none)}"
        );
        await newcomer.Press("Logg inn");
        newcomer.Shows("Demonettverket er lastet inn");
    }

    private async Task<string[]> TitlesInFeed(string centre)
    {
        var feed = XDocument.Parse(await _gateway.Public.Http.GetStringAsync($"/feeds/centres/{centre}.rss"));
        return [.. feed.Descendants("item").Select(it => it.Element("title")!.Value)];
    }

    private async Task<string[]> ItemsInFeed(string centre)
    {
        var feed = XDocument.Parse(await _gateway.Public.Http.GetStringAsync($"/feeds/centres/{centre}.rss"));
        return [.. feed.Descendants("item").Select(it => it.Value)];
    }

    private async Task<string[]> InCalendar(string calendar, string property)
    {
        var folded = await _gateway.Public.Http.GetStringAsync($"/calendars/{calendar}.ics");
        var lines = folded.Replace("\r\n ", "", StringComparison.Ordinal).Split('\n');
        return [.. lines.Where(it => it.StartsWith(property, StringComparison.Ordinal))];
    }

    private static async Task HidesExamplesFromSearchEngines(Visitor visitor)
    {
        await visitor.Open("/");
        var links = visitor.Page.QuerySelectorAll(
            "main a[href*='-upd-'], main a[href*='-act-'], main a[href*='-con-']"
        );
        Assert.NotEmpty(links);
        foreach (var address in links.Select(it => it.GetAttribute("href")!))
        {
            await visitor.Open(address);
            var isExample = ExampleSentence().IsMatch(visitor.Page.QuerySelector("main")!.TextContent);
            Assert.Single(visitor.Page.QuerySelectorAll(".demo"));
            Assert.Equal(
                (address, isExample),
                (address, visitor.Page.QuerySelector("meta[name=robots][content*=noindex]") is not null)
            );
        }
    }

    /// <summary>A response's announcement and an open consultation say it only by their issuer.</summary>
    [GeneratedRegex("oppdiktet eksempel|oppdikta døme|Eksempeldepartementet|Eksempeldirektoratet")]
    private static partial Regex ExampleSentence();

    private sealed class DemoGateway : RunningGateway
    {
        public DateTimeOffset Loaded { get; set; }

        internal override string DemoFile => SiloHost.WholeDemoFile;

        protected override void Add(IServiceCollection services) =>
            services.Replace(ServiceDescriptor.Singleton(ProcessClock.StartingAt(Loaded)));
    }
}
