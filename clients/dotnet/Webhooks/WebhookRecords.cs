namespace NetworkBackend.ApiClient;

/// <param name="Url">The receiver.</param>
/// <param name="Types">Types of changes. Default: all.</param>
/// <param name="Selection">Only changes of this list: see <see cref="FeedsClient.Url"/>.</param>
public sealed record NewWebhook(string Url, IReadOnlyList<string>? Types = null, string? Selection = null) : ApiObject;

/// <summary>What is null stays as it is.</summary>
public sealed record WebhookChange(
    string? Url = null,
    IReadOnlyList<string>? Types = null,
    string? Selection = null,
    bool? Disabled = null
) : ApiObject;

/// <summary>
/// <c>State</c> is <c>active</c> or <c>disabled</c>. Only a new or rotated webhook has its <c>Secret</c>.
/// </summary>
public sealed record Webhook(
    string Id,
    string Url,
    IReadOnlyList<string> Types,
    string? Selection,
    string State,
    string? Reason,
    string? Secret
) : Versioned
{
    /// <summary>Without the secret.</summary>
    public override string ToString() => $"Webhook {Id} ({State})";
}

/// <summary>
/// <c>State</c> is <c>pending</c>, <c>delivered</c> or <c>failed</c>. <c>Status</c> is the receiver's.
/// </summary>
public sealed record Delivery(string Id, string State, int? Status, string? Error) : ApiObject;

/// <summary>A verified delivery. A change can arrive more than once, with the same <c>Id</c>.</summary>
public sealed record WebhookEvent(string Id, DateTimeOffset Time, Change Data) : ApiObject;
