using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.UnsavedTexts.Desk;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Keys.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class ConnectingAProgram(RunningGateway gateway)
{
    [Theory]
    [InlineData("nettsted", "files.write pictures.write updates.publish updates.write")]
    [InlineData("endringer", "webhooks.read webhooks.write")]
    [InlineData("aktiviteter", "activities.write pictures.write updates.publish")]
    [InlineData("invitasjoner", "consents.write notices.read")]
    [InlineData("svar", "consultations.write notices.read responses.read responses.submit responses.write")]
    [InlineData("tilbud", "offerings.write")]
    [InlineData("apningstider", "hours.write")]
    [InlineData("pamelding", "registrations.write")]
    [InlineData("deltakere", "registrations.read registrations.write")]
    public async Task a_key_issued_for_a_purpose_has_just_the_needed_scopes_and_is_shown_once(
        string purpose,
        string scopes
    )
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Leader(centre);
        await leader.Press("Lag nøkkel", ("navn", "Vårt <program>"), ("formal", purpose));
        var program = await TakeKey(leader);

        var permissions = (await program.Get("/v1/keys/current")).Json.GetProperty("permissions").EnumerateArray();
        Assert.Equal(scopes.Split(' '), permissions.Select(it => it.GetString()).Order());
        Assert.Equal("Vårt <program>", Assert.Single(leader.Page.QuerySelectorAll(".tasks h2")).TextContent);
        Assert.DoesNotContain(program.Key!, leader.Page.Body!.InnerHtml, StringComparison.Ordinal);
        Assert.Equal(purpose == "deltakere", leader.Text.Contains("Kan lese deltakerlister", StringComparison.Ordinal));
        await new ProgramJobs(gateway, program, centre).Do(purpose);
    }

    [Fact]
    public async Task a_key_with_several_purposes_has_their_scopes_and_is_listed_with_their_names()
    {
        using var leader = await Leader(await gateway.CreateCentre());
        Assert.Empty(leader.Page.QuerySelectorAll("[name=formal]:checked"));
        leader.Shows("Kan ikke signere");
        string[] purposes = ["invitasjoner", "pamelding", "deltakere", "verdicts.write"];

        await leader.Press("Lag nøkkel", ("navn", "Medlemssystem"), ("formal", purposes));

        var program = await TakeKey(leader);
        var key = await program.Get("/v1/keys/current");
        Assert.Equal("editor", key.Text("role"));
        Assert.Equal(
            ["consents.write", "notices.read", "registrations.read", "registrations.write"],
            key.Json.GetProperty("permissions").EnumerateArray().Select(it => it.GetString()).Order()
        );
        leader.Shows("Svare på invitasjoner til felles saker. Melde på folk, og se hvem som deltar.");
    }

    [Fact]
    public async Task a_key_with_a_scope_beyond_its_purposes_is_listed_with_its_scopes()
    {
        var centre = await gateway.CreateCentre();
        await gateway.IssueKeyFor(centre, "editor", "offerings.write", "centres.write");

        using var leader = await Leader(centre);

        leader.Shows("centres.write");
    }

    [Fact]
    public async Task idempotency_keys_survive_two_key_rotations_and_revocation_is_immediate()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Leader(centre);
        await leader.Press("Lag nøkkel", ("navn", "Nettsted"), ("formal", "nettsted"));
        var first = await TakeKey(leader);
        var draft = await Draft(first);

        await leader.Press("Bytt nøkkel");
        await TakeKey(leader);
        await leader.Press("Bytt nøkkel");
        var third = await TakeKey(leader);
        Assert.Equal(draft.Text("id"), (await Draft(third)).Text("id"));

        await leader.Press("Sperr nøkkelen");
        await Draft(third).IsStatus(401);
        await Draft(first).IsStatus(201);
        Assert.Equal(2, leader.Page.QuerySelectorAll(".tasks .state").Length);

        Task<Reply> Draft(Client program) =>
            program.Post("/v1/updates", RunningGateway.DraftBody(centre), ("Idempotency-Key", "post-17"));
    }

    [Fact]
    public async Task the_key_page_lists_api_issued_keys_and_warns_while_a_webhook_fails()
    {
        var centre = await gateway.CreateCentre();
        var program = await gateway.IssueKeyFor(centre, "editor");
        await using var receiver = await Receiver.Start();
        var webhook = await program.Post(
            "/v1/webhooks",
            new { url = receiver.Address(), types = new[] { "update.merged" } }
        );
        using var leader = await Leader(centre);
        Assert.Matches("(?s)Kan lese deltakerlister.*sist brukt", leader.Text);

        foreach (var status in new[] { 500, 204 })
        {
            receiver.Answers = _ => Task.FromResult(status);
            await program.Post($"/v1/webhooks/{webhook.Text("id")}/test", null);
            await leader.Follow("Kolleger");
            await leader.Follow("API-nøkler");
            Assert.Equal(status == 500, leader.Text.Contains("får ikke beskjed", StringComparison.Ordinal));
        }
    }

    [Theory, InlineData(null), InlineData("ukjent")]
    public async Task a_key_request_without_a_valid_purpose_gets_422(string? purpose)
    {
        using var leader = await Leader(await gateway.CreateCentre());
        await leader.Press("Lag nøkkel", ("navn", "Nettsted"), ("formal", purpose));

        Assert.Equal((422, "Nettsted"), (leader.Status, Typist.ValueOf(leader, "navn")));
        Assert.Empty(leader.Page.QuerySelectorAll(".tasks h2"));
    }

    private async Task<Visitor> Leader(string centre)
    {
        var leader = await Visitor.SignInAt(gateway, centre, "leader");
        await leader.Follow("Kolleger");
        await leader.Follow("API-nøkler");
        return leader;
    }

    private async Task<Client> TakeKey(Visitor leader)
    {
        var key = leader.Page.QuerySelector("input[data-copy]")!.GetAttribute("value");
        await leader.Follow("Tilbake");
        return gateway.Public.With(key);
    }
}
