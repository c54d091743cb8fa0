using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Consultations;

internal static class ConsultationApiRules
{
    public static ApiRule RegisteringAndConsultationStates =>
        new(
            [ConsultationOperations.DiscoverConsultation],
            """
            Registers a consultation, so that centres can [start a joint response](/docs/consultations#beginResponse) to
            it. Unless it is an op-ed, it is public at once. Check first whether it already exists, with
            `GET /v1/consultations?url=` or `?reference=`.

            A consultation goes through the states `discovered` → `open` → `closed`. Starting a response
            opens it, and it closes at its `deadline`. Its owner, or the centre that leads the response,
            can also change the state with `POST …/open` and `…/close`.

            Lists, feeds and the search can filter by `network` and `topics`. The update that announces the submitted
            response gets the same values.
            """
        );

    public static ApiRule LeadAndParties =>
        new(
            [ConsultationOperations.BeginResponse],
            """
            Starts the response that the `lead` and the organisations in `centres` (the parties) write and sign. Despite
            its name, that field also accepts member organisations. Everybody else gets `404` for the response.
            """
        );

    public static ApiRule ChangingParties =>
        new(
            [ConsultationOperations.AddParty],
            """
            The lead can add parties until the response is submitted. A party leaves with `DELETE` on the same path.
            That removes its verdict, also a dissent.
            """
        );

    public static ApiRule WritingSections =>
        new(
            [ConsultationOperations.PutSection],
            """
            A response consists of numbered sections. The lead adds one with the next unused number and
            `If-None-Match: *`. Editors at the lead centre, and at the organisations in the section's `contributors`,
            edit it with its `ETag` in `If-Match`.
            """
        );

    public static ApiRule EditConflicts =>
        new(
            [ConsultationOperations.PutSection],
            """
            In a `412`, `difference` compares the texts passage by passage: `yours` is the text that you sent, `theirs` is
            the current text, and `before` is the version on which both are based. If you then overwrite the current text
            instead of merging it, add `"replaces": true`: a [task](/docs/manual/reference/types#tasks) then tells the
            other organisation that its text was replaced.
            """
        );

    public static ApiRule TextNormalisationAndHash =>
        new(
            [ConsultationOperations.PutSection, ConsultationOperations.GetSection],
            """
            The server normalises texts: it converts them to Unicode NFC, turns line endings into line feeds, and removes
            white space at the ends of lines, except Markdown's two spaces for a line break.
            `hash` is the SHA-256 of the title, two line feeds and the text, in UTF-8.
            """
        );

    public static ApiRule SectionOrder =>
        new(
            [ConsultationOperations.MoveSection, ConsultationOperations.DeleteSection],
            """
            `POST …/sections/{n}/move` (`before` another one, or to the end) changes the order, and `DELETE` removes a
            section. Neither changes the section numbers in URLs. Removed sections are listed in `deletedSections`. To
            restore one, move it or write it again.
            """
        );

    public static ApiRule WritingComments =>
        new(
            [ConsultationOperations.WriteComment],
            """
            Starts a thread on the section, a `paragraph` or an `amendment`, or replies to the one in `thread`. A thread
            follows its paragraph through later versions.

            A comment gives the task `response.discussion` to the lead and to those who have written in the thread. Until
            somebody answers, it also goes to the section's contributors, unless all parties are. On an amendment, it also
            goes to its author; on a paragraph, to those with an open amendment there. `waitsFor` names them until they
            reply or dismiss it. When somebody resolves a thread, its other writers get the task `response.decided`. A reply to
            a resolved thread reopens it.

            **With `to`**, a new thread waits for that party and the lead, and not for the section's contributors.

            **With `toAll`**, the lead sends a message. The others get the notice
            `response.message`. The next message or request replaces it, so send a covering note *after* your request,
            with `partOfRequest`. A reply to a message starts a new thread with the lead.
            """
        );

    public static ApiRule ProposingAmendments =>
        new(
            [ConsultationOperations.ProposeAmendment],
            """
            Proposes to replace one passage of a section with the text in `replacement`. The section's contributors or
            the lead accept the amendment, or reject it with a reason. Its author then gets the task `response.decided`.
            To preview the merged text, read `result` in `GET …/amendments/{a}`.
            """
        );

