using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Webhooks;

internal static class WebhookOperations
{
    private static readonly Access staff = Access.Of(Role.Reader, "the webhook's organisation");
    private static readonly Access editors = Access.Of(Role.Editor, "the webhook's organisation");

    public static Operation ListWebhooks { get; } = Operation.Read(
        "listWebhooks", "Lists an organisation's webhooks. Only for its staff.", "webhooks.read").For(staff) with { Cost = RequestCosts.Page };
    public static Operation RegisterWebhook { get; } = Operation.Write(
        "registerWebhook", "Creates a webhook. The response contains the secret that signs its deliveries.", "webhooks.write", 201).For(editors)
        with { MayBeGone = true };
    public static Operation GetWebhook { get; } = Operation.Read(
        "getWebhook", "Returns a webhook. Only for its organisation's staff.", "webhooks.read").For(staff);
    public static Operation ChangeWebhook { get; } = Operation.Change(
        "changeWebhook", "Changes, disables or enables a webhook.", "webhooks.write").For(editors);
    public static Operation RemoveWebhook { get; } = Operation.Write(
        "removeWebhook", "Deletes a webhook and its delivery log permanently.", "webhooks.write", 204).For(editors);
    public static Operation RotateWebhookSecret { get; } = Operation.Write(
        "rotateWebhookSecret", "Rotates a webhook's secret. Deliveries are signed with both secrets for a while.", "webhooks.write").For(editors)
        with { MayBeGone = true };
    public static Operation TestWebhook { get; } = Operation.Write(
        "testWebhook", "Sends a test event to a webhook, and returns the result.", "webhooks.write").For(editors);
    public static Operation ListDeliveries { get; } = Operation.Read(
        "listDeliveries", "Lists a webhook's deliveries, newest first. Only for its organisation's staff.", "webhooks.read").For(staff)
        with { Cost = RequestCosts.Page };
    public static Operation ReplayDelivery { get; } = Operation.Write("replayDelivery", "Sends a delivery again.", "webhooks.write").For(editors);
    public static Operation ReplayDeliveries { get; } = Operation.Write(
        "replayDeliveries", "Sends all changes since a position again.", "webhooks.write").For(editors);
}
