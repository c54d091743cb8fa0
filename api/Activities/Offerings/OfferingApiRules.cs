using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Offerings;

internal static class OfferingApiRules
{
    public static ApiRule StatesAndVisibility =>
        new(
            [OfferingOperations.CreateOffering],
            """
            Creates a service that a centre provides every week or on request. It is a draft unless you send
            `publish: true`.

            - **States**: an offering goes through `draft` → `published` ↔ `paused`. An offering in any of these states
              can become `ended`, which is final unless a [program](/docs/external-programme) has deleted it. It
              becomes a draft again only if it has sign-ups, and its entry in a followed calendar turns private.
            - **Unchecked**: staff confirm with `POST …/check` that an offering's details are still right. After 180
              days without a confirmation, the offering is hidden from the lists and the centre's calendar.
            - **Members only**: `audience: members` shows the offering only to the organisations that belong to one of
              its `networks`, as for [updates](/docs/manual/api/updates#members-only).
            - **Another centre's house**: if an offering takes place on another centre's premises, that centre (the
              host) gets a task when the offering is published. The host agrees or declines at the desk, or with
              `POST …/hosts/{centre}` `{ agrees }`. If the host declines, all dates are labelled *Call first*, which
              asks visitors to telephone before they come, and the offering's owner gets a task. The label and the task
              remain until the offering moves to another place or the host agrees. The host can see the offering's
              times, even if the offering is for members only. The host is
              [notified](/docs/manual/api/activities#partners-and-hosts) when the times or `despiteClosing` change, and
              when the offering is paused or ended.
            - **Seats**: if people must sign up for one date, create an [activity](/docs/manual/api/activities) with the
              offering's id in `offering`. It moves with that date within the week, and its participants are notified.
              It is cancelled if the date is, or if the offering is paused or ended, and returns with the date.
            - **Calendars** are at `/calendars/offerings/{id}.ics` and `/calendars/centres/{id}/offerings.ics`. A
              participant's family may see the calendar, and an offering's name can reveal a health problem. Calendar
              entries therefore have a generic title, such as "Gruppe" (group) or "Kurs" (course), and do not say why a
              date was changed.
            """
        );

    public static ApiRule LocationAndAddress =>
        new(
            [OfferingOperations.CreateOffering],
            """
            **Address.** Send the street address in `address`, even if [`location`](/docs/activities#proposeActivity)
            names a centre's premises (its house). Without `address`, the offering's page tells visitors to ask for the
            address. If the centre later moves, the server updates the offering's `town` and `address`.
            """
        );

    public static ApiRule PutAndPatch =>
        new(
            [OfferingOperations.ChangeOffering, OfferingOperations.PatchOffering],
            """
            `PUT /v1/offerings/{id}` accepts what `GET` returned. If you omit `exceptions`, the stored ones are kept;
            `[]` removes them. A `PUT` cannot change `id`, `owner` and `state`, and ignores `changed`, `years` and
            `came`. `PATCH` changes single fields; an empty string removes a text, `from` or `until`.

            A change that omits `audience`, `networks` or `tags` keeps them. It also keeps an omitted `location`, unless
            the new town or address is not that of the centre's premises.

            Suppose that you moved one Tuesday to 19:00, and then move the whole offering to Wednesdays. That Tuesday no
            longer takes place. Nor does a date that you added, if it falls outside the offering's new period (`from` to
            `until`). In both cases, the date's [exception](/docs/centres#putHours) is kept with `onClosedDays: false`,
            and applies again if the schedule later includes its day.

            If you had cancelled that Tuesday, the Wednesday of its week is cancelled with the same reason, unless the
            centre is closed on the Tuesday.
            """
        );

    public static ApiRule ChangingSingleDates =>
        new(
            [OfferingOperations.PutOfferingDate],
            """
            Changes one date of an offering, and leaves the other weeks as they are.

            - To cancel one date, or give it other times: `PUT …/dates/2027-03-08` with the new `times`. A `reason`
              without `times` cancels it, and so does `times: []`.
            - To hold the offering although the centre is closed that day: `PUT …/dates/2027-03-08` with
              `despiteClosing: true`. Add `times` if they differ from the usual ones.
            - To return a date to the usual schedule: `DELETE …/dates/2027-03-08`. Its attendance count stays.
            - To tell people something about a date, such as where to meet: `PUT …/dates/2027-03-08` with a `note`, and no
              other field. It shows wherever the date does, and is deleted two days later. An empty `note` erases it.
            - To record how many people came: `PUT …/dates/2027-03-08` with the number in `came`, and no other field.
              `came: null` changes nothing, and `DELETE …/dates/2027-03-08/came` removes the count.

            The server does not record who comes to an offering. If you cancel or change a single date, the server
            deletes that change and its reason a month after the date.
            """
        );

    public static ApiRule AttendanceCounts =>
        new(
            [OfferingOperations.PutOfferingDate],
            """
            Only the centre sees how many `came` on each date. Other readers see `years`, which has the total of each past
            year, if it is at least five.
            """
        );

    public static ApiRule ListingDates =>
        new(
            [OfferingOperations.ListOfferingDates],
            """
            Lists the dates of offerings in [the agenda](/docs/manual/partners/feeds), for a period of up to two months.
            A page has up to 2,000 dates.
            """
        );

    public static ApiRule ShownInDefaultsToNetworks =>
        new(
            [OfferingOperations.CreateOffering, OfferingOperations.ChangeOffering],
            """
            If you create an offering without `shownIn`, those of its `networks` that the centre may use are copied into
            that field. Later, change `shownIn` itself, because `networks` then counts only for members-only offerings.
            """
        );

    public static ApiRule CalendarSubscriptions =>
        new(
            [OfferingOperations.GetCalendarOfOffering],
            """
            An offering that has been public keeps its calendar. The calendar is empty while the offering is paused, ended or
            only for members, because calendar programs keep their last copy after an error.
            """
        );

    public static ApiRule RefusingDuplicates =>
        new(
            [OfferingOperations.CreateOffering],
            """
            `POST /v1/offerings?refuseDuplicate=true` returns `409 offering.duplicate` if the centre has an offering with
            the same title, town and weekly times in an overlapping period. Drafts count, and offerings that have ended do
            not. The desk skips such duplicates when it imports a list of offerings.
            """
        );

    public static ApiRule ChangingAnEndedOffering =>
        new(
            [OfferingOperations.EndOffering, OfferingOperations.PatchOffering, OfferingOperations.RedactOffering],
            """
            After an offering has ended, `PATCH` still corrects its texts, and it stays ended. `PUT` and other changes get
            `409 offering.ended`. You can also erase all texts of an ended offering with `POST …/redactions` `{ reason }`,
            which keeps its attendance counts.
            """
        );
}
