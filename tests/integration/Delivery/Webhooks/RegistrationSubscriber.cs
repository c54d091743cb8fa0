using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Tests.Webhooks;

/// <summary>An organisation's program with a webhook for <c>registration.changed</c>.</summary>
internal sealed class RegistrationSubscriber(RunningGateway gateway, Receiver receiver, Client key, string webhook)
    : IAsyncDisposable
{
    public Receiver Receiver => receiver;

    public Client Key => key;

    public static async Task<RegistrationSubscriber> Start(RunningGateway gateway, string organisation)
    {
        var receiver = await Receiver.Start();
        var key = await gateway.IssueKeyFor(organisation, "editor");
        var request = new { url = receiver.Address(), types = (string[])["registration.changed"] };
        var registered = await key.Post("/v1/webhooks", request).IsStatus(201);
        return new(gateway, receiver, key, $"/v1/webhooks/{registered.Text("id")}");
    }

    /// <summary>Waits until nothing is under way, and returns the events since the last call.</summary>
    public async Task<List<(string Url, bool IsDeleted)>> TakeEvents()
    {
        await Tests.Waiting.Until(IsAllDelivered);
        List<Delivered> deliveries = [];
        while (receiver.Told.TryDequeue(out var delivery))
        {
            deliveries.Add(delivery);
        }

        var events = deliveries.DistinctBy(it => it.Id).Select(it => it.Data);
        return [.. events.Select(it => (it.GetProperty("url").GetString()!, it.GetProperty("deleted").GetBoolean()))];
    }

    public async ValueTask DisposeAsync()
    {
        await gateway.Operator.Delete(webhook, IfMatch.Any);
        await receiver.DisposeAsync();
    }

    /// <summary>Does the dispatcher's work, which would otherwise take a second each time.</summary>
    private async Task<bool> IsAllDelivered()
    {
        var grains = gateway.Services.GetRequiredService<IGrainFactory>();
        var queued = await gateway.Services.GetRequiredService<RegistrationChanges>().ListActivities(default);
        await Task.WhenAll(queued.Select(it => grains.Activity(it).QueueRegistrationWebhooks(default)));
        await grains.Webhook(new WebhookId(webhook.Split('/')[^1])).DeliverDueMessages(default);
        var pending = await key.Get($"{webhook}/deliveries?state=pending&limit=1").IsStatus(200);
        return queued.IsEmpty && !pending.Items.Any();
    }
}
