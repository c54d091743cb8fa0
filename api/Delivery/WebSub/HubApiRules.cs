using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.WebSub;

internal static class HubApiRules
{
    public static ApiRule SubscriptionWorkflow =>
        new(
            [HubOperations.AskHub],
            """
            Subscribes your server to a feed, without a key. The form-encoded request needs `hub.mode` (`subscribe` or
            `unsubscribe`), the feed's URL in `hub.topic`, and your own URL in `hub.callback`. Add `hub.secret` to get
            signed deliveries.

            The server responds with `202`, and then verifies the callback with `hub.challenge`. The subscriber gets the
            whole feed immediately, and again within seconds after each change. Each delivery has the headers
            `Content-Type` and `Link` (`hub`, `self`), and also `X-Hub-Signature: sha256=…` if you gave a secret. A
            subscription expires unless you renew it by subscribing again.
            """
        );

    public static ApiRule SubscriptionParameterLimits =>
        new(
            [HubOperations.AskHub],
            """
            `hub.callback` must be a public http or https URL on port 80, 443, or 1024 and above, without redirects.
            `hub.lease_seconds` can be from 5 minutes to 30 days, and is 10 days by default. `hub.secret` must have less
            than 200 bytes.
            """
        );

    public static ApiRule DeliveryContentsAndRetries =>
        new(
            [HubOperations.AskHub],
            """
            A delivery of a filtered news feed also includes up to 100 older entries that have changed. Past dates are
            removed from an agenda feed within 15 minutes.

            Failed deliveries are retried with growing intervals until the lease ends, always with the current document. A
            subscriber can end the subscription by responding with `410`. If the feed ceases to exist, the subscriber gets
            `hub.mode=denied`.
            """
        );
}
