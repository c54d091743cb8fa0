using NetworkBackend.Consultations;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using static NetworkBackend.Consultations.ConsultationRefusals;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

/// <summary>The rare refusals, and which one a caller gets when a request breaks several rules.</summary>
public class RefusingWorkOnAJointText
{
    private static readonly Caller lead = Editor(Kbt);
    private static readonly Moment skippedHour = new(null, new DateTime(2026, 3, 29, 2, 30, 0));
    private static readonly Refusal notATime = Oslo.InstantOrRefusalOf(skippedHour).Item2!;
    private static readonly ConsultationChange renaming = ConsultationChange.None with { Title = "Ny lov" };
    private static readonly Consultation ready = Signing.Signed(Kbt, Varres, Bikuben);
    private static readonly Consultation submitted = ready.After(ready.Submit());

    [Fact]
    public void a_new_consultation_is_checked_for_its_id_owner_times_and_profile()
    {
        var untitled = Found with { Profile = Profile with { Title = "" } };

        AssertRefused(Exists, Discovered.Create(Editor(Varres), untitled, NothingMissing, Noon));
        AssertRefused(NotTheOwner, Discover(untitled with { Owner = Varres }));
        AssertRefused(notATime, Discover(untitled with { Deadline = skippedHour }));
        AssertRefused(notATime, Discover(untitled with { HeldAt = skippedHour }));
        AssertRefused(notATime, Discover(untitled with { NotesDue = skippedHour }));
        AssertRefused(NoTitle, Discover(untitled with { Deadline = new(Noon, null) }));
        AssertRefused(NotOral, Discover(Found with { HeldAt = Found.Deadline }));
        AssertRefused(NotOral, Discover(Found with { NotesDue = Found.Deadline }));
        AssertRefused(UnknownTopic, Discover(Found with { Profile = Profile with { Topics = ["ukjent"] } }));
        AssertRefused(RemindersOutOfReach, Discover(Found with { Rule = PlanRule.Usual with { ReminderDays = [0] } }));

        static Decision<ConsultationEvent> Discover(NewConsultation request) =>
            Consultation.None.Create(lead, request, NothingMissing, Noon);
    }

    [Fact]
    public void a_change_is_checked_for_its_caller_values_revision_and_state()
    {
        var closedByHand = submitted.After(submitted.Close(lead));
        var late = Deadline.AddDays(1);

        AssertRefused(
            NotTheOwner,
            Signing.Edit(Editor(Varres), 99, renaming with { Deadline = skippedHour }, Noon, NothingMissing)
        );
        AssertRefused(
            notATime,
            Signing.Edit(lead, 99, renaming with { Deadline = skippedHour, Issuer = "" }, Noon, NothingMissing)
        );
        AssertRefused(notATime, Signing.Edit(lead, 99, renaming with { HeldAt = skippedHour }, Noon, NothingMissing));
        AssertRefused(notATime, Signing.Edit(lead, 99, renaming with { NotesDue = skippedHour }, Noon, NothingMissing));
        AssertRefused(NoIssuer, Signing.Edit(lead, 99, renaming with { Issuer = "" }, Noon, NothingMissing));
        AssertRefused(
            DeadlinePast,
            Signing.Edit(lead, 99, renaming with { Deadline = new(Noon, null) }, Noon, NothingMissing)
        );
        AssertRefused(
            StaleRevision(Signing.Revision),
            Signing.Edit(lead, 99, ConsultationChange.None, Noon, NothingMissing)
        );
        AssertRefused(IsClosed, closedByHand.Edit(lead, null, renaming, Noon, NothingMissing));
        AssertRefused(IsSubmitted, closedByHand.Edit(Caller.System, null, renaming, Noon, NothingMissing));
        AssertRefused(
            IsClosed,
            Opened.After(Opened.ApplyDueSteps(late)).Edit(lead, null, renaming, late, NothingMissing)
        );
    }

    [Fact]
    public void a_new_response_is_checked_for_its_time_parties_language_quorum_and_sections()
    {
        NewResponse valid = new(Kbt, [Varres], "nb", TwoOfThree, HidesVerdicts: false, Sections: []);
        var german = valid with { Language = "de", Quorum = TwoOfThree with { AtLeast = 9 } };
        var tooMany = Enumerable.Repeat(Section(1, "Ja."), JointResponse.MaxSections + 1).ToImmutableArray();

        AssertRefused(ResponseExists, Begun.Response.Begin(lead, Begun, german, NothingMissing, [], Noon));
        AssertRefused(
            DeadlinePassed,
            Opened.Response.Begin(lead, Opened, german, NothingMissing, [], Deadline.AddDays(1))
        );
        AssertRefused(NotCentres("varres"), Opened.Response.Begin(lead, Opened, german, new([Varres]), [], Noon));
        AssertRefused(UnknownLanguage, Start(german, tooMany));
        AssertRefused(NoTimetable, Start(valid with { LeadFinishes = false }, tooMany));
        AssertRefused(VerdictsCannotBeHidden, Start(valid with { HidesVerdicts = true }, tooMany));
        AssertRefused(QuorumOutOfReach, Start(german with { Language = "nn" }, tooMany));
        AssertRefused(ContributorNotThere, Start(valid, tooMany.Add(Section(1, "Ja.", Sagatun))));
        AssertRefused(TooManySections, Start(valid, tooMany));

        static Decision<ConsultationEvent> Start(NewResponse request, ImmutableArray<Section> sections) =>
            Opened.Response.Begin(lead, Opened, request, NothingMissing, sections, Noon);
    }

