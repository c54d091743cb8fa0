using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Responses of releases before 0.15.0, with stops 21, 10 and 3 days before the deadline.</summary>
public class ConvertingATimetable
{
    private static readonly PlanRule timetable = new(21, 10, 3, [7, 2, 1]);
    private static readonly DateTimeOffset signOffStop = Deadline.AddDays(-3);
    private static readonly DateTimeOffset afterStop = signOffStop.AddHours(1);
    private static readonly Quorum everybody = new(3, [], IfMissed.SubmitForSigners);

    private static readonly Consultation discovered = Consultation.None.With(
        new ConsultationDiscovered(Kbt, Profile, Deadline, timetable)
    );

    private static readonly Consultation drafting = discovered.With([
        new ConsultationOpened(),
        new ResponseBegun(Kbt, [Kbt, Varres, Bikuben], "nb", everybody, HidesVerdicts: true, Noon),
        .. Begun.Response.Sections.Select(it => new SectionWritten(it)),
    ]);

    private static readonly Consultation frozen = drafting.With(new ResponseFrozen(AsPlanned: true));

    /// <summary>Varres has signed. Bikuben has said no, without naming the sections that it read.</summary>
    private static readonly Consultation signing = frozen.With([
        new SigningBegun(Noon),
        new VerdictGiven(frozen.VerdictOf(Varres)),
        new VerdictGiven(frozen.VerdictOf(Bikuben, Verdict.Dissent) with { TextHash = "no", Read = [] }),
    ]);

    private static readonly Consultation stopped = signing.With([
        new SignOffEnded(SignOffOutcome.SignersOnly, signOffStop),
        new ResponseReady(),
    ]);

    [Theory]
    [InlineData("drafting", ResponseState.Drafting, 22), InlineData("frozen", ResponseState.Drafting, 22)]
    [InlineData("signing", ResponseState.Signing, 29)]
    public void an_unfinished_response_keeps_its_text_and_dates_and_is_converted_once(
        string stage,
        ResponseState state,
        int replyDay
    )
    {
        var before = stage switch
        {
            "drafting" => drafting,
            "frozen" => frozen,
            _ => signing,
        };

        var after = before.After(before.ApplyDueSteps(Noon));

        Assert.True(before.NextDueAt <= Noon);
        Assert.Equal(
            (state, true, false),
            (after.Response.State, after.Response.LeadFinishes, after.Response.HidesVerdicts)
        );
        Assert.Equal(before.Response.Sections.AsEnumerable(), after.Response.Sections);
        Assert.Equal((Deadline, new DateOnly(2026, 5, replyDay)), (after.Deadline, after.Response.ReplyRound.ReplyBy));
        Assert.Equal((PlanRule.Usual, everybody), (after.Rule, after.Response.Quorum));
        Assert.Equal("so", OutcomeCode(after.ApplyDueSteps(Noon)));
        Assert.Equal(state, after.After(after.ApplyDueSteps(Deadline.AddYears(1))).Response.State);
    }

    [Fact]
    public void the_verdicts_stay_in_force_until_the_text_is_corrected()
    {
        var converted = signing.After(signing.ApplyDueSteps(Noon));
        var corrected = converted.After(converted.Write(Kbt, 1, "Vi avviser forslaget."));

        Assert.Equal([Kbt], converted.Response.PartiesWithPendingVerdict);
        Assert.Equal([Kbt, Varres, Bikuben], corrected.Response.PartiesWithPendingVerdict);
    }

    [Fact]
    public void a_response_below_its_quorum_can_still_be_submitted_and_now_names_the_refusal()
    {
        var converted = stopped.After(stopped.ApplyDueSteps(afterStop));

        Assert.Equal([Varres, Bikuben], converted.Response.Named.Select(it => it.Centre));
        Assert.Null(converted.Response.ReplyRound.ReplyBy);
        Assert.Equal("yes", OutcomeCode(converted.Submit(afterStop)));
        Assert.Equal("yes", OutcomeCode(converted.Judge(converted.VerdictOf(Kbt), now: afterStop)));
    }

