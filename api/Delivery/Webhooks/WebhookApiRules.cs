using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Webhooks;

internal static class WebhookApiRules
{
    public static ApiRule RegisteringAWebhook =>
        new(
            [WebhookOperations.RegisterWebhook],
            """
            Sends a signed request to your `url` for each [change](/docs/manual/reference/types#changes). Store the
            `secret` in the response: you need it to [verify the deliveries](/docs/manual/api/changes#receive).

            **Registrations.** `registration.changed` reports every new or changed row that your organisation may read, so
            you can [keep a list](/docs/manual/api/changes#registrations). An erasure has `deleted: true`, also when
            retention ends, and also goes to former organisers that could read the row. Nothing is sent for what follows
            from other rows, the activity or the date: `place`, `signedUpAgain`, `activityState`, `meetingUrl`,
            `detailsUntil`, and a name that a later organiser sees only from the activity's day. Do not store these.
            A replay has no registrations, so read the list again if the webhook was disabled.

            `registration.offered`, `registration.seated` and `registration.cancelled` report only what a participant
            must be told.
            """
        );

    public static ApiRule EditingAWebhook =>
        new(
            [WebhookOperations.ChangeWebhook],
            """
            Changes the fields that you send. With `disabled: false`, a disabled webhook gets new changes again, and its
            pending deliveries, which are kept for 30 days. Use `POST …/replay` for changes that happened while it was
            disabled.
            """
        );

    public static ApiRule ChangesDeliveredForASelection =>
        new(
            [WebhookOperations.RegisterWebhook, WebhookOperations.ChangeWebhook],
            """
            **Selections.** A `selection` can be any public list with [filters](/docs/manual/partners/feeds), such as
            `/v1/agenda?place=hamar`.

            | an item of the `selection` | you get | if you set `types`, it must include |
            |---|---|---|
            | starts to match | the change that made it match, such as `update.centres_changed` | that type, or the type for new items: `update.published`, `offering.published`, `activity.confirmed`, `consultation.submitted` |
            | changes | the change | that type |
            | stops matching | the change, with `deleted: true` | that type, or `update.withdrawn`, `offering.ended`, `activity.changed`, `consultation.changed` |
            | is withdrawn or redacted, even if it no longer matches | the change | that type |

            With a URL of the agenda, you also get the changes to its centres, or to those in its `region` or `place`.
            Then read the whole list again, because a centre that moves or closes changes many items at once. Nothing is
            sent for an item whose date has merely passed.

            The server compares an item with the selection at the time when the delivery is queued. A replay therefore
            goes by whether the item matches now, not whether it matched when it changed. Ignore deletions of items that
            you never received. The server sends extra deletions on purpose, so that a webhook cannot be used to test
            whether an update once contained a name:

            - With `q`, you get a deletion for each corrected or withdrawn update that matches the other parameters but
              lacks the words.
            - With a `tag` other than the [suggested ones](/docs/manual/partners/feeds#tags), you get a deletion for
              each update that lost any tag outside the suggested ones, or was withdrawn while it had one.
            """
        );

    public static ApiRule UrlPortsAndRepeatedRequests =>
        new(
            [WebhookOperations.RegisterWebhook],
            """
            The URL must use port 80, 443, or 1024 and above. Redirects are not followed. The same request with the same
            `Idempotency-Key` returns the secret again, as long as that secret is valid.
            """
        );

    public static ApiRule DeliveryRetrySchedule =>
        new(
            [WebhookOperations.ListDeliveries],
            """
            Lists the deliveries of the last 30 days. `POST …/deliveries/{id}/replay` sends one again, with the same id.

            **Retries.** A failed delivery is retried up to nine times. The waits between attempts are about 5 seconds,
            5 and 30 minutes, and 2, 5, 10, 14, 20 and 24 hours. A wait is never shorter than your `Retry-After`.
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

    public static ApiRule DeliveryErrors =>
        new(
            [WebhookOperations.ListDeliveries],
            """
            `error` is `inside` if your URL leads to a private IP address, and `offline` if the sending server runs with
            `--offline`.
            """
        );

    public static ApiRule SecretRotationOverlap =>
        new(
            [WebhookOperations.RotateWebhookSecret],
            """
            Rotating again while the old secret is valid needs `overlapHours: 0` and revokes both earlier secrets.
            """
        );
}
