using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Consultations;

internal static class JointTextApiRules
{
    public static ApiRule KindsOfJointText =>
        new(
            [ConsultationOperations.DiscoverConsultation],
            """
            An `op-ed` has its newspaper as `issuer`. Its `deadline` is the authors' aim, and nothing happens at it. Until it is
            submitted, only its parties and operators find it; before its response is begun, that is its owner. The change log,
            webhooks and exports never have it, but they have the update that announces it.

            The `deadline` of an `oral-hearing` is for asking to take part. If there is none, send the time of the hearing
            as the deadline, and it moves with `heldAt`. The schedule counts back from `heldAt`, and the consultation closes
            then. Notes that are `ready` can still be submitted afterwards. If `notesDue` is before the end of the
            sign-off, the reminders count back from it.

            The parties can still sign after `notesDue`. Lists have op-eds only with `?kind=op-ed`.
            """
        );

    public static ApiRule ExtendingTheDeadline =>
        new(
            [ConsultationOperations.ChangeConsultation],
            """
            If the schedule has ended the sign-off, a later deadline or schedule resumes the work where it stopped. That
            does not apply after the lead has ended the sign-off or abandoned the response.

            When `heldAt` of an oral hearing changes, every party gets a task. The deadline cannot be after the hearing. A
            submitted file keeps the time that it was made with. `network` can still be corrected after the submission.
            """
        );

    public static ApiRule AddingAParty =>
        new(
            [ConsultationOperations.AddParty],
            """
            The party takes part at once, and writes the sections that all parties write. `quorum` stays the same. A `ready`
            response returns to `signing` while there is time for the new party's verdict.
            """
        );

    public static ApiRule LeavingAResponse =>
        new(
            [ConsultationOperations.LeaveResponse],
            """
            A party can leave until the submission. Its texts and comments stay. `quorum` stays the same, even if it can no
            longer be reached; if the sign-off has ended, the rule is applied again. The lead has to hand over first. If the
            party owns the consultation, the lead becomes its owner.

            Leaving ends the party's verdict and its access, and takes one of its leaders. The lead can take off a party that has
            given no verdict, and written no section, amendment or comment. The other parties get no task about that.
            `allowedOperations` names this operation only for a party that can leave.
            """
        );

    public static ApiRule HandingOverTheLead =>
        new(
            [ConsultationOperations.HandOverResponse],
            """
            The former lead remains a party. When a lead closes down, its successor inherits the lead as soon as it takes part.
            """
        );

    public static ApiRule ReopeningAResponse =>
        new(
            [ConsultationOperations.ReopenResponse],
            """
            An abandoned response can be reopened while its consultation is open. If its sign-off has ended, the lead's request
            also fits the schedule into the days that are left.

            If the response has a `fixedFile`, this only deletes that file, and does not keep the reason. The state and the
            verdicts stay, and nobody is asked again.
            """
        );

    public static ApiRule MergingAmendments =>
        new(
            [ConsultationOperations.AcceptAmendment, ConsultationOperations.RenewAmendment],
            """
            Only the sentences that an amendment changes count, however wide its range is. It collides where somebody else has
            changed the same sentence in another way. The same change counts once. If it collides,
            accepting returns `409 amendment.collides`, and `collision` shows the first such passage. Its
            author can then renew it, also after a rejection. That creates a new amendment, and an open one becomes `rejected`.

            A change to an item of a list also collides with a change to the sentence that introduces the list.
            """
        );

    public static ApiRule SubmittingAnOpEd =>
        new(
            [ConsultationOperations.SubmitResponse, ConsultationOperations.EndSigning],
            """
            Submit an op-ed when the newspaper has printed it. It names only those who signed. Its sign-off has no last day, so
            with `submit-for-signers` its lead can end the sign-off below the quorum.

            If only member organisations signed an op-ed, its announcement stays a draft, which the lead can choose to
            publish.
            """
        );

    public static ApiRule CancelledHearings =>
        new(
            [ConsultationOperations.GetConsultation],
            """
            If the server follows the list of hearings of Stortinget, the Norwegian parliament, and a hearing is cancelled
            there, the consultation gets `cancelled: true`. The calendar and the feed show it as cancelled until its day.
            Every party gets a task, and the other tasks and reminders stop. They resume if the hearing is listed again.
            """
        );

    public static ApiRule LeadFinishesOption =>
        new(
            [ConsultationOperations.BeginResponse],
            """
            **With `leadFinishes`**, the deadline is the only date, and reminders are sent 7, 2 and 1 days before it. At the
            deadline, the consultation closes and the parties' tasks end. Verdicts, corrections and the submission remain
            possible afterwards. Comments and amendments go on while the response is `signing` or `ready`.

            An op-ed has no reminders, and does not close at its deadline. For an oral hearing, the reminders and the
            closing follow the dates that are described under `POST /v1/consultations`.

            The request opens the consultation, and asks the parties at once, so the response is `signing`. It is saved as
            `drafting` instead, and asks nobody, if it has no text, has findings of personal data (`openFindings`), or names
            another centre than yours as the lead. The parties can already read such a draft. The lead asks with
            `POST …/response/signing`, which returns `409 response.findings_open` until a person has confirmed every
            finding. `hidesVerdicts` cannot be combined with `leadFinishes`.
            """
        );

    public static ApiRule CorrectionsByTheLead =>
        new(
            [ConsultationOperations.PutSection, ConsultationOperations.AcceptAmendment],
            """
            **Corrections with `leadFinishes`.** Once the parties have been asked, only the lead writes sections or accepts
            amendments. Every party that has answered is then asked again, including those that said no. The same happens
            after a new `title` or `issuer`, or a replaced `reference`, which the lead can correct as long as the text.
            These parties get a task, even after the deadline, and an e-mail at once unless they have turned e-mail off.

            A correction with new findings of personal data is refused with `409 response.findings_open`, and is not saved.
            A person must make that correction at the desk, which asks them to confirm the findings.
            """
        );

    public static ApiRule SubmissionByTheLead =>
        new(
            [ConsultationOperations.SubmitResponse],
            """
            **With `leadFinishes`**, the lead can submit as soon as the quorum rule allows it. Unless the lead chose a
            quorum, one signature on the current text is enough.

            - The letter leaves out a signature that lapsed with a correction, and never names a party without a verdict.
            - A no that was not repeated after a correction is printed as concerning an earlier draft, and has
              `forEarlierDraft`.
            - Except in an op-ed, every no is printed, even if the quorum is missed. `abstain` is printed as "Signerer ikke"
              (does not sign).
            - If the lead has not signed, the letter names the signers as its senders, and the desk suggests no contact
              person.
            """
        );
}
