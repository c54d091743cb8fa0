namespace NetworkBackend.Activities;

/// <summary>Reports the changes of an activity's registrations to its organisers' webhooks.</summary>
[Alias("activity-webhooks")]
public interface IActivityWebhooks : IGrainWithStringKey
{
    /// <summary>Creates deliveries for the next changes. Only the dispatcher calls it. Idempotent.</summary>
    [Alias("report-registration-changes")]
    Task QueueRegistrationWebhooks(CancellationToken cancellation);
}
