using NetworkBackend.Consultations;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.StaffTasks;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class WritingOtherKinds
{
    private static readonly NewConsultation opEd = Found with { Profile = Profile with { Kind = JointTextKind.OpEd } };

    private static readonly NewConsultation oral = Found with
    {
        Profile = Profile with { Kind = JointTextKind.OralHearing },
        HeldAt = new(Deadline.AddDays(30), null),
    };

    [Fact]
    public void an_op_ed_can_be_signed_and_submitted_after_its_deadline()
    {
        var late = Deadline.AddYears(1);
        var signing = SigningOf(opEd);

        Assert.Null(signing.NextDueAt);
        Assert.Equal("yes", OutcomeCode(signing.Judge(signing.VerdictOf(Kbt), now: late)));
        Assert.Equal("yes", OutcomeCode(signing.Signed(Kbt, Varres).Submit(late)));
    }

    [Fact]
    public void a_printed_op_ed_passes_to_a_signer_when_the_owner_did_not_sign()
    {
        var ready = SigningOf(opEd).Signed(Varres);
        var printed = ready.After(ready.Submit());

        Assert.Equal((Varres, ConsultationState.Closed), (printed.Owner, printed.State));
        Assert.Equal(
            "submission.not_printed",
            ready.CheckCanSubmit(Editor(Kbt), Sent with { IsUnsent = true }, Noon)?.Code
        );
    }

    [Fact]
    public void an_op_eds_length_counts_visible_characters_without_markup() =>
        Assert.Equal(
            "Gi håp.".Length + "Les mer".Length + "Nå".Length + 1,
            OpEdDocumentModel.CountCharacters([
                new(1, "Kronikken", "Gi **håp**.\n\n[Les mer](https://example.org)\n"),
                new(2, "Nå", "😀\n"),
            ])
        );

    [Fact]
    public void oral_hearing_notes_stay_open_after_the_deadline_and_only_the_date_changes_after_submission()
    {
        var late = Deadline.AddDays(5);
        var signing = SigningOf(oral);
        var ready = signing.After(signing.ApplyDueSteps(late)).Signed(Kbt, Varres);
        var finished = ready.After(ready.Submit(late));
        var moved = ConsultationChange.None with { HeldAt = new(Deadline.AddDays(40), null) };

        Assert.Equal(Deadline.AddDays(30), signing.AnswersDueAt);
        Assert.Equal(
            Deadline.AddDays(40),
            finished.After(finished.Edit(Editor(Kbt), null, moved, late, NothingMissing)).ResponseReadyBy
        );
        Assert.Equal(
            "response.is_submitted",
            OutcomeCode(finished.Edit(Editor(Kbt), null, moved with { Title = "Ny" }, late, NothingMissing))
        );
    }

    [Fact]
    public void a_submitted_oral_hearing_whose_deadline_is_its_date_can_still_be_moved()
    {
        var ready = SigningOf(oral with { HeldAt = oral.Deadline }).Signed(Kbt, Varres);
        var moved = ConsultationChange.None with { HeldAt = oral.HeldAt, Deadline = oral.HeldAt };

        Assert.Equal(
            "yes",
            OutcomeCode(ready.After(ready.Submit()).Edit(Editor(Kbt), null, moved, Noon, NothingMissing))
        );
    }

    [Theory, InlineData(0, 9, 9), InlineData(0, -2, -2), InlineData(30, 9, 0), InlineData(30, -2, -2)]
    public void the_deadline_follows_a_moved_hearing_only_if_equal_to_the_old_date_or_after_the_new(
        int from,
        int to,
        int deadline
    )
    {
        var moved = Moved(SigningOf(oral with { HeldAt = new(Deadline.AddDays(from), null) }), to);

        Assert.Equal((Deadline.AddDays(deadline), Deadline.AddDays(to)), (moved.Deadline, moved.ResponseReadyBy));
    }

    [Fact]
    public void reminders_count_back_from_the_notes_deadline_and_signing_continues_afterwards()
    {
        var signing = SigningOf(oral with { NotesDue = new(Deadline.AddDays(10), null) });
        var late = Deadline.AddDays(11);
        var reminded = signing.After(signing.ApplyDueSteps(late));

        Assert.Equal(Deadline.AddDays(3), signing.NextDueAt);
        Assert.Equal("yes", OutcomeCode(reminded.Judge(reminded.VerdictOf(Kbt), now: late)));
        Assert.Equal("consultation.not_oral", OutcomeCode(Discover(Found with { NotesDue = oral.Deadline })));
    }

    [Fact]
    public void signed_notes_can_be_submitted_after_the_oral_hearing()
    {
        var late = Deadline.AddDays(31);
        var ready = SigningOf(oral).Signed(Kbt, Varres);

        Assert.Equal("yes", OutcomeCode(ready.After(ready.ApplyDueSteps(late)).Submit(late)));
    }

    [Fact]
    public void the_lead_becomes_the_speaker_when_the_chosen_speaker_leaves()
    {
        var chosen = SigningOf(oral).After(it => it.ChooseSpeakers(Editor(Kbt), [Varres]));

        Assert.Equal(Varres, Assert.Single(chosen.Response.Speakers));
        Assert.Equal(Kbt, Assert.Single(chosen.After(chosen.Leave(Leader(Varres), Varres)).Response.Speakers));
    }

    [Theory, InlineData("Ny", null, 2), InlineData(null, "Ny avis", 2), InlineData(null, null, 0)]
    public void a_new_op_ed_headline_or_newspaper_asks_all_parties_again(string? title, string? issuer, int asked)
    {
        var signed = SigningOf(opEd).Signed(Kbt);
        var reopened = Reopened(signed.After(signed.Judge(signed.VerdictOf(Varres, Verdict.Abstain))));
        var change = ConsultationChange.None with { Title = title, Issuer = issuer, Topics = ["hope"] };

        var changed = reopened.After(reopened.Edit(Editor(Kbt), null, change, Noon, NothingMissing));
        var signing = changed.After(it => it.BeginSigning(WorkContext(Editor(Kbt))));

        Assert.Equal(asked, signing.Response.PartiesWithPendingVerdict.Count());
        Assert.Equal(ResponseState.Ready, signing.Signed(Kbt, Varres).Response.State);
    }

    [Fact]
    public void a_new_consultation_title_clears_signatures_but_a_change_stored_by_an_earlier_release_does_not()
    {
        var stored = Reopened(SigningOf(opEd).Signed(Kbt));
        var consultation = Reopened(SigningOf(Found).Signed(Kbt));
        var renamed = consultation.Edit(
            Editor(Kbt),
            null,
            ConsultationChange.None with
            {
                Title = "Ny",
            },
            Noon,
            NothingMissing
        );
        ConsultationChanged released = new(stored.Profile with { Title = "Ny" }, Deadline, stored.Rule);

        Assert.Single(stored.With(released).Response.ValidSignatures);
        Assert.Empty(consultation.After(renamed).Response.ValidSignatures);
    }

    [Fact]
    public void only_a_printed_op_eds_headline_can_be_erased_and_a_restore_repeats_the_erasure()
    {
        ResponseRedaction title = new(ResponsePart.Title, Number: null, Version: null, Centre: null, "Bedt om det");
        var ready = SigningOf(opEd).Signed(Kbt, Varres);
        var printed = ready.After(ready.Submit());
        var erasure = printed.RedactResponseTextOrTitle(Editor(Kbt), title, ["stored"]);
        var erased = printed.After(erasure);

        Assert.Equal(2, erased.Response.ValidSignatures.Count());
        Assert.Equal("so", OutcomeCode(erased.RedactResponseTextOrTitle(Editor(Kbt), title, ["stored"])));
        Assert.Equal(
            ConsultationRefusals.NotTheLead,
            printed.RedactResponseTextOrTitle(Editor(Varres), title, []).Refusal
        );
        Assert.Equal(
            ConsultationRefusals.TextStillStands,
            ready.RedactResponseTextOrTitle(Editor(Kbt), title, []).Refusal
        );
        Assert.Equal(ConsultationRefusals.NoSuchText, Begun.RedactResponseTextOrTitle(Editor(Kbt), title, []).Refusal);

        ResponseRemovals removals = new();
        var step = Assert.Single(
            removals.RemovalsIn(new(printed, erasure.Events, erased, Editor(Kbt), DateOnly.MinValue))
        );
        Assert.Equal(
            "Uten tittel",
            printed.After(removals.DecideRepeatedRemoval(printed, step, new("stream", Noon))).Profile.Title
        );
    }

    [Theory]
    [InlineData(Verdict.Sign, true)]
    [InlineData(Verdict.Abstain, false)]
    [InlineData(Verdict.NoComment, false)]
    [InlineData(Verdict.Dissent, false)]
    public void a_speaker_is_named_only_after_signing(Verdict verdict, bool isNamed)
    {
        var chosen = SigningOf(oral).After(it => it.ChooseSpeakers(Editor(Kbt), [Varres])).Signed(Kbt);
        var answered = chosen.After(
            chosen.Judge(chosen.VerdictOf(Varres, verdict), verdict == Verdict.Dissent ? "Nei" : null)
        );

        Assert.Empty(chosen.Response.NamedSpeakers);
        Assert.Equal(isNamed, answered.Response.NamedSpeakers.Contains(Varres));
    }

    [Fact]
    public void the_schedule_pauses_while_the_oral_hearing_is_cancelled()
    {
        var signing = SigningOf(oral);
        var cancelled = signing.After(signing.SetCancelled(Editor(Kbt), isCancelled: true));
        var reinstated = cancelled.After(cancelled.SetCancelled(Editor(Kbt), isCancelled: false));

        Assert.Equal("so", OutcomeCode(cancelled.ApplyDueSteps(cancelled.ResponseReadyBy)));
        Assert.Equal("so", OutcomeCode(cancelled.SetCancelled(Editor(Kbt), isCancelled: true)));
        Assert.Equal(signing.NextDueAt, reinstated.NextDueAt);
        Assert.Equal(PartyChangeKind.HearingReinstated, Assert.Single(reinstated.Response.ChangesUnseenBy(Kbt)).Kind);
    }

    [Theory, InlineData(TaskTypes.HearingMoved), InlineData(TaskTypes.HearingCancelled)]
    public void an_owner_that_changes_the_hearing_is_named_to_the_lead_and_is_not_mailed(string type)
    {
        var consultation = SigningOf(oral).With(new LeadChanged(Varres, Kbt));

        var changed =
            type == TaskTypes.HearingMoved
                ? Moved(consultation, days: 31)
                : consultation.After(consultation.SetCancelled(Editor(Kbt), isCancelled: true));

        Assert.Equal((Kbt, TaskOrigin.Elsewhere), (NoticeTo(Varres).By, NoticeTo(Varres).Origin));
        Assert.Equal((null, TaskOrigin.OwnStep), (NoticeTo(Kbt).By, NoticeTo(Kbt).Origin));

        ResponseStep NoticeTo(OrganisationId party) =>
            ResponseTasks.ForParty(changed, party, PartyDiscussion.None, Noon).Single(it => it.Type == type);
    }

    [Fact]
    public void fields_that_do_not_fit_the_kind_of_joint_text_and_unknown_topics_are_refused()
    {
        Assert.Equal("consultation.not_oral", OutcomeCode(Discover(Found with { HeldAt = oral.HeldAt })));
        Assert.Equal("consultation.not_oral", OutcomeCode(Begun.Response.ChooseSpeakers(Editor(Kbt), [Kbt])));
        Assert.Equal(
            "consultation.deadline_after_hearing",
            OutcomeCode(Discover(oral with { HeldAt = new(Deadline.AddDays(-2), null) }))
        );
        Assert.Equal("consultation.no_schedule", OutcomeCode(Discover(opEd with { Rule = new(3, 2, 1, []) })));
        Assert.Equal(
            "consultation.unknown_topic",
            OutcomeCode(Discover(Found with { Profile = Profile with { Topics = ["fisk"] } }))
        );
    }

    private static Consultation Reopened(Consultation jointText) =>
        jointText.After(jointText.Reopen(Editor(Kbt), "Retting", "hash", Noon));

    private static Consultation Moved(Consultation consultation, int days) =>
        consultation.After(
            consultation.Edit(
                Editor(Kbt),
                null,
                ConsultationChange.None with
                {
                    HeldAt = new(Deadline.AddDays(days), null),
                },
                Noon,
                NothingMissing
            )
        );

    private static Decision<ConsultationEvent> Discover(NewConsultation text) =>
        Consultation.None.Create(Editor(Kbt), text, NothingMissing, Noon);

    private static Consultation SigningOf(NewConsultation text)
    {
        NewResponse response = new(Kbt, [Varres], "nb", new(2, [], IfMissed.SubmitForSigners), false, []);
        var found = Consultation.None.After(Discover(text));
        var begun = found.After(
            found.BeginResponse(Editor(Kbt), response, NothingMissing, [Section(1, "Gi håp.")], Noon)
        );
        return begun.After(it => it.BeginSigning(WorkContext(Editor(Kbt))));
    }
}
