using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Minutes;
using NetworkBackend.Pictures;
using NetworkBackend.Tests.UnsavedTexts.Desk;
using NetworkBackend.Tests.Updates.Desk;

namespace NetworkBackend.Tests.Desk;

/// <summary>A form that reaches several grains shows nothing of itself before its one command has succeeded.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class SavingAllOrNothing(RunningGateway gateway)
{
    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Theory, OnDatabases]
    public Task a_new_alt_text_and_file_version_become_public_only_when_the_update_is_saved(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var centre = await host.CreateCentre();
            using var kari = await Visitor.SignInAt(host, centre);
            var (picture, file) = await PublishWithAttachments(kari);

            await kari.Press("Forhåndsvis", ("alt", "Et fjell"), ($"fil-ny-{file}", Pdf("andre")));
            Assert.Equal(("Et bål", 1), await Shown());
            await kari.Press("Lagre endringen", ("tittel-nb", ""), ("tekst-nb", "…"));
            kari.Shows("Saken trenger en tittel");
            Assert.Equal(("Et bål", 1), await Shown());
            await kari.Press("Lagre endringen", ("tittel-nb", "Fjelltur"));
            Assert.Equal(("Et fjell", 2), await Shown());

            // The update itself has no event then.
            await kari.Press("Lagre endringen", ("alt", "En topp"));
            Assert.Equal(("En topp", 2), await Shown());
            await kari.Press("Lagre endringen", ("alt", "En varde"), ("slett-gammelt", "on"));
            Assert.Equal(("En varde", 2), await Shown());

            async Task<(string, int)> Shown()
            {
                var alt = await AltOf(host, picture);
                Assert.Equal(alt, await AltInFeed(host, centre));
                var files = host.Services.GetRequiredService<IGrainFactory>().FileQueries;
                return (alt, (await files.GetServedFile(Caller.Public, new(file), number: null, default))!.File.Number);
            }
        });

    [Fact]
    public async Task a_new_alt_text_reaches_the_feeds_after_a_crash_following_the_commit()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        var (picture, _) = await PublishWithAttachments(kari);
        Assert.Equal("Et bål", await AltInFeed(gateway, centre));
        var (store, stream) = (gateway.Services.GetRequiredService<IEventStore>(), $"picture/b:{picture}");
        var now = gateway.Services.GetRequiredService<TimeProvider>().Now();
        var version = (await Grains.Picture(new(picture)).Get(default)).Value!.Version;
        var change = await AltTextChange.Prepare(Grains, Caller.System, new PictureId(picture), "Et fjell", default);

        await store.Write(
            change.ValidateAndAddToDecision<PictureEvent>(Decision.AlreadySo, now).Statements,
            now,
            default
        );

        // As the sweeper does, unless it came first.
        foreach (var _ in await store.ReadOutbox(stream, default))
        {
            Assert.True(await Grains.Teller(stream).DispatchOutbox(default));
        }

        Assert.Equal(["picture.described"], (await store.Read(stream, version, 10, default)).Select(it => it.Type));
        Assert.Equal("Et fjell", await AltInFeed(gateway, centre));
        Assert.Empty(await store.ReadOutbox(stream, default));
    }

    [Fact]
    public async Task a_co_organiser_can_save_an_activity_but_not_change_the_owners_alt_text()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        using var kari = await Visitor.SignInAt(gateway, centre);
        using var ola = await Visitor.SignInAt(gateway, other);
        await kari.Open($"/desk/{centre}/aktiviteter/ny");
        await kari.Press("Lagre", ("tittel", "Tur"), ("spor", other), ("bilde", WritingTogether.Picture()));
        await kari.Press("Lagre", ("alt", "Et bål"));
        var (activity, picture) = (kari.CurrentId, Typist.ValueOf(kari, "bilde-id")!);
        await kari.Press("Lagre", ("alt", "Et fjell"), ("tittel", ""));
        Assert.Equal((422, "Et bål"), (kari.Status, await AltOf(gateway, picture)));
        await kari.Press("Lagre", ("tittel", "Tur"));
        await ola.Open($"/desk/{other}/aktiviteter/{activity}");
        await ola.Press("Ja, vi er med og arrangerer");
        await ola.Open($"/desk/{other}/aktiviteter/{activity}");

        await ola.Press("Lagre", ("tittel", "Lang tur"));
        await ola.Press("Lagre", ("tittel", "Kort tur"), ("alt", "Et vann"));

        var stored = await gateway.Operator.Get($"/v1/activities/{activity}");
        Assert.Equal((422, "Lang tur", "Et fjell"), (ola.Status, stored.Text("title"), await AltOf(gateway, picture)));
    }

    [Fact]
    public async Task the_alt_text_of_a_centres_picture_is_saved_only_with_a_valid_profile()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/senteret");
        await kari.PressEnter(("alt", "Huset"), ("bilde", WritingTogether.Picture()));
        var picture = Typist.ValueOf(kari, "bilde-id")!;

        await kari.PressEnter(("alt", "Døra"), ("epost", "post"));
        Assert.Equal((422, "Huset"), (kari.Status, await AltOf(gateway, picture)));
        await kari.PressEnter(("epost", ""));
        Assert.Equal("Døra", await AltOf(gateway, picture));
    }

    [Fact]
    public async Task drafting_news_from_minutes_is_idempotent_and_a_refusal_saves_neither()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/aktiviteter/ny");
        await kari.Press("Lagre", ("tittel", "Møte"));
        PartSource source = new(new(kari.CurrentId), PartId.Minutes, Version: 0);
        var (minutes, update) = (Grains.Minutes(source.Activity), Grains.Update(new("upd-fromminutes1")));
        Command command = new(TestCaller.Editor(new(centre)), gateway.UniqueName("minutes"), "");
        PartText text = new("Referat", "Første.");

        // The command was interrupted after its first step, and somebody has written on.
        await minutes.WritePart(command, source.Part, basedOn: 0, text, default).Succeeds();
        await kari.Open($"/desk/{centre}/aktiviteter/{source.Activity}/referat");
        await kari.Press("Lagre, og lag en sak av teksten", ("tekst-tekst", "Andre."));
        Assert.Equal("Andre.", Typist.ValueOf(kari, "tekst-nb")?.Trim());
        foreach (var isRepeated in new[] { false, true })
        {
            var drafted = await update.CreateDraftFromMinutes(command, new(centre), source, text, default);
            Assert.Equal(("Første.", isRepeated), (drafted.Value?.Content.Texts[0].Body.Trim(), drafted.Replayed));
        }

        await gateway.Operator.Post($"/v1/centres/{centre}/close", new { }, IfMatch.Any).IsStatus(200);
        var refused = await Grains
            .Update(new("upd-fromminutes2"))
            .CreateDraftFromMinutes(command.Step("closed"), new(centre), source with { Version = 2 }, text, default);
        Assert.Equal("centre.closed", refused.Refusal?.Code);
        Assert.Equal(
            "Andre.",
            (await minutes.GetPart(command.By, source.Part, version: null, default)).Value?.Text.Trim()
        );
    }

    [Fact]
    public async Task news_drafted_from_minutes_includes_the_group_work()
    {
        var centre = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, centre);
        await kari.Open($"/desk/{centre}/aktiviteter/ny");
        await kari.Press("Lagre", ("tittel", "Møte"));
        var minutesPath = $"/desk/{centre}/aktiviteter/{kari.CurrentId}/referat";
        foreach (var (part, title) in new[] { ("/1", "Hva"), ("/2", "Hvem"), ("/1-1", "Bord"), ("", "Referat") })
        {
            await kari.Open(minutesPath + part);
            await kari.Press("Lagre", ("tittel-tekst", title), ("tekst-tekst", $"Om {title}"));
        }

        await kari.Press("Lagre, og lag en sak av teksten");

        Assert.Equal(
            "Om Referat\n\n## Hva\n\nOm Hva\n\n### Bord\n\nOm Bord\n\n## Hvem\n\nOm Hvem",
            Typist.ValueOf(kari, "tekst-nb")?.Trim()
        );
    }

    [Fact]
    public async Task a_copy_of_a_withdrawn_update_has_the_attachments_that_still_exist()
    {
        var owner = await gateway.CreateCentre();
        using var kari = await Visitor.SignInAt(gateway, owner);
        var (picture, file) = await PublishWithAttachments(kari);
        var copyOf = kari.CurrentId;
        await kari.Follow("Trekk saken tilbake");
        await kari.Press("Trekk saken tilbake", ("grunn", "Feil dato"));
        await kari.Press("Lag ny sak av denne");
        Assert.Equal((picture, file), (Typist.ValueOf(kari, "bilde-id"), Typist.ValueOf(kari, "fil-id")));

        await gateway.Operator.Delete($"/v1/pictures/{picture}").IsStatus(204);
        var copy = (
            await gateway.Operator.Post(
                "/v1/updates",
                new
                {
                    owner,
                    copyOf,
                    texts = Texts("Ny dato."),
                }
            )
        ).IsStatus(201).Json;
        Assert.Equal("Ny dato.", copy.GetProperty("texts")[0].GetProperty("body").GetString());
        Assert.Equal((1, false), (copy.GetProperty("files").GetArrayLength(), copy.TryGetProperty("picture", out _)));
        var foreign = await gateway.Operator.Post("/v1/updates", new { owner = await gateway.CreateCentre(), copyOf });
        Assert.Equal("update.not_owner", foreign.Text("code"));
    }

    [Fact]
    public async Task the_api_requires_a_body_or_a_change_kind_only_when_the_request_opts_in()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var empty = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner,
                texts = Texts(" "),
                requireBody = true,
            }
        );
        Assert.Equal("update.no_body", empty.Text("code"));
        var draft = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner,
                texts = Texts(""),
                inviteCentres = new[] { other },
            }
        );
        var path = $"/v1/updates/{draft.IsStatus(201).Text("id")}";
        Assert.Null(await Refusal(new { texts = Texts("En"), requireChangeKind = true }));
        await gateway.Operator.Post($"{path}/consents/{other}", new { answer = "accept" }).IsStatus(200);

        Assert.Equal("update.no_body", await Refusal(new { texts = Texts(""), requireBody = true }));
        Assert.Equal(
            "update.change_kind_required",
            await Refusal(new { texts = Texts("To"), requireChangeKind = true })
        );
        Assert.Null(
            await Refusal(
                new
                {
                    texts = Texts("En"),
                    tags = new[] { owner },
                    requireChangeKind = true,
                }
            )
        );
        Assert.Null(
            await Refusal(
                new
                {
                    texts = Texts("To"),
                    requireChangeKind = true,
                    newContent = false,
                }
            )
        );
        Assert.Null(await Refusal(new { texts = Texts("") }));

        async Task<string?> Refusal(object patch) =>
            await gateway.Operator.Patch(path, patch, IfMatch.Any) is { Status: not 200 } reply
                ? reply.Text("code")
                : null;
    }

    [Fact]
    public async Task concurrently_added_recommendations_are_all_kept()
    {
        var report = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner = await gateway.CreateCentre(),
                texts = Texts("Les."),
                material = new { kind = "report" },
            }
        );
        var list = Grains.Recommendations(new(report.IsStatus(201).Text("id")));
        Command command = new(Caller.System, gateway.UniqueName("recommend"), "");

        await Task.WhenAll(
            "abca".Select(it =>
                list.SaveRecommendation(command.Step($"{it}"), new(null, $"Gjør {it}", null, "Kommunen"), default)
            )
        );
        var removed = await list.RemoveRecommendation(command.Step("remove"), 2, default);
        var late = await list.SaveRecommendation(command.Step("late"), new(2, "Rettet", null, "Kommunen"), default);

        Assert.Equal([1, 3], removed.Value!.Items.Select(it => it.Number));
        Assert.Equal(NetworkBackend.Recommendations.RecommendationRefusals.NoSuchNumber.Code, late.Refusal?.Code);
    }

    private static async Task<(string Picture, string File)> PublishWithAttachments(Visitor writer)
    {
        await writer.Follow("Skriv en sak");
        await writer.Press(
            "Forhåndsvis",
            ("tittel-nb", "Tur"),
            ("tekst-nb", "Bli med."),
            ("bilde", WritingTogether.Picture()),
            ("alt", "Bål"),
            ("fil", Pdf("første"))
        );
        await writer.Press("Publiser", ("alt", "Et bål"));
        return (Typist.ValueOf(writer, "bilde-id")!, Typist.ValueOf(writer, "fil-id")!);
    }

    private static async Task<string> AltOf(RunningGateway host, string picture) =>
        (await host.Operator.Get($"/v1/pictures/{picture}")).Text("alt");

    private static async Task<string?> AltInFeed(RunningGateway host, string centre) =>
        (await host.Public.Get($"/v1/feeds/centres/{centre}"))
            .Items.Single()
            .GetProperty("picture")
            .GetProperty("alt")
            .GetString();

    private static object[] Texts(string body) => ExampleItems.InBokmal("Tur", body);

    private static NamedFile Pdf(string content) => new(Encoding.UTF8.GetBytes($"%PDF-1.4 {content}"), "plan.pdf");
}
