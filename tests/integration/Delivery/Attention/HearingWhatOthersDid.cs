using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Restores;

namespace NetworkBackend.Tests.Attention;

/// <summary>
/// The three jobs among a lead (Fyret), a centre with notifications (Varden), one with only a public address (Brua),
/// and one where nobody has ever signed in (Nausta). Nobody reads their tasks at the desk meanwhile.
/// </summary>
/// <remarks>It has its own server, because each round of e-mail reads the tasks of every centre on it.</remarks>
[Trait("Size", "rest")]
public sealed class HearingWhatOthersDid(RunningGateway gateway) : IClassFixture<RunningGateway>, IAsyncLifetime
{
    private MailedCentre fyret = null!;
    private MailedCentre varden = null!;
    private MailedCentre brua = null!;
    private MailedCentre nausta = null!;

    private string[] Others => [varden.Id, brua.Id, nausta.Id];

    public async Task InitializeAsync()
    {
        fyret = await MailedCentre.WithStaff(gateway, "Fyret", "AtOnce");
        varden = await MailedCentre.WithStaff(gateway, "Varden", "AtOnce");
        brua = await MailedCentre.WithStaff(gateway, "Brua", "Never");
        nausta = await MailedCentre.WhereNobodyHasSignedIn(gateway, "Nausta");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_withdrawal_is_mailed_to_co_publishers_without_title_or_reason(bool erases)
    {
        const string request = "Står dere bak dette? – fra Fyret";
        const string notice = "En sak dere sto bak, er trukket tilbake";
        var update = await fyret.Publishes(Others);
        await Answer(varden, update, "accept");
        await Answer(brua, update, "accept");
        var mailedBefore = varden.MailText.Length;
        var correction = new
        {
            title = "Ny lov",
            body = "Rettet.",
            newContent = false,
        };
        await fyret.Key.Put($"/v1/updates/{update}/texts/nb", correction, IfMatch.Any).IsStatus(200);
        using var partner = await Visitor.For(gateway, varden.Id);
        await partner.Open($"/desk/{varden.Id}");
        using var owner = await Visitor.For(gateway, fyret.Id);
        await owner.Open($"/desk/{fyret.Id}/saker/{update}/fjern");

        await owner.Press(
            "Trekk saken tilbake",
            ("grunn", "Gunnvor vil ikke på nett."),
            ("slett", erases ? "on" : null)
        );
        await fyret.WaitForMail();

        Assert.All([varden, brua], it => it.WasMailed([request, $"{notice} – fra Fyret"]));
        nausta.WasMailed([request]);
        fyret.WasMailed([]);
        Assert.DoesNotMatch("Ny lov", varden.MailText[mailedBefore..]);
        AssertPrivacyAndTelephone();

        // This button still belongs to the notice about the correction.
        await partner.Press("Greit");
        partner.Shows(notice);
        await partner.Follow("Les hvorfor");
        partner.Shows("Gunnvor vil ikke på nett.");
        partner.Shows(erases ? "Teksten og bildene er slettet" : "Ny lov");
        await partner.Open($"/desk/{varden.Id}");
        partner.ShowsNo(notice);
    }

    [Fact]
    public async Task a_joint_update_mails_each_request_no_and_comment_but_no_plain_yes_or_own_draft()
    {
        await fyret.Does(it => RunningGateway.Draft(it, fyret.Id, "Bare vårt"));
        var update = await fyret.Publishes(Others);
        using var lead = await Visitor.For(gateway, fyret.Id);
        await lead.Open($"/desk/{fyret.Id}/saker/{update}");
        Assert.Matches(@"(?s)Sentre å ringe \(1\).*Nausta\s+40 00 00 00", lead.Text);

        await Answer(varden, update, "accept");
        await Answer(brua, update, "decline");
        await Answer(varden, update, "accept", "Hils Gunnvor.");
        await Answer(varden, update, "withdraw", "Ta bort bildet av Gunnvor!");
        await Answer(brua, update, "decline", "Gunnvor vil ikke på nett.");

        string[] expected =
        [
            "Dere har fått nei til saken deres – fra Brua",
            "Dere har fått ja til saken deres, med en kommentar – fra Varden",
            "Nei til en sak dere har publisert. Les hvorfor – fra Varden",
            "Nei til en sak dere har publisert. Les hvorfor – fra Brua",
        ];
        fyret.WasMailed(expected);
        Assert.All([varden, brua, nausta], it => it.WasMailed(["Står dere bak dette? – fra Fyret"]));
        AssertPrivacyAndTelephone();
        await lead.Open($"/desk/{fyret.Id}");
        lead.Shows("Ta bort bildet av Gunnvor!");
        lead.ShowsNo("Til orientering");
    }

    [Fact]
    public async Task a_joint_response_mails_the_draft_once_and_the_lead_only_what_others_did()
    {
        var response = await fyret.Drafts([varden, brua]);
        await fyret.Does(it => it.Put($"{response}/centres/{nausta.Id}", null));
        await varden.Comments(response);
        await fyret.Does(it => it.Post($"{response}/signing", null));
        await fyret.Answers(response, "sign");
        await varden.Answers(response, "dissent", "Gunnvor er uenig.");
        await brua.Answers(response, "abstain");
        await fyret.Writes(response, "Vi har fjorten stillinger.");
        await fyret.Answers(response, "sign");
        await varden.Answers(response, "sign-except", "Ikke det om Gunnvor.");
        await brua.Answers(response, "sign");
        await fyret.Sends(response);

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
        fyret.WasMailed(toLead);
        varden.WasMailed([
            draft,
            "Se hvem som er med nå på den felles teksten",
            request,
            again,
            "Den felles teksten er sendt – fra Fyret",
        ]);
        brua.WasMailed([draft, request, again]);
        nausta.WasMailed(["Dere er tatt med på en felles tekst. Les den – fra Fyret", request]);
        AssertPrivacyAndTelephone();
    }

    [Fact]
    public async Task a_written_draft_is_announced_once_also_to_a_centre_that_is_added_later()
    {
        var registered = await fyret.Does(it => it.Post("/v1/consultations", ExampleItems.Consultation(fyret.Id)));
        var text = registered.Header("Location");
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        var sections = new[] { new { title = "Svar", text = "Vi støtter forslaget." } };
        await fyret.Does(it => it.Post($"{text}/open", null));

        await fyret.Does(it =>
            it.Post(
                $"{text}/response",
                new
                {
                    lead = fyret.Id,
                    centres = new[] { brua.Id },
                    quorum,
                    sections,
                }
            )
        );
        await fyret.Does(it => it.Put($"{text}/response/centres/{nausta.Id}", null));
        await brua.Comments($"{text}/response");
        await nausta.Comments($"{text}/response");

        brua.WasMailed(["Les utkastet, og si hva dere mener – fra Fyret"]);
        nausta.WasMailed(["Dere er tatt med på en felles tekst. Les den – fra Fyret"]);
    }

    [Fact]
    public async Task a_joint_activity_mails_each_no_move_and_cancellation_to_the_other_side()
    {
        var activity = await fyret.Proposes(Others);
        await varden.Does(it => it.Post($"{activity}/organisers/{varden.Id}/accept", null));
        await brua.Does(it => it.Post($"{activity}/organisers/{brua.Id}/accept", null));
        await nausta.Does(it => it.Post($"{activity}/organisers/{nausta.Id}/leave", null));
        await fyret.Does(it => it.Post($"{activity}/confirm", null, IfMatch.Any));
        var move = new { starts = "2099-01-20T18:00", reason = "Lokalet er opptatt." };
        await fyret.Does(it => it.Post($"{activity}/shape", move, IfMatch.Any));
        await fyret.Does(it => it.Patch(activity, new { title = "Ny lov og ny tid" }, IfMatch.Any));
        await fyret.Does(it => it.Post($"{activity}/shape", new { to = "cancelled", reason = "Gunnvor" }, IfMatch.Any));
        await varden.Does(it => it.Post($"{activity}/organisers/{varden.Id}/leave", null));

        const string request = "Vil dere være med og arrangere? – fra Fyret";
        const string changed = "En aktivitet dere arrangerer, er endret – fra Fyret";
        const string cancelled = "En aktivitet dere arrangerer, er avlyst – fra Fyret";
        const string no = "Dere har fått nei til aktiviteten deres – fra";
        fyret.WasMailed([$"{no} Nausta", $"{no} Varden"]);
        varden.WasMailed([request, changed, changed, cancelled]);
        brua.WasMailed([request, changed, cancelled]);
        nausta.WasMailed([request]);
        AssertPrivacyAndTelephone();
        using var lead = await Visitor.For(gateway, fyret.Id);
        lead.Shows("Har sagt nei: Varden og Nausta");
    }

    [Fact]
    public async Task a_lead_with_only_a_public_address_is_mailed_each_no_and_nothing_else()
    {
        var update = await brua.Publishes([fyret.Id, varden.Id, nausta.Id]);
        await Answer(nausta, update, "accept", "Fint.");
        await Answer(fyret, update, "decline");
        await Answer(varden, update, "decline");
        var response = await brua.Drafts([fyret]);
        await brua.Does(it => it.Post($"{response}/signing", null));
        await fyret.Answers(response, "dissent", "Nei.");
        var activity = await brua.Proposes([varden.Id]);
        await varden.Does(it => it.Post($"{activity}/organisers/{varden.Id}/leave", null));

        string[] expected =
        [
            "Dere har fått nei til saken deres – fra Fyret",
            "Dere har fått nei til saken deres – fra Varden",
            "Dere har fått nei til den felles teksten – fra Fyret",
            "Dere har fått nei til aktiviteten deres – fra Varden",
        ];
        brua.WasMailed(expected);
    }

    [Fact]
    public async Task a_hosts_no_to_an_offering_names_the_host_to_staff_and_to_a_public_address()
    {
        foreach (var owner in new[] { fyret, brua })
        {
            var body = new
            {
                owner = owner.Id,
                kind = "drop-in",
                access = "walk-in",
                town = "Vadsø",
                publish = true,
                location = new { kind = "house", centre = varden.Id },
                texts = ExampleItems.InBokmal("Ny lov", "Velkommen."),
                times = RestartedServer.Daily,
            };
            var offering = await owner.Does(it => it.Post("/v1/offerings", body));

            await varden.Does(it =>
                it.Post($"{offering.Header("Location")}/hosts/{varden.Id}", new { agrees = false })
            );

            owner.WasMailed(["Dere har fått nei til å låne huset. Skriv hvor tilbudet er – fra Varden"]);
        }
    }

    [Fact]
    public async Task a_no_that_the_lead_has_not_read_stays_at_the_desk_after_sending()
    {
        var response = await brua.Drafts([fyret, varden]);
        await brua.Does(it => it.Post($"{response}/signing", null));
        await brua.Answers(response, "sign");
        await fyret.Answers(response, "abstain");
        await varden.Does(it => it.Delete($"{response}/centres/{varden.Id}"));

        await brua.Sends(response);

        brua.WasMailed([
            "Dere har fått nei til den felles teksten – fra Fyret",
            "Noen har trukket seg fra den felles teksten – fra Varden",
        ]);
        using var lead = await Visitor.For(gateway, brua.Id);
        lead.Shows("Dere har fått nei til den felles teksten");
        await lead.Follow("Ny lov");
        Assert.Matches("(?s)Fyret har sagt nei.*Varden har trukket seg", lead.Text);
        await lead.Press("Det er greit");
        await lead.Open($"/desk/{brua.Id}");
        lead.ShowsNo("felles teksten");
    }

    [Fact]
    public async Task a_public_address_is_told_whose_text_was_abandoned()
    {
        var response = await fyret.Drafts([brua]);

        await fyret.Does(it => it.Post($"{response}/abandon", new { reason = "Gunnvor er syk." }));

        Assert.Equal("Arbeidet med den felles teksten er gitt opp – fra Fyret", brua.Subjects.Last());
        fyret.WasMailed([]);
    }

    [Fact]
    public async Task the_last_answer_mails_the_lead_that_the_work_can_be_finished()
    {
        var draft = await fyret.Does(it => RunningGateway.Draft(it, fyret.Id, "Ny lov", [varden.Id]));
        await Answer(varden, draft.Text("id"), "accept");
        var response = await fyret.Drafts([varden]);
        await fyret.Does(it => it.Post($"{response}/signing", null));
        await fyret.Answers(response, "sign");
        await varden.Answers(response, "sign");

        fyret.WasMailed(["Utkast til en sak. Publiser det, eller slett det", "Lag det ferdige svaret"]);
    }

    [Fact]
    public async Task dismissing_the_answers_keeps_a_no_that_came_meanwhile()
    {
        var update = await fyret.Publishes(Others);
        await Answer(varden, update, "accept");
        using var lead = await Visitor.For(gateway, fyret.Id);
        await Answer(brua, update, "decline", "Ta bort bildet.");

        await lead.Press("Greit");

        lead.Shows("Ta bort bildet.");
        await lead.Press("Greit");
        lead.ShowsNo("Ta bort bildet.");
    }

    private static Task<Reply> Answer(MailedCentre centre, string update, string answer, string? comment = null) =>
        centre.Does(it => it.Post($"/v1/updates/{update}/consents/{centre.Id}", new { answer, comment }));

    private void AssertPrivacyAndTelephone()
    {
        Assert.All([fyret, varden], it => Assert.DoesNotMatch("Gunnvor|påminnelse", it.MailText));
        Assert.All([brua, nausta], it => Assert.DoesNotMatch("Gunnvor|påminnelse|Ny lov", it.MailText));
        Assert.All([brua, nausta], it => Assert.Matches("Ring Fyret på 40 00 00 00", it.MailText));
    }
}
