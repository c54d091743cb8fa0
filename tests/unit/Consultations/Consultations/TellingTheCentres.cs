using System.Text.RegularExpressions;
using NetworkBackend.Consultations;
using NetworkBackend.Tests.Start;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

/// <summary>What each step has centres hear of, and which; everything that is told has a row here.</summary>
public partial class TellingTheCentres
{
    private const string All = "kbt varres bikuben";
    private const string Called = "Ring 22 33 44 55.";
    private static readonly DateTimeOffset reminder = Planning.ReminderTimes(Deadline, PlanRule.Usual)[0];

    /// <summary>kbt signs all, varres all but the second section, bikuben says no; then it is written on.</summary>
    private static readonly Consultation reopened = Reopened(
        Signing
            .Signed(Kbt)
            .After(response =>
                response.GiveVerdict(
                    WorkContext(Leader(Varres)),
                    Signing.VerdictOf(Varres, Verdict.SignExcept, 2),
                    "Ikke den andre."
                )
            )
            .After(response =>
                response.GiveVerdict(
                    WorkContext(Leader(Bikuben)),
                    Signing.VerdictOf(Bikuben, Verdict.Dissent),
                    "Vi er uenige."
                )
            )
    );

    private static readonly Consultation lapsed = reopened.After(reopened.Write(Kbt, 2, "Vi har store innvendinger."));
    private static readonly Consultation ready = Signing
        .After(Signing.Judge(Signing.VerdictOf(Bikuben, Verdict.Abstain)))
        .Signed(Kbt, Varres);
    private static readonly Consultation submitted = ready.After(ready.Submit());

    /// <summary>A telephone number stands in the section of bikuben.</summary>
    private static readonly Consultation found = Sign(
            Begun.After(it => it.WriteSection(WorkContext(Editor(Kbt)), 1, Section(1, Called, Bikuben)))
        )
        .Signed(Kbt, Varres);
    private static readonly Consultation heldUp = found.Signed(Bikuben);

