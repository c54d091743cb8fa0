using NetworkBackend.Api.Consultations;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Updates;

internal static class UpdateApiRules
{
    public static ApiRule CreatingAnUpdate =>
        new(
            [UpdateOperations.DraftUpdate],
            """
            Creates a piece of news. With `publish: true`, it is public at once in the owner's feed. It appears in an
            invited centre's feed only when that centre [accepts](/docs/updates#answerInvitation).
            """
        );

    public static ApiRule CorrectingAnUpdate =>
        new(
            [UpdateOperations.ReviseUpdate, UpdateOperations.PutUpdateText],
            """
            Changes a draft, or adds a revision to a published update. Co-publishers stay, unless you send
            `newContent: true`, which asks them for their [consent](/docs/manual/api/updates#consent) again.
            """
        );

    public static ApiRule CheckingForPersonalData =>
        new(
            [
                UpdateOperations.DraftUpdate,
                UpdateOperations.ReviseUpdate,
                UpdateOperations.PutUpdateText,
                UpdateOperations.PublishUpdate,
                UpdateOperations.ScheduleUpdate,
            ],
            """
            **Personal data.** Publish only what is meant for the public. The server refuses only an
            [identity number](/docs/manual/api/updates#personal-data) that the published update does not have already. It
            then returns `409 update.findings_open` with the passage, and saves nothing.
            """
        );

    public static ApiRule MediaAndMaterials =>
        new(
            [UpdateOperations.DraftUpdate],
            """
            **Podcasts.** In `media`, link to the audio file itself, with its `mediaType` and `bytes`, so that RSS feeds
            include it as an `enclosure`.

            **Materials** stay useful for years, such as reports and booklets. The site lists them on the page
            `/ressurser`, and `GET /v1/updates?isMaterial=true` returns them. `forWhom` names the intended readers, and
            does not restrict access. `"isMaterial": false` in a `PATCH` makes a material an ordinary update again.
            """
        );

    public static ApiRule MembersAsPublishersAndOwners =>
        new(
            [UpdateOperations.DraftUpdate],
            """
            **Member organisations**, such as municipalities, are listed in the update's `members`, not in `centres`. An
            update that a member owns has the `ownerKind` `member`. It appears in the feed `all` and in the feeds of its
            topics only if a centre co-publishes it.
            """
        );

    public static ApiRule ReusingMinutesOrGroupWork =>
        new(
            [UpdateOperations.DraftUpdate, ConsultationOperations.PutSection],
            """
            **Reuse a text.** `source` `{ activity, part, version? }` in a new update or a section of a joint response
            copies `minutes`, `groupwork/1` or `groupwork/1/tables/3`, and records where the text came from. Only
            organisers' editors can reuse unpublished texts.
            """
        );

    public static ApiRule CopyingAnUpdate =>
        new(
            [UpdateOperations.DraftUpdate],
            """
            **Copies.** `copyOf` leaves out erased attachments, and networks that the centre has left.
            """
        );

    public static ApiRule PermissionsByKeyScope =>
        new(
            [UpdateOperations.DraftUpdate],
            """
            **Permissions.** These limits also apply to lists, feeds, search, the change log and event streams:

            | permission | reads | changes |
            |---|---|---|
            | `updates.read` | drafts, and [members-only](/docs/manual/api/updates#members-only) updates | nothing |
            | `updates.write` | the same | drafts |
            | `updates.publish` | the same | publishes, schedules, withdraws, merges and redacts. With `updates.write`, it also edits published and scheduled updates |
            | `consents.write` | updates that the centre is invited to co-publish | the centre's answer |
            | `sources.write` | the centre's imported updates | [sources](/docs/manual/api/mirror#add-a-source) |
            | any other | what the public sees | nothing |
            """
        );

    public static ApiRule PictureAndPicturesFields =>
        new(
            [UpdateOperations.ReviseUpdate],
            """
            **Pictures.** `pictures` replaces the stored list. `picture` is always the first of them: another id replaces
            only that picture, and an empty string removes only that one.

            If you send back what you read, change either `picture` or `pictures`. The field that differs from the stored
            update counts. The server answers `422 update.pictures_ambiguous` if both differ, or if the request may be a
            repeat that would undo its own change. Then send only one of the fields.
            """
        );

