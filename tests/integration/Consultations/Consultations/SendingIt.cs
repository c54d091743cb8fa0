using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Consultations;
using NetworkBackend.Deadlines;
using NetworkBackend.Feeds;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.TestCaller;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Through the whole silo, on both databases.</summary>
[Trait("Size", "rest")]
public class SendingIt
{
    private static readonly ConsultationId id = new("con-bbbbbbbbbbbb");
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly OrganisationId varres = new("varres");
    private static readonly OrganisationId bikuben = new("bikuben");
    private static readonly OrganisationId sagatun = new("sagatun");
    private static readonly NewSubmission sent = new(
        ResponseFormat.Html,
        "regjeringen.no",
        "Mottatt",
        null,
        null,
        null
    );

    [Theory, OnDatabases]
    public async Task a_submission_keeps_its_exact_bytes_and_is_announced_only_for_the_signatories(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        SubmissionView submission;
        ResponseFile markdown;
        await using (var silo = await SiloHost.Start(database))
        {
            await Ready(silo.Grains);
            var grain = silo.Grains.Consultation(id);
            var before = (await grain.GetResponseFile(Editor(kbt), ResponseFormat.Markdown, none)).Value!;
            Assert.Equal(
                before.Hash,
                (await grain.GetResponseFile(Editor(varres), ResponseFormat.Markdown, none)).Value!.Hash
            );
            Assert.Equal(
                "response.not_found",
                (await grain.GetResponseFile(Editor(sagatun), ResponseFormat.Markdown, none)).Refusal?.Code
            );

            submission = (await grain.SubmitAndSend(Does(kbt), sent, none)).Value!;
            markdown = (await grain.GetResponseFile(Caller.Public, ResponseFormat.Markdown, none)).Value!;
            Assert.Equal("response.is_submitted", (await grain.SubmitAndSend(Does(kbt), sent, none)).Refusal?.Code);
            await AssertAnnounced(silo.Grains, submission);
        }

        await using var again = await SiloHost.Start(database);
        var consultation = again.Grains.Consultation(id);
        var file = (await consultation.GetSubmittedFile(Caller.Public, none)).Value!;
        Assert.Equal(submission.Hash.Value, Convert.ToHexStringLower(SHA256.HashData(file.Content.AsSpan())));
        Assert.Equal(submission.Bytes, file.Content.Length);
        Assert.Equal(
            file.Hash,
            (await consultation.GetResponseFile(Caller.Public, ResponseFormat.Html, none)).Value!.Hash
        );
        Assert.Equal(
            markdown.Hash,
            (await consultation.GetResponseFile(Caller.Public, ResponseFormat.Markdown, none)).Value!.Hash
        );
        Assert.Equal(id, (await again.Grains.ConsultationQueries.GetIdBySubmittedFile(submission.Hash, none)).Value);
        Assert.Equal(
            "submission.unknown_file",
            (await again.Grains.ConsultationQueries.GetIdBySubmittedFile(new(new string('0', 64)), none)).Refusal?.Code
        );
        Assert.Equal(
            (null, "Mottatt"),
            (
                (await consultation.GetSubmission(Caller.Public, none)).Value!.Receipt,
                (await consultation.GetSubmission(Editor(varres), none)).Value!.Receipt
            )
        );
        await AssertAnnounced(again.Grains, submission);
    }

    [Theory, OnDatabases]
    public async Task the_submitted_file_has_the_signed_sections_and_each_dissent_verbatim(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Ready(silo.Grains);
        var grain = silo.Grains.Consultation(id);
        await grain.SubmitAndSend(Does(kbt), sent with { Format = ResponseFormat.Markdown }, none).Succeeds();
        var text = Encoding.UTF8.GetString((await grain.GetSubmittedFile(Caller.Public, none)).Value!.Content.AsSpan());
        foreach (var section in (await grain.GetResponse(Editor(kbt), none)).Value!.Sections)
        {
            Assert.Contains(
                (await grain.GetSection(Editor(kbt), section.Number, none)).Value!.Text.TrimEnd(),
                text,
                StringComparison.Ordinal
            );
        }

        Assert.Contains("Vi er helt uenige i dette.", text, StringComparison.Ordinal);
        Assert.Contains("Senteret kbt", text, StringComparison.Ordinal);
        Assert.DoesNotContain("Senteret sagatun", text, StringComparison.Ordinal);
    }

