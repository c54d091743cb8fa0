using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Activities.Access;

namespace NetworkBackend.Tests.Desk;

/// <summary>Somebody else acts while a form is open, so that the form's words or values are out of date.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class SendingAnOlderPage(RunningGateway gateway)
{
    private const string Internal = "Vaktene sviktet.";
    private const string SaveOwnDetails = "Lagre det jeg har rettet";

    [Fact]
    public async Task a_correction_of_a_participant_keeps_what_the_other_side_has_changed_since()
    {
        var centre = await gateway.CreateCentre();
        var id = await OpenActivity(centre);
        var questions = new[] { "food", "overnight", "transport" };
        await gateway.Operator.Patch($"/v1/activities/{id}", new { questions }, IfMatch.Any).IsStatus(200);
        using var kari = await gateway.SignUp($"/v1/activities/{id}", "Kari", "912 34 567");
        await kari.Press(SaveOwnDetails, ("mat", "Nøtter"), ("overnatting", "ja"), ("merknad", "Har\nangst"));
        using var staff = await OpenCorrection(centre, id);
        (string Name, object? Value)[] ownEdits =
        [
            ("mat", "Skalldyr"),
            ("overnatting", "nei"),
            ("transport", "Buss"),
            ("merknad", ""),
            ("antall", "2"),
        ];

        await kari.Press(SaveOwnDetails, ownEdits);
        await staff.Press("Lagre endringen", ("navn", "Kari Lie"));
        await kari.Press(SaveOwnDetails);

        var shown = kari.Page.QuerySelectorAll("#lagret [name]").OfType<IHtmlElement>().SelectMany(Visitor.Filled);
        Assert.Empty(ownEdits.Append(("navn", "Kari Lie")).Except(shown));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task the_second_edit_of_a_note_is_saved_only_after_its_writer_has_seen_the_first(bool isStaffFirst)
    {
        var centre = await gateway.CreateCentre();
        var id = await OpenActivity(centre);
        using var kari = await gateway.SignUp($"/v1/activities/{id}", "Kari", "912 34 567");
        using var staff = await OpenCorrection(centre, id);
        var (first, second) = isStaffFirst ? (staff, kari) : (kari, staff);
        await SaveNote(first, "Peanøtter");

        await SaveNote(second, "Melk");

        second.Shows("skrevet «Peanøtter»");
        Assert.Equal(second == staff, second.Text.Contains("Kari: Ingenting er lagret", StringComparison.Ordinal));
        await SaveNote(second, "Melk og peanøtter");
        await kari.Open(kari.Path);
        kari.Shows("Melk og peanøtter");

        Task SaveNote(Visitor writer, string note) =>
            writer.Press(writer == staff ? "Lagre endringen" : SaveOwnDetails, ("merknad", note));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_sign_up_names_an_organiser_that_has_joined_since_before_anything_is_stored(bool mistypesFirst)
    {
        var partner = await gateway.CreateCentre();
        var id = await OpenActivity(await gateway.CreateCentre(), invited: [partner]);
        using Visitor kari = new(gateway.Public.Http.BaseAddress!);
        await kari.Open($"/pamelding/{id}");
        await gateway
            .Operator.Post($"/v1/activities/{id}/organisers/{partner}/accept", null, IfMatch.Any)
            .IsStatus(200);
        if (mistypesFirst)
        {
            await kari.Press("Meld meg på", ("navn", "Kari"), ("kontakt", "kari"));
        }

        await kari.Press("Meld meg på", ("navn", "Kari"), ("kontakt", "912 34 567"));

        kari.Shows($"{partner} er nå med og arrangerer");
        Assert.Empty((await gateway.Operator.Get($"/v1/activities/{id}/registrations")).Items);
        await kari.Press("Meld meg på");
        kari.Shows("Du har plass");
    }

    [Fact]
    public async Task a_sign_up_that_is_resent_after_an_organiser_joined_gets_its_first_answer()
    {
        var partner = await gateway.CreateCentre();
        var id = await OpenActivity(await gateway.CreateCentre(), invited: [partner]);
        using Visitor kari = new(gateway.Public.Http.BaseAddress!);
        await kari.Open($"/pamelding/{id}");
        var form = kari.Page;
        await kari.Press("Meld meg på", ("navn", "Kari"), ("kontakt", "912 34 567"));
        var ownPage = kari.Path;
        await gateway
            .Operator.Post($"/v1/activities/{id}/organisers/{partner}/accept", null, IfMatch.Any)
            .IsStatus(200);

        kari.Page = form;
        await kari.Press("Meld meg på", ("navn", "Kari"), ("kontakt", "912 34 567"));

        Assert.Equal(ownPage, kari.Path);
        Assert.Single((await gateway.Operator.Get($"/v1/activities/{id}/registrations")).Items);
    }

    [Theory, InlineData("tekst-nb", true), InlineData("tittel-nb", true), InlineData("tekst-nb", false)]
    public async Task a_conflict_has_a_preselected_answer_only_in_a_draft(string field, bool isPublished)
    {
        var centre = await gateway.CreateCentre();
        var update = await gateway.Operator.Post("/v1/updates", ExampleItems.Update(centre, publish: isPublished));
        var save = isPublished ? "Lagre endringen" : "Lagre uten å publisere";
        using var first = await Visitor.SignInAt(gateway, centre);
        using var second = await Visitor.SignInAt(gateway, centre);
        await first.Open($"/desk/{centre}/saker/{update.Text("id")}");
        await second.Open(first.Path);
        await first.Press(save, (field, "Noen bakte"));

        await second.Press(save, (field, "Gunnvor stekte"));

        var choices = second.Page.QuerySelectorAll($"[name=velg-{field}]").OfType<IHtmlInputElement>().ToArray();
        Assert.Equal(isPublished, choices.Any(it => it.IsRequired));
        Assert.Equal(!isPublished, choices.Any(it => it.IsChecked));
    }

    [Theory, InlineData("min", "Gunnvor stekte vafler."), InlineData("deres", "Noen stekte kaker.")]
    public async Task the_answer_to_a_conflict_holds_if_another_paragraph_is_edited_too(string side, string kept)
    {
        var centre = await gateway.CreateCentre();
        var update = await gateway.Operator.Post("/v1/updates", ExampleItems.Update(centre, publish: true));
        var path = $"/desk/{centre}/saker/{update.Text("id")}";
        using var first = await Visitor.SignInAt(gateway, centre);
        using var second = await Visitor.SignInAt(gateway, centre);
        await first.Open(path);
        await first.Press("Lagre endringen", ("tekst-nb", "Gunnvor stekte lapper.\n\nVelkommen."));
        await first.Open(path);
        await second.Open(path);
        await first.Press("Lagre endringen", ("tekst-nb", "Noen stekte kaker.\n\nVelkommen."));
        await second.Press("Lagre endringen", ("tekst-nb", "Gunnvor stekte vafler.\n\nVelkommen."));
        var answer = second.Page.QuerySelector($"[value^={side}-]")!.GetAttribute("value");
        var edited = "Gunnvor stekte vafler.\n\nNoen stekte kaker.\n\nVelkommen!";

        await second.Press("Lagre endringen", ("velg-tekst-nb", answer), ("tekst-nb", edited));

        await first.Open(path);
        Assert.Equal($"{kept}\n\nVelkommen!", first.Page.QuerySelector("[name=tekst-nb]")!.TextContent.Trim());
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_draft_update_that_has_been_published_is_saved_only_after_a_warning(bool wasScheduled)
    {
        var centre = await gateway.CreateCentre();
        var draft = await gateway.Operator.Post("/v1/updates", ExampleItems.Update(centre, publish: false));
        var path = $"/v1/updates/{draft.Text("id")}";
        if (wasScheduled)
        {
            await gateway
                .Operator.Put($"{path}/schedule", new { publishAt = "2099-01-01T09:00" }, IfMatch.Any)
                .IsStatus(200);
        }

        using var staff = await Visitor.SignInAt(gateway, centre);
        await staff.Open($"/desk/{centre}/saker/{draft.Text("id")}");
        await gateway.Operator.Post($"{path}/publish", null, IfMatch.Any).IsStatus(200);

        await staff.Press("Lagre uten å publisere", ("tekst-nb", Internal));

        staff.Shows("ikke lenger et utkast");
        Assert.DoesNotContain(Internal, await gateway.Public.Http.GetStringAsync(path), StringComparison.Ordinal);
        await staff.Press("Lagre endringen");
        Assert.Contains(Internal, await gateway.Public.Http.GetStringAsync(path), StringComparison.Ordinal);
    }

    private async Task<Visitor> OpenCorrection(string centre, string id)
    {
        var registration = Assert.Single((await gateway.Operator.Get($"/v1/activities/{id}/registrations")).Items);
        var staff = await Visitor.SignInAt(gateway, centre);
        await staff.Open($"/desk/{centre}/aktiviteter/{id}/folk?apne=rett&hvem={registration.GetProperty("id")}");
        return staff;
    }

    private async Task<string> OpenActivity(string centre, params string[] invited)
    {
        var proposal = ExampleItems.Activity(
            centre,
            "2099-11-01T18:00",
            "2099-11-01T20:00",
            seats: 50,
            organisers: invited
        );
        var id = (await gateway.Operator.Post("/v1/activities", proposal).IsStatus(201)).Text("id");
        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"/v1/activities/{id}/open", null, IfMatch.Any).IsStatus(200);
        return id;
    }
}
