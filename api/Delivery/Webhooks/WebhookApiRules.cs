using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Webhooks;

internal static class WebhookApiRules
{
    public static ApiRule DeliveryErrors =>
        new(
            [WebhookOperations.ListDeliveries],
            """
            `error` is `inside` if your URL leads to a private IP address, and `offline` if the sending server runs with
            `--offline`.
            """
        );

    public static ApiRule DeliveryPauses =>
        new(
            [WebhookOperations.ListDeliveries],
            """
            **Pauses.** If your server does not respond, or returns 429, 502, 503 or 504, all deliveries of the webhook
            pause for 5 seconds. Further failures lengthen the pause up to about 5 minutes, or to your `Retry-After` if that
            is longer. `pausedUntil` shows when it ends. After the pause, a single delivery is tried. When that delivery or
            a `POST …/test` succeeds, all pending deliveries are sent at once.

            A change with `deleted: true` is an exception to the order: it is delivered ahead of earlier events that wait
            for a retry. Once it is delivered, the pending earlier events of that resource are dropped with the error
            `overtaken`. They are not dropped if the deletion is an `update.redacted`. Changes that only waited for a pause
            to end arrive in order, deletions included.
            """
        );

    public static ApiRule SecretRotationOverlap =>
        new(
            [WebhookOperations.RotateWebhookSecret],
            """
            Rotating again while the old secret is valid needs `overlapHours: 0` and revokes both earlier secrets.
            """
        );

    public static ApiRule ChangesDeliveredForASelection =>
        new(
            [WebhookOperations.RegisterWebhook, WebhookOperations.ChangeWebhook],
            """
            | an item of the `selection` | you get | if you set `types`, it must include |
            |---|---|---|
            | starts to match | the change that made it match, such as `update.centres_changed` | that type, or the type for new items: `update.published`, `offering.published`, `activity.confirmed`, `consultation.submitted` |
            | changes | the change | that type |
            | stops matching | the change, with `deleted: true` | that type, or `update.withdrawn`, `offering.ended`, `activity.changed`, `consultation.changed` |
            | is withdrawn or redacted, even if it no longer matches | the change | that type |

            The server compares an item with the selection at the time when the delivery is queued. A replay therefore goes
            by whether the item matches now, not whether it matched when it changed. Ignore deletions of items that you
            never received. The server sends extra deletions on purpose, so that a webhook cannot be used to test whether an
            update once contained a name:

            - With `q`, you get a deletion for each corrected or withdrawn update that matches the other parameters but
              lacks the words.
            - With a `tag` other than the [suggested ones](/docs/manual/partners/feeds#tags), you get a deletion for
              each update that lost any tag outside the suggested ones, or was withdrawn while it had one.
            """
        );

    public static ApiRule RegistrationOwnerUrlAndSecret =>
        new(
            [WebhookOperations.RegisterWebhook],
            """
            Operators omit `organisation` to register a webhook that belongs to the operators.

            The URL must be public, http or https, on port 80, 443, or 1024 and above. Redirects are not followed.

            The same request with the same `Idempotency-Key` returns the secret again, as long as that secret is valid.
            """
        );

    public static ApiRule DeliveriesAfterReenabling =>
        new(
            [WebhookOperations.ChangeWebhook],
            """
            A webhook that you enable again gets new changes, and deliveries that were pending, which are kept for 30 days.
            Use a replay for changes that happened while it was disabled.
            """
        );

    public static ApiRule FilteringByTypeAndSelection =>
        new(
            [WebhookOperations.RegisterWebhook],
            """
            `POST /v1/webhooks` `{ url, types?, organisation? }` registers a webhook for your organisation, and needs the role
            editor. `types` lists the [types of changes](/docs/manual/reference/types#changes) that you want to receive. For
            your own activities, you can also receive `registration.offered` (a person on the waiting list is offered a seat),
            `registration.seated` and `registration.cancelled`. An ordinary sign-up for a free seat sends none of these events,
            and neither does a participant who cancels their own registration.

            To filter a webhook by content, set its field `selection` to the URL of a public list with
            [filters](/docs/manual/partners/feeds), such as `/feeds/joint.rss?topic=hope,empowerment` or
            `/v1/agenda?place=hamar`. The webhook then gets only the changes of that list's items. To remove the filter, set
            `selection` to an empty string. A selection never filters out `registration.*` events.

            If `selection` is a URL of the agenda (the list of upcoming dates), you are also notified of changes to the centres
            in that agenda. If it filters by `region` or `place`, you are notified of changes to the centres in that area. After
            such a change, read the whole list again: a centre that moves or closes changes many items at once. No webhook is
            sent for an item that leaves the list only because its date has passed.
            """
        );

    public static ApiRule DeliveryRetrySchedule =>
        new(
            [WebhookOperations.ListDeliveries],
            """
            A failed delivery is retried up to nine times. The waits between attempts are about 5 seconds, 5 and 30 minutes, and
            2, 5, 10, 14, 20 and 24 hours. A wait is never shorter than your `Retry-After`.
            """
        );

    public static ApiRule DeliveriesAndReplays =>
        new(
            [WebhookOperations.ChangeWebhook],
            """
            - `GET /v1/webhooks/{webhook}/deliveries` lists the deliveries of the last 30 days.
            - `POST …/deliveries/{id}/replay` sends one event again, with the same id; `POST …/replay` `{ since }` sends all
              changes whose sequence number (`seq` in `/v1/changes`) is greater than `since`.
            - `POST …/test` sends `webhook.test` and returns the result.
            - `POST /v1/webhooks/{webhook}/rotate` creates a new secret; the old one also remains valid for 24 hours
              (`overlapHours`).
            - `PATCH /v1/webhooks/{webhook}` with `disabled: false` enables a webhook that was disabled.
            """
        );
}
