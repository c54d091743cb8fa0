using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Centres;
using NetworkBackend.Shared.Outbound;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Silo;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Webhooks;

/// <summary>
/// Several centres change several times while servers fail as chance has it, the clock goes on, and the silo stops and
/// starts. However that goes: each change is told to each, the first time in the order of its thing, and each time as
/// the same message.
/// </summary>
[Trait("Size", "long")]
public class RandomWebhooks
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly Caller system = Caller.System;

    [Theory, OnDatabases]
    public async Task webhooks_get_every_change_in_order_per_resource_despite_random_failures_and_restarts(
        DatabaseKind kind
    )
    {
        Random chance = new(Trials.Seed);
        await using var receiver = await Receiver.Start();
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(new(2026, 3, 1, 12, 0, 30, TimeSpan.Zero));
        var silo = await Started(database, clock);
        try
        {
            List<string> addresses = [];
            for (var i = 0; i < 3; i++)
            {
                addresses.Add(receiver.Address());
                await silo
                    .Grains.Webhook(new($"whk-bbbbbbbbbbb{(char)('b' + i)}"))
                    .Register(
                        new(system, $"register-{i}", ""),
                        new(null, addresses[i], [], "https://example.org/v1/changes"),
                        none
                    )
                    .Succeeds();
            }

            receiver.Answers = _ => Task.FromResult(Chosen(chance));
            for (var step = 0; step < Trials.Size(60, 120, 400); step++)
            {
                switch (chance.Next(10))
                {
                    case 0:
                        clock.Now += TimeSpan.FromSeconds(chance.Next(1, 600));
                        break;
                    case 1 when chance.Next(4) == 0:
                        await silo.DisposeAsync();
                        silo = await Started(database, clock);
                        break;
                    default:
                        var centre = $"centre-{chance.Next(4)}";
                        await silo
                            .Grains.Centre(new(centre))
                            .SaveProfile(
                                new(system, $"change-{step}", ""),
                                new(CentreKind.Regional, $"Navn {step}", null, null, null, null, [], [], null),
                                none
                            )
                            .Succeeds();
                        break;
                }
            }

            receiver.Answers = _ => Task.FromResult(204);
            var last = await silo.Grains.ChangeQueries.GetLastPosition(none);
            await Waiting.Until(async () =>
            {
                clock.Now += TimeSpan.FromMinutes(20); // all that waits is due before long
                await Task.Delay(200, none);
                var told = addresses.Select(it => Of(receiver, it).Select(one => one.Seq).ToHashSet()).ToArray();
                return told.All(it => it.Contains(last) && it.SetEquals(told[0]));
            });
        }
        finally
        {
            await silo.DisposeAsync();
        }

        Assert.All(receiver.Tried.GroupBy(it => it.Id), same =>
            Assert.Single(same.Select(it => Convert.ToBase64String(it.Body)).Distinct())
        );
        foreach (var things in receiver.Told.GroupBy(it => (it.Path, it.Event.GetProperty("subject").GetString())))
        {
            var first = things.Select(it => it.Seq).Distinct().ToArray();
            Assert.Equal(first.Order(), first);
        }

        Trials.Note(
            $"webhooks, {kind}: {receiver.Tried.Count} attempts, {receiver.Told.Count} taken, seed {Trials.Seed}"
        );
    }

    private static int Chosen(Random chance)
    {
        lock (chance)
        {
            return chance.Next(6) switch
            {
                0 => 500,
                1 => 400,
                2 when chance.Next(4) == 0 => 503,
                _ => 204,
            };
        }
    }

    private static Delivered[] Of(Receiver receiver, string address) =>
        [.. receiver.Told.Where(it => it.Path == new Uri(address).AbsolutePath)];

    private static Task<SiloHost> Started(FreshDatabase database, SetClock clock) =>
        SiloHost.Start(database, with: services =>
        {
            clock.Set(services);
            services.Replace(ServiceDescriptor.Singleton(new OutboundOptions { AllowLoopback = true }));
        });
}