    [Theory, OnDatabases]
    public async Task concurrent_submissions_store_exactly_one_submission(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Ready(silo.Grains);
        var formats = Enum.GetValues<ResponseFormat>();
        var outcomes = await Task.WhenAll(
            Enumerable
                .Range(0, 12)
                .Select(i =>
                    silo.Grains.Consultation(id).SubmitAndSend(Does(kbt), sent with { Format = formats[i % 3] }, none)
                )
        );

        var submission = Assert.Single(outcomes, it => it.Succeeded).Value!;
        Assert.All(outcomes.Where(it => !it.Succeeded), it =>
            Assert.Matches("^response.(file_fixed|is_submitted)$", it.Refusal!.Code)
        );
        Assert.Equal(
            submission.Hash,
            (await silo.Grains.Consultation(id).GetSubmission(Caller.Public, none)).Value!.Hash
        );
        Assert.Single(
            await silo.Get<IReadModel>()
                .Query(
                    $"SELECT hash FROM response_submission WHERE consultation = {id.Value}",
                    row => row.Text("hash"),
                    none
                )
        );
        await AssertAnnounced(silo.Grains, submission);
    }

    /// <summary>The lead has not signed, so that it is named nowhere, though it led the work.</summary>
    [Fact]
    public async Task a_response_submitted_without_a_quorum_names_the_refusal_and_no_silent_party()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        await Centres(silo.Grains);
        var grain = silo.Grains.Consultation(id);
        Moment deadline = new(TestClock.Now.AddDays(1), null);
        await grain
            .Create(
                Does(kbt),
                new(kbt, new("NOU 2026: 1", "Departementet", null, [], []), deadline, new(0, 0, 0, [])),
                none
            )
            .Succeeds();
        await grain.Open(Does(kbt), none).Succeeds();
        NewResponse response = new(
            kbt,
            [kbt, varres, bikuben],
            "nb",
            new(3, [], IfMissed.SubmitForSigners),
            false,
            [new("En", "Vi støtter forslaget.", null)]
        );
        await grain.BeginResponse(Does(kbt), response, none).Succeeds();
        var signing = await grain.RequestSignatures(Does(kbt), new SigningRequest(Confirmed: []), none);
        Assert.True(signing.Succeeded);
        var read = signing.Value.Sections.Select(it => new ReadSection(it.Number, it.Hash)).ToArray();
        await grain.GiveVerdict(Does(varres), varres, new(Verdict.Sign, [], null, [.. read]), none).Succeeds();
        await grain
            .GiveVerdict(Does(bikuben), bikuben, new(Verdict.Dissent, [], "Vi er helt uenige i dette.", []), none)
            .Succeeds();

        var submitted = (
            await grain.SubmitAndSend(
                new(Caller.System, "submit", ""),
                sent with
                {
                    Format = ResponseFormat.Docx,
                },
                none
            )
        ).Value!;
        Assert.Equal([bikuben, varres], submitted.Signatories.Select(it => it.Centre));
        foreach (var format in Enum.GetValues<ResponseFormat>())
        {
            var file = (await grain.GetResponseFile(Caller.Public, format, none)).Value!.Content;
            var text = Encoding.UTF8.GetString(file.AsSpan()); // also of a .docx, whose parts are stored as they are
            Assert.Contains("Senteret varres", text, StringComparison.Ordinal);
            Assert.DoesNotContain("Senteret kbt", text, StringComparison.Ordinal);
            Assert.Contains("Senteret bikuben", text, StringComparison.Ordinal);
            Assert.Contains("uenige", text, StringComparison.Ordinal);
        }

