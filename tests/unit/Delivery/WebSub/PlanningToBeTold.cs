using NetworkBackend.Shared.Outbound;
using NetworkBackend.Sources;
using NetworkBackend.Sources.Following;

namespace NetworkBackend.Tests.WebSub;

public class PlanningToBeTold
{
    private static readonly DateTimeOffset now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly SourceId source = new("src-aaaaaaaaaaaa");
    private static readonly AdvertisedHub advertisedHub = new("https://hub.example.org/", "https://example.org/feed");
    private static readonly WebSubPlan plan = Plan(new("https://us.example.org/"));

    [Fact]
    public void no_websub_subscription_is_requested_without_a_hub_or_a_callback_url()
    {
        Assert.Null(plan.SubscriptionForNextRequest(null, null, source, now));
        Assert.Null(plan.SubscriptionForNextRequest(Asked(), null, source, now));
        Assert.Null(Plan(null).SubscriptionForNextRequest(null, advertisedHub, source, now));
    }

    [Fact]
    public void a_subscription_has_an_unguessable_secret_and_callback_url()
    {
        var (one, two) = (Asked(), Asked());
        Assert.Equal((advertisedHub, now), (one.Offer, one.Asked));
        Assert.StartsWith(
            $"https://us.example.org/websub/callbacks/{source}/",
            plan.CallbackUrlOf(source, one),
            StringComparison.Ordinal
        );
        Assert.True(plan.IsValidToken(source, one, TokenOf(one)));
        Assert.Equal(64, TokenOf(one).Length);
        Assert.DoesNotContain(TokenOf(one), one.Token, StringComparison.Ordinal);
        Assert.Equal(64, plan.DecryptSecret(source, one)!.Length);
        Assert.DoesNotContain(plan.DecryptSecret(source, one)!, one.Secret, StringComparison.Ordinal);
        Assert.NotEqual(
            (TokenOf(one), plan.DecryptSecret(source, one)),
            (TokenOf(two), plan.DecryptSecret(source, two))
        );
    }

    [Fact]
    public void a_new_hub_or_topic_gets_a_new_subscription_with_a_new_callback_url()
    {
        var askedRecord = Asked();
        foreach (
            var other in new[]
            {
                advertisedHub with
                {
                    Hub = "https://other.example.org/",
                },
                advertisedHub with
                {
                    Topic = "https://example.org/other",
                },
            }
        )
        {
            var next = plan.SubscriptionForNextRequest(askedRecord, other, source, now.AddMinutes(1))!;
            Assert.Equal((other, now.AddMinutes(1)), (next.Offer, next.Asked));
            Assert.NotEqual(askedRecord.Token, next.Token);
        }
    }

    [Fact]
    public void a_subscription_is_renewed_after_four_fifths_of_its_lease()
    {
        var told = WebSubPlan.SubscriptionAfterConfirmation(Asked(), TimeSpan.FromDays(10), now);
        Assert.Equal(told, plan.SubscriptionForNextRequest(told, advertisedHub, source, now.AddDays(8).AddSeconds(-1)));
        var renewed = plan.SubscriptionForNextRequest(told, advertisedHub, source, now.AddDays(8))!;
        Assert.Equal(
            (told.Token, told.Secret, now.AddDays(8), now.AddDays(10)),
            (renewed.Token, renewed.Secret, renewed.Asked, renewed.Until)
        );
        Assert.Null(plan.SubscriptionForNextRequest(told, advertisedHub, source, now.AddDays(11))!.Until);
    }

    [Fact]
    public void a_subscription_is_retried_an_hour_after_no_answer_and_a_day_after_a_denial()
    {
        Assert.Equal(now, plan.SubscriptionForNextRequest(Asked(), advertisedHub, source, now.AddMinutes(59))!.Asked);
        Assert.Equal(
            now.AddHours(1),
            plan.SubscriptionForNextRequest(Asked(), advertisedHub, source, now.AddHours(1))!.Asked
        );
        var denied = WebSubPlan.SubscriptionAfterDenial(
            WebSubPlan.SubscriptionAfterConfirmation(Asked(), TimeSpan.FromDays(10), now),
            now
        );
        Assert.Null(denied.Until);
        Assert.Equal(now, plan.SubscriptionForNextRequest(denied, advertisedHub, source, now.AddHours(23))!.Asked);
        Assert.Equal(
            now.AddDays(1),
            plan.SubscriptionForNextRequest(denied, advertisedHub, source, now.AddDays(1))!.Asked
        );
    }

