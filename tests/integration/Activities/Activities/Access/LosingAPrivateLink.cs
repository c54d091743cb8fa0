using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Access;

/// <summary>
/// Whoever once had a private link can lose it, and only the participant's own link shows what is stored.
/// </summary>
[Collection("site")]
[Trait("Size", "rest")]
public class LosingAPrivateLink(RunningGateway gateway)
{
    private const string Note = "Går på metadon";

    [Theory, OnDatabases]
    public Task correcting_a_mistyped_email_address_revokes_the_link_sent_to_the_wrong_address(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var (_, _, there) = await RegisteringByName.Open(host, 5);
            var (wrong, right) = (host.Mailbox("feil"), host.Mailbox("rett"));
            using var kari = await host.SignUp(there, "Kari", wrong);
            var strangers = await host.WaitForMailedLink(wrong);

            await kari.Press("Lagre det jeg har rettet", ("epost", right), ("merknad", Note));

            kari.Shows("ny lenke");
            Assert.Null(await host.ReadPageBehind(strangers));
            Assert.Equal(kari.Path, await host.WaitForMailedLink(right));
            Assert.Contains(Note, await host.ReadPageBehind(kari.Path), StringComparison.Ordinal);
        });

    [Fact]
    public async Task saving_an_outdated_participant_list_keeps_the_participants_corrected_address()
    {
        var (_, centre, there) = await RegisteringByName.Open(gateway, 5);
        var right = gateway.Mailbox("rett");
        using var kari = await gateway.SignUp(there, "Kari", gateway.Mailbox("feil"));
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/{there.Split('/')[^1]}/folk");
        await organiser.Follow("Rett");
        await kari.Press("Lagre det jeg har rettet", ("epost", right));

        await organiser.Press("Lagre endringen", ("merknad", Note));

        Assert.Matches($"(?s){right}.*{Note}", await gateway.ReadPageBehind(kari.Path));
    }

    [Fact]
    public async Task details_from_an_organisers_list_stay_hidden_from_the_sign_ups_private_link()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        var address = gateway.Mailbox("kari");
        using var stranger = await gateway.SignUp(path, "Kari Hansen", address);
        object row = new
        {
            mode = "physical",
            name = "Kari Hansen",
            email = address,
            phone = "912 34 567",
            note = Note,
            externalId = "medlem-17",
        };
        var id = (await editor.Post($"{path}/registrations", row)).IsStatus(200).Text("id");

        await stranger.Open(stranger.Path);
        Assert.DoesNotMatch($"{Note}|912 34 567|medlem-17", stranger.Page.DocumentElement.OuterHtml);
        await stranger.Press("Lagre det jeg har rettet");
        Assert.Equal(Note, (await editor.Get($"{path}/registrations/{id}")).Text("note"));
    }

    [Fact]
    public async Task a_double_click_on_new_link_returns_the_same_link_but_only_to_the_same_form()
    {
        var (_, _, there) = await RegisteringByName.Open(gateway, 5);
        using var kari = await gateway.SignUp(there, "Kari", "912 34 567");
        var (form, old) = (kari.Page, kari.Path);
        using var stranger = await gateway.Visit(old);

        await kari.Press("Lag ny lenke");
        var first = kari.Path;
        kari.Page = form;
        await kari.Press("Lag ny lenke");
        await stranger.Press("Lag ny lenke");

        Assert.NotEqual(old, first);
        Assert.Equal(first, kari.Path);
        Assert.Contains("/mistet-lenken", stranger.Address, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{ "phone": "900 00 001" }""", true), InlineData("""{ "email": "" }""", true)]
    [InlineData(
        """{ "phone": "+47 90000000", "email": "KARI@senteret.example", "name": "Kari Nes", "note": "Tolk" }""",
        false
    )]
    public async Task a_correction_replaces_the_private_link_only_if_email_or_phone_changes(
        string correction,
        bool isReplaced
    )
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        var made = await editor.Post(
            $"{path}/registrations",
            new
            {
                mode = "physical",
                name = "Kari",
                phone = "900 00 000",
                email = "kari@senteret.example",
            }
        );

        var corrected = await editor
            .Send("PATCH", $"{path}/registrations/{made.Text("id")}", Client.Raw(correction))
            .IsStatus(200);

        Assert.Equal(isReplaced, await gateway.ReadPageBehind(made.Text("privateLink")) is null);
        Assert.Equal(
            isReplaced,
            corrected.Json.TryGetProperty("privateLink", out var link)
                && await gateway.ReadPageBehind(link.GetString()!) is not null
        );
    }

    [Fact]
    public async Task replacing_a_private_link_through_the_api_is_idempotent_and_audited()
    {
        var (editor, centre, path) = await RegisteringByName.Open(gateway, 5);
        var address = gateway.Mailbox("kari");
        var made = await editor.Post(
            $"{path}/registrations",
            new
            {
                mode = "physical",
                name = "Kari",
                email = address,
                note = Note,
            }
        );
        var (own, place) = (
            await gateway.WaitForMailedLink(address),
            $"{path}/registrations/{made.Text("id")}/private-link"
        );
        (string, string) key = ("Idempotency-Key", gateway.UniqueName("link"));

        var replaced = (await editor.Post(place, null, key)).IsStatus(200).Text("privateLink");

        Assert.Equal(replaced, (await editor.Post(place, null, key)).Text("privateLink"));
        Assert.Equal(
            (null, null),
            (await gateway.ReadPageBehind(own), await gateway.ReadPageBehind(made.Text("privateLink")))
        );
        Assert.DoesNotContain(Note, await gateway.ReadPageBehind(replaced), StringComparison.Ordinal);
        Assert.Contains(
            Note,
            await gateway.ReadPageBehind(await gateway.WaitForMailedLink(address, 2)),
            StringComparison.Ordinal
        );
        var history = await (await gateway.IssueKeyFor(centre, "leader")).Get("/v1/audit?limit=100");
        Assert.Single(history.Items, it =>
            it.ToString().Contains($"replaced the private link of {made.Text("id")}", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task a_partners_seat_link_manages_the_seat_but_reveals_no_personal_details()
    {
        var partner = await gateway.CreateMember();
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5, new { id = partner, role = "co-organiser" });
        var (municipality, hers, theirs) = (
            await gateway.IssueKeyFor(partner, "editor"),
            gateway.Mailbox("liv"),
            gateway.Mailbox("kommunen")
        );
        var made = await municipality.Post(
            $"{path}/registrations",
            new
            {
                mode = "physical",
                name = "Liv",
                email = hers,
                externalId = "17",
            }
        );
        var itemPath = $"{path}/registrations/{made.Text("id")}";
        await editor.Patch(itemPath, new { name = "Liv Hemmelig", note = Note }).IsStatus(200);
        Assert.Equal(made.Text("privateLink"), await gateway.WaitForMailedLink(hers));
        Assert.DoesNotMatch($"Hemmelig|{Note}|{hers}", await gateway.ReadPageBehind(made.Text("privateLink")));

        // Neither its own address nor a new link gives it more.
        await municipality.Patch(itemPath, new { email = theirs }).IsStatus(200);
        using var visitor = await gateway.Visit(await gateway.WaitForMailedLink(theirs));
        await visitor.Press("Lag ny lenke");
        visitor.Shows("Du har plass");
        Assert.DoesNotMatch($"Hemmelig|{Note}", visitor.Page.DocumentElement.OuterHtml);

        var link = PrivateLink.Of(visitor.Path.Split('/')[^1]);
        var corrected = await SendingPeopleWhoSignedUp
            .Grain(gateway, path)
            .CorrectRegistration(
                new(link, gateway.UniqueName("correct"), ""),
                new RegistrationCorrection(new(made.Text("id")), new(null, hers, null, null, null)),
                default
            );
        Assert.Equal("registration.seat_only", corrected.Refusal?.Code);
        await gateway.Begin(path);
        await editor.Post($"{itemPath}/attend", null).IsStatus(200);
        await municipality.Get($"{itemPath}/certificate.md").IsProblem(403, "registration.seat_only");
        Assert.Contains(
            "Det går ikke med denne lenken",
            await gateway.ReadPageBehind($"{visitor.Path}/kursbevis.docx"),
            StringComparison.Ordinal
        );
        await visitor.Press("Slett meg");
        Assert.False((await editor.Get(itemPath)).Json.TryGetProperty("name", out _));
    }

    [Fact]
    public async Task replacing_the_seat_link_ends_both_links_and_gives_a_seat_link_also_on_a_double_click()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        var address = gateway.Mailbox("kari");
        var given = (
            await editor.Post(
                $"{path}/registrations",
                new
                {
                    mode = "physical",
                    name = "Kari",
                    email = address,
                }
            )
        ).Text("privateLink");
        var ownLink = await gateway.WaitForMailedLink(address);
        using var former = await gateway.Visit(given);
        var form = former.Page;

        await former.Press("Lag ny lenke");
        var newLink = former.Path;
        former.Page = form;
        await former.Press("Lag ny lenke");

        Assert.Equal(newLink, former.Path);
        former.Shows("Du har plass");
        former.ShowsNo(address);
        Assert.Null(await gateway.ReadPageBehind(given));
        Assert.Null(await gateway.ReadPageBehind(ownLink));
        Assert.Contains(
            address,
            await gateway.ReadPageBehind(await gateway.WaitForMailedLink(address, 2)),
            StringComparison.Ordinal
        );
    }

    /// <summary>Before 0.4.0, only the person id stood for the link of somebody who signed up.</summary>
    [Fact]
    public async Task the_desk_can_replace_a_private_link_from_an_earlier_release()
    {
        var (_, centre, there) = await RegisteringByName.Open(gateway, 5);
        using var kari = await gateway.SignUp(there, "Kari", "912 34 567", Note);
        await gateway
            .Services.GetRequiredService<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.Execute(
                    $"UPDATE registrant SET link = NULL, seat_link = NULL WHERE activity = {there.Split('/')[^1]}"
                );
                await session.Commit();
                return true;
            });
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/{there.Split('/')[^1]}/folk");
        string Shown() =>
            new Uri(organiser.Page.QuerySelector("li input[readonly]")!.GetAttribute("value")!).AbsolutePath;
        await organiser.Follow("Egen lenke");
        await organiser.Press("Vis personens egen lenke");
        var shown = Shown();
        Assert.Contains("Du har plass", await gateway.ReadPageBehind(shown), StringComparison.Ordinal);
        Assert.Contains(Note, await gateway.ReadPageBehind(kari.Path), StringComparison.Ordinal);

        await organiser.Press("Lag ny lenke");

        Assert.Equal((null, null), (await gateway.ReadPageBehind(kari.Path), await gateway.ReadPageBehind(shown)));
        Assert.Contains("Du har plass", await gateway.ReadPageBehind(Shown()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_page_for_a_lost_link_names_only_the_owner()
    {
        var owner = await gateway.CreateCentre();
        var other = await gateway.CreateCentre();
        var starts = TestClock.Now.AddDays(10);
        var request = ExampleItems.Activity(owner, starts, starts.AddHours(2), organisers: [other]);
        var proposed = await gateway.Operator.Post("/v1/activities", request).IsStatus(201);
        var id = proposed.Text("id");
        foreach (var step in new[] { "confirm", "open", $"organisers/{other}/accept" })
        {
            await gateway.Operator.Post($"/v1/activities/{id}/{step}", null, IfMatch.Any).IsStatus(200);
        }

        using var visitor = await gateway.Visit($"/pamelding/{id}/mistet-lenken");

        Assert.NotNull(visitor.Page.QuerySelector($"main a[href*='{owner}']"));
        Assert.Null(visitor.Page.QuerySelector($"main a[href*='{other}']"));
    }
}