        var update = (await silo.Grains.Update(submitted.Update).Get(Caller.Public, none)).Value!;
        Assert.Equal((varres, "Senteret varres"), (update.Owner, update.Content.Texts.Single().Body[..15]));
        Assert.Single(update.Centres);
    }

    [Theory, OnDatabases]
    public async Task only_operators_can_backdate_a_verdict_or_a_submission(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Ready(silo.Grains);
        var (grain, now) = (silo.Grains.Consultation(id), TestClock.Now);
        Command ByOperator() => new(Caller.System, Guid.NewGuid().ToString(), "");
        GivenVerdict verdict = new(
            Verdict.Dissent,
            [],
            "Vi er helt uenige i dette.",
            [],
            new(2025, 1, 1, 12, 0, 0, TimeSpan.Zero)
        );
        Assert.Equal(
            "consultation.backdating_not_allowed",
            (await grain.GiveVerdict(Does(bikuben), bikuben, verdict, none)).Refusal?.Code
        );
        Assert.Equal(
            "consultation.not_yet",
            (await grain.GiveVerdict(ByOperator(), bikuben, verdict with { At = now.AddDays(1) }, none)).Refusal?.Code
        );
        Assert.Equal(
            verdict.At,
            (await grain.GiveVerdict(ByOperator(), bikuben, verdict, none))
                .Value!.Verdicts.Single(it => it.Centre == bikuben)
                .At
        );

        var before = sent with { At = new(2025, 1, 2, 12, 0, 0, TimeSpan.Zero) };
        Assert.Equal(
            "consultation.backdating_not_allowed",
            (await grain.SubmitAndSend(Does(kbt), before, none)).Refusal?.Code
        );
        Assert.Equal(
            "consultation.not_yet",
            (await grain.SubmitAndSend(ByOperator(), before with { At = now.AddDays(1) }, none)).Refusal?.Code
        );
        await AssertAnnounced(silo.Grains, (await grain.SubmitAndSend(ByOperator(), before, none)).Value!);
    }

    [Theory, OnDatabases]
    public async Task each_party_gets_a_notice_for_every_stage_from_start_to_submission(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Ready(silo.Grains);
        await silo.Grains.Consultation(id).SubmitAndSend(Does(kbt), sent, none).Succeeds();
        var all = (await silo.Grains.CentreQueries.ListNotices(Editor(bikuben), bikuben, null, 100, none)).Value;
        Assert.Equal(
            ["response.begun", "response.signing", "response.ready", "response.submitted"],
            all.Select(it => it.Type)
        );
        var rest = (
            await silo.Grains.CentreQueries.ListNotices(Editor(bikuben), bikuben, new(all[1].Seq, all[1].Type), 2, none)
        ).Value;
        Assert.Equal(all.Skip(2).Take(2).Select(it => it.Seq), rest.Select(it => it.Seq));
        Assert.Equal(
            "notice.not_your_centre",
            (await silo.Grains.CentreQueries.ListNotices(Editor(kbt), bikuben, null, 100, none)).Refusal?.Code
        );
    }

    /// <summary>One joint update, in the feed of each that signed, once.</summary>
    private static async Task AssertAnnounced(IGrainFactory grains, SubmissionView submission)
    {
        await grains.Teller($"consultation/h:{id}").DispatchOutbox(none);
        var update = (await grains.Update(submission.Update).Get(Caller.Public, none)).Value!;
        Assert.Equal(
            (UpdateState.Published, kbt, submission.At),
            (update.State, update.Owner, update.Published!.Value)
        );
        Assert.Equal(
            [kbt, varres],
            update
                .Centres.Select(it => it.Id)
                .Order(Comparer<OrganisationId>.Create((a, b) => string.CompareOrdinal(a.Value, b.Value)))
        );
        Assert.StartsWith(
            "Senteret kbt og Senteret varres har svart sammen på høringen",
            update.Content.Texts.Single().Body,
            StringComparison.Ordinal
        );
        foreach (
            var (feed, times) in new[]
            {
                (FeedId.Joint, 1),
                (FeedId.OfCentre(kbt), 1),
                (FeedId.OfCentre(varres), 1),
                (FeedId.OfCentre(bikuben), 0),
                (FeedId.OfCentre(sagatun), 0),
            }
        )
        {
            Assert.Equal(
                times,
                (await grains.FeedQueries.ListEntries(feed, long.MaxValue, 100, none)).Count(it =>
                    it.Update == submission.Update
                )
            );
        }
    }

    /// <summary>kbt and varres sign, bikuben dissents.</summary>
    private static async Task Ready(IGrainFactory grains)
    {
        await Centres(grains);
        var grain = grains.Consultation(id);
        ConsultationProfile profile = new("NOU 2026: 1", "Departementet", null, [], []);
        await grain
            .Create(Does(kbt), new(kbt, profile, new(TestClock.Now.AddDays(200), null), PlanRule.Usual), none)
            .Succeeds();
        await grain.Open(Does(kbt), none).Succeeds();
        NewResponse response = new(
            kbt,
            [kbt, varres, bikuben],
            "nb",
            new(2, [], IfMissed.DoNotSubmit),
            false,
            [new("En", "Vi støtter forslaget.", null), new("To", "Vi har innvendinger.", null)]
        );
        await grain.BeginResponse(Does(kbt), response, none).Succeeds();
        var read = (await grain.RequestSignatures(Does(kbt), new SigningRequest(Confirmed: []), none))
            .Value!.Sections.Select(it => new ReadSection(it.Number, it.Hash))
            .ToArray();
        await grain.GiveVerdict(Does(kbt), kbt, new(Verdict.Sign, [], null, [.. read]), none).Succeeds();
        await grain
            .GiveVerdict(Does(varres), varres, new(Verdict.SignExcept, [2], "Ikke denne delen.", [read[0]]), none)
            .Succeeds();
        Assert.Equal(
            ResponseState.Ready,
            (
                await grain.GiveVerdict(
                    Does(bikuben),
                    bikuben,
                    new(Verdict.Dissent, [], "Vi er helt uenige i dette.", []),
                    none
                )
            )
                .Value!
                .State
        );
    }

    private static async Task Centres(IGrainFactory grains)
    {
        foreach (var centre in new[] { kbt, varres, bikuben, sagatun })
        {
            await grains
                .Centre(centre)
                .SaveProfile(
                    new(Caller.System, $"centre-{centre}", ""),
                    new(
                        NetworkBackend.Centres.CentreKind.Regional,
                        $"Senteret {centre}",
                        null,
                        null,
                        null,
                        null,
                        [],
                        [],
                        null
                    ),
                    none
                )
                .Succeeds();
        }
    }

    private static Command Does(OrganisationId organisation) =>
        new(Leader(organisation), Guid.NewGuid().ToString(), "");
}
