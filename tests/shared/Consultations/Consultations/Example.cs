using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Tests.Consultations;

/// <summary>
/// A hearing that kbt found and answers with varres and bikuben; its deadline is 1 June 2026 at noon in Norway.
/// </summary>
internal static class Example
{
    public static readonly OrganisationId Kbt = new("kbt");
    public static readonly OrganisationId Varres = new("varres");
    public static readonly OrganisationId Bikuben = new("bikuben");
    public static readonly OrganisationId Sagatun = new("sagatun");
    public static readonly DateTimeOffset Noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    public static readonly DateTimeOffset Deadline = new(2026, 6, 1, 10, 0, 0, TimeSpan.Zero);
    public static readonly ConsultationProfile Profile = new(
        "NOU 2026: 1",
        "Helse- og omsorgsdepartementet",
        "26/1",
        [],
        ["Hva mener dere?"]
    );
    public static readonly NewSubmission Sent = new(ResponseFormat.Docx, "regjeringen.no", null, null, null, null);
    public static readonly NewSubmission Finished = Sent with
    {
        IsUnsent = true,
        Contact = new("Gunnvor Li", null, null),
    };
    public static readonly ResponseFindings Findings = new(new TestKey());
    public static readonly ConsultationContext NothingMissing = new([]);
    public static readonly Quorum TwoOfThree = new(2, [], IfMissed.DoNotSubmit);
    public static readonly NewConsultation Found = new(Kbt, Profile, new(Deadline, null), PlanRule.Usual);

    public static readonly Consultation Discovered = Consultation.None.After(
        Consultation.None.Create(Editor(Kbt), Found, NothingMissing, Noon)
    );
    public static readonly Consultation Opened = Discovered.After(Discovered.Open(Editor(Kbt), Noon, NothingMissing));
    public static readonly Consultation Begun = Begin(TwoOfThree);
    public static readonly Consultation Signing = Begun.After(it => it.BeginSigning(WorkContext(Editor(Kbt))));

    public static Caller Reader(OrganisationId organisation) => TestCaller.Reader(organisation);

    public static Caller Editor(OrganisationId organisation) => TestCaller.Editor(organisation);

    public static Caller Leader(OrganisationId organisation) => TestCaller.Leader(organisation);

    public static Caller Person(OrganisationId organisation) =>
        TestCaller.Editor(organisation, new("per-k3v9x2m7q4w8"));

    /// <summary>By default at noon, on a consultation that accepts work.</summary>
    public static ResponseWorkContext WorkContext(Caller by, DateTimeOffset? now = null, Refusal? notOpen = null) =>
        new(by, now ?? Noon, notOpen);

    /// <summary>A comment on a whole section, by default at noon.</summary>
    public static Decision<ConsultationEvent> Comment(
        this Consultation consultation,
        Caller by,
        NewComment comment,
        DateTimeOffset? now = null
    )
    {
        CommentThread thread = new(consultation.Response, comment.Section, Subject: null, Comments: []);
        CommentDecisions decisions = new(consultation, by, now ?? Noon);
        return decisions.AddComment(comment, StoredTextFactory.ToSalted(comment.Text), thread);
    }

    public static Decision<ConsultationEvent> ResolveThread(this Consultation consultation, Caller by, int number) =>
        new CommentDecisions(consultation, by, Noon).Resolve(number, thread: null, lastRecipients: []);

    public static Section Section(int number, string text, params ImmutableArray<OrganisationId> contributors)
    {
        var prepared = ResponseTexts.PrepareSection(number, new($"Del {number}", text, contributors));
        var (section, storedText) = prepared.Value ?? throw new InvalidOperationException(prepared.Refusal?.Code);
        var findings = Findings.Scan(new("con-aaaaaaaaaaaa"), number, section.Title, storedText.Body);
        return section with { Findings = KnownFindings(findings) };
    }

    public static ImmutableArray<KnownFinding> KnownFindings(IEnumerable<Finding> findings) =>
        [.. findings.Select(it => new KnownFinding(ResponseFindings.IdOf(it), it.Kind))];