    [Fact]
    public void a_section_is_checked_for_its_writer_content_number_and_version()
    {
        var text = Begun.Response;
        var full = text with { Sections = [.. Enumerable.Repeat(text.Sections[0], JointResponse.MaxSections)] };

        AssertRefused(
            IsClosed,
            Signing.Response.WriteSection(WorkContext(lead, notOpen: IsClosed), 1, Section(1, "Ja."))
        );
        AssertRefused(NotTheLead, text.WriteSection(WorkContext(Editor(Varres)), 0, Section(3, "Ja.", Sagatun)));
        AssertRefused(
            ContributorsAreTheLeads,
            text.WriteSection(WorkContext(Editor(Varres)), 9, Section(1, "Ja.", Sagatun))
        );
        AssertRefused(ContributorNotThere, text.WriteSection(WorkContext(lead), 9, Section(1, "Ja.", Sagatun)));
        AssertRefused(NoSection, text.WriteSection(WorkContext(lead), 1, Section(9, "Ja.")));
        AssertRefused(NotTheNextSection(201), full.WriteSection(WorkContext(lead), 0, Section(202, "Ja.")));
        AssertRefused(TooManySections, full.WriteSection(WorkContext(lead), 0, Section(201, "Ja.")));
        AssertRefused(CommonRefusals.AlreadyExists(1), text.WriteSection(WorkContext(lead), 0, text.Sections[0]));
    }

    [Fact]
    public void a_verdict_is_checked_for_its_signer_time_and_content()
    {
        var finding = Section(1, "Ring 22 33 44 55.").Findings[0];
        var givenVerdict = Signing.VerdictOf(Varres) with
        {
            Findings = [.. Enumerable.Repeat(finding, ResponseFindings.MaxPerText + 1)],
        };

        AssertRefused(NoResponse, WhileClosed(Leader(Sagatun), givenVerdict));
        AssertRefused(NotTakingPart, WhileClosed(lead, givenVerdict with { Centre = Sagatun }));
        AssertRefused(NotYourCentre, WhileClosed(lead, givenVerdict));
        AssertRefused(NotALeader, WhileClosed(Editor(Varres), givenVerdict));
        AssertRefused(IsClosed, WhileClosed(Leader(Varres), givenVerdict));
        AssertRefused(IsSubmitted, submitted.Judge(givenVerdict, now: Deadline));
        AssertRefused(NotSigning, Begun.Judge(givenVerdict, now: Deadline));
        AssertRefused(WordsOfNothing, Signing.Judge(givenVerdict with { Read = [] }, "Ord"));
        AssertRefused(SectionHashesMissing("1, 2"), Signing.Judge(givenVerdict with { Read = [] }));
        AssertRefused(TooManyFindings, Signing.Judge(givenVerdict));

        static Decision<ConsultationEvent> WhileClosed(Caller by, CentreVerdict verdict) =>
            submitted.Response.GiveVerdict(WorkContext(by, notOpen: IsClosed), verdict, text: null);
    }

    [Fact]
    public void a_discussion_is_checked_for_its_state_before_its_subject()
    {
        var amended = Signing.Response with
        {
            Amendments = new() { Open = [new(2, 1, 1, 0, 1, "hash")], Count = 2 },
        };

        Assert.Equal(IsClosed, amended.CheckCanDecideAmendment(WorkContext(lead, notOpen: IsClosed), 3));
        Assert.Equal(NoAmendment, amended.CheckCanDecideAmendment(WorkContext(lead), 0));
        Assert.Equal(AmendmentDecided, amended.CheckCanDecideAmendment(WorkContext(lead), 1));
        Assert.Equal(
            NotDiscussed,
            (amended with { State = ResponseState.Abandoned }).CheckCanDecideAmendment(WorkContext(lead), 2)
        );
        Assert.Equal(NotTheLead, amended.CheckCanDecideAmendment(WorkContext(Editor(Varres)), 2));
        AssertRefused(IsClosed, submitted.With(new ConsultationClosed(AtDeadline: false)).ResolveThread(lead, 1));
        AssertRefused(NotUnderWay, submitted.ResolveThread(lead, 1));
        AssertRefused(NoThread, Begun.ResolveThread(lead, 0));
        AssertRefused(NotDiscussed, Comment(submitted));
        AssertRefused(NoSection, Comment(Begun));

        static Decision<ConsultationEvent> Comment(Consultation jointText) =>
            jointText.Comment(lead, new(Section: 9, Thread: null, "Ord"));
    }

