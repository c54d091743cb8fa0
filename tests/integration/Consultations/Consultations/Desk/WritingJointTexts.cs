using System.Text;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class WritingJointTexts(RunningGateway gateway)
{
    [Fact]
    public async Task an_op_ed_is_visible_only_to_its_parties_until_printed()
    {
        var (lead, critic, former) = (
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        var changes = await gateway.Public.ReadToEnd("/v1/changes?limit=100");
        var (id, text) = await Begin("op-ed", lead, critic, former);
        var outsider = await gateway.CreatePersonFor(former, "leader");
        Assert.True(await Has(outsider, "/v1/consultations?kind=op-ed", id));
        Assert.False(await Has(outsider, $"/v1/consultations?centre={former}", id));

        await outsider.Delete($"{text}/response/centres/{former}").IsStatus(204);

        foreach (var caller in new[] { outsider, gateway.Public })
        {
            Assert.False(await Has(caller, $"/v1/consultations?kind=op-ed&centre={lead}", id));
            Assert.False(await Has(caller, $"/v1/search?q=ettervern&centre={lead}", id));
            foreach (var path in new[] { "", "/submission", "/submission/file", "/response/export.md" })
            {
                await caller.Get(text + path).IsProblem(404, "consultation.not_found");
            }
        }

        await outsider.Post($"{text}/centres/{former}/decline", null).IsProblem(404, "consultation.not_found");
        await outsider
            .Patch($"{text}/submission", new { eraseEarlier = true }, ("If-Match", "*"))
            .IsProblem(404, "response.not_found");
        var printed = await Submit(text, (lead, "sign"), (critic, "dissent"));

        Assert.DoesNotContain(critic, printed.Said(), StringComparison.Ordinal);
        Assert.False(await Has(gateway.Public, $"{text}/response/export.md", critic));
        Assert.True(await Has(gateway.Public, $"/v1/responses?kind=op-ed&q=ettervern&centre={lead}", id));
        foreach (
            var list in new[]
            {
                changes,
                $"/v1/responses?centre={lead}",
                $"/v1/consultations?centre={lead}",
                $"/v1/search?q=ettervern&centre={lead}",
            }
        )
        {
            Assert.False(await Has(gateway.Public, list, id), list);
        }
    }

    [Fact]
    public async Task an_erased_op_ed_text_disappears_from_its_cached_page()
    {
        var lead = await gateway.CreateCentre();
        var (id, text) = await Begin("op-ed", lead);
        await Submit(text, (lead, "sign"));
        using var reader = await Visitor.SignInAt(gateway, lead);
        await reader.Open($"/horingssvar/{id}");
        reader.Shows("fire uker");

        await gateway
            .Operator.Post(
                $"{text}/response/redactions",
                new
                {
                    part = "section",
                    number = 1,
                    version = 1,
                    reason = "Navn",
                }
            )
            .IsStatus(200);

        await reader.Open($"/horingssvar/{id}");
        reader.ShowsNo("fire uker");
    }

    [Fact]
    public async Task a_response_lists_signers_dissenters_and_abstainers_and_is_found_by_network_and_topic()
    {
        var (lead, critic, silent) = (
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        var network = gateway.UniqueName("nettverk");
        await gateway
            .Operator.Put($"/v1/networks/{network}", new { kind = "regional", name = network }, ("If-None-Match", "*"))
            .IsStatus(201);
        var (id, text) = await Begin("response", lead, critic, silent);
        var editor = await gateway.CreatePersonFor(lead, "editor");
        Assert.Equal("consultation.not_your_network", (await editor.Patch(text, new { network }, IfMatch.Any)).Code);
        await gateway
            .Operator.Put(
                $"/v1/networks/{network}/members:sync",
                new { members = new[] { new { member = lead, role = "member" } } }
            )
            .IsStatus(200);
        Assert.Equal(network, (await editor.Patch(text, new { network }, IfMatch.Any)).Text("network"));
        Assert.False(
            (await editor.Patch(text, new { network = "" }, IfMatch.Any))
                .IsStatus(200)
                .Json.TryGetProperty("network", out _)
        );
        using var desk = await Visitor.SignInAt(gateway, lead);
        await desk.Open($"/desk/{lead}/svar/{id}/rett?nettverk={network}");
        await desk.Press("Lagre", ("tema", new[] { "hope" }));
        await editor.Patch(text, new { reference = network }, IfMatch.Any).IsStatus(200);

        var sent = await Submit(text, (lead, "sign"), (critic, "dissent"), (silent, "abstain"));

        Assert.Equal(
            [lead, critic, silent],
            new[] { "supporters", "dissenters", "abstainers" }.Select(it =>
                sent.Json.GetProperty(it).EnumerateArray().Single().GetString()
            )
        );
        foreach (
            var list in new[]
            {
                "/v1/responses?",
                "/v1/consultations?",
                "/feeds/responses.rss?",
                "/v1/search?q=ettervern&",
            }
        )
        {
            Assert.True(await Has(gateway.Public, $"{list}network={network}&topic=hope", id), list);
            Assert.False(await Has(gateway.Public, $"{list}network={network}&topic=meaning", id), list);
        }
    }

    [Fact]
    public async Task the_consultation_feed_and_calendar_list_open_hearings_but_no_op_eds()
    {
        var lead = await gateway.CreateCentre();
        var (id, hearing) = await Begin("oral-hearing", lead);
        var (hidden, opEd) = await Begin("op-ed", lead);
        const string Period = "from=2098-10-26&to=2098-10-26&q=ettervern";
        string[] outputs = [$"/feeds/consultations.rss?{Period}", $"/calendars/consultations.ics?{Period}"];
        await gateway
            .Operator.Patch(hearing, new { deadline = "2098-10-26T00:30", heldAt = "2098-11-05T10:00" }, IfMatch.Any)
            .IsStatus(200);
        await gateway.Operator.Patch(opEd, new { deadline = "2098-10-26T12:00" }, IfMatch.Any).IsStatus(200);

        using var webmaster = await Visitor.SignInAt(gateway, lead);
        await webmaster.Open($"/del?list=consultations&{Period}");
        Assert.Matches("(?s)5. november 2098.*/feeds/consultations.rss.*/calendars/consultations.ics", webmaster.Text);
        Assert.True(await Has(gateway.Public, outputs[1], "DTSTART;VALUE=DATE:20981026\r\nDTEND;VALUE=DATE:20981027"));
        Assert.True(await Has(gateway.Public, outputs[1], "DTSTART:20981105T090000Z"));
        foreach (var output in outputs)
        {
            Assert.Equal(
                (true, false),
                (await Has(gateway.Public, output, id), await Has(gateway.Public, output, hidden))
            );
        }

        await gateway.Operator.Post($"{hearing}/response/abandon", new { reason = "Avlyst" }).IsStatus(200);
        await gateway.Operator.Post($"{hearing}/close", null).IsStatus(200);
        Assert.False(await Has(gateway.Public, outputs[0], id));
    }

    [Fact]
    public async Task the_parties_are_notified_of_each_new_time_of_an_oral_hearing()
    {
        var (lead, speaker) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (_, hearing) = await Begin("oral-hearing", lead, speaker);
        await Submit(hearing, (lead, "sign"), (speaker, "sign"));
        using var desk = await Visitor.SignInAt(gateway, speaker);

        foreach (var day in new[] { "10", "12" })
        {
            await gateway.Operator.Patch(hearing, new { heldAt = $"2099-03-{day}T10:30" }, IfMatch.Any).IsStatus(200);
            await desk.Open($"/desk/{speaker}");
            Assert.Matches($@"(?s)Høringen har fått ny tid.*Ny\s.*{day}\. mars 2099 kl\. 10\.30", desk.Text);
        }
    }

    [Theory, InlineData("sign", true), InlineData("dissent", false)]
    public async Task an_op_ed_is_announced_only_in_the_name_of_its_signers(string verdictOfLead, bool isPublished)
    {
        var lead = await gateway.CreateCentre();
        var member = gateway.UniqueName("lag");
        var profile = new { kind = "user-organisation", name = member };
        await gateway.Operator.Put($"/v1/members/{member}", profile, ("If-None-Match", "*")).IsStatus(201);
        var (_, text) = await Begin("op-ed", lead, member);

        var update = (await Submit(text, (lead, verdictOfLead), (member, "sign"))).Text("update");

        var reader = isPublished ? gateway.Public : gateway.Operator;
        await Waiting.Until(async () => (await reader.Get($"/v1/updates/{update}")).Status == 200);
        Assert.Equal(isPublished, await Has(gateway.Public, $"/feeds/members/{member}.rss", update));
        Assert.Equal(isPublished, await Has(gateway.Public, $"/feeds/centres/{lead}.rss", update));
    }

    [Fact]
    public async Task a_closed_leads_successor_becomes_the_lead_once_it_is_a_party()
    {
        var (lead, successor) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (_, shared) = await Begin("response", lead, successor);
        var (_, alone) = await Begin("op-ed", lead);

        await gateway.Operator.Post($"/v1/centres/{lead}/close", new { successor }, IfMatch.Any).IsStatus(200);

        await Waiting.Until(async () => (await gateway.Operator.Get($"{shared}/response")).Text("lead") == successor);
        Assert.Equal(lead, (await gateway.Operator.Get($"{alone}/response")).Text("lead"));
        Assert.Equal(
            successor,
            (await gateway.Operator.Put($"{alone}/response/centres/{successor}", null)).Text("lead")
        );
    }

    [Fact]
    public async Task the_lead_can_resume_add_a_party_hand_over_and_leave_at_the_desk()
    {
        var (first, late) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (id, _) = await Begin("response", first);
        using var lead = await Visitor.SignInAt(gateway, first, "leader");
        await lead.Open($"/desk/{first}/svar/{id}");
        await lead.Press("Ikke svar likevel", ("grunn", "For få"));
        await lead.Press("Ta opp arbeidet igjen", ("grunn", "Flere vil"));
        await lead.Press("Ta med", ("ny-part", late));
        await lead.Press("Gi fra oss ledelsen", ("ny-leder", late));
        lead.Shows("Svaret deres blir tatt ut");
        await lead.Press("Vi trekker oss");

        using var heir = await Visitor.SignInAt(gateway, late);
        heir.Shows("Noen har trukket seg fra den felles teksten");
        heir.Shows("Dere er tatt med");
        await heir.Follow("Bedre ettervern");
        Assert.Matches($"(?s){late} er med nå.*{late} leder arbeidet nå.*{first} har trukket seg", heir.Text);
        await heir.Press("Det er greit");
        await heir.Open($"/desk/{late}");
        heir.ShowsNo("Noen har trukket seg fra den felles teksten");
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task the_author_can_renew_a_colliding_amendment_without_retyping(bool isRejected)
    {
        var (lead, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var (id, text) = await Begin("response", lead, other);
        var editor = await gateway.CreatePersonFor(lead, "editor");
        var first = $"{text}/response/amendments/1";
        using var author = await Visitor.SignInAt(gateway, other);
        await author.Open($"/desk/{other}/svar/{id}/del/1");
        await author.Press("Send forslagene", ("tekst-del", "Vi ber om åtte uker. Det haster. Tusen takk."));
        var rewritten = new { title = "Frist", text = "Vi ber om seks uker. Det brenner. Takk." };
        await editor.Put($"{text}/response/sections/1", rewritten, ("If-Match", "\"1\"")).IsStatus(200);
        await editor.Post($"{first}/accept", null).IsProblem(409, "amendment.collides");
        await editor.Post($"{first}/renew", new { basedOn = 2 }).IsProblem(403, "amendment.not_author");
        Assert.False(await Has(gateway.Operator, $"/v1/centres/{other}/waiting", "response.discussion"));
        if (isRejected)
        {
            await editor.Post($"{first}/reject", new { reason = "Endret siden" }).IsStatus(200);
        }

        var program = await gateway.CreatePersonFor(other, "editor");
        await program.Post($"{first}/renew", new { basedOn = 2 }).IsStatus(201);

        await gateway.Operator.Post($"{first}/renew", new { basedOn = 2 }).IsProblem(409, "amendment.nothing_to_renew");
        await editor.Post($"{text}/response/amendments/2/accept", null).IsStatus(200);
        Assert.Equal(
            "Vi ber om åtte uker. Det brenner. Tusen takk.\n",
            (await editor.Get($"{text}/response/sections/1")).Text("text")
        );
        Assert.Empty((await editor.Get($"{text}/response/amendments?state=open")).Items);
    }

    [PostgresFact, Trait("Size", "long")]
    public Task the_joint_text_scenarios_also_pass_on_postgres() =>
        GatewayOnDatabase.Run(DatabaseKind.Postgres, gateway, async other =>
        {
            WritingJointTexts texts = new(other);
            await texts.an_op_ed_is_visible_only_to_its_parties_until_printed();
            await texts.a_response_lists_signers_dissenters_and_abstainers_and_is_found_by_network_and_topic();
            await texts.the_consultation_feed_and_calendar_list_open_hearings_but_no_op_eds();
            await texts.the_parties_are_notified_of_each_new_time_of_an_oral_hearing();
            await texts.an_op_ed_is_announced_only_in_the_name_of_its_signers("sign", isPublished: true);
            await texts.a_closed_leads_successor_becomes_the_lead_once_it_is_a_party();
            await texts.the_lead_can_resume_add_a_party_hand_over_and_leave_at_the_desk();
            await texts.the_author_can_renew_a_colliding_amendment_without_retyping(isRejected: false);
        });

    private static async Task<bool> Has(Client caller, string path, string text) =>
        Encoding.UTF8.GetString((await caller.Get(path)).IsStatus(200).Body).Contains(text, StringComparison.Ordinal);

    private async Task<(string Id, string Path)> Begin(string kind, string lead, params string[] centres)
    {
        var consultation = ExampleItems.Consultation(lead, "Bedre ettervern", kind, issuer: "Avsenderen");
        var id = (await gateway.Operator.Post("/v1/consultations", consultation)).IsStatus(201).Text("id");
        var path = $"/v1/consultations/{id}";
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        object[] sections = [new { title = "Frist", text = "Vi ber om fire uker. Det haster. Takk." }];
        await gateway.Operator.Post($"{path}/open", null).IsStatus(200);
        await gateway
            .Operator.Post(
                $"{path}/response",
                new
                {
                    lead,
                    centres,
                    quorum,
                    sections,
                }
            )
            .IsStatus(201);
        await gateway.Operator.Post($"{path}/response/reopen", new { reason = "Et utkast" }).IsStatus(200);
        return (id, path);
    }

    private async Task<Reply> Submit(string path, params (string Centre, string Verdict)[] verdicts)
    {
        await gateway.Operator.Post($"{path}/response/signing", null).IsStatus(200);
        object[] read =
        [
            new { section = 1, hash = (await gateway.Operator.Get($"{path}/response/sections/1")).Text("hash") },
        ];
        foreach (var (centre, verdict) in verdicts)
        {
            object given = verdict == "dissent" ? new { verdict, text = "For kort." } : new { verdict, read };
            await gateway.Operator.Put($"{path}/response/verdicts/{centre}", given).IsStatus(200);
        }

        return await gateway.Operator.SubmitAndSend(
            $"{path}/response",
            new { format = "markdown", channel = "E-post" }
        );
    }
}
