using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using NetworkBackend.Tests.Faults;
using static NetworkBackend.Tests.TestCaller;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Consultations;

/// <summary>
/// Centres edit, amend, sign, reopen and move the deadline of one response at the same time, at random but from
/// a seed. The journal, read afterwards by a model that knows no decision, says what each of them had before its eyes.
/// </summary>
[Trait("Size", "long")]
public class ManyCentresAtOnce
{
    private const int Writers = 6;
    private const int Steps = 40;
    private static readonly int trials = Trials.Size(2, 6, 40);
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ConsultationId id = new("con-cccccccccccc");
    private static readonly OrganisationId[] centres = [new("kbt"), new("varres"), new("bikuben")];

    [Theory, OnDatabases]
    public async Task concurrent_commands_lose_no_edit_and_leave_no_signature_on_an_unread_text(DatabaseKind kind)
    {
        var (done, commands, tried) = (new ConcurrentDictionary<string, int>(), 0, 0);
        bool EnoughHappened() => new[] { "write", "accept", "sign", "reopen", "move" }.All(done.ContainsKey);
        for (; tried < trials || (!EnoughHappened() && tried < 10 * trials); tried++) // chance may leave one without a signature
        {
            var seed = Trials.Seed + tried;
            await using var database = await Databases.CreateWithSchema(kind);
            await using var silo = await SiloHost.Start(database);
            await Begin(silo.Grains);
            var written = new ConcurrentBag<SectionView>();
            await Task.WhenAll(
                Enumerable
                    .Range(0, Writers)
                    .Select(writer => Act(silo.Grains, new Random(seed + (1000 * writer)), writer, written, done))
            );
            var submission = await Finish(silo.Grains);

            var journal = await silo.Get<IEventStore>().Read($"consultation/h:{id}", 0, 10_000, none);
            ResponseModel model = new(journal.Select(it => EventJson<ConsultationEvent>.Read(it.Type, it.Payload)));
            Assert.True(
                model.Wrong.Count == 0,
                $"NETWORK_TEST_SEED={seed} on {kind}: {string.Join('\n', model.Wrong.Take(10))}"
            );
            Assert.Equal(
                [],
                written
                    .Where(it => !model.Has(it.Section.Number, it.Section.Version, it.Section.Hash))
                    .Select(it => $"{it.Section}")
            );
            Assert.Equal(model.Sections, submission.Sections.Select(it => it.Hash));
            await AssertFileMatchesSignedText(silo.Grains);
            commands += journal.Length;
        }

        Assert.True(EnoughHappened(), "what these histories are about did not come up");
        Trials.Note(
            string.Create(
                CultureInfo.InvariantCulture,
                $"responses of many at once on {kind}: {tried} from seed {Trials.Seed}, {commands} events; {string.Join(", ", done.OrderBy(it => it.Key).Select(it => $"{it.Key} {it.Value}"))}"
            )
        );
    }

    /// <summary>One visitor, for a centre that it draws each time.</summary>
    private static async Task Act(
        IGrainFactory grains,
        Random random,
        int writer,
        ConcurrentBag<SectionView> written,
        ConcurrentDictionary<string, int> done
    )
    {
        var consultation = grains.Consultation(id);
        for (var i = 0; i < Steps; i++)
        {
            var by = Leader(centres[random.Next(centres.Length)]);
            var now = (await consultation.GetResponse(by, none)).Value!;
            var section = now.Sections[random.Next(now.Sections.Length)];
            var (what, refusal) = (now.State, random.Next(12)) switch
            {
                (ResponseState.Signing or ResponseState.Ready, < 8) => (
                    "sign",
                    (await consultation.GiveVerdict(Does(by), by.Organisation!.Value, Signs(now), none)).Refusal
                ),
                (not ResponseState.Drafting, 8) => (
                    "reopen",
                    (await consultation.ReturnToDrafting(Does(Leader(centres[0])), "Nytt", none)).Refusal
                ),
                (_, 9) => (
                    "move",
                    (
                        await consultation.Edit(
                            Does(Leader(centres[0])),
                            null,
                            new(
                                null,
                                null,
                                null,
                                new(TestClock.Now.AddDays(random.Next(100, 300)), null),
                                null,
                                null,
                                null
                            ),
                            none
                        )
                    ).Refusal
                ),
                (_, 10) => ("signing", await BeginSigning(consultation)),
                (_, 3 or 4) => (
                    "propose",
                    (
                        await consultation.ProposeAmendment(
                            Does(by),
                            section.Number,
                            new(section.Version, 0, random.Next(8), $"Nytt {writer}-{i}"),
                            none
                        )
                    ).Refusal
                ),
                (_, 5 or 6) => (
                    "accept",
                    (
                        await consultation.AcceptAmendment(
                            Does(by),
                            new AmendmentAcceptance(await Open(consultation), BasedOn: null, Text: null, Confirmed: []),
                            none
                        )
                    ).Refusal
                ),
                _ => ("write", await Write(consultation, by, section, $"Setning {writer}-{i} om noe.", written)),
            };
            if (refusal is null)
            {
                done.AddOrUpdate(what, 1, (_, times) => times + 1);
            }
        }
    }

