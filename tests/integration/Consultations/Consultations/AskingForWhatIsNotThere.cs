using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;
using static NetworkBackend.Tests.Consultations.InASilo;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Through the whole silo, on both databases.</summary>
[Trait("Size", "long")]
public class AskingForWhatIsNotThere
{
    private static readonly ConsultationId id = new("con-aaaaaaaaaaaa");
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task a_missing_consultation_section_or_amendment_is_refused_with_its_code_and_stores_nothing(
        DatabaseKind kind
    )
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        var nowhere = silo.Grains.Consultation(new("con-nnnnnnnnnnnn"));
        Assert.Equal("consultation.not_found", Code(await nowhere.Get(Caller.System, none)));
        Assert.Equal("consultation.not_found", Code(await nowhere.GetResponse(Caller.System, none)));
        Assert.Equal(
            "consultation.not_found",
            Code(await nowhere.WriteSection(CommandBy(Kbt), 1, 0, new("En", "Tekst.", null), none))
        );

        var consultation = await Begun(silo, id);
        var before = AssertSucceeded(await consultation.GetResponse(Leader(Kbt), none)).Version;
        Assert.Equal(
            "consultation.exists",
            Code(await consultation.Create(CommandBy(Kbt), Found with { Deadline = new(InTime(), null) }, none))
        );
        Assert.Equal(
            "consultation.not_a_centre",
            Code(
                await nowhere.Create(
                    new(Caller.System, "trondheim", ""),
                    Found with
                    {
                        Owner = new("trondheim"),
                        Deadline = new(InTime(), null),
                    },
                    none
                )
            )
        );
        Assert.Equal("section.not_found", Code(await consultation.GetSection(Leader(Kbt), 2, none)));
        Assert.Equal("section.no_version", Code(await consultation.GetSectionAtVersion(Leader(Kbt), 1, 2, none)));
        Assert.Equal("section.no_version", Code(await consultation.GetSectionDifference(Leader(Kbt), 1, 1, 2, none)));
        Assert.Equal(
            "section.no_version",
            Code(await consultation.ProposeAmendment(CommandBy(Varres), 1, new(2, 0, 1, "N"), none))
        );
        Assert.Equal(
            "comment.no_text",
            Code(await consultation.AddComment(CommandBy(Varres), new NewComment(1, null, " "), none))
        );
        Assert.Equal("amendment.not_found", Code(await consultation.GetAmendment(Leader(Kbt), 1, none)));
        Assert.Equal(
            "amendment.not_found",
            Code(
                await consultation.AcceptAmendment(
                    CommandBy(Kbt),
                    new AmendmentAcceptance(1, BasedOn: null, Text: null, Confirmed: []),
                    none
                )
            )
        );
        Assert.Equal("amendment.not_found", Code(await consultation.RejectAmendment(CommandBy(Kbt), 1, "Nei", none)));
        Assert.Equal(
            "submission.nothing_asked",
            Code(
                await consultation.ChangeSubmission(
                    CommandBy(Kbt),
                    null,
                    SubmissionChange.OfOutcome([
                        new("Det", OutcomeOfPoint.Adopted, null),
                        new(" ", OutcomeOfPoint.Partly, null),
                    ]),
                    none
                )
            )
        );
        Assert.Equal(
            "submission.not_found",
            Code(
                await consultation.ChangeSubmission(
                    CommandBy(Kbt),
                    null,
                    SubmissionChange.OfOutcome([new("Det", OutcomeOfPoint.Adopted, null)]),
                    none
                )
            )
        );
        Assert.Equal(before, AssertSucceeded(await consultation.GetResponse(Leader(Kbt), none)).Version);
        Assert.Equal("consultation.not_found", Code(await nowhere.Get(Caller.System, none)));
    }

    [Theory, OnDatabases]
    public async Task the_difference_since_a_missing_verdict_is_not_found(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        var consultation = await Begun(silo, id);
        await consultation.BeginSigning(Kbt);
        await consultation.GiveVerdict(Varres);

        Assert.Equal(
            "verdict.not_found",
            Code(await consultation.ListDifferencesSinceVerdict(Leader(Kbt), Bikuben, none))
        );
        Assert.Equal(
            "verdict.not_found",
            Code(await consultation.ListDifferencesSinceVerdict(Leader(Kbt), Sagatun, none))
        );
        Assert.Empty(AssertSucceeded(await consultation.ListDifferencesSinceVerdict(Leader(Kbt), Varres, none)));
    }

    private static Task<IConsultationGrain> Begun(SiloHost silo, ConsultationId consultationId) =>
        Begin(
            silo.Grains,
            consultationId,
            InTime(),
            new(Kbt, [Kbt, Varres, Bikuben], "nb", TwoOfThree, false, [new("En", "Vi støtter forslaget.", null)])
        );

    private static DateTimeOffset InTime() => TestClock.Now.AddDays(200);

    private static string? Code<T>(Outcome<T> outcome) => outcome.Refusal?.Code;
}