    public static ApiRule InvitingAgain =>
        new(
            [UpdateOperations.ReviseUpdate],
            """
            Once the text has changed, the owner can ask a centre that declined or withdrew again, with `askAgain` in a
            `PATCH`. The same request can change the text. `inviteCentres` never asks a centre twice.
            `POST …/consents/{centre}/reinvite` also asks about the same text.
            """
        );

    public static ApiRule RemovingACoPublisher =>
        new(
            [UpdateOperations.RemoveCoPublisher],
            """
            A removed co-publisher is `withdrawn`, its comment is erased, and it gets the task `update.publisher_removed`.
            It can still read the update, but cannot answer until `POST …/consents/{centre}/reinvite` asks it again.
            A centre that has not accepted loses its invitation instead.
            """
        );

    public static ApiRule ChangingTheAudience =>
        new(
            [UpdateOperations.ReviseUpdate],
            """
            A centre agrees to co-publish for a particular audience. So `audience` cannot change once a centre is invited or
            the update is published (`409 update.audience_fixed`). From then on, you can remove networks from a members-only
            update, but not add any.
            """
        );

    public static ApiRule RequiringAChangeKind =>
        new(
            [UpdateOperations.ReviseUpdate],
            """
            With `requireChangeKind: true`, a `PATCH` that changes what another centre has accepted is refused unless it has
            `newContent` (`update.change_kind_required`). Your program can then ask its user whether the change is a
            correction or new content, as the desk does.
            """
        );

    public static ApiRule TimeOfPublication =>
        new(
            [UpdateOperations.ScheduleUpdate],
            """
            Sets the time at which the server publishes a draft. Send a time with its UTC offset, or local Norwegian
            time without one (`2026-12-01T09:00`). Local times that are skipped or repeated when summer time begins or
            ends return `422`, and the error says what to send instead.
            """
        );

    public static ApiRule ScheduledPublishing =>
        new(
            [UpdateOperations.ScheduleUpdate],
            """
            Updates that were due while the server was down are published at the next start. If publishing is refused at the
            scheduled time, the update remains a draft, and `missed` has the error code.
            """
        );

    public static ApiRule SortOrder =>
        new(
            [UpdateOperations.ListUpdates],
            """
            Updates are sorted by their publication date, imported ones by that of the original, and drafts by their
            creation.
            """
        );

    public static ApiRule ConsentTransitions =>
        new(
            [UpdateOperations.AnswerInvitation],
            """
            The invited centre's `answer` changes its consent as follows:

            | current state | `accept` | `decline` | `withdraw` |
            |---|---|---|---|
            | `invited` | `accepted` | `declined` | `409 consent.not_accepted` |
            | `accepted` | consents to any corrections since the centre last accepted; otherwise no change | `409 consent.accepted` | `withdrawn` |
            | `declined` | `accepted` | no change | `409 consent.not_accepted` |
            | `withdrawn` | `accepted` | `declined` | no change |

            A centre that is asked again after new content can still withdraw.

            An optional `comment` (up to 2,000 characters) is for the owner: only the owner and the centre that wrote it
            see it, in `centres`. A co-publisher sends one without changing its consent with the `answer` `comment`.

            To consent only to the version that you have read, send its `ETag` as `If-Match`.
            """
        );

    public static ApiRule DeletingADraft =>
        new(
            [UpdateOperations.DeleteDraft],
            """
            The draft is erased permanently. Drafts deleted at the desk can be restored there for 30 days, and return
            `410 update.deleted` meanwhile. An update that was published cannot be deleted: withdraw it, and
            [redact](/docs/manual/api/updates#redact) its texts if necessary.
            """
        );

    public static ApiRule LangAndLanguageParameters =>
        new(
            [UpdateOperations.ListUpdates],
            """
            `lang` puts each update's text in that language first, whereas `language` returns only materials in that
            language.
            """
        );

