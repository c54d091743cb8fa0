using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Consultations;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Restores;

namespace NetworkBackend.Tests.Consultations.Desk;

[Collection("desk")]
[Trait("Size", "rest")]
public class SendingAFinishedText(RunningGateway gateway)
{
    private const string Finish = "Lag det ferdige svaret";
    private const string Sent = "Vi har sendt svaret";

    [Theory, InlineData(JointTextKind.Response, Finish, Sent)]
    [InlineData(JointTextKind.OralHearing, "Lag det ferdige notatet", "Vi har sendt notatet")]
    public async Task the_finished_file_is_public_only_after_the_lead_confirms_sending(
        JointTextKind kind,
        string finish,
        string sent
    )
    {
        var text = await Staged.On(gateway, TextStage.WithSignature, kind);
        using var lead = await text.Open(text.Lead);
        using var party = await text.Open(text.Party);
        await lead.Press(finish);
        var file = (await gateway.Operator.Get($"{text.Api}/response/export.docx")).Body;
        string[] addresses =
        [
            $"{text.Api}/submission",
            $"{text.Api}/submission/file",
            $"{text.Api}/response/export.html",
            $"/v1/submissions/{await text.FixedFile()}",
            $"/v1/updates/{SubmissionAnnouncement.IdFor(text.Id)}",
        ];
        Assert.All(await Task.WhenAll(addresses.Select(it => gateway.Public.Get(it))), it => it.IsStatus(404));
        await party.Press("Gi svar", ("svar", "Dissent"), ("ord", "For kort."));
        Assert.Matches($"(?s)Be {text.Lead} åpne teksten igjen.*For kort.*{text.Party}: har ikke svart", party.Text);
        await party.Open($"/horingssvar/{text.Id}");
        party.ShowsNo("Vi støtter");

        await lead.Press(sent);

        await Tests.Waiting.Until(async () => (await gateway.Public.Get(addresses[^1])).Status == 200);
        Assert.All(await Task.WhenAll(addresses.Select(it => gateway.Public.Get(it))), it => it.IsStatus(200));
        Assert.Equal(file, (await gateway.Public.Get($"{text.Api}/submission/file")).Body);

        // Other Word files lose their authors, and with them their hash.
        var upload = $"/v1/files?owner={text.Lead}&name=svar.docx";
        ByteArrayContent letter = new(file) { Headers = { ContentType = new("application/octet-stream") } };
        var attached = await gateway.Operator.Send("POST", upload, letter).IsStatus(201);
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(file)), attached.Text("sha256"));
    }

    [Theory, InlineData(""), InlineData("Skjema på regjeringen.no")]
    public async Task the_submission_has_only_the_channel_that_the_lead_gave(string channel)
    {
        var text = await Staged.On(gateway, TextStage.WithSignature);
        using var lead = await text.Open(text.Lead);
        await lead.Press(Finish);

        lead.Shows("Hvordan sendte dere det? Alle kan lese dette.");
        await lead.Press(Sent, ("kanal", channel));

        var submission = await gateway.Public.Get($"{text.Api}/submission");
        Assert.Equal(channel, submission.Text("channel"));
        Assert.Equal(channel, lead.Page.QuerySelector("[name=kanal]")!.GetAttribute("value") ?? "");
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task only_a_party_that_did_not_sign_reads_that_it_is_left_out(bool isSent)
    {
        const string LeftOut = "Dere står ikke blant dem som har signert";
        var text = await Staged.On(gateway, TextStage.FileFixed);
        using var lead = await text.Open(text.Lead);
        if (isSent)
        {
            await lead.Press(Sent);
        }

        using var party = await text.Open(text.Party);

        party.Shows(LeftOut);
        lead.ShowsNo(LeftOut);
    }

    [Fact]
    public async Task the_lead_is_warned_if_the_hearing_moves_after_the_file_was_made()
    {
        const string Warning = "fila kan ha den gamle tiden";
        var text = await Staged.On(gateway, TextStage.FileFixed, JointTextKind.OralHearing);
        using var lead = await text.Open(text.Lead);
        lead.ShowsNo(Warning);
        var deadline = (await gateway.Operator.Get(text.Api)).Json.GetProperty("deadline").GetDateTimeOffset();

        await gateway.Operator.Patch(text.Api, new { heldAt = deadline.AddDays(17) }, IfMatch.Any).IsStatus(200);

        await lead.Open($"/desk/{text.Lead}/svar/{text.Id}");
        lead.Shows(Warning);
    }

    [Fact]
    public async Task a_colleague_cannot_confirm_a_file_that_was_replaced()
    {
        var text = await Staged.On(gateway, TextStage.FileFixed);
        using var lead = await text.Open(text.Lead);
        using var colleague = await text.Open(text.Lead);
        await lead.Press("Åpne teksten igjen");
        await lead.Press(Finish, ("kontakt", "Åsmund Li"));

        await colleague.Press(Sent);

        colleague.Shows("den fila gjelder ikke lenger");
        await gateway.Public.Get($"{text.Api}/submission").IsStatus(404);
    }

    [Theory]
    [InlineData("reopen", null, null), InlineData("abandon", null, null)]
    [InlineData("redactions", "comment", 1), InlineData("redactions", "file", null)]
    public async Task a_discarded_file_is_deleted_and_only_reopening_keeps_its_contact_person(
        string step,
        string? part,
        int? number
    )
    {
        var text = await Staged.On(gateway, TextStage.FileFixed);
        Assert.Equal(2, await text.StoredFilesAndContacts());
        object body = part is null
            ? new { reason = "Feil" }
            : new
            {
                reason = "Feil",
                part,
                number,
            };

        var response = await gateway.Operator.Post($"{text.Api}/response/{step}", body).IsStatus(200);

        Assert.Equal(step == "abandon" ? "abandoned" : "signing", response.Text("state"));
        Assert.Null(await text.FixedFile());
        Assert.Equal(step == "reopen" ? 1 : 0, await text.StoredFilesAndContacts());
        await gateway.Operator.Patch($"{text.Api}/submission", new { sent = true }, IfMatch.Any).IsStatus(404);
    }

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task a_restore_repeats_the_discarding_of_a_file_and_a_kept_file_can_be_sent_months_later(
        DatabaseKind kind
    )
    {
        await using var server = await RestartedServer.Start(kind);
        var discarded = await Staged.On(server.Gateway, TextStage.FileFixed);
        var kept = await Staged.On(server.Gateway, TextStage.FileFixed);
        var letter = await server.ReadText($"{kept.Api}/response/export.md");
        await server.BackUp();
        await server.Do("POST", $"{discarded.Api}/response/reopen", new { reason = "Feil tall" });

        await server.Restore(later: TimeSpan.FromDays(90));

        discarded = discarded with { Gateway = server.Gateway };
        Assert.Null(await discarded.FixedFile());
        Assert.Equal(1, await discarded.StoredFilesAndContacts());
        Assert.Contains(
            "response.sending",
            await server.ReadText($"/v1/centres/{kept.Lead}/waiting"),
            StringComparison.Ordinal
        );
        var sent = await server.Do("PATCH", $"{kept.Api}/submission", new { sent = true, receipt = "Takk" });
        Assert.StartsWith(RestartedServer.Day(90), sent.Text("at"), StringComparison.Ordinal);
        Assert.Equal(letter, await server.ReadText($"{kept.Api}/response/export.md"));
        var announcementPath = $"/v1/updates/{sent.Text("update")}";
        await Tests.Waiting.Until(async () => (await server.Gateway.Public.Get(announcementPath)).Status == 200);
        Assert.DoesNotContain(
            RestartedServer.Day(0),
            await server.ReadText(announcementPath),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task an_api_client_confirms_sending_with_a_receipt_and_the_task_ends()
    {
        var text = await Staged.On(gateway, TextStage.FileFixed);
        var program = await gateway.IssueKeyFor(text.Lead, "editor");
        var file = await text.FixedFile();
        await program
            .Post($"{text.Api}/response/submit", new { channel = "Post" })
            .IsProblem(409, "response.file_fixed");
        Assert.Contains("response.sending", await Tasks(), StringComparison.Ordinal);

        var sent = await program.Patch($"{text.Api}/submission", new { sent = true, receipt = "Takk" }, IfMatch.Any);

        Assert.Equal((file, "Takk"), (sent.IsStatus(200).Text("sha256"), sent.Text("receipt")));
        Assert.DoesNotContain("response.sending", await Tasks(), StringComparison.Ordinal);

        async Task<string> Tasks() =>
            Encoding.UTF8.GetString((await program.Get($"/v1/centres/{text.Lead}/waiting")).Body);
    }

    [Fact]
    public async Task only_operators_and_the_leads_keys_with_the_submit_scope_can_read_an_unsent_file()
    {
        var text = await Staged.On(gateway, TextStage.FileFixed);
        var path = $"{text.Api}/submission";
        var program = await gateway.IssueKeyFor(text.Lead, "editor", "responses.submit");
        var unsent = await program.Get(path).IsStatus(200);
        var file = await program.Get($"{path}/file").IsStatus(200);
        Assert.True(unsent.Json.GetProperty("unsent").GetBoolean());
        await gateway.Operator.Get(path).IsStatus(200);
        Client[] others =
        [
            gateway.Public,
            await gateway.IssueKeyFor(text.Party, "leader"),
            await gateway.IssueKeyFor(text.Lead, "reader"),
            await gateway.IssueKeyFor(text.Lead, "editor", "responses.read", "responses.write"),
        ];
        foreach (var other in others)
        {
            await other.Get(path).IsProblem(404, "submission.not_found");
            await other.Get($"{path}/file").IsProblem(404, "submission.not_found");
        }

        await program.Patch(path, new { sent = true, receipt = "Takk" }, ("If-Match", unsent.Tag!)).IsStatus(200);

        var sent = (await program.Get(path)).Json;
        Assert.False(sent.TryGetProperty("unsent", out _));
        Assert.False(sent.TryGetProperty("receipt", out _));
        Assert.Equal(file.Body, (await gateway.Public.Get($"{path}/file")).Body);
    }

    [Fact]
    public async Task an_api_client_cannot_mark_a_discarded_file_as_sent()
    {
        var text = await Staged.On(gateway, TextStage.FileFixed);
        var path = $"{text.Api}/submission";
        var program = await gateway.IssueKeyFor(text.Lead, "editor");
        var discarded = (await program.Get(path)).Tag!;
        using var lead = await text.Open(text.Lead);

        await lead.Press("Åpne teksten igjen");
        await program.Get(path).IsStatus(404);
        await Report(discarded).IsProblem(409, "submission.file_discarded");

        await lead.Press(Finish, ("kontakt", "Åsmund Li"));
        await Report(discarded).IsProblem(409, "submission.file_discarded");
        await Report($"W/{discarded[..^1]}-gzip\"").IsProblem(409, "submission.file_discarded");

        var current = await program.Get(path, ("If-None-Match", discarded)).IsStatus(200);
        await Report(current.Tag!).IsStatus(200);

        Task<Reply> Report(string tag) => program.Patch(path, new { sent = true }, ("If-Match", tag));
    }

    private sealed record Staged(RunningGateway Gateway, ConsultationId Id, string Lead, string Party)
    {
        public string Api => $"/v1/consultations/{Id}";

        public static async Task<Staged> On(
            RunningGateway gateway,
            TextStage stage,
            JointTextKind kind = JointTextKind.Response
        )
        {
            var lead = await gateway.CreateCentre();
            var party = await gateway.CreateCentre();
            StagedJointText texts = new(gateway, new(lead), new(party)) { Kind = kind };
            return new(gateway, await texts.Create(stage), lead, party);
        }

        public async Task<Visitor> Open(string centre)
        {
            var leader = await Visitor.SignInAt(Gateway, centre, "leader");
            await leader.Open($"/desk/{centre}/svar/{Id}");
            return leader;
        }

        public async Task<string?> FixedFile() =>
            (await Gateway.Operator.Get($"{Api}/response")).Json.TryGetProperty("fixedFile", out var hash)
                ? hash.GetString()
                : null;

        /// <summary>A Word file begins with "UEsD" in Base64.</summary>
        public async Task<int> StoredFilesAndContacts()
        {
            var stream = $"consultation/h:{Id}";
            var found = await Gateway
                .Services.GetRequiredService<IReadModel>()
                .Query(
                    $"SELECT hash FROM content WHERE stream = {stream} AND (body LIKE 'UEsD%' OR body LIKE '%Gunnvor%')",
                    row => row.Text("hash"),
                    CancellationToken.None
                );
            return found.Length;
        }
    }
}
