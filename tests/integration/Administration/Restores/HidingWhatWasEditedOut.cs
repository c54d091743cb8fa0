using System.Text;
using AngleSharp.Html.Dom;
using NetworkBackend.Pages;
using NetworkBackend.Restores;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Updates;
using Visitor = NetworkBackend.Tests.Desk.Visitor;

namespace NetworkBackend.Tests.Restores;

[Trait("Size", "rest")]
public class HidingWhatWasEditedOut
{
    private const string Name = NamedItems.Name;
    private const string Heading = "Tekst, bilder eller filer er tatt bort";

    [Theory, OnDatabases]
    public async Task a_restore_hides_edited_parts_of_every_kind_of_item_until_staff_show_them_again(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        OrganisationId other = new(await server.Gateway.CreateCentre());
        NamedItems items = new(server, owner);
        await items.Create();
        var page = await WritePage(server, owner, $"Styret er {Name} og Per.");
        items.Addresses.Add(page);
        foreach (var address in items.Addresses)
        {
            Assert.Contains(Name, await ReadPublic(server, address), StringComparison.Ordinal);
        }

        await server.BackUp();
        await items.EditNameOut();
        await WritePage(server, owner, "Styret er Per.");

        await server.Restore();

        string[] lists = ["/v1/feeds/all", "/feeds/all.rss", "/v1/agenda", "/calendars/agenda.ics", "/v1/centres"];
        foreach (var address in items.Addresses.Concat(lists))
        {
            var shown = await ReadPublic(server, address);
            Assert.All(items.Attachments.Append(Name), it =>
                Assert.DoesNotContain(it, shown, StringComparison.Ordinal)
            );
        }

        Assert.Empty((await server.Gateway.Public.Get($"/v1/search?q={Name}").IsStatus(200)).Items);
        Assert.DoesNotContain(Name, server.Log, StringComparison.OrdinalIgnoreCase);
        await AssertShown(server, items.Update, "Ett år rusfri");
        await AssertShown(server, $"/v1/centres/{owner}", "Gamle Huset", "62 00 00 00", "Gamleveien 1");
        await AssertShown(server, items.Activity, "Fagdag", "Hamar", "Storsalen", "Spør oss om prisen");
        Assert.Contains("kari", await server.ReadText($"{items.Activity}/registrations"), StringComparison.Ordinal);
        await AssertOnlyOwnEditorsSeeHiddenParts(server, owner, other);

        using var editor = await Visitor.SignInAt(server.Gateway, owner);
        editor.Shows(Heading);
        await editor.Open($"/desk/{owner}/gjenoppretting");
        editor.Shows("beskrivelse av et bilde");
        await editor.Press(ButtonFor(editor, $"{Name} forteller."), [("tekst", " ")]);
        editor.Shows("Teksten er tom");
        await editor.Open($"/desk/{owner}/gjenoppretting");
        await editor.Press(ButtonFor(editor, $"{Name} forteller."), [("tekst", "En gjest forteller.")]);
        await editor.Press(ButtonFor(editor, "Rapport.pdf"), []);
        await editor.Press(ButtonFor(editor, items.Attachments[1]), []);
        await editor.Press(ButtonFor(editor, "Utsikt"), []);
        editor.ShowsNo("Rapport.pdf");
        await AssertShown(server, items.Update, "En gjest forteller.", "Rapport.pdf", items.Attachments[1], "Utsikt");

        await editor.Press("Vi har sett over alt");
        editor.ShowsNo(Heading);
        Assert.DoesNotContain(Name, await ReadPublic(server, items.Update), StringComparison.Ordinal);
        Assert.Null((await server.Service<JournalVerifier>().Verify(default)).Break);
    }

