using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Restores;

namespace NetworkBackend.Tests.Notifications;

/// <summary>
/// The three jobs among a lead (Fyret), a centre with notifications (Varden), one with only a public address (Brua),
/// and one where nobody has ever signed in (Nausta). Nobody reads their tasks at the desk meanwhile.
/// </summary>
/// <remarks>It has its own server, because each round of e-mail reads the tasks of every centre on it.</remarks>
[Trait("Size", "rest")]
public sealed class HearingWhatOthersDid(RunningGateway gateway) : IClassFixture<RunningGateway>, IAsyncLifetime
{
    private MailedCentre _fyret = null!;
    private MailedCentre _varden = null!;
    private MailedCentre _brua = null!;
    private MailedCentre _nausta = null!;

    private string[] Others => [_varden.Id, _brua.Id, _nausta.Id];

    public async Task InitializeAsync()
    {
        _fyret = await MailedCentre.CreateWithStaff(gateway, "Fyret", "AtOnce");
        _varden = await MailedCentre.CreateWithStaff(gateway, "Varden", "AtOnce");
        _brua = await MailedCentre.CreateWithStaff(gateway, "Brua", "Never");
        _nausta = await MailedCentre.CreateWithoutSignIn(gateway, "Nausta");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_withdrawal_is_mailed_to_co_publishers_without_title_or_reason(bool erases)
    {
        const string request = "Står dere bak dette? – fra Fyret";
        const string notice = "En sak dere sto bak, er trukket tilbake";
        var update = await _fyret.PublishUpdate(Others);
        await Answer(_varden, update, "accept");
        await Answer(_brua, update, "accept");
        var mailedBefore = _varden.MailText.Length;
        var correction = new
        {
            title = "Ny lov",
            body = "Rettet.",
            newContent = false,
        };
        await _fyret.Key.Put($"/v1/updates/{update}/texts/nb", correction, IfMatch.Any).IsStatus(200);
        using var partner = await Visitor.SignInAt(gateway, _varden.Id);
        await partner.Open($"/desk/{_varden.Id}");
        using var owner = await Visitor.SignInAt(gateway, _fyret.Id);
        await owner.Open($"/desk/{_fyret.Id}/saker/{update}/fjern");

        await owner.Press(
            "Trekk saken tilbake",
            ("grunn", "Gunnvor vil ikke på nett."),
            ("slett", erases ? "on" : null)
        );
        await _fyret.WaitForMail();

        Assert.All([_varden, _brua], it => it.AssertMailed([request, $"{notice} – fra Fyret"]));
        _nausta.AssertMailed([request]);
        _fyret.AssertMailed([]);
        Assert.DoesNotMatch("Ny lov", _varden.MailText[mailedBefore..]);
        AssertPrivacyAndTelephone();

        // This button still belongs to the notice about the correction.
        await partner.Press("Greit");
        partner.Shows(notice);
        await partner.Follow("Se hva som står igjen");
        partner.Shows("Gunnvor vil ikke på nett.");
        partner.Shows(erases ? "Teksten og bildene er slettet" : "Ny lov");
        await partner.Open($"/desk/{_varden.Id}");
        partner.ShowsNo(notice);
    }

    [Fact]
    public async Task a_joint_update_mails_each_request_no_and_comment_but_no_plain_yes_or_own_draft()
    {
        await _fyret.SendAndWaitForMail(it => RunningGateway.Draft(it, _fyret.Id, "Bare vårt"));
        var update = await _fyret.PublishUpdate(Others);
        using var lead = await Visitor.SignInAt(gateway, _fyret.Id);
        await lead.Open($"/desk/{_fyret.Id}/saker/{update}");
        Assert.Matches(@"(?s)Sentre å ringe \(1\).*Nausta\s+40 00 00 00", lead.Text);

        await Answer(_varden, update, "accept");
        await Answer(_brua, update, "decline");
        await Answer(_varden, update, "accept", "Hils Gunnvor.");
        await Answer(_varden, update, "withdraw", "Ta bort bildet av Gunnvor!");
        await Answer(_brua, update, "decline", "Gunnvor vil ikke på nett.");

        string[] expected =
        [
            "Dere har fått nei til saken deres – fra Brua",
            "Dere har fått ja til saken deres, med en kommentar – fra Varden",
            "Nei til en sak dere publiserer. Les hvorfor – fra Varden",
            "Nei til en sak dere publiserer. Les hvorfor – fra Brua",
        ];
        _fyret.AssertMailed(expected);
        Assert.All([_varden, _brua, _nausta], it => it.AssertMailed(["Står dere bak dette? – fra Fyret"]));
        AssertPrivacyAndTelephone();
        await lead.Open($"/desk/{_fyret.Id}");
        lead.Shows("Ta bort bildet av Gunnvor!");
        lead.ShowsNo("Til orientering");
    }

    [Fact]
    public async Task a_joint_response_mails_the_draft_once_and_the_lead_only_what_others_did()
    {
        var response = await _fyret.DraftResponse([_varden, _brua]);
        await _fyret.SendAndWaitForMail(it => it.Put($"{response}/centres/{_nausta.Id}", null));
        await _varden.Comment(response);
        await _fyret.SendAndWaitForMail(it => it.Post($"{response}/signing", null));
        await _fyret.Answer(response, "sign");
        await _varden.Answer(response, "dissent", "Gunnvor er uenig.");
        await _brua.Answer(response, "abstain");
        await _fyret.WriteSection(response, "Vi har fjorten stillinger.");
        await _fyret.Answer(response, "sign");
        await _varden.Answer(response, "sign-except", "Ikke det om Gunnvor.");
        await _brua.Answer(response, "sign");
        await _fyret.Submit(response);

        const string draft = "Skriv deres del av høringssvaret – fra Fyret";
        const string request = "Les høringssvaret og svar – fra Fyret";
        const string again = "Teksten er endret. Svar på nytt – fra Fyret";
        string[] toLead =
        [
            "Svar på forslag og kommentarer – fra Varden",
            "Dere har fått nei til den felles teksten – fra Varden",
            "Dere har fått nei til den felles teksten – fra Brua",
            "Dere har fått ja til den felles teksten, med forbehold – fra Varden",
        ];
        _fyret.AssertMailed(toLead);
        _varden.AssertMailed([
            draft,
            "Se hvem som er med nå på den felles teksten",
            request,
            again,
            "Den felles teksten er sendt – fra Fyret",
        ]);
        _brua.AssertMailed([draft, request, again]);
        _nausta.AssertMailed(["Dere er tatt med på en felles tekst. Les den – fra Fyret", request]);
        AssertPrivacyAndTelephone();
    }

    [Fact]
    public async Task a_written_draft_is_announced_once_also_to_a_centre_that_is_added_later()
    {
        var registered = await _fyret.SendAndWaitForMail(it =>
            it.Post("/v1/consultations", ExampleItems.Consultation(_fyret.Id))
        );
        var text = registered.Header("Location");
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        var response = new
        {
            lead = _fyret.Id,
            centres = new[] { _brua.Id },
            quorum,
        };
        var section = new { title = "Svar", text = "Vi støtter forslaget." };
        await _fyret.SendAndWaitForMail(it => it.Post($"{text}/response", response));
        await _fyret.SendAndWaitForMail(it => it.Put($"{text}/response/sections/1", section, ("If-None-Match", "*")));
        await _fyret.SendAndWaitForMail(it => it.Put($"{text}/response/reply-by", new { replyBy = "2099-01-10" }));
        await _fyret.SendAndWaitForMail(it => it.Put($"{text}/response/centres/{_nausta.Id}", null));
        await _brua.Comment($"{text}/response");
        await _nausta.Comment($"{text}/response");

        _brua.AssertMailed(["Les utkastet, og si hva dere mener – fra Fyret"]);
        _nausta.AssertMailed(["Dere er tatt med på en felles tekst. Les den – fra Fyret"]);
    }

    [Fact]
    public async Task a_joint_activity_mails_each_no_move_and_cancellation_to_the_other_side()
    {
        var activity = await _fyret.ProposeActivity(Others);
        await _varden.SendAndWaitForMail(it => it.Post($"{activity}/organisers/{_varden.Id}/accept", null));
        await _brua.SendAndWaitForMail(it => it.Post($"{activity}/organisers/{_brua.Id}/accept", null));
        await _nausta.SendAndWaitForMail(it => it.Post($"{activity}/organisers/{_nausta.Id}/leave", null));
        await _fyret.SendAndWaitForMail(it => it.Post($"{activity}/confirm", null, IfMatch.Any));
        var move = new { starts = "2099-01-20T18:00", reason = "Lokalet er opptatt." };
        await _fyret.SendAndWaitForMail(it => it.Post($"{activity}/shape", move, IfMatch.Any));
        await _fyret.SendAndWaitForMail(it => it.Patch(activity, new { title = "Ny lov og ny tid" }, IfMatch.Any));
        await _fyret.SendAndWaitForMail(it =>
            it.Post($"{activity}/shape", ExampleItems.Shape("cancelled", "Gunnvor"), IfMatch.Any)
        );
        await _varden.SendAndWaitForMail(it => it.Post($"{activity}/organisers/{_varden.Id}/leave", null));

        const string request = "Vil dere være med og arrangere? – fra Fyret";
        const string changed = "En aktivitet dere arrangerer, er endret – fra Fyret";
        const string cancelled = "En aktivitet dere arrangerer, er avlyst – fra Fyret";
        const string no = "Dere har fått nei til aktiviteten deres – fra";
        _fyret.AssertMailed([$"{no} Nausta", $"{no} Varden"]);
        _varden.AssertMailed([request, changed, changed, cancelled]);
        _brua.AssertMailed([request, changed, cancelled]);
        _nausta.AssertMailed([request]);
        AssertPrivacyAndTelephone();
        using var lead = await Visitor.SignInAt(gateway, _fyret.Id);
        lead.Shows("Har sagt nei: Varden og Nausta");
    }

    [Fact]
    public async Task a_lead_with_only_a_public_address_is_mailed_each_no_and_nothing_else()
    {
        var update = await _brua.PublishUpdate([_fyret.Id, _varden.Id, _nausta.Id]);
        await Answer(_nausta, update, "accept", "Fint.");
        await Answer(_fyret, update, "decline");
        await Answer(_varden, update, "decline");
        var response = await _brua.DraftResponse([_fyret]);
        await _brua.SendAndWaitForMail(it => it.Post($"{response}/signing", null));
        await _fyret.Answer(response, "dissent", "Nei.");
        var activity = await _brua.ProposeActivity([_varden.Id]);
        await _varden.SendAndWaitForMail(it => it.Post($"{activity}/organisers/{_varden.Id}/leave", null));

        string[] expected =
        [
            "Dere har fått nei til saken deres – fra Fyret",
            "Dere har fått nei til saken deres – fra Varden",
            "Dere har fått nei til den felles teksten – fra Fyret",
            "Dere har fått nei til aktiviteten deres – fra Varden",
        ];
        _brua.AssertMailed(expected);
    }

    [Fact]
    public async Task a_hosts_no_to_an_offering_names_the_host_to_staff_and_to_a_public_address()
    {
        foreach (var owner in new[] { _fyret, _brua })
        {
            var body = new
            {
                owner = owner.Id,
                kind = "drop-in",
                access = "walk-in",
                town = "Vadsø",
                publish = true,
                location = new { kind = "house", centre = _varden.Id },
                texts = ExampleItems.InBokmal("Ny lov", "Velkommen."),
                times = RestartedServer.Daily,
            };
            var offering = await owner.SendAndWaitForMail(it => it.Post("/v1/offerings", body));

            await _varden.SendAndWaitForMail(it =>
                it.Post($"{offering.Header("Location")}/hosts/{_varden.Id}", new { agrees = false })
            );

            owner.AssertMailed(["Dere har fått nei til å låne huset. Skriv hvor tilbudet er – fra Varden"]);
        }
    }

    [Fact]
    public async Task a_no_that_the_lead_has_not_read_stays_at_the_desk_after_sending()
    {
        var response = await _brua.DraftResponse([_fyret, _varden]);
        await _brua.SendAndWaitForMail(it => it.Post($"{response}/signing", null));
        await _brua.Answer(response, "sign");
        await _fyret.Answer(response, "abstain");
        await _varden.SendAndWaitForMail(it => it.Delete($"{response}/centres/{_varden.Id}"));

        await _brua.Submit(response);

        _brua.AssertMailed([
            "Dere har fått nei til den felles teksten – fra Fyret",
            "Noen har trukket seg fra den felles teksten – fra Varden",
        ]);
        using var lead = await Visitor.SignInAt(gateway, _brua.Id);
        lead.Shows("Dere har fått nei til den felles teksten");
        await lead.Follow("Ny lov");
        Assert.Matches("(?s)Fyret har sagt nei.*Varden har trukket seg", lead.Text);
        await lead.Press("Det er greit");
        await lead.Open($"/desk/{_brua.Id}");
        lead.ShowsNo("felles teksten");
    }

    [Fact]
    public async Task a_public_address_is_told_whose_text_was_abandoned()
    {
        var response = await _fyret.DraftResponse([_brua]);

        await _fyret.SendAndWaitForMail(it => it.Post($"{response}/abandon", new { reason = "Gunnvor er syk." }));

        Assert.Equal("Arbeidet med den felles teksten er gitt opp – fra Fyret", _brua.Subjects.Last());
        _fyret.AssertMailed([]);
    }

    [Fact]
    public async Task the_last_answer_mails_the_lead_that_the_work_can_be_finished()
    {
        var draft = await _fyret.SendAndWaitForMail(it => RunningGateway.Draft(it, _fyret.Id, "Ny lov", [_varden.Id]));
        await Answer(_varden, draft.Text("id"), "accept");
        var response = await _fyret.DraftResponse([_varden]);
        await _fyret.SendAndWaitForMail(it => it.Post($"{response}/signing", null));
        await _fyret.Answer(response, "sign");
        await _varden.Answer(response, "sign");

        _fyret.AssertMailed(["Utkast til en sak. Publiser det, eller slett det", "Lag det ferdige svaret"]);
    }

    [Fact]
    public async Task dismissing_the_answers_keeps_a_no_that_came_meanwhile()
    {
        var update = await _fyret.PublishUpdate(Others);
        await Answer(_varden, update, "accept");
        using var lead = await Visitor.SignInAt(gateway, _fyret.Id);
        await Answer(_brua, update, "decline", "Ta bort bildet.");

        await lead.Press("Greit");

        lead.Shows("Ta bort bildet.");
        await lead.Press("Greit");
        lead.ShowsNo("Ta bort bildet.");
    }

    [Fact]
    public async Task an_objection_to_a_scheduled_update_is_urgent_and_names_only_the_objector()
    {
        var draft = await _fyret.Key.Post("/v1/updates", ExampleItems.Update(_fyret.Id, inviteCentres: Others));
        var update = draft.Text("id");
        await _fyret
            .Key.Put($"/v1/updates/{update}/schedule", new { publishAt = "2099-01-01T09:00" }, IfMatch.Any)
            .IsStatus(200);

        await Answer(_brua, update, "decline", "Bildet er ikke klarert.");
        await Answer(_varden, update, "accept");

        using var lead = await Visitor.SignInAt(gateway, _fyret.Id);
        Assert.Matches("(?s)Nei til en sak dere publiserer.*Fra Brua(?! og).*Med en gang", lead.Text);
    }

    private static Task<Reply> Answer(MailedCentre centre, string update, string answer, string? comment = null) =>
        centre.SendAndWaitForMail(it => it.Post($"/v1/updates/{update}/consents/{centre.Id}", new { answer, comment }));

    private void AssertPrivacyAndTelephone()
    {
        Assert.All([_fyret, _varden], it => Assert.DoesNotMatch("Gunnvor|påminnelse", it.MailText));
        Assert.All([_brua, _nausta], it => Assert.DoesNotMatch("Gunnvor|påminnelse|Ny lov", it.MailText));
        Assert.All([_brua, _nausta], it => Assert.Matches("Ring Fyret på 40 00 00 00", it.MailText));
    }
}
