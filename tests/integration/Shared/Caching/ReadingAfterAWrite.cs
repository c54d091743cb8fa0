using System.Text;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Caching;

/// <summary>Each output is compared with the same one under a new host name, which no cache can have.</summary>
[Trait("Size", "rest")]
public class ReadingAfterAWrite
{
    private const string Host = "h0000.example";

    private readonly Random _random = new(Trials.Seed);
    private int _round;

    [Theory, OnDatabases]
    public Task a_write_is_visible_immediately_in_every_output_of_another_gateway(DatabaseKind kind) =>
        TwoGateways.Run(kind, async gateways =>
        {
            ChangingCentre centre = new(gateways.First);
            await centre.Create();
            var changes = Enumerable.Repeat(centre.Changes, Trials.Size(1, 2, 30)).SelectMany(it => it).ToArray();
            _random.Shuffle(changes);
            foreach (var change in changes.Append(centre.Withdraw))
            {
                // Some changes come in the second of the one before.
                gateways.Clock.Now += TimeSpan.FromSeconds(_random.Next(2) == 0 ? 0.1 : 3);
                await Check(gateways.Second, centre, change);
            }
        });

    private async Task Check(Client reader, ChangingCentre centre, Func<Task<Reply>> change)
    {
        _round++;
        var newHost = $"h{_round:d4}.example";
        var paths = centre.Outputs;
        _random.Shuffle(paths);
        var before = await Task.WhenAll(paths.Select(it => reader.Get(it, ("Host", Host))));
        Assert.All(before, it => it.IsStatus(200));

        Assert.InRange((await change()).Status, 200, 201);

        var changed = 0;
        foreach (var (path, old) in paths.Zip(before))
        {
            var byTag = await reader.Get(path, ("Host", Host), ("If-None-Match", old.Tag!));
            var byDate = await reader.Get(
                path,
                ("Host", Host),
                ("If-Modified-Since", old.Header("Last-Modified") ?? "none")
            );
            var plain = await reader.Get(path, ("Host", Host));
            var expected = TextOf(await reader.Get(path, ("Host", newHost)))
                .Replace(newHost, Host, StringComparison.Ordinal);
            var isSame = TextOf(old) == expected;
            var what = $"{path} after {change.Method.Name}, with seed {Trials.Seed}";

            Assert.True(TextOf(plain) == expected, $"stale: {what}");
            Assert.False(centre.Outdated.Exists(expected.Contains), $"an earlier name or address: {what}");
            Assert.True(isSame == (byTag.Status == 304), $"{byTag.Status} by ETag: {what}");
            Assert.True(isSame || byDate.Status != 304, $"304 by date: {what}");
            changed += isSame ? 0 : 1;
        }

        Assert.True(changed > 0, $"no output shows {change.Method.Name}");
    }

    /// <summary>Calendars fold their lines, also within a host name.</summary>
    private static string TextOf(Reply reply) =>
        reply.Status == 200
            ? Encoding.UTF8.GetString(reply.Body).Replace("\r\n ", "", StringComparison.Ordinal)
            : $"{reply.Status}";
}
