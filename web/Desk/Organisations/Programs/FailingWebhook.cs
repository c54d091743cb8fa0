using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Web.Desk.Programs;

/// <summary>A webhook whose last attempt failed, or that the server has disabled.</summary>
/// <param name="LastDelivery">Its last attempt; null if the recent log has none.</param>
public sealed record FailingWebhook(WebhookView Webhook, DeliveryView? LastDelivery)
{
    private const int RecentDeliveries = 100;

    /// <summary>The rest of the address can be a secret.</summary>
    public string Host => new Uri(Webhook.Address).Authority;

    internal static async Task<ImmutableArray<FailingWebhook>> LoadAll(
        DeskRequest request,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var webhooks = await grains.WebhookQueries.List(
            request.By,
            request.Organisation,
            after: null,
            int.MaxValue,
            cancellation
        );
        List<FailingWebhook> failing = [];
        foreach (var webhook in webhooks.OrEmpty())
        {
            var log = await grains
                .Webhook(webhook.Id)
                .ListDeliveries(request.By, state: null, after: null, RecentDeliveries, cancellation);
            var last = log.OrEmpty()
                .Where(it => it is { Attempted: not null, Error: not "overtaken" })
                .MaxBy(it => it.Attempted);
            var fails =
                webhook.State == WebhookState.Active
                    ? webhook.PausedUntil is not null || last?.Error is not null
                    : webhook.Reason is not null;
            if (fails)
            {
                failing.Add(new FailingWebhook(webhook, last));
            }
        }

        return [.. failing];
    }
}
