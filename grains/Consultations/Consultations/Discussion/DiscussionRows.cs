namespace NetworkBackend.Consultations;

/// <summary>
/// The read-model rows of sections, amendments and comments. They have no texts, not even titles: those are read where
/// they can be erased.
/// </summary>
internal static class DiscussionRows
{
    /// <summary>The refusal code if a thread does not exist or is already resolved.</summary>
    public const string NoThread = "comment.no_open_thread";

    public static ImmutableArray<Statement> StatementsFor(AppliedEvent<Consultation, ConsultationEvent> applied) =>
        applied.Change switch
        {
            SectionWritten written => [InsertStatement(applied.Id, written)],
            AmendmentProposed { Amendment: var amendment } =>
            [
                InsertStatement(applied.Id, amendment),
                .. amendment.Renews is { } old
                    ? [RejectIfOpenStatement(applied.Id, old)]
                    : ImmutableArray<Statement>.Empty,
            ],
            AmendmentAccepted accepted =>
            [
                Statement.Of(
                    $"UPDATE response_amendment SET state = {"accepted"} WHERE consultation = {applied.Id} AND id = {accepted.Id}"
                ),
            ],
            AmendmentRejected rejected =>
            [
                Statement.Of(
                    $"UPDATE response_amendment SET state = {"rejected"}, reason_hash = {rejected.ReasonHash} WHERE consultation = {applied.Id} AND id = {rejected.Id}"
                ),
            ],
            AmendmentWithdrawn withdrawn => [RejectIfOpenStatement(applied.Id, withdrawn.Id)],
            ResponseRedacted { Part: ResponsePart.Amendment } redacted =>
            [
                RejectIfOpenStatement(applied.Id, redacted.Number),
            ],
            Commented { Thread: null } commented =>
            [
                Statement.Of(
                    $"""
                    INSERT INTO response_comment (consultation, section, id, stored, seq) VALUES ({applied.Id}, {commented.Section}, {commented.Id}, {commented.Stored}, {EventPosition.OfThisEvent})
                    """
                ),
            ],
            Commented commented =>
            [
                // This update changes nothing. It is a check that fails if the thread does not exist in this section or
                // is resolved.
                Statement.Of(
                    $"""
                    UPDATE response_comment SET resolved = NULL WHERE consultation = {applied.Id} AND section = {commented.Section} AND id = {commented.Thread} AND thread IS NULL AND resolved IS NULL
                    """,
                    NoThread
                ),
                Statement.Of(
                    $"""
                    INSERT INTO response_comment (consultation, section, id, thread, stored, seq)
                    VALUES ({applied.Id}, {commented.Section}, {commented.Id}, {commented.Thread}, {commented.Stored}, {EventPosition.OfThisEvent})
                    """
                ),
            ],
            ThreadResolved resolved =>
            [
                Statement.Of(
                    $"UPDATE response_comment SET resolved = {applied.At} WHERE consultation = {applied.Id} AND id = {resolved.Id} AND thread IS NULL AND resolved IS NULL",
                    NoThread
                ),
            ],
            _ => [],
        };

    private static Statement InsertStatement(string consultation, SectionWritten written)
    {
        var json = JournalJson.Write(written.Section with { Title = "" });
        var madeBy = written.MadeBy is { } applied ? JournalJson.Write(applied) : null;
        return Statement.Of(
            $"""
            INSERT INTO response_section (consultation, number, version, section, made_by, seq)
            VALUES ({consultation}, {written.Section.Number}, {written.Section.Version}, {json},
              {madeBy}, {EventPosition.OfThisEvent})
            """
        );
    }

    private static Statement InsertStatement(string consultation, OpenAmendment amendment)
    {
        var json = JournalJson.Write(amendment);
        return Statement.Of(
            $"""
            INSERT INTO response_amendment (consultation, id, section, amendment, state, seq)
            VALUES ({consultation}, {amendment.Id}, {amendment.Section}, {json}, {"open"}, {EventPosition.OfThisEvent})
            """
        );
    }

    private static Statement RejectIfOpenStatement(string consultation, int? amendment) =>
        Statement.Of(
            $"UPDATE response_amendment SET state = {"rejected"} WHERE consultation = {consultation} AND id = {amendment} AND state = {"open"}"
        );
}
