using NetworkBackend.Api.Consultations;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Updates;

internal static class UpdateApiRules
{
    public static ApiRule RequiringAChangeKind =>
        new(
            [UpdateOperations.ReviseUpdate],
            """
            With `requireChangeKind: true`, a `PATCH` that changes what another centre has accepted is refused unless it has
            `newContent` (`update.change_kind_required`). Your program can then ask its user whether the change is a
            correction or new content, as the desk does.
            """
        );

    public static ApiRule ConsentTransitions =>
        new(
            [UpdateOperations.AnswerInvitation],
            """
            | current state | `accept` | `decline` | `withdraw` |
            |---|---|---|---|
            | `invited` | `accepted` | `declined` | `409 consent.not_accepted` |
            | `accepted` | consents to any corrections since the centre last accepted; otherwise no change | `409 consent.accepted` | `withdrawn` |
            | `declined` | `accepted` | no change | `409 consent.not_accepted` |
            | `withdrawn` | `accepted` | `declined` | no change |

            A centre that is asked again after new content can still withdraw.

            An optional `comment` (up to 2,000 characters) is for the owner: only the owner and the centre that wrote it see
            it, in `centres`.

            To consent only to the version that you have read, send its `ETag` as `If-Match`.
            """
        );

    public static ApiRule CopyingAnUpdate =>
        new(
            [UpdateOperations.DraftUpdate],
            """
            `copyOf` creates a copy of another update of the same centre, even of a withdrawn one. Fields that you send
            replace the copied ones, unless they are empty. Invitations, erased attachments and networks that the centre has
            left are not copied. The copy of an update for members is for members too.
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

    public static ApiRule AllowingOrRefusingEmptyBodies =>
        new(
            [UpdateOperations.DraftUpdate, UpdateOperations.ReviseUpdate],
            """
            A text's `body` may be empty. With `requireBody: true`, `POST` and `PATCH` refuse an update that has only titles
            (`update.no_body`), as the desk does when it publishes.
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

    public static ApiRule SortOrder =>
        new(
            [UpdateOperations.ListUpdates],
            """
            Updates are sorted by their publication date, imported ones by that of the original, and drafts by their
            creation.
            """
        );

    public static ApiRule MarkingAnswersAsRead =>
        new(
            [UpdateOperations.ReadAnswers],
            """
            This marks the invited centres' answers as read if `{centre}` is the owner. For any other centre, it marks the
            owner's corrections as read. This clears the centre's task `update.answered` or `update.corrected`.
            """
        );

    public static ApiRule RevisionHistory =>
        new(
            [UpdateOperations.ListRevisions, UpdateOperations.GetRevision],
            """
            If a source, the WordPress import or a mirror brought the update, only its current revision is public. Staff of
            the owner and of invited organisations also read the earlier ones. Others get `404 update.no_revision` for them.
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

    public static ApiRule ReusingAText =>
        new(
            [UpdateOperations.DraftUpdate, ConsultationOperations.PutSection],
            """
            **Reuse a text.** `source` `{ activity, part, version? }` in a new update or a section of a joint response
            copies `minutes`, `groupwork/1` or `groupwork/1/tables/3`, and records where the text came from. Only
            organisers' editors can reuse unpublished texts.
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

    public static ApiRule PermissionsByKeyScope =>
        new(
            [UpdateOperations.DraftUpdate],
            """
            If an API key is limited to certain scopes, it can read and change only what these permissions allow:

            - `updates.read`. Reads: drafts, and [members-only](/docs/manual/api/updates#members-only) updates. Changes:
              nothing.
            - `updates.write`. Reads: the same as `updates.read`. Changes: drafts.
            - `updates.publish`. Reads: the same as `updates.read`. Changes: publishes, schedules, withdraws, merges and redacts
              updates. Together with `updates.write`, it also edits published updates and scheduled drafts.
            - `consents.write`. Reads: updates that the centre is invited to co-publish. Changes: the centre's answer to the
              invitation.
            - `sources.write`. Reads: updates that were imported from the centre's sources (feeds of other websites). Changes:
              [sources](/docs/manual/api/mirror#add-a-source).
            - any other. Reads: what the public sees. Changes: nothing.

            These limits on reading apply to lists, feeds, search, the change log and event streams, too. The reference of
            `POST /v1/activities/{id}/confirm` says which permission a key needs to publish or change the [announcement of an
            activity](/docs/activities#confirmActivity).
            """
        );

    public static ApiRule MembersAsPublishersAndOwners =>
        new(
            [UpdateOperations.DraftUpdate],
            """
            A member is an organisation that is not a centre, such as a municipality. Invite members to co-publish with
            `inviteMembers`. They accept or decline as centres do, and are listed in the update's field `members`; `centres`
            lists only centres.

            A member can own an update if the update belongs to a network that [allows
            it](/docs/networks#putNetwork). The update's field `ownerKind` is then `member`. Such an update
            appears in the feed `all` and in the feeds of its topics only if a centre co-publishes it.
            """
        );

    public static ApiRule TimeOfPublication =>
        new(
            [UpdateOperations.ScheduleUpdate],
            """
            `publishAt` in `POST /v1/updates`, or `PUT …/schedule` with `If-Match`, sets the time at which the server publishes
            a draft.

            Send a time with its UTC offset, or local Norwegian time without one (`2026-12-01T09:00`). Local times that are
            skipped or repeated when summer time begins or ends return `422`, and the error says what to send instead.
            """
        );

    public static ApiRule MediaAndMaterials =>
        new(
            [UpdateOperations.DraftUpdate],
            """
            An update's field `media` lists up to 20 links to video or audio, such as
            `{ "kind": "film", "url": "https://…", "seconds": 720, "captions": true }`. For a podcast, link to the audio file
            itself, with its `mediaType` and `bytes`, so that RSS feeds include the file as an `enclosure`.

            A material is an update that stays useful for years, such as a report or a booklet. To mark an update as a material,
            send for example `"material": { "kind": "booklet", "forWhom": ["relatives"] }`. The site then lists the update on
            the page `/ressurser` (resources), however old the update is. `forWhom` names the intended readers, and does not
            restrict access. Without `forWhom`, the material is meant for everybody. `"isMaterial": false` in a `PATCH` makes
            the material an ordinary update again. `GET /v1/updates?isMaterial=true` lists all materials.
            """
        );
}