    [Fact]
    public void a_secret_that_cannot_be_decrypted_is_replaced_in_a_new_subscription()
    {
        var askedRecord = Asked() with { Secret = "AAAA" };
        Assert.Null(plan.DecryptSecret(source, askedRecord));
        var next = plan.SubscriptionForNextRequest(askedRecord, advertisedHub, source, now)!;
        Assert.NotEqual(askedRecord.Token, next.Token);
        Assert.NotNull(plan.DecryptSecret(source, next));
    }

    [Fact]
    public void a_hub_verification_is_accepted_only_for_the_requested_token_topic_and_mode()
    {
        var askedRecord = Asked();
        HubQuestion question = new(TokenOf(askedRecord), "subscribe", advertisedHub.Topic, TimeSpan.FromDays(1));
        Assert.Equal(now.AddDays(1), plan.SubscriptionAfterHubCallback(source, askedRecord, question, now)!.Until);
        Assert.Null(
            plan.SubscriptionAfterHubCallback(source, askedRecord, question with { Mode = "denied" }, now)!.Until
        );
        foreach (
            var other in new[]
            {
                question with
                {
                    Token = "x",
                },
                question with
                {
                    Topic = "x",
                },
                question with
                {
                    Mode = "unsubscribe",
                },
                question with
                {
                    Mode = "",
                },
            }
        )
        {
            Assert.Null(plan.SubscriptionAfterHubCallback(source, askedRecord, other, now));
        }

        Assert.Null(plan.SubscriptionAfterHubCallback(source, null, question, now));
    }

    [Fact]
    public void polling_slows_down_only_after_a_confirmed_hub_has_pushed()
    {
        var usual = now.AddMinutes(20);
        var told = WebSubPlan.SubscriptionAfterConfirmation(Asked(), TimeSpan.FromDays(10), now);
        Assert.Equal(usual, WebSubPlan.NextPollTime(usual, null, now));
        Assert.Equal(usual, WebSubPlan.NextPollTime(usual, told, now));
        Assert.Equal(usual, WebSubPlan.NextPollTime(usual, Asked() with { IsProven = true }, now));
        Assert.Equal(now + WebSubPlan.Seldom, WebSubPlan.NextPollTime(usual, told with { IsProven = true }, now));
        Assert.Equal(now.AddHours(10), WebSubPlan.NextPollTime(now.AddHours(10), told with { IsProven = true }, now));
        Assert.Null(WebSubPlan.NextPollTime(null, told with { IsProven = true }, now));
    }

    [Fact]
    public void the_next_poll_comes_in_time_to_renew_the_lease()
    {
        var told = WebSubPlan.SubscriptionAfterConfirmation(Asked(), TimeSpan.FromHours(2), now) with
        {
            IsProven = true,
        };
        Assert.Equal(now.AddHours(1.6), WebSubPlan.NextPollTime(now.AddMinutes(20), told, now));
        Assert.Equal(now.AddDays(2), WebSubPlan.NextPollTime(now.AddDays(2), told, now.AddDays(1))); // it has ended
    }

    private static string TokenOf(HubSubscriptionRecord subscription) =>
        plan.CallbackUrlOf(source, subscription).Split('/')[^1];

    private static HubSubscriptionRecord Asked() => plan.SubscriptionForNextRequest(null, advertisedHub, source, now)!;

    private static WebSubPlan Plan(Uri? address) =>
        new(new(new Key()), new OutboundOptions { InstallationUrl = address });

    private sealed class Key : ISealingKey
    {
        public byte[] SecretsKey { get; } = new byte[32];
    }
}
