using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Consultations;

internal static class JointTextApiRules
{
    public static ApiRule Kinds => new([ConsultationOperations.DiscoverConsultation], """
        An `op-ed` has its newspaper as `issuer`. Its `deadline` is the authors' aim, and nothing happens at it. Until it is
        submitted, only its parties and operators find it; before its response is begun, that is its owner. The change log,
        webhooks and exports never have it, but they have the update that announces it.

        The `deadline` of an `oral-hearing` is for asking to take part. If there is none, send the time of the hearing
        as the deadline, and it moves with `heldAt`. The schedule counts back from `heldAt`, and the consultation closes
        then. Notes that are `ready` can still be submitted afterwards. If `notesDue` is before the end of the
        sign-off, the reminders count back from it.
        """);

    public static ApiRule FromTheDesk => new(
        [ConsultationOperations.PutSection, ConsultationOperations.PutVerdict, ConsultationOperations.SubmitResponse],
        """
        A text with `leadFinishes` takes comments, amendments and the lead's corrections while it is `signing` or
        `ready`, also after the deadline. A correction makes dissents and abstentions lapse too, and is refused if it
        has unconfirmed findings. The lead can submit the text as soon as the quorum rule allows it. Except in an
        op-ed, each no is printed, also below the quorum. `abstain` is a no without words.
        """);

    public static ApiRule Extending => new([ConsultationOperations.ChangeConsultation], """
        If the schedule has ended the sign-off, a later deadline or schedule resumes the work where it stopped. That
        does not apply after the lead has ended the sign-off or abandoned the response.
        """);

    public static ApiRule Adding => new([ConsultationOperations.AddParty], """
        The party takes part at once, and writes the sections that all parties write. `quorum` stays the same. A `ready`
        response returns to `signing` while there is time for the new party's verdict.
        """);

    public static ApiRule Leaving => new([ConsultationOperations.LeaveResponse], """
        A party can leave until the submission. Its texts and comments stay. `quorum` stays the same, even if it can no
        longer be reached; if the sign-off has ended, the rule is applied again. The lead has to hand over first. If the
        party owns the consultation, the lead becomes its owner.
        """);

    public static ApiRule HandingOver => new([ConsultationOperations.HandOverResponse], """
        The former lead remains a party. When a lead closes down, its successor inherits the lead if it takes part.
        """);

    public static ApiRule Reopening => new([ConsultationOperations.ReopenResponse], """
        An abandoned response can be reopened while its consultation is open. If its sign-off has ended, the lead's request
        also fits the schedule into the days that are left.
        """);

    public static ApiRule Merging => new([ConsultationOperations.AcceptAmendment, ConsultationOperations.RenewAmendment], """
        Only the sentences that an amendment changes count, however wide its range is. It collides where somebody else has
        changed the same sentence in another way. The same change counts once. If it collides,
        accepting returns `409 amendment.collides`, and `collision` shows the first such passage. Its
        author can then renew it, also after a rejection. That creates a new amendment, and an open one becomes `rejected`.
        """);

    public static ApiRule Printing => new([ConsultationOperations.SubmitResponse, ConsultationOperations.EndSigning], """
        Submit an op-ed when the newspaper has printed it. It names only those who signed. Its sign-off has no last day, so
        with `submit-for-signers` its lead can end the sign-off below the quorum.
        """);
}
