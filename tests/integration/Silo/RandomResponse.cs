using NetworkBackend.Consultations;
using NetworkBackend.Tests.Consultations;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// What centres of the demo network might do with one response, at random but from a seed; some of it is refused.
/// </summary>
internal sealed class RandomResponse(IGrainFactory grains, int seed)
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly OrganisationId[] centres = [new("kbt"), new("sagatun"), new("varres")];
    private readonly Random _random = new(seed);
    private int _commands;

    private IConsultationGrain There => grains.Consultation(Id);

    public ConsultationId Id { get; } = new($"con-{seed:x8}");

    public async Task Go(int steps)
    {
        ConsultationProfile profile = new(
            "NOU",
            "Departementet",
            null,
            [new("Notat", "https://example.org")],
            ["Hva mener dere?"]
        )
        {
            Topics = ["hope"],
        };
        await There
            .Create(
                By(centres[0]),
                new(centres[0], profile, new(TestClock.Now.AddDays(100), null), PlanRule.Usual),
                none
            )
            .Succeeds();
        OrganisationId other = new("bikuben");
        await There.DeclineToRespond(By(other), other, none).Succeeds();
        await There.Open(By(centres[0]), none).Succeeds();
        NewResponse response = new(
            centres[0],
            [.. centres],
            "nb",
            new(2, [], IfMissed.SubmitForSigners),
            false,
            [new("En", "Vi støtter det.", null), new("To", "Vi har innvendinger. Ring 22 33 44 55.", null)]
        );
        await There.BeginResponse(By(centres[0]), response, none).Succeeds();
        for (var i = 0; i < steps; i++)
        {
            await Step();
        }

        await Submit();
    }

    /// <summary>However far it came.</summary>
    private async Task Submit()
    {
        Assert.True(
            (await There.ReturnToDrafting(By(centres[0]), "Til slutt", none)).Succeeded
                || (await There.GetResponse(By(centres[0]).By, none)).Value!.State == ResponseState.Drafting
        );
        foreach (var open in (await There.ListAmendments(By(centres[0]).By, AmendmentState.Open, 0, 1000, none)).Value)
        {
            await There.RejectAmendment(By(centres[0]), open.Id, "Ikke nå", none).Succeeds();
        }

        foreach (var finding in (await There.ListPersonalDataFindings(By(centres[0]).By, false, 0, 100, none)).Value)
        {
            var person = TestCaller.Leader(centres[0], new("per-k3v9x2m7q4w8"));
            await There
                .ApproveFindingForPublication(new(person, $"response-{seed}-{finding.Id}", ""), finding.Id, none)
                .Succeeds();
        }

        var signing = (await There.RequestSignatures(By(centres[0]), new SigningRequest(Confirmed: []), none)).Value!;
        foreach (var centre in centres)
        {
            await There
                .GiveVerdict(
                    By(centre),
                    centre,
                    new(
                        Verdict.Sign,
                        [],
                        null,
                        [.. signing.Sections.Select(it => new ReadSection(it.Number, it.Hash))]
                    ),
                    none
                )
                .Succeeds();
        }

        var submission = (
            await There.SubmitAndSend(
                By(centres[0]),
                new(ResponseFormat.Markdown, "E-post", null, null, null, null),
                none
            )
        ).Value!;
        await There
            .ChangeSubmission(By(centres[0]), submission.Revision, new(null, "Mottatt", null, null), none)
            .Succeeds();
        await There
            .ChangeSubmission(
                By(centres[0]),
                null,
                SubmissionChange.OfOutcome([new("At det nevnes", OutcomeOfPoint.Adopted, "Prop. 1")]),
                none
            )
            .Succeeds();
    }

    private async Task Step()
    {
        var by = centres[_random.Next(centres.Length)];
        var now = (await There.GetResponse(By(by).By, none)).Value!;
        var section = now.Sections[_random.Next(now.Sections.Length)];
        _ = _random.Next(14) switch
        {
            0 or 1 or 2 => (
                await There.WriteSection(
                    By(by),
                    section.Number,
                    section.Version,
                    new(section.Title, $"Tekst {_random.Next(50)} og mer.", null),
                    none
                )
            ).Refusal,
            3 or 4 => (
                await There.ProposeAmendment(
                    By(by),
                    section.Number,
                    new(section.Version, 0, _random.Next(6), "Ny tekst"),
                    none
                )
            ).Refusal,
            5 => (
                await There.AcceptAmendment(
                    By(by),
                    new AmendmentAcceptance(1 + _random.Next(10), BasedOn: null, Text: null, Confirmed: []),
                    none
                )
            ).Refusal,
            6 => (await There.RejectAmendment(By(by), 1 + _random.Next(10), "Nei", none)).Refusal,
            7 or 8 => (
                await There.AddComment(
                    By(by),
                    new NewComment(section.Number, _random.Next(2) == 0 ? null : 1 + _random.Next(5), "Er vi enige?"),
                    none
                )
            ).Refusal,
            9 => (await There.ResolveThread(By(by), 1 + _random.Next(5), none)).Refusal,
            10 or 11 => (
                await There.RequestSignatures(By(centres[0]), new SigningRequest(Confirmed: []), none)
            ).Refusal,
            12 => (
                await There.GiveVerdict(
                    By(by),
                    by,
                    new(Verdict.Sign, [], null, [.. now.Sections.Select(it => new ReadSection(it.Number, it.Hash))]),
                    none
                )
            ).Refusal,
            _ => (await There.ReturnToDrafting(By(centres[0]), "Nytt notat", none)).Refusal,
        };
    }

    private Command By(OrganisationId centre) => new(TestCaller.Leader(centre), $"response-{seed}-{_commands++}", "");
}