    [Fact]
    public void a_finding_is_checked_for_its_reviewer_before_the_state()
    {
        var section = Section(1, "Ring 22 33 44 55.", Kbt);
        var finding = section.Findings[0].Id;
        var abandoned = Begun.Response with { Sections = [section], State = ResponseState.Abandoned };

        AssertRefused(
            IsClosed,
            Begun.Response.ApproveFindingForPublication(WorkContext(lead, notOpen: IsClosed), finding)
        );
        AssertRefused(NoFinding, Begun.Response.ApproveFindingForPublication(WorkContext(lead), finding));
        AssertRefused(
            FindingNeedsAPerson,
            abandoned.ApproveFindingForPublication(WorkContext(Editor(Varres)), finding)
        );
        AssertRefused(NotAContributor, abandoned.ApproveFindingForPublication(WorkContext(Person(Varres)), finding));
        AssertRefused(NotUnderWay, abandoned.ApproveFindingForPublication(WorkContext(Person(Kbt)), finding));
    }

    [Fact]
    public void a_submission_is_checked_for_its_caller_state_and_details()
    {
        var wrong = Sent with { Channel = "To\nlinjer", PublishedUrl = "ingen", IsUnsent = true };
        var opEd = ready.Response with { Kind = JointTextKind.OpEd };

        Assert.Equal(
            NotTheLead,
            submitted.Response.CheckCanSubmit(WorkContext(Editor(Varres), notOpen: IsClosed), wrong)
        );
        Assert.Equal(IsSubmitted, submitted.Response.CheckCanSubmit(WorkContext(lead, notOpen: IsClosed), wrong));
        Assert.Equal(IsClosed, Signing.Response.CheckCanSubmit(WorkContext(lead, notOpen: IsClosed), wrong));
        Assert.Equal(NotReady, Signing.Response.CheckCanSubmit(WorkContext(lead), wrong));
        Assert.Equal(NotOneLine, opEd.CheckCanSubmit(WorkContext(lead), wrong));
        Assert.Equal(PublishedNotAnAddress, opEd.CheckCanSubmit(WorkContext(lead), wrong with { Channel = "Post" }));
        Assert.Equal(NotPrinted, opEd.CheckCanSubmit(WorkContext(lead), Sent with { IsUnsent = true }));
        Assert.NotNull(opEd.CheckCanSubmit(WorkContext(lead), Sent with { Contact = new(new('a', 201), null, null) }));
        Assert.NotNull(opEd.CheckCanSubmit(WorkContext(lead), Sent with { Channel = new('a', 301) }));
    }

    [Fact]
    public void a_receipt_and_an_outcome_are_checked_for_their_caller_content_and_revision()
    {
        SubmissionChange wrong = new(Channel: null, "To\nlinjer", Reference: null, PublishedUrl: null);
        var valid = wrong with { Receipt = null };
        StoredOutcomePoint undecided = new("hash", OutcomeOfPoint.None, Note: null);

        BothRefuse(NoResponse, ready, Editor(Sagatun));
        BothRefuse(NotSubmitted, ready, lead);
        BothRefuse(NotTheLead, submitted, Editor(Sagatun));
        BothRefuse(CommonRefusals.NotAnEditor, submitted, Reader(Kbt));
        AssertRefused(NotOneLine, submitted.Response.ChangeSubmission(lead, 1, 2, wrong, wrong));
        AssertRefused(NoOutcome, submitted.Response.RecordOutcome(lead, 1, 2, [undecided]));
        AssertRefused(StaleRevision(2), submitted.Response.ChangeSubmission(lead, 1, 2, valid, valid));
        AssertRefused(StaleRevision(2), submitted.Response.RecordOutcome(lead, 1, 2, []));

        void BothRefuse(Refusal expected, Consultation jointText, Caller by)
        {
            AssertRefused(expected, jointText.Response.ChangeSubmission(by, 1, 2, wrong, wrong));
            AssertRefused(expected, jointText.Response.RecordOutcome(by, 1, 2, [undecided]));
        }
    }

    private static void AssertRefused(Refusal expected, Decision<ConsultationEvent> decision) =>
        Assert.Equal(expected.Code, OutcomeCode(decision));
}
