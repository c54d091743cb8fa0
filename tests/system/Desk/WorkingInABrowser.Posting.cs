using System.Threading.Channels;
using Microsoft.Playwright;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>How much work a post with photos is on a phone, and how heavy its correction is.</summary>
public partial class WorkingInABrowser
{
    private const int PhoneHeight = 844;
    private const string FirstSentence = "Vi var på St. Hanshaugen kl. 10 i dag";

    [BrowserFact]
    public Task a_post_with_four_photos_takes_ten_taps_and_its_correction_four_screens() =>
        PostAndCorrect(hasScripts: true);

    [BrowserFact]
    public Task a_post_with_four_photos_can_be_published_and_corrected_without_scripts() =>
        PostAndCorrect(hasScripts: false);

    [BrowserFact]
    public async Task an_erased_photo_is_added_to_a_post_only_after_a_yes()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));
        var png = Drawings.Png(333, 222);
        var erased = await site.Operator.UploadPhoto("sagatun", png);
        await site.Operator.Delete($"/v1/pictures/{erased}").IsStatus(204);
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "Skriv en sak" }));
        var rows = page.Locator("[data-picture]");
        var question = page.GetByText("Vil dere bruke det likevel?");

        await page.Locator(".pictures > label [type=file]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "tur.png",
                    MimeType = "image/png",
                    Buffer = png,
                }
            );

        await Assertions.Expect(question).ToBeVisibleAsync();
        await Assertions.Expect(rows).ToHaveCountAsync(0);

        await page.GetByRole(AriaRole.Button, new() { Name = "Ja, bruk bildet likevel" }).ClickAsync();

        await Assertions.Expect(rows).ToHaveCountAsync(1);
        await Assertions.Expect(question).ToHaveCountAsync(0);
    }

    [BrowserFact]
    public async Task publishing_during_an_upload_waits_for_the_photos_unless_one_fails_or_the_form_changes()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "Skriv en sak" }));
        await page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" }).FillAsync("Julebakst i dag. Det luktet godt.");
        var chooser = page.Locator(".pictures > label [type=file]");
        var uploads = Channel.CreateUnbounded<IRoute>();
        await page.RouteAsync("**/bilder", route => uploads.Writer.TryWrite(route));
        var stopped = page.GetByText("Ikke lagret eller publisert ennå");

        var undescribed = await PublishDuringUpload(1, "Beskriv det første bildet");
        await undescribed.ContinueAsync();
        await Assertions.Expect(stopped).ToBeVisibleAsync();
        await page.Locator("[name^=alt]:visible").FillAsync("Kaker på et fat");

        var failing = await PublishDuringUpload(2);
        await failing.AbortAsync();
        await Assertions.Expect(stopped).ToBeVisibleAsync();

        var overtaken = await PublishDuringUpload(3);
        await page.GetByLabel("Tittel").First.FillAsync("Julebakst");
        await overtaken.ContinueAsync();
        await Assertions.Expect(page.Locator("[data-picture]")).ToHaveCountAsync(2);
        await Assertions.Expect(stopped).ToBeVisibleAsync();

        var arriving = await PublishDuringUpload(4);
        await arriving.ContinueAsync();
        await Assertions.Expect(page.Locator(".preview img")).ToHaveCountAsync(3);
        await Assertions.Expect(page.Locator(".preview h1")).ToHaveTextAsync("Julebakst");

        static FilePayload Photo(int number) =>
            new()
            {
                Name = $"{number}.png",
                MimeType = "image/png",
                Buffer = Drawings.Png(300 + number, 200),
            };

        async Task<IRoute> PublishDuringUpload(int number, string advice = "«Publiser» skjer av seg selv")
        {
            await chooser.SetInputFilesAsync(Photo(number));
            var upload = await uploads.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromMinutes(1));
            await page.GetByRole(AriaRole.Button, new() { Name = "Publiser", Exact = true }).ClickAsync();
            await Assertions.Expect(page.GetByText(advice)).ToBeVisibleAsync();
            await Assertions.Expect(stopped).ToHaveCountAsync(0);
            return upload;
        }
    }

    private async Task PostAndCorrect(bool hasScripts)
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = PhoneHeight },
                Locale = "nb-NO",
                JavaScriptEnabled = hasScripts,
            }
        );
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));

        Assert.InRange(await PostFourPhotos(page, hasScripts), 1, 10);
        await Assertions.Expect(page.Locator(".preview h1")).ToHaveTextAsync(FirstSentence);
        await Assertions.Expect(page.Locator(".preview").GetByAltText("Bilde 4 av 4")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator(".share > summary")).ToBeInViewportAsync();
        Assert.Empty(hasScripts ? await Axe.Violations(page) : []);

        await AddCoPublishers(page);
        await page.GetByText("Rett saken").ClickAsync();
        var text = await page.Locator("main").InnerTextAsync();
        var words = text.Split().Count(it => it.Any(char.IsLetter));
        var height = await page.EvaluateAsync<int>("document.documentElement.scrollHeight");
        Trials.Note($"Correcting a joint update, scripts {hasScripts}: {words} words, {height} px");
        Assert.InRange(words, 50, 220);
        Assert.InRange(height, PhoneHeight, 4 * PhoneHeight);
        Assert.Empty(hasScripts ? await Axe.Violations(page) : []);

        await page.Locator("[name=uten-bilde]").CheckAsync();
        await page.GetByLabel("Bare en retting").CheckAsync();
        await Press(page, "Lagre endringen");
        await page.Locator("[name^=alt]:visible").FillAsync("Utsikten");
        await Press(page, "Lagre endringen");
        await Assertions.Expect(page.Locator(".preview img").First).ToHaveAttributeAsync("alt", "Utsikten");
    }

    /// <summary>Types into two fields. Returns the taps from the desk's first page, with one for each photo.</summary>
    private static async Task<int> PostFourPhotos(IPage page, bool hasScripts)
    {
        FilePayload[] photos =
        [
            .. Enumerable
                .Range(1, 4)
                .Select(it => new FilePayload
                {
                    Name = $"{it}.png",
                    MimeType = "image/png",
                    Buffer = Drawings.Png(400 + it, 300),
                }),
        ];
        var taps = photos.Length;
        var publish = page.GetByRole(AriaRole.Button, new() { Name = "Publiser", Exact = true });

        await Tap(page.GetByRole(AriaRole.Link, new() { Name = "Skriv en sak" }));
        await Tap(page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" }));
        await page.Keyboard.TypeAsync($"{FirstSentence}. Sola skinte, og alle fikk vafler og kaffe.");
        var chooser = await page.RunAndWaitForFileChooserAsync(() => Tap(page.GetByLabel("Legg til bilder")));
        await chooser.SetFilesAsync(photos);
        await Assertions.Expect(page.Locator("[data-picture]")).ToHaveCountAsync(hasScripts ? photos.Length : 0);
        await Tap(page.Locator("[name^=alt]:visible"));
        await page.Keyboard.TypeAsync("Turfølget i parken");
        if (hasScripts)
        {
            Assert.Empty(await Axe.Violations(page));
        }
        else
        {
            await Tap(publish);
        }

        await Assertions.Expect(page.Locator("[name=tittel-nb]")).ToHaveValueAsync(FirstSentence);
        await Tap(publish);
        return taps;

        Task Tap(ILocator target)
        {
            taps++;
            return SiteInABrowser.Follow(target);
        }
    }

    private async Task AddCoPublishers(IPage page)
    {
        var address = page.Url.Split('?')[0];
        var update = $"/v1/updates/{address.Split('/')[^1]}";
        string[] inviteCentres = ["kbt", "varres", "bikuben"];
        await site.Operator.Patch(update, new { inviteCentres }, IfMatch.Any).IsStatus(200);
        foreach (var centre in inviteCentres[..2])
        {
            await site.Operator.Post($"{update}/consents/{centre}", new { answer = "accept" }).IsStatus(200);
        }

        await page.GotoAsync(address);
    }
}