    [Theory, OnDatabases]
    public async Task an_edit_on_a_machine_that_has_gone_back_does_not_stand_in_for_the_lost_one(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var update = await Publish(server, owner);
        var editedBeforeBackup = await Publish(server, owner);
        await Edit(server, editedBeforeBackup, "En deltaker forteller.");
        await server.BackUp();
        await Edit(server, update, "En deltaker forteller.");
        var erasures = await server.RestoreWithoutErasures();
        await Edit(server, update, $"{Name} skriver.");

        await server.RestartWithErasures(erasures);

        Assert.DoesNotContain(Name, await ReadPublic(server, update), StringComparison.Ordinal);
        await AssertShown(server, editedBeforeBackup, "En deltaker forteller.");
    }

    [Theory, OnDatabases]
    public async Task a_draft_in_the_backup_loses_the_words_that_were_edited_out_after_its_publication(
        DatabaseKind kind
    )
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var update = await server.Make(
            "/v1/updates",
            ExampleItems.Update(owner, "Ett år rusfri", $"{Name} forteller.")
        );
        await server.BackUp();
        await server.Do("POST", $"{update}/publish");
        await Edit(server, update, "En deltaker forteller.");

        await server.Restore();

        var notes = await server.Service<IGrainFactory>().Restores.ListNotes(Caller.System, new(owner), "nb", default);
        Assert.Single(notes, it => it.Hidden?.Part.Text == $"{Name} forteller.");
        Assert.DoesNotContain(Name, await server.ReadText(update), StringComparison.Ordinal);
    }

    [Theory, OnDatabases]
    public async Task the_task_lists_the_hidden_text_of_a_withdrawn_update_that_its_mirror_can_bring_back(
        DatabaseKind kind
    )
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var post = $"/v1/external-updates/{owner}/tur";
        await server.Do("PUT", post, new { texts = ExampleItems.InBokmal("Tur", $"{Name} forteller.") });
        await server.BackUp();
        await server.Do("PUT", post, new { texts = ExampleItems.InBokmal("Tur", "En deltaker forteller.") });
        await server.Do("DELETE", post);

        await server.Restore();

        var notes = await server.Service<IGrainFactory>().Restores.ListNotes(Caller.System, new(owner), "nb", default);
        Assert.Single(notes, it => it.Hidden?.Part.Text == $"{Name} forteller.");
    }

    [Theory, OnDatabases]
    public async Task the_upgrade_after_a_rollback_repeats_skipped_lines_of_unchanged_items_only(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var unchanged = await Publish(server, owner);
        var changed = await Publish(server, owner);
        var withdrawn = await Publish(server, owner);
        var editedBeforeBackup = await Publish(server, owner);
        await Edit(server, editedBeforeBackup, "En deltaker forteller.");
        var activity = await server.CreateActivity(owner, days: 10);
        await server.Do("PATCH", activity, new { summary = $"{Name} leder." });
        await server.BackUp();
        await server.Do("PATCH", activity, new { summary = "Vi leder." });
        await Edit(server, unchanged, "En deltaker forteller.");
        await Edit(server, changed, "En deltaker forteller.");
        await server.Do("POST", $"{withdrawn}/withdraw", new { reason = "Feil" });

        // An older release cannot read the lines about edits, and registers a step that it does not know.
        var erasures = await server.RestoreWithoutErasures();
        var unknown = erasures
            .Split('\n')
            .Single(it => it.EndsWith(" withdrawn taken", StringComparison.Ordinal))
            .Split(' ');
        var register = Statement.Of(
            $"INSERT INTO removal (stream, step, number, reversed) VALUES ({unknown[2]}, {unknown[3]}, {long.Parse(unknown[0], null)}, FALSE)"
        );
        await server.Service<IEventStore>().Write([register], server.Clock.GetUtcNow(), default);
        await Edit(server, changed, $"{Name} forteller gjerne.");
        await server.Enter(activity, "kari");

        await server.Upgrade(erasures);

        Assert.DoesNotContain(Name, await ReadPublic(server, activity), StringComparison.Ordinal);
        Assert.DoesNotContain(Name, await ReadPublic(server, unchanged), StringComparison.Ordinal);
        Assert.Equal("withdrawn", await server.ReadState(withdrawn));
        await AssertShown(server, changed, $"{Name} forteller gjerne.");
        await AssertShown(server, editedBeforeBackup, "En deltaker forteller.");
        var notes = await server.Service<IGrainFactory>().Restores.ListNotes(Caller.System, new(owner), "nb", default);
        Assert.Equal(2, notes.Count(it => it.Hidden is not null));

        await Edit(server, unchanged, "En gjest forteller.");
        var events = await CountEventsOfUpdates(server);
        await server.Upgrade(erasures);
        Assert.Equal(events, await CountEventsOfUpdates(server));
    }

    private static async Task AssertOnlyOwnEditorsSeeHiddenParts(
        RestartedServer server,
        string owner,
        OrganisationId other
    )
    {
        var restores = server.Service<IGrainFactory>().Restores;
        var notes = await restores.ListNotes(TestCaller.Editor(new(owner)), new(owner), "nb", default);
        var hidden = notes.Select(it => it.Hidden).OfType<HiddenNote>().First(it => it.Picture is not null);
        var reader = TestCaller.Reader(new(owner));
        Assert.All(await restores.ListNotes(reader, new(owner), "nb", default), it => Assert.Null(it.Hidden));

        Command byReader = new(reader, "reader", Fingerprint: "");
        Command byOther = new(TestCaller.Editor(other), "other", Fingerprint: "");
        Assert.NotNull(
            await restores.RepublishHiddenPart(byReader, new(owner), hidden.Id, correctedText: null, default)
        );
        Assert.NotNull(await restores.RepublishHiddenPart(byOther, other, hidden.Id, correctedText: null, default));
    }

    private static IHtmlButtonElement ButtonFor(Visitor editor, string content) =>
        (IHtmlButtonElement)
            editor
                .Page.QuerySelectorAll("section.preview")
                .Where(it => it.InnerHtml.Contains(content, StringComparison.Ordinal))
                .Select(it => it.QuerySelector("button"))
                .Single(it => it is not null)!;

    /// <summary>As the desk does. The API erases a page's earlier versions.</summary>
    private static async Task<string> WritePage(RestartedServer server, string owner, string body)
    {
        PageId id = new($"{PageId.PrefixOf(new(owner))}styret");
        var page = server.Service<IGrainFactory>().Page(id);
        Command command = new(TestCaller.Editor(new(owner)), body, Fingerprint: "");
        PageChange change = new([new UpdateText("nb", "Styret", body)]);
        var exists = (await page.Get(default)).Succeeded;
        await (
            exists
                ? page.Revise(command, change, default)
                : page.Create(command, new NewPage(Centre: new(owner), Content: change), default)
        ).Succeeds();
        return $"/v1/pages/{id}";
    }

    private static Task<string> Publish(RestartedServer server, string owner) =>
        server.Make("/v1/updates", ExampleItems.Update(owner, "Ett år rusfri", $"{Name} forteller.", publish: true));

    private static Task<Reply> Edit(RestartedServer server, string update, string body) =>
        server.Do("PATCH", update, new { texts = ExampleItems.InBokmal("Ett år rusfri", body) });

    private static async Task<string> ReadPublic(RestartedServer server, string address) =>
        Encoding.UTF8.GetString((await server.Gateway.Public.Get(address).IsStatus(200)).Body);

    private static async Task AssertShown(RestartedServer server, string address, params string[] texts)
    {
        var shown = await ReadPublic(server, address);
        Assert.All(texts, it => Assert.Contains(it, shown, StringComparison.Ordinal));
    }

    private static async Task<long> CountEventsOfUpdates(RestartedServer server)
    {
        var counts = await server
            .Service<IReadModel>()
            .Query(
                $"SELECT COUNT(*) AS events FROM journal WHERE type LIKE 'update.%'",
                row => row.Long("events"),
                default
            );
        return counts.Single();
    }
}
