using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class SubmittingAResponse
{
    private static readonly Consultation ready = Signing.Signed(Kbt, Varres, Bikuben);
    private static readonly Consultation submitted = ready.After(ready.Submit());

    [Fact]
    public void a_response_can_be_submitted_only_with_its_quorum()
    {
        Assert.Equal("response.not_ready", OutcomeCode(Begun.Submit()));
        Assert.Equal("response.not_ready", OutcomeCode(Signing.Signed(Kbt).Submit()));
        Assert.Equal("yes", OutcomeCode(ready.Submit()));
        Assert.Equal(ResponseState.Submitted, submitted.Response.State);
    }

    [Fact]
    public void only_the_lead_can_submit_also_after_the_deadline()
    {
        Assert.Equal(
            "response.not_lead",
            OutcomeCode(ready.SubmitResponse(Editor(Varres), Sent, ready, ready.BuildSubmission(), Noon))
        );
        Assert.Equal(
            "response.not_found",
            OutcomeCode(ready.SubmitResponse(Editor(Sagatun), Sent, ready, ready.BuildSubmission(), Noon))
        );
        Assert.Equal(
            "role.editor_required",
            OutcomeCode(ready.SubmitResponse(Reader(Kbt), Sent, ready, ready.BuildSubmission(), Noon))
        );
        Assert.Equal("yes", OutcomeCode(ready.Submit(Deadline.AddTicks(10))));
    }

    [Fact]
    public void a_submitted_response_cannot_be_submitted_again_reopened_or_changed()
    {
        Assert.Equal("response.is_submitted", OutcomeCode(submitted.Submit()));
        Assert.Equal(
            "response.is_submitted",
            OutcomeCode(submitted.Response.Reopen(WorkContext(Editor(Kbt)), "Nytt", "hash"))
        );
        Assert.Equal(
            "response.is_submitted",
            OutcomeCode(submitted.Judge(submitted.VerdictOf(Varres, Verdict.Abstain)))
        );
        Assert.Equal("response.is_submitted", OutcomeCode(submitted.Response.Abandon(Editor(Kbt), "Angrer", "hash")));
        Assert.Equal("response.not_drafting", OutcomeCode(submitted.Write(Kbt, 1, "Noe annet.")));
        Assert.Equal(
            "response.is_submitted",
            OutcomeCode(
                submitted.Edit(
                    Editor(Kbt),
                    null,
                    new("Ny tittel", null, null, null, null, null, null),
                    Noon,
                    NothingMissing
                )
            )
        );
    }

    /// <summary>What the file says and what is recorded are of one state.</summary>
    [Fact]
    public void submitting_is_refused_if_the_consultation_changed_after_the_file_was_made()
    {
        var other = ready.After(
            ready.Edit(
                Editor(Kbt),
                null,
                new(null, null, null, new(Deadline.AddDays(1), null), null, null, null),
                Noon,
                NothingMissing
            )
        );
        Assert.Equal(
            "submission.changed_meanwhile",
            OutcomeCode(other.SubmitResponse(Editor(Kbt), Sent, ready, ready.BuildSubmission(), Noon))
        );
        Assert.Equal(
            "submission.changed_meanwhile",
            OutcomeCode(ready.SubmitResponse(Editor(Kbt), Sent, ready, null, Noon))
        );
    }

    [Theory]
    [InlineData("To\nlinjer", null, "submission.not_one_line")]
    [InlineData(" ", null, "submission.not_one_line")]
    [InlineData("", null, "submission.not_one_line")]
    [InlineData("E-post", "regjeringen.no", "submission.published_url")]
    [InlineData("E-post", "javascript:alert(1)", "submission.published_url")]
    [InlineData("E-post", "https://regjeringen.no/svar", "yes")]
    public void a_submission_needs_a_one_line_channel_and_a_valid_published_url(
        string channel,
        string? url,
        string outcome
    )
    {
        Assert.Equal(
            outcome,
            OutcomeCode(
                ready.SubmitResponse(
                    Editor(Kbt),
                    Sent with
                    {
                        Channel = channel,
                        PublishedUrl = url,
                    },
                    ready,
                    ready.BuildSubmission(),
                    Noon
                )
            )
        );
        Assert.Equal(
            outcome,
            OutcomeCode(
                submitted.Response.ChangeSubmission(
                    Editor(Kbt),
                    null,
                    submitted.Revision,
                    new(channel, null, null, url),
                    new(channel, null, null, url)
                )
            )
        );
    }

    [Fact]
    public void only_the_lead_can_add_a_receipt_and_only_on_the_current_revision()
    {
        SubmissionChange receipt = new(null, "Mottatt", null, null);
        Assert.Equal(
            "submission.not_found",
            OutcomeCode(ready.Response.ChangeSubmission(Editor(Kbt), null, ready.Revision, receipt, receipt))
        );
        Assert.Equal(
            "response.not_lead",
            OutcomeCode(
                submitted.Response.ChangeSubmission(Editor(Sagatun), null, submitted.Revision, receipt, receipt)
            )
        );
        Assert.Equal(
            "precondition.failed",
            OutcomeCode(
                submitted.Response.ChangeSubmission(
                    Editor(Kbt),
                    submitted.Revision - 1,
                    submitted.Revision,
                    receipt,
                    receipt
                )
            )
        );
        var changed = submitted.After(
            submitted.Response.ChangeSubmission(Editor(Kbt), submitted.Revision, submitted.Revision, receipt, receipt)
        );
        Assert.Equal(
            ("Mottatt", "regjeringen.no", submitted.Revision + 1),
            (changed.Response.Submission!.Facts.Receipt, changed.Response.Submission.Facts.Channel, changed.Revision)
        );
        Assert.Equal(
            "so",
            OutcomeCode(changed.Response.ChangeSubmission(Editor(Kbt), null, changed.Revision, receipt, receipt))
        );
    }

    [Fact]
    public void the_lead_records_an_outcome_for_each_point_on_the_current_revision()
    {
        StoredOutcomePoint point = new("asked", OutcomeOfPoint.Partly, null);
        Assert.Equal(
            "submission.no_outcome",
            OutcomeCode(
                submitted.Response.RecordOutcome(
                    Editor(Kbt),
                    null,
                    submitted.Revision,
                    [point with { Outcome = OutcomeOfPoint.None }]
                )
            )
        );
        Assert.Equal(
            "response.not_lead",
            OutcomeCode(submitted.Response.RecordOutcome(Editor(Varres), null, submitted.Revision, [point]))
        );
        var told = submitted.After(submitted.Response.RecordOutcome(Editor(Kbt), null, submitted.Revision, [point]));
        Assert.Equal([point], told.Response.Submission!.Outcome.AsEnumerable());
        Assert.Equal("so", OutcomeCode(told.Response.RecordOutcome(Editor(Kbt), null, told.Revision, [point])));
        Assert.Equal(
            "precondition.failed",
            OutcomeCode(told.Response.RecordOutcome(Editor(Kbt), submitted.Revision, told.Revision, []))
        );
    }
}
