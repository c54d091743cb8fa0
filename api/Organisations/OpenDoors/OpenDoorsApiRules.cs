using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Offerings;

namespace NetworkBackend.Api.OpenDoors;

internal static class OpenDoorsApiRules
{
    public static ApiRule Contact =>
        new(
            [OpenDoorsOperations.PutHours, OpenDoorsOperations.PatchHours],
            """
            `telephone` and `address` keep their values if you omit them, send `null` or send them unchanged. To remove a
            value, remove it from the profile's `contact`, or send an empty string in `PATCH …/hours`. The number can have a
            remark, such as `62 50 97 55 (dagtid)`.
            """
        );

    public static ApiRule Doors =>
        new(
            [OpenDoorsOperations.ListDoors],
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

    public static ApiRule Midnight =>
        new(
            [
                OpenDoorsOperations.PutHours,
                OpenDoorsOperations.PatchHours,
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
}
