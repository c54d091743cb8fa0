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
            the time of the hearing as the deadline, and it moves with `heldAt`. The schedule counts back from `heldAt`,
            and the consultation closes then. Notes that are `ready` can still be submitted afterwards. If `notesDue` is
            before the end of the sign-off, the reminders count back from it. The parties can still sign after
            `notesDue`.
            """
        );

    public static ApiRule LeadFinishesOption =>
        new(
            [ConsultationOperations.BeginResponse],
            """
            **With `leadFinishes`**, the response is `signing` at once, and the parties' leaders sign at the desk.
            Reminders are sent 7, 2 and 1 days before the deadline. Comments and amendments go on while the response is
            `signing` or `ready`. At the deadline, the tasks to read and sign end, but comments, verdicts, corrections and the
            submission remain possible. [Op-eds and oral hearings](/docs/consultations#discoverConsultation) have other dates.

            The response stays `drafting`, and asks nobody, if it has no text, has findings of personal data
            (`openFindings`), or names another centre than yours as the lead. The parties can already read such a draft.
            The lead asks with `POST …/response/signing`, which returns `409 response.findings_open` until a person has
            confirmed every finding. `hidesVerdicts` cannot be combined with `leadFinishes`.
            """
        );

    public static ApiRule SettingAReplyDate =>
        new(
            [ConsultationOperations.SetReplyDate, ConsultationOperations.BeginSigning],
            """
            **`replyBy`** is for op-eds and for responses with `leadFinishes`. The parties' tasks, e-mails and reminders use
            it, unless the deadline or `notesDue` is earlier. It locks nothing, and `plan` stays the same. If you move it
            earlier, those who have not answered get one e-mail. A date for feedback ends when the signing begins.

            `PUT …/reply-by` with a date asks the parties for feedback on a draft, as soon as it has a text and no open
            findings. A date in the request that begins the response asks nobody.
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