    private static async Task<Refusal?> Write(
        IConsultationGrain consultation,
        Caller by,
        SectionSummary section,
        string text,
        ConcurrentBag<SectionView> written
    )
    {
        var outcome = await consultation.WriteSection(
            Does(by),
            section.Number,
            section.Version,
            new(section.Title, text, null),
            none
        );
        if (outcome.Succeeded)
        {
            Assert.Equal($"{text}\n", outcome.Value.Text);
            written.Add(outcome.Value);
        }

        return outcome.Refusal;
    }

    /// <summary>The amendment that was proposed last, which somebody else may decide meanwhile.</summary>
    private static async Task<int> Open(IConsultationGrain consultation) =>
        (await consultation.ListAmendments(Leader(centres[0]), AmendmentState.Open, 0, 1000, none)).Value
            is [.., var last]
            ? last.Id
            : 1;

    private static async Task<Refusal?> BeginSigning(IConsultationGrain consultation) =>
        (
            await consultation.RequestSignatures(Does(Leader(centres[0])), new SigningRequest(Confirmed: []), none)
        ).Refusal;

    private static async Task<SubmissionView> Finish(IGrainFactory grains)
    {
        var consultation = grains.Consultation(id);
        Assert.Null(await BeginSigning(consultation));
        foreach (var centre in centres)
        {
            await consultation
                .GiveVerdict(
                    Does(Leader(centre)),
                    centre,
                    Signs((await consultation.GetResponse(Leader(centre), none)).Value!),
                    none
                )
                .Succeeds();
        }

        return (
            await consultation.SubmitAndSend(
                Does(Leader(centres[0])),
                new(ResponseFormat.Markdown, "E-post", null, null, null, null),
                none
            )
        ).Value!;
    }

    /// <summary>The file has the text of each section.</summary>
    private static async Task AssertFileMatchesSignedText(IGrainFactory grains)
    {
        var file = Encoding.UTF8.GetString(
            (await grains.Consultation(id).GetSubmittedFile(Caller.Public, none)).Value!.Content.AsSpan()
        );
        foreach (var section in (await grains.Consultation(id).GetResponse(Leader(centres[1]), none)).Value!.Sections)
        {
            Assert.Contains(
                (
                    await grains.Consultation(id).GetSection(Leader(centres[1]), section.Number, none)
                ).Value!.Text.TrimEnd(),
                file,
                StringComparison.Ordinal
            );
        }
    }

    private static async Task Begin(IGrainFactory grains)
    {
        foreach (var centre in centres)
        {
            await grains
                .Centre(centre)
                .SaveProfile(
                    Does(Caller.System),
                    new(CentreKind.Regional, centre.Value, null, null, null, null, [], [], null),
                    none
                )
                .Succeeds();
        }

        var consultation = grains.Consultation(id);
        var kbt = Leader(centres[0]);
        await consultation
            .Create(
                Does(kbt),
                new(
                    centres[0],
                    new("NOU", "Departementet", null, [], []),
                    new(TestClock.Now.AddDays(200), null),
                    PlanRule.Usual
                ),
                none
            )
            .Succeeds();
        await consultation.Open(Does(kbt), none).Succeeds();
        NewResponse response = new(
            centres[0],
            [.. centres],
            "nb",
            new(3, [], IfMissed.DoNotSubmit),
            false,
            [new("En", "Vi mener dette.", null), new("To", "Og dette.", null), new("Tre", "Sist dette.", null)]
        );
        await consultation.BeginResponse(Does(kbt), response, none).Succeeds();
    }

    private static GivenVerdict Signs(ResponseView read) =>
        new(Verdict.Sign, [], null, [.. read.Sections.Select(it => new ReadSection(it.Number, it.Hash))]);

    private static Command Does(Caller by) => new(by, Guid.NewGuid().ToString(), "");
}
