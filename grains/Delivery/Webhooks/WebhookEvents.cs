using System.Text.Json.Serialization;

namespace NetworkBackend.Webhooks;

/// <summary>
/// The events of a webhook. Their names are stored in the journal permanently. Single deliveries are not events.
/// </summary>
[JsonDerivedType(typeof(WebhookRegistered), "webhook.registered")]
[JsonDerivedType(typeof(WebhookChanged), "webhook.changed")]
[JsonDerivedType(typeof(WebhookRotated), "webhook.rotated")]
[JsonDerivedType(typeof(WebhookDisabled), "webhook.disabled")]
[JsonDerivedType(typeof(WebhookEnabled), "webhook.enabled")]
[JsonDerivedType(typeof(WebhookRemoved), "webhook.removed")]
internal abstract record WebhookEvent;

/// <param name="Organisation">The organisation that owns it; null for an operator's.</param>
/// <param name="Settings">The URL and the subscribed types.</param>
/// <param name="Source">The URL of this installation's changes, used as the source in messages.</param>
/// <param name="SecretOf">
/// The value from which its secret is derived, together with a secret of the installation that is not in the database.
/// </param>
/// <param name="At">The time of the registration.</param>
internal sealed record WebhookRegistered(
    OrganisationId? Organisation,
    WebhookSettings Settings,
    string Source,
    string SecretOf,
    DateTimeOffset At
) : WebhookEvent;

internal sealed record WebhookChanged(WebhookSettings Settings) : WebhookEvent;

/// <param name="SecretOf">The value from which the new secret is derived.</param>
/// <param name="Until">Until when the previous secret is valid.</param>
internal sealed record WebhookRotated(string SecretOf, DateTimeOffset Until) : WebhookEvent;

/// <param name="Code">The reason; null if a user disabled it.</param>
internal sealed record WebhookDisabled(string? Code) : WebhookEvent;

internal sealed record WebhookEnabled : WebhookEvent;

internal sealed record WebhookRemoved : WebhookEvent;

/// <summary>The settings of a webhook.</summary>
/// <param name="Address">The URL that is called.</param>
/// <param name="Types">The subscribed types of changes; empty for all.</param>
/// <param name="Selection">The address of the list whose items alone are delivered; null for all changes.</param>
internal sealed record WebhookSettings(string Address, ImmutableArray<string> Types, string? Selection = null)
{
    public bool Equals(WebhookSettings? other) =>
        other is not null
        && Address == other.Address
        && Selection == other.Selection
        && Types.SequenceEqual(other.Types);

    public override int GetHashCode() => HashCode.Combine(Address, Types.Length);
}
