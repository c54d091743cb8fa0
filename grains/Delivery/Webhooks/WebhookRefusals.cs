namespace NetworkBackend.Webhooks;

/// <summary>The refusals for webhooks. Their codes are public and never change.</summary>
internal static class WebhookRefusals
{
    /// <summary>The reason for disabling a webhook whose server answered 410 Gone.</summary>
    public const string GoneCode = "gone";

    /// <summary>The reason for disabling a webhook whose server was unavailable for days.</summary>
    public const string FailingCode = "failing";

    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "webhook.not_found", "The webhook does not exist, or belongs to another organisation. `/v1/webhooks` lists your webhooks.");
    public static Refusal NoSuchDelivery { get; } = new(
        RefusalKind.NotFound, "webhook.delivery_not_found",
        "The webhook has no delivery with this id, or it was removed from the log. "
        + "`…/deliveries` lists the deliveries, and `…/replay` repeats all since a position.");
    public static Refusal Exists { get; } = new(
        RefusalKind.Conflict, "webhook.exists", "A webhook with this id exists already. Send the request with another `Idempotency-Key`.");
    public static Refusal TooMany { get; } = new(
        RefusalKind.Conflict, "webhook.too_many",
        "An organisation has at most 100 webhooks. `/v1/webhooks` lists them. Remove unused ones, and register a webhook once instead of at every start.");
    public static Refusal NotYours { get; } = new(
        RefusalKind.Forbidden, "webhook.not_yours",
        "Only the organisation itself can create and list its webhooks. Use one of its keys, or leave `organisation` out.");
    public static Refusal NoSuchOrganisation { get; } = new(
        RefusalKind.Invalid, "webhook.unknown_organisation", "No centre or member has the id in `organisation`. `/v1/centres` and `/v1/members` list them.");
    public static Refusal NotHttp { get; } = new(RefusalKind.Invalid, "webhook.not_http", "Send the complete URL in `url`, with https:// or http://.");
    public static Refusal WithPassword { get; } = new(
        RefusalKind.Invalid, "webhook.with_password",
        "The URL contains a user name or a password, which would be visible to others. Remove them, and verify deliveries by their signature.");
    public static Refusal Port { get; } = new(
        RefusalKind.Invalid, "webhook.port", "The port must be 80, 443, or 1024 and above. Use one of these for your server.");
    public static Refusal Selection { get; } = new(
        RefusalKind.Invalid, "webhook.selection_invalid",
        "Send the address of a public list in `selection`, such as `/feeds/joint.rss?topic=hope`. The page `/del` makes one.");
    public static Refusal IsTried { get; } = new(
        RefusalKind.Conflict, "webhook.is_tested", "A test of the webhook is already running. It takes at most 20 seconds. Try again then.");
    public static Refusal IsRotated { get; } = new(
        RefusalKind.Conflict, "webhook.is_rotated",
        "The secret was rotated recently, and the previous one is still valid. "
        + "Rotate again after `bothUntil`, or now with `overlapHours` 0: then only the new secret is valid.");
    public static Refusal Disabled { get; } = new(
        RefusalKind.Conflict, "webhook.is_disabled", "The webhook is disabled and gets no deliveries. Set `disabled` to false first.");
    public static Refusal NotReached { get; } = new(
        RefusalKind.Invalid, "webhook.position_ahead",
        "No change has the position in `since` yet. Send the `seq` of a change from `/v1/changes`, or 0 for everything.");
}
