using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Centres;
using NetworkBackend.Shared.Outbound;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Webhooks;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Webhooks;

/// <summary>By a set clock, through the whole silo, on both databases.</summary>
[Trait("Size", "rest")]
public class TellingByTheSchedule
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly DateTimeOffset begin = new(2026, 3, 1, 12, 0, 30, TimeSpan.Zero);
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly WebhookId id = new("whk-bbbbbbbbbbbb");
    private static readonly Caller editor = TestCaller.Editor(kbt);

    // What the documents promise, up to a fifth longer by lot.
    private static readonly TimeSpan[] promised =
    [
        TimeSpan.FromSeconds(5),
        TimeSpan.FromMinutes(5),
        TimeSpan.FromMinutes(30),
        TimeSpan.FromHours(2),
        TimeSpan.FromHours(5),
        TimeSpan.FromHours(10),
        TimeSpan.FromHours(14),
        TimeSpan.FromHours(20),
        TimeSpan.FromHours(24),
    ];

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task a_failing_delivery_is_tried_ten_times_on_schedule_and_then_the_webhook_is_disabled(
        DatabaseKind kind
    )
    {
        await using var receiver = await Receiver.Start();
        receiver.Answers = _ => Task.FromResult(500);
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(begin);
        await using var silo = await Started(database, clock);
        await Registered(silo, receiver);
        await Changes(silo, "En");
        for (var attempts = 1; attempts <= 10; attempts++)
        {
            await Waiting.Until(async () => (await Only(silo)).Attempts == attempts);
            var delivery = await Only(silo);
            Assert.Equal((500, "status", clock.Now), (delivery.Status, delivery.Error, delivery.Attempted));
            if (attempts < 10)
            {
                Assert.Equal(DeliveryState.Pending, delivery.State);
                Assert.InRange(delivery.Next!.Value - clock.Now, promised[attempts - 1], promised[attempts - 1] * 1.2);
                clock.Now = delivery.Next.Value;
            }
        }

        Assert.Equal((DeliveryState.Failed, null), ((await Only(silo)).State, (await Only(silo)).Next));
        Assert.Equal(10, receiver.Tried.Count);
        Assert.Single(receiver.Tried.Select(it => it.Id).Distinct());

        // Three days without anything taken: it is disabled, and its centre told.
        await Waiting.Until(async () =>
            (await silo.Grains.Webhook(id).Get(editor, none)).Value
                is { State: WebhookState.Disabled, Reason: "failing" }
        );
        Assert.Equal(
            id,
            Assert.Single((await silo.Grains.CentreQueries.ListNotices(editor, kbt, null, 10, none)).Value).Webhook
        );
    }

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task days_without_delivery_attempts_do_not_disable_a_webhook(DatabaseKind kind)
    {
        await using var receiver = await Receiver.Start();
        receiver.Answers = _ => Task.FromResult(503);
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(begin);
        await using var silo = await Started(database, clock);
        await Registered(silo, receiver);
        await Changes(silo, "En");
        for (var attempts = 1; attempts <= 3; attempts++)
        {
            await Waiting.Until(async () =>
            {
                await silo.Grains.Webhook(id).DeliverDueMessages(none);
                return (await Only(silo)).Attempts == attempts;
            });
            clock.Now += TimeSpan.FromDays(7);
        }

        Assert.Equal(WebhookState.Active, (await silo.Grains.Webhook(id).Get(editor, none)).Value!.State);
    }

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task a_change_made_before_the_dispatcher_starts_is_delivered(DatabaseKind kind)
    {
        await using var receiver = await Receiver.Start();
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.StartQuietly(database, with: With(new(begin)));
        await Registered(silo, receiver);
        await Changes(silo, "En");
        await silo.Grains.Dispatcher.Start(none);
        await Waiting.Until(async () => (await Only(silo)).State == DeliveryState.Delivered);
        Assert.Single(receiver.Told);
    }

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task a_429_pauses_deliveries_until_retry_after_and_then_all_are_sent_in_order(DatabaseKind kind)
    {
        await using var receiver = await Receiver.Start();
        (receiver.Answers, receiver.RetryAfter) = (_ => Task.FromResult(429), "7200");
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(begin);
        await using var silo = await Started(database, clock);
        await Registered(silo, receiver);
        await Changes(silo, "En");
        await Waiting.Until(() => receiver.Tried.Count == 1);
        await Waiting.Until(async () => (await Only(silo)).Attempts == 1);
        var next = (await Only(silo)).Next!.Value;
        Assert.InRange(next - begin, TimeSpan.FromHours(2), TimeSpan.FromHours(2) + TimeSpan.FromSeconds(1));
        await Changes(silo, "To");
        clock.Now = next - TimeSpan.FromMinutes(1);
        await Waiting.Until(async () => (await All(silo)).Length == 2);
        Assert.Single(receiver.Tried);
        receiver.Answers = _ => Task.FromResult(204);
        clock.Now = next;
        await Waiting.Until(() =>
        {
            clock.Now += TimeSpan.FromSeconds(1); // a call that takes too long on a busy machine is tried again
            return receiver.Told.Count == 2;
        });
        Assert.Equal(receiver.Told.Select(it => it.Seq).Order(), receiver.Told.Select(it => it.Seq));
    }

    [Fact, Trait("Size", "long")]
    public async Task completed_deliveries_are_deleted_after_a_month_and_pending_ones_are_kept()
    {
        await using var receiver = await Receiver.Start();
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        SetClock clock = new(begin);
        await using var silo = await Started(database, clock);
        await Registered(silo, receiver);
        await Changes(silo, "En");
        await Waiting.Until(async () => (await All(silo)).SingleOrDefault()?.State == DeliveryState.Delivered);
        clock.Now = begin + TimeSpan.FromDays(29);
        Assert.Single(await All(silo));
        receiver.Answers = _ => Task.FromResult(500);
        await Changes(silo, "To");
        await Waiting.Until(async () => (await All(silo)).Length == 2);
        clock.Now = begin + TimeSpan.FromDays(31);
        await Waiting.Until(async () => (await All(silo)).Length == 1);
        Assert.NotEqual(DeliveryState.Delivered, (await Only(silo)).State);
    }

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task a_delivery_waits_for_the_failed_earlier_delivery_of_the_same_resource(DatabaseKind kind)
    {
        await using var receiver = await Receiver.Start();
        receiver.Answers = _ => Task.FromResult(500);
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(begin);
        await using var silo = await Started(database, clock);
        await Registered(silo, receiver);
        await Changes(silo, "En");
        await Waiting.Until(async () => (await Only(silo)).Attempts == 1);
        await Changes(silo, "To");
        await Waiting.Until(async () =>
            await All(silo) is [{ Attempts: 0 } second, { Attempts: 1 } first]
            && second.Next == first.Next
            && first.Next > clock.Now
        );

        // Told again at somebody's wish, it has what waits for it told as well, though the clock stands still.
        receiver.Answers = _ => Task.FromResult(204);
        await silo.Grains.Webhook(id).ReplayDelivery(editor, (await All(silo))[1].Id, none).Succeeds();
        await Waiting.Until(() => receiver.Told.Count == 2);
        Assert.Equal(receiver.Told.Select(it => it.Seq).Order(), receiver.Told.Select(it => it.Seq));
    }

    [Fact, Trait("Size", "long")]
    public async Task a_disabled_webhooks_pending_deliveries_are_deleted_after_a_month()
    {
        await using var receiver = await Receiver.Start();
        receiver.Answers = _ => Task.FromResult(500);
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        SetClock clock = new(begin);
        await using var silo = await Started(database, clock);
        await Registered(silo, receiver);
        await Changes(silo, "En");
        await Waiting.Until(async () => (await Only(silo)).Attempts == 1);
        await silo.Grains.Webhook(id).Edit(new(editor, "disable", ""), new(null, null, true), none).Succeeds();
        clock.Now = begin + TimeSpan.FromDays(29);
        Assert.Equal(DeliveryState.Pending, (await Only(silo)).State);
        clock.Now = begin + TimeSpan.FromDays(31);
        await Waiting.Until(async () => (await All(silo)).Length == 0);
    }

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task a_successful_test_delivery_ends_the_pause_and_sends_all_pending_deliveries(DatabaseKind kind)
    {
        await using var receiver = await Receiver.Start();
        receiver.Answers = _ => Task.FromResult(503);
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(begin);
        await using var silo = await Started(database, clock);
        await Registered(silo, receiver);
        await Changes(silo, "En");
        await Waiting.Until(async () => (await Only(silo)).Attempts == 1);
        await Changes(silo, "To", "varres");
        await Waiting.Until(async () => (await All(silo)).Length == 2);
        var until = (await Webhook(silo)).PausedUntil!.Value;
        Assert.InRange(until - clock.Now, TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(6));
        Assert.Equal(
            until,
            Assert.Single((await silo.Grains.WebhookQueries.List(editor, kbt, null, 10, none)).Value).PausedUntil
        );
        Assert.All(await All(silo), it => Assert.True(it.Next >= until));

        // The clock stands still.
        receiver.Answers = _ => Task.FromResult(204);
        Assert.Equal(DeliveryState.Delivered, (await silo.Grains.Webhook(id).SendTestEvent(editor, none)).Value!.State);
        await Waiting.Until(() => receiver.Told.Count == 3);
        Assert.Null((await Webhook(silo)).PausedUntil);
    }

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task a_failed_delivery_is_retried_as_soon_as_another_delivery_succeeds(DatabaseKind kind)
    {
        await using var receiver = await Receiver.Start();
        receiver.Answers = _ => Task.FromResult(503);
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(begin);
        await using var silo = await Started(database, clock);
        await Registered(silo, receiver);
        await Changes(silo, "En");
        await Waiting.Until(async () => (await Only(silo)).Attempts == 1);
        clock.Now = (await Only(silo)).Next!.Value;
        await Waiting.Until(async () => (await Only(silo)).Attempts == 2);
        receiver.Answers = _ => Task.FromResult(204);
        await Changes(silo, "To", "varres");
        clock.Now = (await Webhook(silo)).PausedUntil!.Value;
        await Waiting.Until(() => receiver.Told.Count == 2);
        Assert.True(clock.Now - begin < TimeSpan.FromMinutes(1));
    }

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task one_always_failing_delivery_does_not_hold_up_deliveries_of_other_resources(DatabaseKind kind)
    {
        await using var receiver = await Receiver.Start();
        receiver.Answers = it =>
            Task.FromResult(it.Event.GetProperty("subject").GetString() == $"centre/{kbt}" ? 503 : 204);
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(begin);
        await using var silo = await Started(database, clock);
        await Registered(silo, receiver);
        await Changes(silo, "En");
        await Waiting.Until(async () => (await Only(silo)).Attempts == 1);
        for (var i = 1; i <= 4; i++)
        {
            await Changes(silo, $"{i}", $"centre-{i}");
            await Waiting.Until(async () =>
            {
                clock.Now = (await Webhook(silo)).PausedUntil ?? clock.Now;
                return receiver.Told.Count == i;
            });
        }

        Assert.True(clock.Now - begin < TimeSpan.FromMinutes(1));
        Assert.InRange((await All(silo))[^1].Attempts, 2, 3); // the fourth is five minutes later
    }

    [Theory, OnDatabases]
    public async Task a_backlog_of_more_than_one_page_of_changes_is_delivered_whole(DatabaseKind kind)
    {
        const int Backlog = DeliveryFanout.ChangesAtOnce + 5;
        var isHeldBack = true;
        OutboundOptions options = new() { AllowLoopback = true, IsHeldBack = () => isHeldBack };
        await using var receiver = await Receiver.Start();
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database, with: it =>
            it.Replace(ServiceDescriptor.Singleton(options))
        );
        await Registered(silo, receiver);
        for (var i = 1; i <= Backlog; i++)
        {
            await Changes(silo, $"{i}", $"centre-{i}");
        }

        Assert.Empty(await All(silo));
        isHeldBack = false;

        await Waiting.Until(() => receiver.Told.DistinctBy(it => it.Id).Count() == Backlog);
    }

    private static async Task<WebhookView> Webhook(SiloHost silo) =>
        (await silo.Grains.Webhook(id).Get(editor, none)).Value!;

    private static Task<SiloHost> Started(FreshDatabase database, SetClock clock) =>
        SiloHost.Start(database, with: With(clock));

    private static Action<IServiceCollection> With(SetClock clock) =>
        services =>
        {
            clock.Set(services);
            services.Replace(ServiceDescriptor.Singleton(new OutboundOptions { AllowLoopback = true }));
        };

    private static async Task Registered(SiloHost silo, Receiver receiver)
    {
        await Changes(silo, "Før");
        await silo
            .Grains.Webhook(id)
            .Register(
                new(editor, "register", ""),
                new(kbt, receiver.Address(), ["centre.changed", "centre.created"], "https://example.org/v1/changes"),
                none
            )
            .Succeeds();
    }

    private static async Task Changes(SiloHost silo, string name, string centre = "kbt") =>
        await silo
            .Grains.Centre(new(centre))
            .SaveProfile(
                new(Caller.System, $"centre-{name}", ""),
                new(CentreKind.Regional, name, null, null, null, null, [], [], null),
                none
            )
            .Succeeds();

    private static async Task<DeliveryView> Only(SiloHost silo) =>
        (await All(silo)).SingleOrDefault()
        ?? new("", 0, "", "", "", DeliveryState.Pending, default, 0, null, null, null, null, null);

    private static async Task<DeliveryView[]> All(SiloHost silo) =>
        [.. (await silo.Grains.Webhook(id).ListDeliveries(editor, null, null, 100, none)).Value];
}