    /// <summary>A response of three centres with two sections.</summary>
    public static Consultation Begin(Quorum quorum)
    {
        NewResponse response = new(Kbt, [Varres, Bikuben], "nb", quorum, HidesVerdicts: false, []);
        return Opened.After(jointResponse =>
            jointResponse.Begin(
                Editor(Kbt),
                Opened,
                response,
                NothingMissing,
                [Section(1, "Vi støtter forslaget."), Section(2, "Vi har innvendinger.")],
                Noon
            )
        );
    }

    /// <summary>A verdict on the text as it is.</summary>
    public static CentreVerdict VerdictOf(
        this Consultation consultation,
        OrganisationId centre,
        Verdict verdict = Verdict.Sign,
        params ImmutableArray<int> except
    ) =>
        new(
            centre,
            verdict,
            except,
            null,
            [
                .. consultation.Response.Sections.Select(section => new SignedSection(
                    section.Number,
                    section.Version,
                    section.Hash
                )),
            ],
            Noon
        );

    public static Decision<ConsultationEvent> Judge(
        this Consultation consultation,
        CentreVerdict verdict,
        string? text = null,
        DateTimeOffset? now = null
    ) => consultation.Response.GiveVerdict(WorkContext(Leader(verdict.Centre), now ?? Noon), verdict, text);

    public static Consultation Signed(this Consultation consultation, params OrganisationId[] centres) =>
        centres.Aggregate(consultation, (state, centre) => state.After(state.Judge(state.VerdictOf(centre))));

    /// <summary>What would be recorded of a file that was made of it.</summary>
    public static Submission BuildSubmission(this Consultation consultation) =>
        new(
            ResponseFormat.Docx,
            new(new string('a', 64)),
            3,
            "stored",
            Noon,
            [.. consultation.Response.Parties.Select(centre => new NamedCentre(centre, centre.Value))],
            new("regjeringen.no", null, null, null)
        );

    /// <summary>Makes the file, and marks it as sent.</summary>
    public static Decision<ConsultationEvent> Submit(this Consultation consultation, DateTimeOffset? now = null)
    {
        var lead = Editor(consultation.Response.Lead);
        return consultation
            .SubmitResponse(lead, Sent, consultation, consultation.BuildSubmission(), now ?? Noon)
            .Then(events => consultation.With(events).ConfirmFileWasSent(lead, sentFile: null, now ?? Noon));
    }

    public static Decision<ConsultationEvent> FixFile(this Consultation consultation, DateTimeOffset? now = null) =>
        consultation.SubmitResponse(
            Editor(consultation.Response.Lead),
            Finished,
            consultation,
            consultation.BuildSubmission(),
            now ?? Noon
        );

    public static Decision<ConsultationEvent> Write(
        this Consultation consultation,
        OrganisationId by,
        int number,
        string text
    ) =>
        consultation.Response.WriteSection(
            WorkContext(Editor(by)),
            consultation.Response.Sections[number - 1].Version,
            Section(number, text)
        );

    public static Consultation After(this Consultation consultation, Decision<ConsultationEvent> decision) =>
        decision.Refusal is { } refusal
            ? throw new InvalidOperationException(refusal.Code)
            : decision.Events.Aggregate(consultation, (state, change) => state.With(change));

    public static Consultation After(
        this Consultation consultation,
        Func<JointResponse, Decision<ConsultationEvent>> decide
    ) => consultation.After(decide(consultation.Response));

    /// <summary>What came of a decision: the refusal's code, <c>so</c> for nothing to do, or <c>yes</c>.</summary>
    public static string OutcomeCode(Decision<ConsultationEvent> decision) =>
        decision.Refusal is { } refusal ? refusal.Code
        : decision.Events.IsEmpty ? "so"
        : "yes";

    private sealed class TestKey : IFindingsKey
    {
        public byte[] Bytes { get; } = new byte[32];
    }
}
