using System.Text;
using NetworkBackend.Consultations;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.TestCaller;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Consultations;

/// <summary>
/// Through the whole silo, on both databases: what was erased is nowhere, and everything else still works.
/// </summary>
[Trait("Size", "rest")]
public class RedactingAResponse
{
    private const string Name = "Tordenskiold";
    private const string Clean = "En av oss fortalte. Vi ber om mer tid.\n";
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly OrganisationId varres = new("varres");
    private static readonly OrganisationId sagatun = new("sagatun");

    [Theory, OnDatabases]
    public async Task redaction_erases_earlier_versions_comments_amendments_and_reasons(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        var consultation = await Begun(silo, $"{Name} fortalte", $"{Name} fortalte. Vi ber om mer tid.\n");
        Done(await consultation.AddComment(Does(varres), new NewComment(1, null, "Enig"), none));
        Done(await consultation.AddComment(Does(varres), new NewComment(1, null, $"Er det {Name}?"), none));
        Done(await consultation.AddComment(Does(kbt), new NewComment(1, null, "Enig"), none));
        var open = Done(
            await consultation.ProposeAmendment(Does(varres), 1, new(1, 0, Name.Length, $"Senterets {Name}"), none)
        ).Amendment.Id;
        var refused = Done(
            await consultation.ProposeAmendment(Does(varres), 1, new(1, 0, 0, $"{Name}! "), none)
        ).Amendment.Id;
        Done(await consultation.RejectAmendment(Does(kbt), refused, $"Ikke {Name}", none));
        Assert.Equal(
            "response.text_still_stands",
            (await Redact(consultation, ResponsePart.Section, 1, 1)).Refusal?.Code
        );
        Assert.Equal("response.no_such_text", (await Redact(consultation, ResponsePart.Section, 1)).Refusal?.Code);
        Done(await consultation.WriteSection(Does(kbt), 1, 1, new("En fortalte", Clean, null), none));

        Assert.Equal(
            "response.not_lead",
            (await consultation.RedactResponse(Does(varres), new(ResponsePart.Comment, 2, null, null, "Navn"), none))
                .Refusal
                ?.Code
        );
        Assert.Equal(
            "response.not_found",
            (await consultation.RedactResponse(Does(sagatun), new(ResponsePart.Comment, 2, null, null, "Navn"), none))
                .Refusal
                ?.Code
        );
        Done(await Redact(consultation, ResponsePart.Section, 1));
        Done(await Redact(consultation, ResponsePart.Comment, 2));
        Done(await Redact(consultation, ResponsePart.Comment, 1));
        Done(await Redact(consultation, ResponsePart.Amendment, refused));

        // The open amendment was based on a text that is gone: a person decides, and can read nothing of it.
        Assert.Equal(
            "amendment.collides",
            (
                await consultation.AcceptAmendment(
                    Does(kbt),
                    new AmendmentAcceptance(open, BasedOn: null, Text: null, Confirmed: []),
                    none
                )
            )
                .Refusal
                ?.Code
        );
        Assert.Empty(Done(await consultation.GetAmendment(Reader(varres), open, none)).Runs);
        Done(await Redact(consultation, ResponsePart.Amendment, open));
        Assert.Equal(
            "amendment.decided",
            (
                await consultation.AcceptAmendment(
                    Does(kbt),
                    new AmendmentAcceptance(open, BasedOn: null, Text: null, Confirmed: []),
                    none
                )
            )
                .Refusal
                ?.Code
        );
        Assert.All(Done(await consultation.ListAmendments(Reader(varres), null, 0, 9, none)), it =>
            Assert.Equal((AmendmentState.Rejected, ""), (it.State, it.Amendment.Text))
        );

        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));
        Assert.Equal(("", ""), Text(Done(await consultation.GetSectionAtVersion(Reader(varres), 1, 1, none))));
        Assert.Equal(("En fortalte", Clean), Text(Done(await consultation.GetSection(Reader(varres), 1, none))));
        Assert.Equal(
            ["", "", "Enig\n"],
            Done(await consultation.ListComments(Reader(varres), 1, 0, 9, none)).Select(it => it.Text)
        );
        Assert.Null((await silo.Get<JournalVerifier>().Verify(none)).Break);
        await silo.Get<ReadModelRebuild>().Rebuild(none);
        Assert.Equal(("", ""), Text(Done(await consultation.GetSectionAtVersion(Reader(varres), 1, 1, none))));

        // The same words can be written again.
        Assert.Equal(
            "Enig\n",
            Done(await consultation.AddComment(Does(varres), new NewComment(1, null, "Enig"), none)).Text
        );
        Done(await consultation.AbandonResponse(Does(kbt), $"{Name} trakk seg", none));
        Assert.Null(
            Done(await Redact(consultation, ResponsePart.Reason)).Reason is "" ? null : "the reason is still there"
        );
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));
    }

    [Theory, OnDatabases]
    public async Task redacting_a_submitted_response_also_erases_the_text_from_its_file(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using (var silo = await SiloHost.Start(database))
        {
            var consultation = await Begun(silo, "En", $"{Name} fortalte.\n", Clean);
            var read = Done(await consultation.RequestSignatures(Does(kbt), new SigningRequest(Confirmed: []), none))
                .Sections.Select(it => new ReadSection(it.Number, it.Hash))
                .ToArray();
            Done(await consultation.GiveVerdict(Does(kbt), kbt, new(Verdict.Sign, [], null, [.. read]), none));
            Done(
                await consultation.GiveVerdict(
                    Does(varres),
                    varres,
                    new(Verdict.Dissent, [], $"{Name} er uenig.", []),
                    none
                )
            );
            Done(
                await consultation.GiveVerdict(
                    Does(varres),
                    varres,
                    new(Verdict.Dissent, [], "Vi er uenige.", []),
                    none
                )
            );
            Assert.Equal(
                "response.text_still_stands",
                (await Redact(consultation, ResponsePart.Section, 1, 1)).Refusal?.Code
            );
            var verdicts = Done(
                await consultation.RedactResponse(
                    Does(kbt),
                    new(ResponsePart.Verdict, null, null, varres, "Navn"),
                    none
                )
            ).Verdicts;
            Assert.Equal("Vi er uenige.\n", verdicts[1].Text);
            var submission = Done(
                await consultation.SubmitAndSend(
                    Does(kbt),
                    new(ResponseFormat.Markdown, "regjeringen.no", null, null, null, null),
                    none
                )
            );
            await silo.Grains.Teller($"consultation/h:{consultation.GetPrimaryKeyString()[2..]}").DispatchOutbox(none);
            Assert.Contains(Name, await File(consultation), StringComparison.Ordinal);

            var outside = await consultation.ListSectionVersions(Reader(sagatun), 1, 0, 9, none);
            Assert.Equal("response.not_found", outside.Refusal?.Code);
            Done(await Redact(consultation, ResponsePart.Section, 1, 1));

            Assert.Equal(submission.Revision + 1, Done(await consultation.GetSubmission(Caller.Public, none)).Revision);
            Assert.Equal(
                "submission.file_redacted",
                (await consultation.GetSubmittedFile(Caller.Public, none)).Refusal?.Code
            );
            var left = await File(consultation);
            Assert.DoesNotContain(Name, left, StringComparison.Ordinal);
            Assert.Contains(Clean.TrimEnd(), left, StringComparison.Ordinal);
            Assert.Contains("Vi er uenige.", left, StringComparison.Ordinal);
            Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));
        }

        await using var next = await SiloHost.Start(database);
        Assert.DoesNotContain(
            Name,
            await File(next.Grains.Consultation(new("con-aaaaaaaaaaaa"))),
            StringComparison.Ordinal
        );
        Assert.Null((await next.Get<JournalVerifier>().Verify(none)).Break);
    }

    private static async Task<string> File(IConsultationGrain consultation) =>
        Encoding.UTF8.GetString(
            Done(await consultation.GetResponseFile(Caller.Public, ResponseFormat.Markdown, none)).Content.AsSpan()
        );

    private static Task<Outcome<ResponseView>> Redact(
        IConsultationGrain consultation,
        ResponsePart part,
        int? number = null,
        int? version = null
    ) => consultation.RedactResponse(Does(kbt), new(part, number, version, null, "Et navn"), none);

    private static async Task<IConsultationGrain> Begun(SiloHost silo, string title, params string[] texts)
    {
        foreach (var centre in new[] { kbt, varres, sagatun })
        {
            Command byOperator = new(Caller.System, Guid.NewGuid().ToString(), "");
            Done(
                await silo
                    .Grains.Centre(centre)
                    .SaveProfile(
                        byOperator,
                        new(
                            NetworkBackend.Centres.CentreKind.Regional,
                            centre.Value,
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
            );
        }

        var consultation = silo.Grains.Consultation(new("con-aaaaaaaaaaaa"));
        NewConsultation hearing = new(
            kbt,
            new("NOU 2026: 1", "Departementet", null, [], []),
            new(TestClock.Now.AddDays(200), null),
            PlanRule.Usual
        );
        Done(await consultation.Create(Does(kbt), hearing, none));
        Done(await consultation.Open(Does(kbt), none));
        Done(
            await consultation.BeginResponse(
                Does(kbt),
                new(
                    kbt,
                    [kbt, varres],
                    "nb",
                    new(1, [], IfMissed.DoNotSubmit),
                    false,
                    [.. texts.Select(it => new SectionText(title, it, null))]
                ),
                none
            )
        );
        return consultation;
    }

    private static (string Title, string Text) Text(SectionView section) => (section.Section.Title, section.Text);

    private static Command Does(OrganisationId organisation) =>
        new(Leader(organisation), Guid.NewGuid().ToString(), "");

    private static T Done<T>(Outcome<T> outcome) =>
        outcome.Succeeded ? outcome.Value : throw new InvalidOperationException(outcome.Refusal.Code);
}