    public static ApiRule MergingAmendments =>
        new(
            [
                ConsultationOperations.AcceptAmendment,
                ConsultationOperations.AcceptRewordedAmendment,
                ConsultationOperations.RenewAmendment,
            ],
            """
            Only the sentences that an amendment changes count, however wide its range is. They follow their paragraph if it
            has moved. Different additions at one place all apply, in the order of acceptance, and the same change counts
            once. A list is merged without its numbers, and numbered again.

            An amendment collides where somebody else has changed the same sentence, or where its paragraph is gone or cannot
            be told from another. So do a list and its introduction, a move and a deletion, and a sentence that would be
            doubled. An added sentence collides with rewording the one before it, and with removing a neighbour. An added
            paragraph collides if the one above it is gone, or if its first sentence seems to refer to text that has changed. `…/accept` then returns
            `409 amendment.collides`, and `collision` shows the first such passage.

            To resolve it, call `…/accept-reworded` with the whole section in `text`, and its version in `basedOn`. With other
            words than its own, the amendment is `accepted` and `reworded`. Its author can also renew it, even after a
            rejection. That creates a new amendment, and an open one becomes `rejected`.
            """
        );

    public static ApiRule CorrectionsByTheLead =>
        new(
            [
                ConsultationOperations.PutSection,
                ConsultationOperations.AcceptAmendment,
                ConsultationOperations.AcceptRewordedAmendment,
            ],
            """
            **Corrections.** Once the parties have been asked, only the lead writes sections or accepts
            amendments. Every party that has answered is then asked again, including those that said no. The same happens
            after a new `title` or `issuer`, or a replaced `reference`, which the lead can correct as long as the text.
            These parties get a task, even after the deadline, and an e-mail at once unless they have turned e-mail off.

            A correction with new findings of personal data is refused with `409 response.findings_open`, and is not saved.
            A person must make that correction at the desk, which asks them to confirm the findings.
            """
        );

    public static ApiRule GivingAVerdict =>
        new(
            [ConsultationOperations.PutVerdict],
            """
            Records whether a party [signs the text](/docs/manual/api/consultations#sign). Leaders normally do this at
            the desk, because a key from the desk cannot sign.
            """
        );

    public static ApiRule WhenVerdictsLapse =>
        new(
            [ConsultationOperations.PutVerdict],
            """
            - If a section changes, signatures that cover that section lapse (no longer count):
              `lapsedSections` lists the changed sections, and `…/verdicts/{centre}/difference` shows the changes. The
              signature is valid again when the centre signs the new text, or the section is changed back to the signed
              text.
            - If the consultation gets another `title` or `issuer`, or its `reference` is replaced or removed, every verdict
              lapses on all sections, and must be given again. Filling in an empty `reference` asks nobody again. Send
              `title` and `issuer` with the verdict to be sure that they are what the leader read.
            - `sign-except` with `text` and without `except` signs the whole text, with a reservation that is exported.
            """
        );

    public static ApiRule ExportingAndSubmittingTheLetter =>
        new(
            [ConsultationOperations.SubmitResponse],
            """
            Stores the response as a letter. The letter says who signed, with which
            reservations or exceptions, and who dissented. To preview it, read `GET …/response/export.html`.

            The server sends nothing to the issuer. Download the letter with `GET …/submission/file`, and send it
            yourself. Then mark it as sent with `PATCH …/submission` `{ sent: true }`. `GET /v1/submissions/{sha256}`
            finds a sent letter by its file's hash.
            """
        );

