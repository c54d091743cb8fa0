using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Backups;

/// <summary>A key was revoked after the snapshot, and the copy job hands over its line of <c>erased.log</c>.</summary>
public sealed class TakingErasuresFromTheCopy : IAsyncLifetime
{
    private Installation _snapshot = null!;
    private Uri _key = null!;
    private string _erasures = "";

    public async Task InitializeAsync()
    {
        await using var original = await Installation.CreateEmpty(DatabaseKind.Sqlite);
        _key = await MovingAsPlanned.CreateCentreWithKey(original);
        _snapshot = await Installation.CreateEmpty(DatabaseKind.Sqlite);
        foreach (var file in Directory.GetFiles(original.Folder))
        {
            File.Copy(file, Path.Combine(_snapshot.Folder, Path.GetFileName(file)));
        }

        await using var server = await original.Start();
        using var revoked = await server.Operator.DeleteAsync(_key);
        await Waiting.Until(async () =>
        {
            _erasures = await File.ReadAllTextAsync(Path.Combine(original.Folder, DataFiles.Erased));
            return _erasures.EndsWith('\n');
        });
    }

    public async Task DisposeAsync() => await _snapshot.DisposeAsync();

    [Fact]
    public async Task a_running_server_starts_again_by_itself_and_revokes_the_key()
    {
        await using var server = await _snapshot.Start();
        Assert.False(await IsRevoked(server.Operator));
        using var client = server.CreateClient(server.OperatorKey);

        HandOverErasures();

        await Waiting.Until(() => ListAddresses(server).Length == 2);
        client.BaseAddress = ListAddresses(server)[1];
        Assert.True(await IsRevoked(client));
        Assert.Equal(0, await server.Stop());
    }

    [Fact, Trait("Size", "long")]
    public async Task a_crash_after_the_merge_does_not_lose_the_revocation()
    {
        HandOverErasures();

        var killed = await _snapshot.RunUntilKilled("restore-erasures-merged", "--port", "0", "--empty");

        Assert.Equal(137, killed.Code);
        await using var server = await _snapshot.Start();
        Assert.True(await IsRevoked(server.Operator));
    }

    /// <summary>Each start takes another free port.</summary>
    private static Uri[] ListAddresses(Server server) =>
        [
            .. from line in server.Output.Split('\n')
            where line.StartsWith("Answers on", StringComparison.Ordinal)
            select new Uri(line.Split(' ')[^1]),
        ];

    private static async Task<bool> IsRevoked(HttpClient client)
    {
        var keys = await client.GetStringAsync("/v1/keys");
        return keys.Contains("\"revoked\":\"", StringComparison.Ordinal);
    }

    private void HandOverErasures() =>
        PrivateFile.Write(Path.Combine(_snapshot.Folder, DataFiles.MissingErasures), _erasures.TrimEnd());
}
