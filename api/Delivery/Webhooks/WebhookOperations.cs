using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Webhooks;

internal static class WebhookOperations
{
    private static readonly Access staff = Access.RoleInOrganisationOrOperator(Role.Reader, "the webhook's organisation");
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the webhook's organisation");

    public static Operation ListWebhooks { get; } = Operation.CreateRead(
        "listWebhooks", "Lists an organisation's webhooks. Only for its staff.", "webhooks.read").WithAccess(staff) with { Cost = RequestCosts.Page };
    public static Operation RegisterWebhook { get; } = Operation.CreateWrite(
        "registerWebhook", "Creates a webhook. The response contains the secret that signs its deliveries.", "webhooks.write", 201).WithAccess(editors)
        with { MayBeGone = true };
    public static Operation GetWebhook { get; } = Operation.CreateRead(
        "getWebhook", "Returns a webhook. Only for its organisation's staff.", "webhooks.read").WithAccess(staff);
    public static Operation ChangeWebhook { get; } = Operation.CreateConditionalWrite(
        "changeWebhook", "Changes, disables or enables a webhook.", "webhooks.write").WithAccess(editors);
    public static Operation RemoveWebhook { get; } = Operation.CreateWrite(
        "removeWebhook", "Deletes a webhook and its delivery log permanently.", "webhooks.write", 204).WithAccess(editors);
    public static Operation RotateWebhookSecret { get; } = Operation.CreateWrite(
        "rotateWebhookSecret", "Rotates a webhook's secret. Deliveries are signed with both secrets for a while.", "webhooks.write").WithAccess(editors)
        with { MayBeGone = true };
    public static Operation TestWebhook { get; } = Operation.CreateWrite(
        "testWebhook", "Sends a test event to a webhook, and returns the result.", "webhooks.write").WithAccess(editors);
    public static Operation ListDeliveries { get; } = Operation.CreateRead(
        "listDeliveries", "Lists a webhook's deliveries, newest first. Only for its organisation's staff.", "webhooks.read").WithAccess(staff)
        with { Cost = RequestCosts.Page };
    public static Operation ReplayDelivery { get; } = Operation.CreateWrite("replayDelivery", "Sends a delivery again.", "webhooks.write").WithAccess(editors);
    public static Operation ReplayDeliveries { get; } = Operation.CreateWrite(
        "replayDeliveries", "Sends all changes since a position again.", "webhooks.write").WithAccess(editors);
}
