using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Offerings;

internal static class OfferingApiRules
{
    public static ApiRule Subscriptions =>
        new(
            [OfferingOperations.GetCalendarOfOffering],
            """
            An offering that has been public keeps its calendar. The calendar is empty while the offering is paused, ended or
            only for members, because calendar programs keep their last copy after an error.
            """
        );

    public static ApiRule Changes =>
        new(
            [OfferingOperations.ChangeOffering, OfferingOperations.PatchOffering],
            """
            `PUT /v1/offerings/{id}` accepts what `GET` returned. If you omit `exceptions`, the stored ones are kept; `[]`
            removes them. A `PUT` cannot change `id`, `owner` and `state`, and ignores `changed`, `years` and `came`.
            `PATCH` changes single fields; an empty string removes a text, `from` or `until`.

            `tags` are free keywords, as on updates. A `PUT` without the field keeps them.

            A change that omits `location` keeps it, unless the new town or address is not that of the house.

            Suppose that you moved one Tuesday to 19:00, and then move the whole offering to Wednesdays. That Tuesday no
            longer takes place. Nor does a date that you added, if it falls outside the offering's new period (`from` to
            `until`). In both cases, the date's [exception](/docs/manual/api/hours#exceptions) is kept with
            `onClosedDays: false`, and applies again if the schedule later includes its day.
            """
        );

    public static ApiRule Duplicates =>
        new(
            [OfferingOperations.CreateOffering],
            """
            `POST /v1/offerings?refuseDuplicate=true` returns `409 offering.duplicate` if the centre has an offering with
            the same title, town and weekly times in an overlapping period. Drafts count, and offerings that have ended do
            not. The desk skips such duplicates when it imports a list of offerings.
            """
        );

    public static ApiRule Ended =>
        new(
            [OfferingOperations.EndOffering, OfferingOperations.PatchOffering, OfferingOperations.RedactOffering],
            """
            After an offering has ended, `PATCH` still corrects its texts, and it stays ended. `PUT` and other changes get
            `409 offering.ended`. You can also erase all texts of an ended offering with `POST …/redactions` `{ reason }`,
            which keeps its attendance counts.
            """
        );

    public static ApiRule Networks =>
        new(
            [OfferingOperations.CreateOffering, OfferingOperations.ChangeOffering],
            """
            If you create an offering without `shownIn`, those of its `networks` that the centre may use are copied into
            that field. Later, change `shownIn` itself, because `networks` then counts only for members-only offerings.
            """
        );

    public static ApiRule Counts =>
        new(
            [OfferingOperations.PutOfferingDate],
            """
            Only the centre sees how many `came` on each date. Other readers see `years`, which has the total of each past
            year, if it is at least five.
            """
        );
}
