namespace NetworkBackend.Activities;

/// <summary>Reports the changes of registrations to the organisers' webhooks.</summary>
internal sealed partial class ActivityGrain : IActivityWebhooks
{
    public Task QueueRegistrationWebhooks(CancellationToken cancellation) =>
        registrationWebhooks.CreateDeliveries(Id, Journal, cancellation);
}
