using NetworkBackend.Calendars;
using NetworkBackend.Consultations;
using NetworkBackend.Shared.Calendars;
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

        Refuses(Exists, Discovered.Register(Editor(Varres), untitled, NothingMissing, Noon));
        Refuses(NotTheOwner, Discover(untitled with { Owner = Varres }));
        Refuses(notATime, Discover(untitled with { Deadline = skippedHour }));
        Refuses(notATime, Discover(untitled with { HeldAt = skippedHour }));
        Refuses(notATime, Discover(untitled with { NotesDue = skippedHour }));
        Refuses(NoTitle, Discover(untitled with { Deadline = new(Noon, null) }));
        Refuses(NotOral, Discover(Found with { HeldAt = Found.Deadline }));
        Refuses(NotOral, Discover(Found with { NotesDue = Found.Deadline }));
        Refuses(UnknownTopic, Discover(Found with { Profile = Profile with { Topics = ["ukjent"] } }));
        Refuses(RemindersOutOfReach, Discover(Found with { Rule = PlanRule.Usual with { ReminderDays = [0] } }));

        static Decision<ConsultationEvent> Discover(NewConsultation request) =>
            Consultation.None.Register(lead, request, NothingMissing, Noon);
    }

    [Fact]
    public void a_change_is_checked_for_its_caller_values_revision_and_state()
    {
        var closedByHand = submitted.After(submitted.Close(lead));
        var late = Deadline.AddDays(1);

        Refuses(
            NotTheOwner,
            Signing.ChangeAndResumeSignOff(
                Editor(Varres),
                99,
                renaming with
                {
                    Deadline = skippedHour,
                },
                Noon,
                NothingMissing
            )
        );
        Refuses(
            notATime,
            Signing.ChangeAndResumeSignOff(
                lead,
                99,
                renaming with
                {
                    Deadline = skippedHour,
                    Issuer = "",
                },
                Noon,
                NothingMissing
            )
        );
        Refuses(
            notATime,
            Signing.ChangeAndResumeSignOff(lead, 99, renaming with { HeldAt = skippedHour }, Noon, NothingMissing)
        );
        Refuses(
            notATime,
            Signing.ChangeAndResumeSignOff(lead, 99, renaming with { NotesDue = skippedHour }, Noon, NothingMissing)
        );
        Refuses(
            NoIssuer,
            Signing.ChangeAndResumeSignOff(lead, 99, renaming with { Issuer = "" }, Noon, NothingMissing)
        );
        Refuses(
            DeadlinePast,
            Signing.ChangeAndResumeSignOff(lead, 99, renaming with { Deadline = new(Noon, null) }, Noon, NothingMissing)
        );
        Refuses(
            StaleRevision(Signing.Revision),
            Signing.ChangeAndResumeSignOff(lead, 99, ConsultationChange.None, Noon, NothingMissing)
        );
        Refuses(IsClosed, closedByHand.ChangeAndResumeSignOff(lead, null, renaming, Noon, NothingMissing));
        Refuses(IsSubmitted, closedByHand.ChangeAndResumeSignOff(Caller.System, null, renaming, Noon, NothingMissing));
        Refuses(
            BeingSigned,
            ready.After(ready.ApplyDueSteps(late)).ChangeAndResumeSignOff(lead, null, renaming, late, NothingMissing)
        );
        Refuses(
            IsClosed,
            Opened.After(Opened.ApplyDueSteps(late)).ChangeAndResumeSignOff(lead, null, renaming, late, NothingMissing)
        );
    }

    [Fact]
    public void a_new_response_is_checked_for_its_time_parties_language_quorum_and_sections()
    {
        NewResponse valid = new(Kbt, [Varres], "nb", TwoOfThree, HidesVerdicts: false, Sections: []);
        var german = valid with { Language = "de", Quorum = TwoOfThree with { AtLeast = 9 } };
        var tooMany = Enumerable.Repeat(Section(1, "Ja."), JointResponse.MostSections + 1).ToImmutableArray();

        Refuses(ResponseExists, Begun.Response.Begin(lead, Begun, german, NothingMissing, [], Noon));
        Refuses(SignOffOver, Opened.Response.Begin(lead, Opened, german, NothingMissing, [], Deadline));
        Refuses(NotCentres("varres"), Opened.Response.Begin(lead, Opened, german, new([Varres]), [], Noon));
        Refuses(UnknownLanguage, Start(german, tooMany));
        Refuses(QuorumOutOfReach, Start(german with { Language = "nn" }, tooMany));
        Refuses(ContributorNotThere, Start(valid, tooMany.Add(Section(1, "Ja.", Sagatun))));
        Refuses(TooManySections, Start(valid, tooMany));

        static Decision<ConsultationEvent> Start(NewResponse request, ImmutableArray<Section> sections) =>
            Opened.Response.Begin(lead, Opened, request, NothingMissing, sections, Noon);
    }

    [Fact]
    public void a_section_is_checked_for_its_writer_content_number_and_version()
    {
        var text = Begun.Response;
        var full = text with { Sections = [.. Enumerable.Repeat(text.Sections[0], JointResponse.MostSections)] };

        Refuses(IsClosed, Signing.Response.WriteSection(Work(lead, notOpen: IsClosed), 1, Section(1, "Ja.")));
        Refuses(NotTheLead, text.WriteSection(Work(Editor(Varres)), 0, Section(3, "Ja.", Sagatun)));
        Refuses(ContributorsAreTheLeads, text.WriteSection(Work(Editor(Varres)), 9, Section(1, "Ja.", Sagatun)));
        Refuses(ContributorNotThere, text.WriteSection(Work(lead), 9, Section(1, "Ja.", Sagatun)));
        Refuses(NoSection, text.WriteSection(Work(lead), 1, Section(9, "Ja.")));
        Refuses(NotTheNextSection(201), full.WriteSection(Work(lead), 0, Section(202, "Ja.")));
        Refuses(TooManySections, full.WriteSection(Work(lead), 0, Section(201, "Ja.")));
        Refuses(CommonRefusals.AlreadyExists(1), text.WriteSection(Work(lead), 0, text.Sections[0]));
    }

    [Fact]
    public void a_verdict_is_checked_for_its_signer_time_and_content()
    {
        var finding = Section(1, "Ring 22 33 44 55.").Findings[0];
        var given = Signing.Says(Varres) with
        {
            Findings = [.. Enumerable.Repeat(finding, ResponseFindings.MaxPerText + 1)],
        };

        Refuses(NoResponse, WhileClosed(Leader(Sagatun), given));
        Refuses(NotTakingPart, WhileClosed(lead, given with { Centre = Sagatun }));
        Refuses(NotYourCentre, WhileClosed(lead, given));
        Refuses(NotALeader, WhileClosed(Editor(Varres), given));
        Refuses(IsClosed, WhileClosed(Leader(Varres), given));
        Refuses(IsSubmitted, submitted.Judge(given, now: Deadline));
        Refuses(NotSigning, Begun.Judge(given, now: Deadline));
        Refuses(SignOffOver, Signing.Judge(given, "Ord", Deadline));
        Refuses(WordsOfNothing, Signing.Judge(given with { Read = [] }, "Ord"));
        Refuses(SectionHashesMissing("1, 2"), Signing.Judge(given with { Read = [] }));
        Refuses(TooManyFindings, Signing.Judge(given));

        static Decision<ConsultationEvent> WhileClosed(Caller by, CentreVerdict verdict) =>
            submitted.Response.GiveVerdict(
                Work(by, submitted.EnforcedTimeLimits, notOpen: IsClosed),
                verdict,
                text: null
            );
    }

    [Fact]
    public void a_discussion_is_checked_for_its_state_before_its_subject()
    {
        var amended = Signing.Response with { OpenAmendments = [new(2, 1, 1, 0, 1, "hash")], Amendments = 2 };

        Assert.Equal(IsClosed, amended.CheckCanDecideAmendment(Work(lead, notOpen: IsClosed), 3));
        Assert.Equal(NoAmendment, amended.CheckCanDecideAmendment(Work(lead), 0));
        Assert.Equal(AmendmentDecided, amended.CheckCanDecideAmendment(Work(lead), 1));
        Assert.Equal(NotDiscussed, amended.CheckCanDecideAmendment(Work(lead), 2));
        Assert.Equal(
            NotTheLead,
            (amended with { LeadFinishes = true }).CheckCanDecideAmendment(Work(Editor(Varres)), 2)
        );
        Refuses(IsClosed, submitted.Response.ResolveThread(Work(lead, notOpen: IsClosed), 1));
        Refuses(NotUnderWay, submitted.Response.ResolveThread(Work(lead), 1));
        Refuses(NoThread, Begun.Response.ResolveThread(Work(lead), 0));
        Refuses(NotDiscussed, Comment(Signing, Deadline));
        Refuses(CommentsOver, Comment(Begun, Deadline));
        Refuses(NoSection, Comment(Begun, Noon));

        static Decision<ConsultationEvent> Comment(Consultation text, DateTimeOffset now) =>
            text.Response.Comment(Work(lead, text.EnforcedTimeLimits, now), section: 9, thread: null, "Ord", "hash");
    }

    [Fact]
    public void a_finding_is_checked_for_its_reviewer_before_the_state()
    {
        var section = Section(1, "Ring 22 33 44 55.", Kbt);
        var finding = section.Findings[0].Id;
        var abandoned = Begun.Response with { Sections = [section], State = ResponseState.Abandoned };

        Refuses(IsClosed, Begun.Response.ConfirmFinding(Work(lead, notOpen: IsClosed), finding));
        Refuses(NoFinding, Begun.Response.ConfirmFinding(Work(lead), finding));
        Refuses(FindingNeedsAPerson, abandoned.ConfirmFinding(Work(Editor(Varres)), finding));
        Refuses(NotAContributor, abandoned.ConfirmFinding(Work(Person(Varres)), finding));
        Refuses(NotUnderWay, abandoned.ConfirmFinding(Work(Person(Kbt)), finding));
    }

    [Fact]
    public void a_submission_is_checked_for_its_caller_state_and_details()
    {
        var wrong = Sent with { Channel = "To\nlinjer", PublishedUrl = "ingen", IsUnsent = true };
        var opEd = ready.Response with { Kind = JointTextKind.OpEd };

        Assert.Equal(NotTheLead, submitted.Response.CheckCanSubmit(Work(Editor(Varres), notOpen: IsClosed), wrong));
        Assert.Equal(IsSubmitted, submitted.Response.CheckCanSubmit(Work(lead, notOpen: IsClosed), wrong));
        Assert.Equal(IsClosed, Signing.Response.CheckCanSubmit(Work(lead, notOpen: IsClosed), wrong));
        Assert.Equal(NotReady, Signing.Response.CheckCanSubmit(Work(lead), wrong));
        Assert.Equal(NotOneLine, opEd.CheckCanSubmit(Work(lead), wrong));
        Assert.Equal(PublishedNotAnAddress, opEd.CheckCanSubmit(Work(lead), wrong with { Channel = "Post" }));
        Assert.Equal(NotPrinted, opEd.CheckCanSubmit(Work(lead), Sent with { IsUnsent = true }));
        Assert.NotNull(opEd.CheckCanSubmit(Work(lead), Sent with { Contact = new(new('a', 201), null, null) }));
        Assert.NotNull(opEd.CheckCanSubmit(Work(lead), Sent with { Channel = new('a', 301) }));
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
        Refuses(NotOneLine, submitted.Response.ChangeSubmission(lead, 1, 2, wrong, wrong));
        Refuses(NoOutcome, submitted.Response.RecordOutcome(lead, 1, 2, [undecided]));
        Refuses(StaleRevision(2), submitted.Response.ChangeSubmission(lead, 1, 2, valid, valid));
        Refuses(StaleRevision(2), submitted.Response.RecordOutcome(lead, 1, 2, []));

        void BothRefuse(Refusal expected, Consultation text, Caller by)
        {
            Refuses(expected, text.Response.ChangeSubmission(by, 1, 2, wrong, wrong));
            Refuses(expected, text.Response.RecordOutcome(by, 1, 2, [undecided]));
        }
    }

    private static void Refuses(Refusal expected, Decision<ConsultationEvent> decision) =>
        Assert.Equal(expected.Code, Word(decision));
}
