using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Consultations;

internal static class JointTextApiRules
{
    public static ApiRule KindsOfJointText =>
        new(
            [ConsultationOperations.DiscoverConsultation],
            """
            **Op-eds.** An `op-ed` has no reminders without `replyBy`. Its `deadline` is the authors' aim, and nothing happens at it.
            Until it is submitted, only its parties and operators find it; before its response is begun, that is its
            owner. The change log, webhooks and exports never have it, but they have the update that announces it. Lists
            have op-eds only with `?kind=op-ed`.

            **Oral hearings.** The `deadline` of an `oral-hearing` is for asking to take part. If there is none, send
            the time of the hearing as the deadline, and it moves with `heldAt`. The consultation closes at
            `heldAt`, and the notes can still be submitted afterwards. The reminders count back from `notesDue`, or else
            from `heldAt`. The parties can still sign after `notesDue`.
            """
        );

    public static ApiRule AskingAtOnce =>
        new(
            [ConsultationOperations.BeginResponse],
            """
            The response is `signing` at once, and the parties' leaders sign at the desk.
            Reminders are sent 7, 2 and 1 days before the deadline. Comments and amendments go on while the response is
            `signing` or `ready`. At the deadline, the tasks to read and sign end, but comments, verdicts, corrections and the
            submission remain possible. [Op-eds and oral hearings](/docs/consultations#discoverConsultation) have other dates.

            The response stays `drafting`, and asks nobody, if it has no text, has findings of personal data
            (`openFindings`), or names another centre than yours as the lead. The parties can already read such a draft.
            The lead asks with `POST …/response/signing`, which returns `409 response.findings_open` until a person has
            confirmed every finding.
            """
        );

    public static ApiRule Quorum =>
        new(
            [ConsultationOperations.BeginResponse],
            """
            **The quorum** says how many signatures are needed, such as
            `{ "atLeast": 2, "ifMissed": "do-not-submit" }`. The response is `ready` when it has them and all parties
            have answered, but the lead need not wait for the others. With `submit-for-signers`, the lead can also
            submit it below the quorum, on behalf of those who signed.
            """
        );

    public static ApiRule SettingAReplyDate =>
        new(
            [ConsultationOperations.SetReplyDate, ConsultationOperations.BeginSigning],
            """
            **`replyBy`** is the day by which the lead wants answers. The parties' tasks, e-mails and reminders use
            it, unless the deadline or `notesDue` is earlier. It locks nothing. If you move it
            earlier, those who have not answered get one e-mail. A date for feedback ends when the signing begins.

            `PUT …/reply-by` with a date asks the parties for feedback on a draft, as soon as it has a text and no open
            findings. A date in the request that begins the response asks nobody.
            """
        );

    public static ApiRule ExtendingTheDeadline =>
        new(
            [ConsultationOperations.ChangeConsultation],
            """
            A later deadline opens a consultation again that had closed at its deadline.

            When `heldAt` of an oral hearing changes, every party gets a task. The deadline cannot be after the hearing. A
            submitted file keeps the time that it was made with. `network` can still be corrected after the submission.
            """
        );

    public static ApiRule AddingAParty =>
        new(
            [ConsultationOperations.AddParty],
            """
            The party takes part at once, and writes the sections that all parties write. `quorum` stays the same. A `ready`
            response returns to `signing` until the new party has answered.
            """
        );

    public static ApiRule LeavingAResponse =>
        new(
            [ConsultationOperations.LeaveResponse],
            """
            A party can leave until the submission. Its texts and comments stay. `quorum` stays the same, even if it can no
            longer be reached. The lead has to hand over first. If the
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
            An abandoned response can be reopened until its consultation is closed by hand.

            If the response has a `fixedFile`, this only deletes that file, and does not keep the reason. The state and the
            verdicts stay, and nobody is asked again.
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

    public static ApiRule CoordinatorBecomesOwner =>
        new(
            [ConsultationOperations.BeginResponse],
            """
            A coordinator of the national network that starts the response becomes the owner of the consultation.
            """
        );
}
