using NetworkBackend.Shared.Outbound;
using NetworkBackend.Tests.Sources;
using NetworkBackend.WebSub;

namespace NetworkBackend.Tests.WebSub;

/// <summary>What a call to a subscriber comes to, without a hub around it.</summary>
public class CallingSubscribers
{
    private static readonly TopicContent content = new(1, "https://example.org/websub", "text/plain", [1, 2, 3]);

    [Theory]
    [
        InlineData(200, true, false),
        InlineData(204, true, false),
        InlineData(302, false, false),
        InlineData(404, false, false),
        InlineData(410, false, true),
        InlineData(500, false, false)
    ]
    public async Task a_websub_delivery_succeeds_with_2xx_and_the_subscriber_is_gone_with_410(
        int status,
        bool taken,
        bool gone
    )
    {
        await using var subscriber = await Subscriber.Start();
        subscriber.Takes = () => Task.FromResult(status);
        using var client = Calls();
        var delivery = await client.Deliver(
            "https://example.org/feed",
            subscriber.NewCallback(),
            null,
            content,
            false,
            CancellationToken.None
        );
        Assert.Equal((taken, gone), (delivery.IsDelivered, delivery.IsGone));
    }

    [Fact]
    public async Task a_websub_delivery_reports_the_subscribers_retry_after()
    {
        await using var subscriber = await Subscriber.Start();
        (subscriber.Takes, subscriber.RetryAfter) = (() => Task.FromResult(503), "120");
        using var client = Calls();
        Assert.Equal(
            TimeSpan.FromMinutes(2),
            (
                await client.Deliver(
                    "https://example.org/feed",
                    subscriber.NewCallback(),
                    null,
                    content,
                    false,
                    CancellationToken.None
                )
            ).RetryAfter
        );
    }

    [Theory, InlineData(429), InlineData(500), InlineData(503)]
    public async Task a_429_or_5xx_leaves_a_websub_verification_undecided(int status)
    {
        await using var subscriber = await Subscriber.Start();
        subscriber.Answers = it => (status, it);
        using var client = Calls();
        Assert.Equal(
            IntentVerification.Unknown,
            await client.VerifyIntent(
                "https://example.org/feed",
                subscriber.NewCallback(),
                true,
                TimeSpan.FromDays(1),
                CancellationToken.None
            )
        );
    }

    [Fact]
    public async Task an_unreachable_callback_is_undecided_and_a_private_address_is_never_called()
    {
        using (var client = Calls())
        {
            Assert.Equal(
                IntentVerification.Unknown,
                await client.VerifyIntent(
                    "https://example.org/feed",
                    "http://127.0.0.1:9/",
                    true,
                    TimeSpan.FromDays(1),
                    CancellationToken.None
                )
            );
            Assert.Equal(
                IntentVerification.Denied,
                await client.VerifyIntent(
                    "https://example.org/feed",
                    "http://10.0.0.1/",
                    true,
                    TimeSpan.FromDays(1),
                    CancellationToken.None
                )
            );
        }

        await using var subscriber = await Subscriber.Start();
        using var strict = Calls(new());
        foreach (
            var inside in new[]
            {
                subscriber.NewCallback(),
                subscriber.NewCallback().Replace("127.0.0.1", "2130706433", StringComparison.Ordinal),
                subscriber.NewCallback().Replace("127.0.0.1", "[::ffff:127.0.0.1]", StringComparison.Ordinal),
            }
        )
        {
            Assert.Equal(
                IntentVerification.Denied,
                await strict.VerifyIntent(
                    "https://example.org/feed",
                    inside,
                    true,
                    TimeSpan.FromDays(1),
                    CancellationToken.None
                )
            );
            Assert.False(
                (
                    await strict.Deliver(
                        "https://example.org/feed",
                        inside,
                        null,
                        content,
                        false,
                        CancellationToken.None
                    )
                ).IsDelivered
            );
        }

        Assert.Equal((0, 0), (subscriber.Asked.Count, subscriber.Tried));
    }

    private static SubscriberClient Calls(OutboundOptions? options = null)
    {
        options ??= new() { AllowLoopback = true };
        return new(options, new(options) { ConnectSocket = OnThisMachine.Open }, TestClock.Provider);
    }
}
