using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Webhooks;

/// <summary>Webhooks that their owners have disabled or removed, and secrets that they have replaced.</summary>
internal sealed class WebhookRemovals : IRemovals<Webhook, WebhookEvent>
{
    private const string Disabled = "disabled";
    private const string Removed = "removed";
    private const string SecretReplaced = "secret-replaced";

    public IEnumerable<Removal> RemovalsIn(Transition<Webhook, WebhookEvent> transition) =>
        [
            .. Removal.ForFlagChange(
                Disabled,
                IsDisabledByOwner(transition.Before),
                IsDisabledByOwner(transition.After)
            ),
            .. transition.Events.OfType<WebhookRemoved>().Select(_ => new Removal(Removed)),
            // The id of the command, from which only keys.secret makes the secret. So the receiver's new secret keeps
            // working.
            .. transition
                .Events.OfType<WebhookRotated>()
                .Select(it => new Removal(SecretReplaced, $"{it.Until.ToUnixTimeSeconds()},{it.SecretOf}")),
        ];

    public Decision<WebhookEvent> DecideRepeatedRemoval(Webhook state, Removal removal, RemovalContext context) =>
        removal.ActionCode switch
        {
            Disabled when state.IsActive => new WebhookDisabled(Code: null),
            Removed => state.Remove(Caller.System) with
            {
                Statements = DeliveryLog.RemoveWebhookStatements(new WebhookId(context.ResourceId)),
            },
            SecretReplaced => new WebhookRotated(removal.SubjectParts[1], removal.TimeInSubjectPart(0)),
            _ => Decision.AlreadySo,
        };

    private static bool IsDisabledByOwner(Webhook webhook) => webhook is { State: WebhookState.Disabled, Reason: null };
}