    [Theory, InlineData(true), InlineData(false)]
    public void a_submitted_or_fixed_letter_keeps_the_names_that_its_file_has(bool isSubmitted)
    {
        var file = stopped.BuildSubmission();
        var finished = stopped.With(isSubmitted ? new ResponseSubmitted(file) : new ResponseFileFixed(file));

        var later = finished.After(finished.ApplyDueSteps(Deadline.AddYears(1)));
        var sent = later.After(later.ConfirmFileWasSent(Editor(Kbt), sentFile: null, Deadline.AddYears(1)));

        Assert.Equal([Varres], sent.Response.Named.Select(it => it.Centre));
        Assert.Equal(
            (false, timetable, file.Hash),
            (sent.Response.LeadFinishes, sent.Rule, sent.Response.Submission!.Hash)
        );
        Assert.False(TimetableConversion.IsDue(sent));
    }

    [Fact]
    public void a_response_is_due_for_conversion_when_its_fixed_file_is_discarded()
    {
        var finished = stopped.With(new ResponseFileFixed(stopped.BuildSubmission()));

        Assert.True(TimetableConversion.IsDue(finished.After(it => it.DiscardUnsentFile(Editor(Kbt), afterStop))));
    }

    [Fact]
    public void a_response_that_the_timetable_abandoned_is_converted_when_reopened_after_the_deadline()
    {
        var late = Deadline.AddDays(1);
        var abandoned = signing.With([
            new SignOffEnded(SignOffOutcome.NotSubmitted, signOffStop),
            new ResponseAbandoned(ReasonHash: null),
        ]);
        var closed = abandoned.After(abandoned.ApplyDueSteps(late));

        var reopened = closed.After(closed.Reopen(Editor(Kbt), "Likevel", "hash", late));

        Assert.Equal((ResponseState.Abandoned, false), (closed.Response.State, closed.Response.LeadFinishes));
        Assert.Equal((ResponseState.Drafting, PlanRule.Usual), (reopened.Response.State, reopened.Rule));
        Assert.Equal([Kbt], reopened.Response.PartiesWithPendingVerdict);
        Assert.False(TimetableConversion.IsDue(reopened));
    }

    [Fact]
    public void a_text_that_its_lead_had_locked_is_unlocked_and_a_lapsed_no_stays_lapsed()
    {
        var refused = Signing.After(Signing.Judge(Signing.VerdictOf(Bikuben, Verdict.Abstain)));
        var signed = refused.After(refused.Write(Kbt, 1, "Vi avviser forslaget.")).Signed(Kbt, Varres);
        ImmutableArray<ConsultationEvent> ending = [new SignOffEnded(SignOffOutcome.Met, Noon), new ResponseReady()];
        var ended = signed.With(ending);

        var converted = ended.After(ended.ApplyDueSteps(Noon));

        Assert.Equal(
            (ResponseState.Signing, SignOffOutcome.None),
            (converted.Response.State, converted.Response.SignOff)
        );
        Assert.Equal([Bikuben], converted.Response.PartiesWithPendingVerdict);
    }

    [Fact]
    public void a_stored_timetable_can_be_sent_back_and_ends_when_the_response_begins()
    {
        var renaming = ConsultationChange.None with { Title = "Ny lov", Rule = timetable };
        NewResponse response = new(Kbt, [Varres, Bikuben], "nb", TwoOfThree, HidesVerdicts: false, []);

        var renamed = discovered.After(discovered.Edit(Editor(Kbt), basedOn: null, renaming, Noon, NothingMissing));
        var begun = renamed.After(renamed.BeginResponse(Editor(Kbt), response, NothingMissing, [], Noon));

        Assert.Equal(PlanRule.Usual, begun.Rule);
    }
}
