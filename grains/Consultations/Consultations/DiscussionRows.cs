using System.Collections.Immutable;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Consultations;

/// <summary>The read-model rows of sections, amendments and comments. They have no texts, not even titles: those are read where they can be erased.</summary>
internal static class DiscussionRows
{
    /// <summary>The refusal code if a thread does not exist or is already resolved.</summary>
    public const string NoThread = "comment.no_open_thread";

    public static ImmutableArray<Statement> Of(AppliedEvent<Consultation, ConsultationEvent> happened) =>
        happened.Change switch
        {
            SectionWritten it =>
            [
                Statement.Of(
                    $"""
                    INSERT INTO response_section (consultation, number, version, section, made_by, seq)
                    VALUES ({happened.Id}, {it.Section.Number}, {it.Section.Version}, {JournalJson.Write(
                        it.Section with
                        {
                            Title = "",
                        }
                    )},
                      {(it.MadeBy is { } made ? JournalJson.Write(made) : null)}, {EventPosition.OfThisEvent})
                    """
                ),
            ],
            AmendmentProposed { Amendment: var it } =>
            [
                Statement.Of(
                    $"""
                    INSERT INTO response_amendment (consultation, id, section, amendment, state, seq)
                    VALUES ({happened.Id}, {it.Id}, {it.Section}, {JournalJson.Write(
                        it
                    )}, {"open"}, {EventPosition.OfThisEvent})
                    """
                ),
                .. it.Renews is { } old ? [Close(happened.Id, old)] : ImmutableArray<Statement>.Empty,
            ],
            AmendmentAccepted it =>
            [
                Statement.Of(
                    $"UPDATE response_amendment SET state = {"accepted"} WHERE consultation = {happened.Id} AND id = {it.Id}"
                ),
            ],
            AmendmentRejected it =>
            [
                Statement.Of(
                    $"UPDATE response_amendment SET state = {"rejected"}, reason_hash = {it.ReasonHash} WHERE consultation = {happened.Id} AND id = {it.Id}"
                ),
            ],
            ResponseRedacted { Part: ResponsePart.Amendment } it => [Close(happened.Id, it.Number)],
            Commented { Thread: null } it =>
            [
                Statement.Of(
                    $"""
                    INSERT INTO response_comment (consultation, section, id, stored, seq) VALUES ({happened.Id}, {it.Section}, {it.Id}, {it.Stored}, {EventPosition.OfThisEvent})
                    """
                ),
            ],
            Commented it =>
            [
                // This update fails if the thread does not exist in this section or is resolved.
                Statement.Of(
                    $"""
                    UPDATE response_comment SET resolved = NULL WHERE consultation = {happened.Id} AND section = {it.Section} AND id = {it.Thread} AND thread IS NULL AND resolved IS NULL
                    """,
                    NoThread
                ),
                Statement.Of(
                    $"""
                    INSERT INTO response_comment (consultation, section, id, thread, stored, seq)
                    VALUES ({happened.Id}, {it.Section}, {it.Id}, {it.Thread}, {it.Stored}, {EventPosition.OfThisEvent})
                    """
                ),
            ],
            ThreadResolved it =>
            [
                Statement.Of(
                    $"UPDATE response_comment SET resolved = {happened.At} WHERE consultation = {happened.Id} AND id = {it.Id} AND thread IS NULL AND resolved IS NULL",
                    NoThread
                ),
            ],
            _ => [],
        };

    private static Statement Close(string consultation, int? amendment) =>
        Statement.Of(
            $"UPDATE response_amendment SET state = {"rejected"} WHERE consultation = {consultation} AND id = {amendment} AND state = {"open"}"
        );
}