    public static ApiRule SubmissionByTheLead =>
        new(
            [ConsultationOperations.SubmitResponse],
            """
            The lead can submit as soon as the quorum rule allows it. Unless the lead chose a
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

    public static ApiRule SubmittingAnOpEd =>
        new(
            [ConsultationOperations.SubmitResponse],
            """
            Submit an op-ed when the newspaper has printed it. It names only those who signed.

            If only member organisations signed an op-ed, its announcement stays a draft, which the lead can choose to
            publish.
            """
        );

    public static ApiRule RecordingTheReceipt =>
        new(
            [ConsultationOperations.ChangeSubmission],
            """
            Records how the letter was sent and received, and what came of it.
            """
        );

    public static ApiRule SendingToTheIssuer =>
        new(
            [ConsultationOperations.SubmitResponse, ConsultationOperations.ChangeSubmission],
            """
            **A letter is neither public nor announced until it is marked as sent**, whether a program or the desk made
            it. Until then, the response keeps its `state` and has the file's hash in `fixedFile`, and the lead has the
            task `response.sending`. An op-ed, and a past response that an operator imports, are published at once.

            - `{ sent: true }` submits that file, also after the deadline. The letter keeps its date, and the submission
              and its announcement get the time of this request. Send a receipt or a reference with `sent`, or
              afterwards.
            - Send the `ETag` of `GET …/submission` as `If-Match`. If that file was discarded since, you get
              `409 submission.file_discarded`. `If-Match: *` submits whichever file is current.
            - Until it is sent, work on the response, a change of its parties, and a new `title`, `issuer` or
              `reference` return `409 response.file_fixed`. An oral hearing can still be moved, and its file keeps the
              time that it has.
            - Reopening deletes the file and keeps its contact person, whom the next file names unless you send another
              `contact`. Abandoning and any redaction delete both.
            """
        );

    public static ApiRule RedactionByTheLead =>
        new(
            [ConsultationOperations.RedactResponse],
            """
            Erases a part of a response permanently. The `reason` goes to the audit log. The lead can also [do this at
            the desk](/docs/manual/privacy/requests#erase-a-name-in-a-joint-text).
            """
        );

    public static ApiRule RedactableParts =>
        new(
            [ConsultationOperations.RedactResponse],
            """
            `part` selects the text:

            | `part` | erases | also send |
            |---|---|---|
            | `section` | a version of a section; without `version` all earlier ones, with their decided amendments. The last version takes all of the section's amendments along | `number`, `version` |
            | `comment` `amendment` | one comment or amendment; erasing an undecided amendment also rejects it | `number` |
            | `verdict` | the statements with which a centre explained its verdicts | `centre` |
            | `reason` | the reasons for reopening and abandoning the response | |
            | `file` | the submitted file, and the contact details in it | |
            | `title` | the headline of a submitted op-ed, also in its announcement, and the submitted file. Every output then says "Uten tittel" (untitled) | |

            While the response is in progress, you can erase only earlier versions of a section or statement, so write a new
            version first. You can also erase the statement of a verdict that has lapsed. A dissent then stays without its
            words, and a signature with a reservation is removed.

            Once the response is submitted or abandoned, you can erase current texts too. That also erases
            the submitted file: `…/submission/file` returns `410 submission.file_redacted`, and the exports contain the
            remaining texts.

            A party whose latest statement is erased gets the task `response.statement_erased`.
            """
        );

    public static ApiRule ExportAccessAndContents =>
        new(
            [
                ConsultationOperations.ExportMarkdown,
                ConsultationOperations.ExportHtml,
                ConsultationOperations.ExportDocx,
            ],
            """
            Participants can export the response at any time, and the public after its submission. Lapsed signatures are
            left out.
            """
        );

    public static ApiRule ConfirmingPersonalDataFindings =>
        new(
            [ConsultationOperations.ConfirmFinding],
            """
            A section's contributors or the lead confirm the findings in that section. Each centre confirms those in its own
            statement, which is the `text` that explains its dissent or exceptions. The lead can
            also confirm findings in statements. A confirmation is valid as long as the flagged text is unchanged. For a
            finding about health, the whole sentence must be unchanged.
            """
        );

    public static ApiRule RequiringPersonalDataReview =>
        new(
            [ConsultationOperations.BeginSigning],
            """
            Returns `409 response.findings_open` while a section has a finding that no person has confirmed, because a
            correction after signing needs new signatures. The lead's staff have the task `response.findings` until
            then.
            """
        );

    public static ApiRule ReadingAnUnsentFile =>
        new(
            [ConsultationOperations.GetSubmission, ConsultationOperations.GetSubmittedFile],
            """
            A submitted response and its letter are public. While a finished file waits to be sent, only operators and
            the lead's editors with the permission `responses.submit` can read it here. The submission then has
            `unsent: true`. Everybody else gets `404`.
            """
        );

    public static ApiRule NoticeTypes =>
        new(
            [ConsultationOperations.ListNotices],
            """
            A notice informs a centre's staff that something has happened. These are the types:

            - `consultation.plan_moved` `response.begun` `response.party_added` `response.party_left`
              `response.lead_changed` `response.signing` `response.reopened` `response.ready`
              `response.not_ready` `response.submitted` `response.outcome` `response.abandoned`: sent to the centres
              that take part in the joint response.
            - `response.frozen`: no longer sent, but old notices can have it.
            - `response.reminder` `response.findings_open` `response.signature_lapsed`: sent to the centres that still
              have to act on the joint response.
            - `activity.invited` `activity.accepted` `activity.declined` `activity.left` `activity.confirmed`
              `activity.reshaped`: sent to organisers and invited centres.
            - `activity.named`: sent to [partners and hosts](/docs/manual/api/activities#partners-and-hosts). The host,
              whose premises the activity uses, also gets `activity.reshaped`, unless the activity is unlisted.
            - `source.failing` `source.silent` `source.stopped` `source.merge_proposed` `source.item_held`: sent to the
              centre that imports news from the [source](/docs/manual/api/mirror#add-a-source).
            - `webhook.disabled`: sent to the webhook's organisation.
            """
        );

    public static ApiRule ErasingEarlierSubmissionValues =>
        new(
            [ConsultationOperations.ChangeSubmission],
            """
            `eraseEarlier: true` erases the earlier values of the submission's `channel`, `receipt`, `reference` and
            outcome.
            """
        );

    public static ApiRule BackdatingVerdictsAndSubmissions =>
        new(
            [ConsultationOperations.PutVerdict, ConsultationOperations.SubmitResponse],
            """
            Operators can import past consultations: `at` backdates a centre's verdict (such as its signature) or the
            submission.
            """
        );
}