    private static readonly Row[] rows =
    [
        new("writes it down", Consultation.None, it => it.Create(Editor(Kbt), Found, NothingMissing, Noon), ""),
        new("moves the deadline before anybody answers", Opened, it => Change(it, new(Deadline.AddDays(1))), ""),
        new("moves the deadline", Begun, it => Change(it, new(Deadline.AddDays(1))), $"consultation.plan_moved: {All}"),
        new("reminds at other times", Begun, it => Change(it, new(Rule: new(0, 0, 0, [5]))), ""),
        new(
            "loses the timetable of an earlier release",
            Begun with
            {
                Rule = new(21, 10, 3, [7, 2, 1]),
            },
            it => TimetableConversion.EventsIfDue(it, Noon),
            ""
        ),
        new("puts the title right", Begun, it => Change(it, new(Title: "NOU 2026: 2")), ""),
        new("begins", Opened, Begin, $"response.begun: {All}"),
        new("comments", Begun, it => it.Comment(Editor(Varres), new(Section: 1, Thread: null, "Er vi enige?")), ""),
        new(
            "proposes",
            Begun,
            it => it.Response.ProposeAmendment(WorkContext(Editor(Varres)), new(0, 1, 1, 0, 2, "stored")),
            ""
        ),
        new("froze in an earlier release", Begun, _ => new ResponseFrozen(true), $"response.frozen: {All}"),
        new("begins the signing", Begun, BeginSigning, $"response.signing: {All}"),
        new(
            "begins the signing of what all signed before",
            Reopened(heldUp),
            BeginSigning,
            $"response.signing: {All}; response.findings_open: kbt bikuben"
        ),
        new("reminds", Signing.Signed(Varres), it => it.ApplyDueSteps(reminder), "response.reminder: kbt bikuben"),
        new("signs", Signing, it => it.Judge(it.VerdictOf(Kbt)), ""),
        new(
            "signs as the last",
            Signing.Signed(Kbt, Varres),
            it => it.Judge(it.VerdictOf(Bikuben)),
            $"response.ready: {All}"
        ),
        new(
            "signs as the last what nobody has looked at",
            found,
            it => it.Judge(it.VerdictOf(Bikuben)),
            "response.findings_open: kbt bikuben"
        ),
        new(
            "answers anew what nobody has looked at",
            heldUp,
            it => it.Judge(it.VerdictOf(Varres, Verdict.NoComment)),
            ""
        ),
        new(
            "says no in words that nobody has looked at",
            Signing.Signed(Kbt, Varres),
            Dissent,
            "response.findings_open: bikuben"
        ),
        new(
            "looks",
            heldUp,
            it =>
                it.Response.ApproveFindingForPublication(
                    WorkContext(Person(Kbt)),
                    it.Response.PersonalDataFindings.Single().Finding.Id
                ),
            $"response.ready: {All}"
        ),
        new(
            "takes a signature back",
            ready,
            it => it.Judge(it.VerdictOf(Varres, Verdict.NoComment)),
            $"response.not_ready: {All}"
        ),
        new(
            "adds a party",
            Begun,
            it => it.Response.AddParty(WorkContext(Editor(Kbt)), Sagatun),
            $"response.party_added: {All} sagatun"
        ),
        new("leaves", Begun, it => it.Leave(Leader(Varres), Varres), $"response.party_left: {All}"),
        new(
            "hands over",
            Begun,
            it => it.Response.HandOverLead(WorkContext(Editor(Kbt)), Varres, isCentre: true),
            "response.lead_changed: varres kbt bikuben"
        ),
        new(
            "reopens",
            Signing,
            it => it.Response.Reopen(WorkContext(Editor(Kbt)), "Feil tall", "hash"),
            $"response.reopened: {All}"
        ),
        new("writes what nobody has signed", Begun, it => it.Write(Kbt, 1, "Nytt."), ""),
        new(
            "writes what one excepted",
            reopened,
            it => it.Write(Kbt, 2, "Vi har store innvendinger."),
            "response.signature_lapsed: kbt bikuben [2]"
        ),
        new(
            "writes what two signed",
            reopened,
            it => it.Write(Kbt, 1, "Vi støtter det meste."),
            "response.signature_lapsed: kbt varres bikuben [1]"
        ),
        new(
            "writes one more",
            reopened,
            it => it.Response.WriteSection(WorkContext(Editor(Kbt)), 0, Section(3, "Og en ting til.")),
            "response.signature_lapsed: kbt varres bikuben [3]"
        ),
        new("writes again what lapsed", lapsed, it => it.Write(Kbt, 2, "Vi har få innvendinger."), ""),
        new("writes what stood there", lapsed, it => it.Write(Kbt, 2, "Vi har innvendinger."), ""),
        new(
            "gives up",
            Signing,
            it => it.Response.Abandon(Editor(Kbt), "Ble for sent", "hash"),
            $"response.abandoned: {All}"
        ),
        new("submits", ready, it => it.Submit(), $"response.submitted: {All}"),
        new(
            "adds a receipt",
            submitted,
            consultation =>
                consultation.Response.ChangeSubmission(
                    Editor(Kbt),
                    null,
                    consultation.Revision,
                    new(null, "Mottatt", null, null),
                    new(null, "hash", null, null)
                ),
            ""
        ),
        new(
            "says what came of it",
            submitted,
            it =>
                it.Response.RecordOutcome(Editor(Kbt), null, it.Revision, [new("asked", OutcomeOfPoint.Partly, null)]),
            $"response.outcome: {All}"
        ),
        new("closes", submitted, it => it.Close(Editor(Kbt)), ""),
    ];

    public static TheoryData<string> Steps => [.. rows.Select(it => it.Step)];

    [Theory, MemberData(nameof(Steps))]
    public void each_step_notifies_exactly_the_expected_centres(string step)
    {
        var row = rows.Single(it => it.Step == step);
        Assert.Equal(row.Tells, Told(row.Before, row.Decide(row.Before)));
    }

