using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Agendas.Reconciling;

internal static class ExternalProgrammeApiRules
{
    public static ApiRule Sending =>
        new(
            [ExternalProgrammeOperations.PutOffering, ExternalProgrammeOperations.PutActivity],
            """
            Send every item as often as you like, without `If-Match` or `Idempotency-Key`. The `externalId` belongs to
            the owner, so it also holds with another API key. It has up to 500 characters, and letter case counts.
            Percent-encode it, also its slashes. Only the owner's editors can read it. An item's `POST …/redactions`
            erases it too: the item then leaves your list, but `PUT` and `DELETE` still find it.

            **A field changes only when you have changed it since your last `PUT`.** An omitted field changes nothing,
            and an empty string or list removes its value.

            | event | effect | `result` |
            |---|---|---|
            | You send a new item. | It is published. With `publish: false`, staff get a draft. | `created` |
            | You send it again. | Nothing is written. | `unchanged` |
            | You change fields. | They change, and each participant of an activity gets one notice. | `changed` |
            | Staff edit a field. | Their value stays until you change that field. | `unchanged` |
            | Staff cancel a date, or pause, end, postpone or cancel the item. | That stays, whatever you send. `off` is true for a whole item. | `unchanged` |
            | You delete it, and send it later. | It returns with its address, counts and participants. | `changed` |
            | You send `adopt` with the id of an existing item. | That item gets your id, unless it has one, and all values that you send. A draft waits for staff to publish it. | `changed` or `unchanged` |

            `waiting` names the changes that cannot be applied, such as a new time for an activity or a date that
            staff have cancelled, or other sessions for such an evening. Your next `PUT` tries them again.
            """
        );

    public static ApiRule SendingOfferings =>
        new(
            [ExternalProgrammeOperations.PutOffering],
            """
            New `times` apply from today, or from tomorrow if today's has begun. Earlier dates keep their times. To begin
            later, send both times: the old one with `until`, and the new one with `from`. Public holidays and the
            centre's closings still apply.

            `exceptions` are all the coming dates that you have cancelled or moved. One that you no longer list is as
            usual again. A cancellation by staff moves to the new weekday in its week.

            Send `town` with any `venue`, `address` or `location`. A new town removes a venue or an address that you omit.
            If the offering withholds its address, yours is not published unless you add `revealAddress: true`, and
            `waiting` has `place` once. The same holds for a `venue` if it has none,
            and for a centre's house in `location`.

            A date with seats is an activity of its own. It moves, ends and returns with the offering, and its
            participants are notified.

            An offering that you keep sending counts as checked, so staff are not asked whether it is still right.
            """
        );

    public static ApiRule SendingActivities =>
        new(
            [ExternalProgrammeOperations.PutActivity],
            """
            People just come to a new activity, unless it has a `capacity`, a `signUpUrl` or another `access`. With your
            own sign-up at `signUpUrl`, send `full: true` when no seat is left. Nothing is announced in the news unless
            you send `announce: true` when you publish it.

            A course moves only with its whole `programme`. An evening that staff have cancelled stays cancelled. An
            activity that was held no longer changes.
            """
        );

    public static ApiRule Deleting =>
        new(
            [ExternalProgrammeOperations.DeleteOffering, ExternalProgrammeOperations.DeleteActivity],
            """
            A later `PUT` undoes this, unless staff had ended, postponed or cancelled the item, or have erased an
            offering's texts since. An activity that has begun stays as it is, so your system may forget the past.
            """
        );
}
