using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Consultations;

internal static class ConsultationApiRules
{
    public static ApiRule BackdatingVerdictsAndSubmissions =>
        new(
            [ConsultationOperations.PutVerdict, ConsultationOperations.SubmitResponse],
            """
            Operators can import past consultations: `at` backdates a centre's verdict (such as its signature) or the
            submission.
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

    public static ApiRule CoordinatorPermissions =>
        new(
            [
                ConsultationOperations.ChangeConsultation,
                ConsultationOperations.OpenConsultation,
                ConsultationOperations.BeginResponse,
            ],
            """
            Until a response has been started, every centre that coordinates the national network can change and open the
            consultation. Such a centre becomes the owner if it starts the response.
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

    public static ApiRule ExportAccessAndContents =>
        new(
            [
                ConsultationOperations.ExportMarkdown,
                ConsultationOperations.ExportHtml,
                ConsultationOperations.ExportDocx,
            ],
            """
            Participants can export the response at any time, and the public after its submission. Hidden verdicts and
            lapsed signatures are left out. If the response is submitted only on behalf of its signers
            (`submit-for-signers`), it names no other centres.
            """
        );

    public static ApiRule ConfirmingFindings =>
        new(
            [ConsultationOperations.ConfirmFinding],
            """
            A section's contributors or the lead confirm the findings in that section. Each centre confirms those in its own
            statement, which is the `text` that explains its dissent or exceptions. Once signing has ended, the lead can
            also confirm findings in statements. A confirmation is valid as long as the flagged text is unchanged. For a
            finding about health, the whole sentence must be unchanged.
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
            """
        );

    public static ApiRule RequiredReview =>
        new(
            [ConsultationOperations.FreezeResponse, ConsultationOperations.BeginSigning],
            """
            With `?requireReview=true`, `POST …/response/freeze` and `…/response/signing` return
            `409 response.findings_open` while a section has an unconfirmed finding. The desk always works this way, because
            a correction after signing needs new signatures.
            """
        );

    public static ApiRule ReadingAnUnsentFile =>
        new(
            [ConsultationOperations.GetSubmission, ConsultationOperations.GetSubmittedFile],
            """
            While a file that was finished at the desk waits to be sent, only the lead's editors with the permission
            `responses.submit` can read it here. The submission then has `unsent: true`. Everybody else gets `404`.
            """
        );

    public static ApiRule SendingToTheIssuer =>
        new(
            [ConsultationOperations.SubmitResponse, ConsultationOperations.ChangeSubmission],
            """
            If you still have to send the file to the issuer, submit with `unsent: true`. The response is public at once, and
            the lead has a task to send it, which you complete with `PATCH …/submission` `{ sent: true }`.

            **A file that was finished at the desk** is not public until it is sent. The response keeps its
            `state`, has the file's hash in `fixedFile`, and gives the parties that file as `…/response/export.docx`.

            - `{ sent: true }` submits that file, also after the deadline. The letter keeps its date, and the submission and
              its announcement get the time of this request. Send a receipt or a reference with `sent`, or afterwards.
            - Send the `ETag` of `GET …/submission` as `If-Match`. If that file was discarded since, you get
              `409 submission.file_discarded`. `If-Match: *` submits whichever file is current.
            - Until it is sent, work on the response, a change of its parties, and a new `title`, `issuer` or `reference` return
              `409 response.file_fixed`. An oral hearing can still be moved, and its file keeps the time that it has.
            - Reopening, abandoning and any redaction delete the file with its contact person.
            """
        );

    public static ApiRule WhenVerdictsLapse =>
        new(
            [ConsultationOperations.PutVerdict],
            """
            - If the response is reopened and a section changes, signatures that cover that section lapse (no longer count):
              `lapsedSections` lists the changed sections, and `…/verdicts/{centre}/difference` shows the changes. The
              signature is valid again when the centre signs the new text, or the section is changed back to the signed
              text.
            - If the consultation gets another `title` or `issuer`, or its `reference` is replaced or removed, every verdict
              lapses on all sections, and must be given again. Filling in an empty `reference` asks nobody again. Send
              `title` and `issuer` with the verdict to be sure that they are what the leader read.
            - `sign-except` with `text` and without `except` signs the whole text, with a reservation that is exported.
            - With `hidesVerdicts`, other centres' verdicts are hidden until all have given a verdict or signing has ended.
            """
        );

    public static ApiRule RegisteringAndConsultationStates =>
        new(
            [ConsultationOperations.DiscoverConsultation],
            """
            A consultation goes through the states `discovered` → `open` → `closed`. Its owner, or the centre that leads the
            response (the lead), changes the state with `POST /v1/consultations/{id}/open` and `…/close`.

            If staff enter a deadline without a time at the desk, it is set to 23:59.

            Before you register a consultation, check whether it already exists with `GET /v1/consultations?url=` or
            `?reference=`.

            A consultation can name a `network`, and list any of the [five recovery topics](/docs/manual/partners/feeds#feeds)
            in `topics`. Lists, feeds and the search can filter by both fields. When the response is submitted, the news update
            that announces it gets the same network and topics.
            """
        );

    public static ApiRule LeadAndParties =>
        new(
            [ConsultationOperations.BeginResponse],
            """
            The consultation's owner or a coordinator of the national network creates the response with `POST …/response`. In
            `lead`, name the centre that manages the response. In `centres`, name the other organisations that write and sign it
            (the parties). Despite its name, that field also accepts member organisations. Organisations that do not take part
            get `404` for the response. The lead can give the response up with `POST …/response/abandon`, and return it to
            `drafting` with `POST …/response/reopen`.

            A response without `leadFinishes` follows a timetable (the consultation's `plan`), with separate periods for
            drafting, comments and signing.
            """
        );

    public static ApiRule ChangingParties =>
        new(
            [ConsultationOperations.AddParty],
            """
            You can add and remove parties until the response is submitted. The lead adds a centre or a member with
            `PUT …/response/centres/{id}`.

            A party leaves with `DELETE …/response/centres/{id}`.

            A [task](/docs/manual/reference/types#tasks) informs the parties when the lead has sent or abandoned the response.
            Staff dismiss this task at the desk; otherwise it remains for at least 60 days.
            """
        );

    public static ApiRule WritingSections =>
        new(
            [ConsultationOperations.PutSection],
            """
            A response consists of numbered sections. The lead adds a section by sending `PUT …/sections/{n}` with the next
            unused number and `If-None-Match: *`. Editors at the lead centre, and at the organisations in the section's
            `contributors`, edit it by sending the same request with its `ETag` in `If-Match`.
            """
        );

    public static ApiRule CommentsAndAmendments =>
        new(
            [ConsultationOperations.ProposeAmendment, ConsultationOperations.WriteComment],
            """
            `POST …/sections/{n}/comments` starts a thread of comments, or replies to an existing thread if you name it in
            `thread`. `POST …/sections/{n}/amendments` proposes an amendment, which replaces one passage of the section with the
            text in `replacement`.

            The section's contributors or the lead accept an amendment, or reject it with a reason. Its author then gets the
            task `response.decided`, as do the other writers in a thread that somebody resolves. To preview the merged text,
            read `result` in `GET …/amendments/{a}`.
            """
        );

    public static ApiRule ExportingAndSubmittingTheLetter =>
        new(
            [ConsultationOperations.SubmitResponse],
            """
            `GET …/response/export.md`, `export.html` and `export.docx` return the response as a letter, which says who signed,
            with which reservations or exceptions, and who dissented.

            The lead submits the response with `POST …/response/submit`, and names in `contact` the person who will answer the
            issuer's questions. The server permanently stores the letter as a file in the chosen `format`, together with the
            file's SHA-256 hash. `GET …/submission` and `…/submission/file` are then public, and `GET /v1/submissions/{sha256}`
            finds a submission by its file's hash.

            The server sends nothing to the issuer, so the lead must send the file. Afterwards, the lead can record how the file
            was sent and received with `PATCH …/submission`.
            """
        );

    public static ApiRule RedactionByTheLead =>
        new(
            [ConsultationOperations.RedactResponse],
            """
            The lead can permanently erase parts of a response with `POST …/response/redactions`, giving a `reason` for the
            audit log. At the desk, the lead can [erase sections, and the statements in which parties explained their
            verdicts](/docs/manual/privacy/requests#erase-a-name-in-a-joint-text).
            """
        );

    public static ApiRule VisibilityAndReminders =>
        new(
            [ConsultationOperations.DiscoverConsultation],
            """
            Unless it is an op-ed, a consultation is public as soon as you register it. Its reminders and its closing are
            scheduled relative to its `deadline`, or to the time of the hearing (`heldAt`) once that is known. An op-ed has no
            such automatic steps.
            """
        );

    public static ApiRule BeginningAtTheDesk =>
        new(
            [ConsultationOperations.BeginResponse],
            """
            At the desk, the lead pastes a draft, chooses the parties and presses *Ask for answers*, which asks each party
            whether it will sign. If the lead chooses *Write together first* instead, the parties work on the draft together
            before they are asked to sign. In both cases, the response has `leadFinishes: true`.

            The desk's text editor cannot open Word files, so copy the text and paste it.
            """
        );

    public static ApiRule NoticeTypes =>
        new(
            [ConsultationOperations.ListNotices],
            """
            A notice informs a centre's staff that something has happened. `GET /v1/centres/{id}/notices` lists a centre's
            notices, oldest first.

            - `consultation.plan_moved` `response.begun` `response.party_added` `response.party_left` `response.lead_changed`
              `response.frozen` `response.signing` `response.reopened` `response.ready` `response.not_ready`
              `response.submitted` `response.outcome` `response.abandoned`: sent to the centres that take part in the joint
              response.
            - `response.reminder` `response.findings_open` `response.signature_lapsed`: sent to the centres that still have to
              act on the joint response.
            - `activity.invited` `activity.accepted` `activity.declined` `activity.left` `activity.confirmed`
              `activity.reshaped`: sent to organisers and invited centres.
            - `activity.named`: sent to [partners and hosts](/docs/manual/api/activities#partners-and-hosts). The host, whose
              premises the activity uses, also gets `activity.reshaped`, unless the activity is unlisted.
            - `source.failing` `source.silent` `source.stopped` `source.merge_proposed` `source.item_held`: sent to the centre
              that imports news from the [source](/docs/manual/api/mirror#add-a-source).
            - `webhook.disabled`: sent to the webhook's organisation.
            """
        );
}