    [Fact]
    public void every_consultation_notice_type_has_a_test_case_and_api_documentation()
    {
        var source = File.ReadAllText(
            Path.Combine(Repository.Root, "grains", "Consultations", "Consultations", "Tasks/ResponseNotices.cs")
        );
        var types = ATell().Matches(source).Select(it => it.Groups[1].Value).Distinct().ToArray();
        Assert.Equal(16, types.Length);
        Assert.Equal(
            types.Order(),
            rows.SelectMany(it => it.Tells.Split("; "))
                .Select(it => it.Split(':')[0])
                .Where(it => it != "")
                .Distinct()
                .Order()
        );
        var described = File.ReadAllText(
            Path.Combine(Repository.Root, "api", "Consultations", "Consultations", "ConsultationApiRules.cs")
        );
        Assert.All(types, it => Assert.Contains($"`{it}`", described, StringComparison.Ordinal));
    }

    /// <summary>What is told of a decision, type by type: whom, and the sections where there are any.</summary>
    private static string Told(Consultation before, Decision<ConsultationEvent> decision)
    {
        Assert.Null(decision.Refusal?.Code);
        Assert.NotEmpty(decision.Events);
        var (consultation, told, version) = (before, new List<(string Type, string Centre, string? Sections)>(), 1);
        foreach (var change in decision.Events)
        {
            var after = consultation.With(change);
            var inserted = new ConsultationDefinition()
                .ReadModelRows(new("con-aaaaaaaaaaaa", change, consultation, after, version++, Noon))
                .Where(row => row.Sql.Contains("INTO notice ", StringComparison.Ordinal));
            told.AddRange(
                inserted.Select(row => ((string)row.Values[2]!, (string)row.Values[0]!, (string?)row.Values[5]))
            );
            consultation = after;
        }

        Assert.Equal(told.Distinct(), told);
        return string.Join(
            "; ",
            told.GroupBy(one => (one.Type, one.Sections))
                .Select(of =>
                    $"{of.Key.Type}: {string.Join(" ", of.Select(one => one.Centre))}{(of.Key.Sections is { } sections ? $" {sections}" : "")}"
                )
        );
    }

    private static Consultation Sign(Consultation consultation) =>
        consultation.After(response => response.BeginSigning(WorkContext(Editor(Kbt))));

    private static Consultation Reopened(Consultation consultation) =>
        consultation.After(response => response.Reopen(WorkContext(Editor(Kbt)), "Feil tall", "hash"));

    private static Decision<ConsultationEvent> Begin(Consultation consultation) =>
        consultation.Response.Begin(
            Editor(Kbt),
            consultation,
            new(Kbt, [Varres, Bikuben], "nb", TwoOfThree, false, []),
            NothingMissing,
            [Section(1, "Vi støtter forslaget.")],
            Noon
        );

    private static Decision<ConsultationEvent> BeginSigning(Consultation consultation) =>
        consultation.Response.BeginSigning(WorkContext(Editor(Kbt)));

    private static Decision<ConsultationEvent> Change(Consultation consultation, Changed to) =>
        consultation.Edit(
            Editor(Kbt),
            null,
            new(to.Title, null, null, to.Deadline is { } deadline ? new(deadline, null) : null, null, null, to.Rule),
            Noon,
            NothingMissing
        );

    private static Decision<ConsultationEvent> Dissent(Consultation consultation) =>
        consultation.Judge(
            consultation.VerdictOf(Bikuben, Verdict.Dissent) with
            {
                Findings = KnownFindings(Findings.Scan(new("con-aaaaaaaaaaaa"), Bikuben, Called)),
            },
            Called
        );

    [GeneratedRegex("Notify\\(\\s*\"([a-z._]+)\"")]
    private static partial Regex ATell();

    private sealed record Row(
        string Step,
        Consultation Before,
        Func<Consultation, Decision<ConsultationEvent>> Decide,
        string Tells
    );

    private sealed record Changed(DateTimeOffset? Deadline = null, PlanRule? Rule = null, string? Title = null);
}
