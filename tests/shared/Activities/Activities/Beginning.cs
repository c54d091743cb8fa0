using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// Lets an activity begin when a test is ready for it. A test that plans one a few seconds ahead comes too late on a
/// busy machine.
/// </summary>
internal static class Beginning
{
    /// <summary>Moves the activity at this address to the next moment, and ends when it has begun.</summary>
    public static async Task Begin(this RunningGateway gateway, string address)
    {
        var clock = gateway.Services.GetRequiredService<TimeProvider>();
        var to = (await gateway.Operator.Get(address)).IsStatus(200).Text("format");
        for (var ahead = TimeSpan.FromSeconds(2); ; ahead *= 2)
        {
            var starts = clock.GetUtcNow() + ahead;
            var moved = await gateway.Operator.Post(
                $"{address}/shape",
                new
                {
                    to,
                    starts,
                    reason = "Vi begynner tidligere",
                },
                IfMatch.Any
            );
            if (moved.Status == 200 || moved.Code != "shape.needs_date")
            {
                moved.IsStatus(200);
                await Waiting.Until(() => clock.GetUtcNow() > starts);
                return;
            }
        }
    }
}
