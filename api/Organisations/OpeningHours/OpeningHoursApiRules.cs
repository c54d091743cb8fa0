using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Offerings;

namespace NetworkBackend.Api.OpeningHours;

internal static class OpeningHoursApiRules
{
    public static ApiRule OpeningStateValues =>
        new(
            [OpeningHoursOperations.ListDoors],
            """
            Lists each centre's current opening status, address and telephone number, beginning with the centres that
            are open now. `?place=Elverum` sorts the centres by their distance from the town of Elverum.

            `state` has these values:

            - `open` `opens-later` `has-closed` `closed-today`: staff have confirmed the hours within the last 60 days.
              `opens-later` and `has-closed` refer to today. If an exception closes the centre today, it is shown as
              closed even if the hours have not been confirmed.
            - `ring-first`: visitors should telephone before they come. The centre has entered no hours, has not
              confirmed them for 60 days, or has asked visitors to call first; or today is outside the period in which
              its hours apply (`from` to `until`).
            - `no-visits`: the centre cannot be visited.

            For a centre without a telephone number, the field `instead` names the nearest centre that is open now and
            has a number. If there is no such centre, show your visitors the number of the Norwegian mental health
            helpline, 116 123.

            `place` takes places as people type them: `gjovik`, `2406`, `Oslo S`, a whole address.
            """
        );

    public static ApiRule OpeningStatusAndPlaceDetails =>
        new(
            [OpeningHoursOperations.ListDoors],
            """
            `state` and `instead` follow the opening hours alone. `canWalkIn` is also true during a public walk-in offering or
            activity in the house that names no audience, or includes `users`. An activity that lasts more than 24 hours without
            a break does not count, because it does not say when the door is unlocked.

            If a centre is open past midnight, that counts as one opening period, so `closes` can be on a later day. For a
            centre that never closes, `closes` is two weeks ahead.

            The response is always current. While the database is unavailable, the status is `503`, although the
            [site](/docs/manual/operate/site#during-an-outage) then shows older data.

            24 and 31 December and Easter Saturday are not public holidays. On these days, a centre that is usually open is
            `ring-first` until it adds an exception for that day.

            The response says how the server understood `place`:

            | field | meaning |
            |---|---|
            | `place` | the place that the server chose, with its county if other places have that name |
            | `others` | other places that may be meant; send one of them as `place` to choose it |
            | `guessed` | true if the text does not name the place for certain, as with `elvrum`: tell people which place the server chose |
            | `far` | true if every centre that takes visits is more than 60 km away: suggest contact by telephone or video before you list the centres |
            """
        );

    public static ApiRule ReadingAndReplacingHours =>
        new(
            [OpeningHoursOperations.PutHours],
            """
            Replaces a centre's opening hours. Send `If-None-Match: *` the first time, and afterwards the `ETag` in
            `If-Match`.

            `checked` is the day on which staff last confirmed that the hours are right. `POST …/hours/check` sets it to
            today.

            `stepFree` says whether the entrance is step-free: `yes`, `no` or `not-stated`. The centre's [weekly
            offerings](/docs/manual/api/activities#weekly-offerings) do not inherit this value, because a group may meet
            upstairs. Each offering describes its accessibility in its own field `facilities`.

            A centre has one `telephone` and one `address`. They appear both in its opening hours and in the field
            `contact` of `/v1/centres/{id}`. Changing them in either resource updates both resources and both `ETag`s.
            """
        );

    public static ApiRule WeeklyTimesAndExceptions =>
        new(
            [OpeningHoursOperations.PutHours],
            """
            Each entry in `times` applies on the days of the week in its `days`, in Norwegian local time. The weekly times do
            not apply on Norway's twelve public holidays, unless `holidays` is `open`.

            Each entry in `exceptions` overrides the weekly times on the days from `date` to `until`. By default, the centre is
            closed on those days. If the entry has `times`, the centre is open at those times instead. `asUsual: true` confirms
            that the usual times apply, for example on Christmas Eve. To close and also cancel activities, use
            [`POST …/hours/close`](/docs/centres#closeDays).

            If `ends` is not later than `starts`, the opening period ends on the next day. Only a holiday or exception on the
            day on which the period starts affects it. For example, closing the centre on a Saturday does not shorten a period
            from Friday 20:00 to Saturday 02:00.

            `onClosedDays` says whether the `times` of an exception also apply to days of the week on which the centre is
            normally closed, and to public holidays. The default is true for an exception of one day, and false for a longer
            one. For example, an exception that shortens the hours for all of July does not open a weekday-only centre at
            weekends. The following exception opens the centre on every day of Easter:

            ```json
            { "date": "2027-03-25", "until": "2027-03-29", "times": [{ "starts": "12:00", "ends": "16:00" }], "onClosedDays": true }
            ```

            An exception is deleted a month after its last day, because the text in its `reason` may name a person.
            """
        );

    public static ApiRule TimesPastMidnight =>
        new(
            [
                OpeningHoursOperations.PutHours,
                OpeningHoursOperations.PatchHours,
                OfferingOperations.CreateOffering,
                OfferingOperations.ChangeOffering,
            ],
            """
            | `starts`, `ends` | meaning |
            |---|---|
            | `18:00`, `24:00` or `00:00` | until midnight; responses say `00:00` |
            | `00:00`, `24:00` or `00:00` | around the clock |
            | `20:00`, `02:00` | overnight. This is accepted if it ends by 06:00 and lasts at most 16 hours, or ends by 09:00 and lasts at most 12 |
            | `15:00`, `09:00` | refused as a likely typing error (`weekly.ends`), unless the time has `overnight: true` |

            When the clocks change, an overnight period is an hour shorter or longer.
            """
        );

    public static ApiRule KeepingTelephoneAndAddress =>
        new(
            [OpeningHoursOperations.PutHours, OpeningHoursOperations.PatchHours],
            """
            `telephone` and `address` keep their values if you omit them, send `null` or send them unchanged. To remove a
            value, remove it from the profile's `contact`, or send an empty string in `PATCH …/hours`. The number can have a
            remark, such as `62 50 97 55 (dagtid)`.
            """
        );

    public static ApiRule SearchTermsThatShowHelp =>
        new(
            [OpeningHoursOperations.PutHelpWords],
            """
            When a visitor searches for certain terms, such as `crisis`, the site shows where to get help. This request
            replaces the list of these terms, each with its advice.
            """
        );
}