    public static ApiRule MarkingAnswersAsRead =>
        new(
            [UpdateOperations.ReadAnswers],
            """
            This marks the invited centres' answers as read if `{centre}` is the owner. For any other centre, it marks the
            owner's corrections, erasures or withdrawal as read. This clears the centre's tasks `update.answered`,
            `update.corrected`, `update.erasure`, `update.publisher_removed` and `update.withdrawal`.

            Co-publishers get `update.erasure` when the owner erases a text or picture that has been published. Its
            e-mail quotes nothing. A correction in the same request also gives `update.corrected`. When an announcement
            follows an erasure in its activity or joint text, all its publishers get the task, except the one that erased.
            """
        );

    public static ApiRule RevisionHistory =>
        new(
            [UpdateOperations.ListRevisions, UpdateOperations.GetRevision],
            """
            The public reads only the current revision, and gets `404 update.no_revision` for earlier ones. Staff and keys
            of the owner and of invited organisations read all revisions.
            """
        );

    public static ApiRule RedactionLimitsAndEffects =>
        new(
            [UpdateOperations.RedactUpdate],
            """
            - You cannot redact an earlier revision's text while the current revision has the identical text
              (`409 update.text_still_stands`). Edit the update first, or redact the current revision.
            - A published update without any text left disappears from all feeds until a new revision has one.
            - The same update cannot use a redacted text again.
            - Programs that follow [`/v1/changes`](/docs/manual/api/changes) get `update.redacted`, and must delete their
              copy of the revision.
            """
        );

    public static ApiRule ErasingTheLinkToTheOriginal =>
        new(
            [UpdateOperations.RedactUpdate, UpdateOperations.ReviseUpdate],
            """
            A redaction or `eraseEarlier` also erases `imported.link` and `originalUrl`, because a website makes its
            addresses from titles. Only a new `originalUrl` in the same `PATCH` stays. The owner's other updates with
            the erased text or photo are then listed in `similarUpdates`, and make the task `update.similar`.
            """
        );

    public static ApiRule ReviewingSimilarUpdates =>
        new(
            [UpdateOperations.ReviewSimilarUpdates],
            """
            An erasure changes no other update, because one of them may be the corrected copy. Read those in
            `similarUpdates`, which can have the text or photo in any revision, and name each in `erase` or `keep`.
            The task `update.similar` ends when none is left.
            """
        );

    public static ApiRule ComparingWithTheOriginal =>
        new(
            [UpdateOperations.ReviseUpdate],
            """
            **Posts of a website.** A change of more than labels, co-publishers and translations
            [takes the update over](/docs/manual/api/mirror#take-a-post-over), and `followsOriginal` becomes false. A
            translation moves to `waitingTranslations` when the original's text changes, and makes the task
            `update.translation_outdated`. Send a text in its language, or `discardTranslations`.

            **Hidden updates.** An update that is taken over is hidden when the original loses
            words or a photo that it still shows. It is then `withdrawn`, and its owner gets `changedOriginal` and the
            task `update.original_changed`. A `PATCH` corrects it. With `comparedOriginal`, it also returns at the same
            address. To keep it away for good, withdraw it. An update that nobody took over gets the same field and
            task, but is not hidden, if its source has only an excerpt, which loses words.
            """
        );

    public static ApiRule FollowingTheOriginalAgain =>
        new(
            [UpdateOperations.FollowOriginal],
            """
            Read `originalToFollow` first, and send that response's `ETag` as `If-Match`. The update gets this content,
            and a hidden one is shown again. Its labels and co-publishers stay. An update from which words were erased
            cannot follow again (`409 update.words_erased`).
            """
        );

    public static ApiRule WithdrawingNotifiesCoPublishers =>
        new(
            [UpdateOperations.WithdrawUpdate],
            """
            The co-publishers of a published update get the task `update.withdrawal`. Its e-mail has neither the title
            nor the reason.
            """
        );

    public static ApiRule WithdrawingAgainReplacesReason =>
        new(
            [UpdateOperations.WithdrawUpdate],
            """
            Withdrawing an update again with another `reason` replaces and erases the earlier reason.
            """
        );

    public static ApiRule ActivityAndConsultationAnnouncements =>
        new(
            [UpdateOperations.GetUpdate],
            """
            An update that the server publishes about an activity or a joint text names it in `activity` or `consultation`.
            A withdrawn update has no `activity`, because the id of an unlisted activity is its private link.
            """
        );
}
