using NetworkBackend.Tests.Backups;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Releases;

/// <summary>Has the program of this build write what a release keeps, where that is asked for and not there.</summary>
public sealed class GoldenFiles : IAsyncLifetime
{
    public async Task InitializeAsync()
    {
        Release.Current.Write(Release.Current.Contracts, WireContract.Text);
        Release.Current.Write(Release.Current.Payloads, WirePayloads.Text);
        Release.Current.Write(Release.Current.Events, RememberingEveryEvent.Text);
        Release.Current.Write(Release.Current.EventForms, EventForms.Text);
        if (Release.Current.Lacks(Release.Current.Data))
        {
            await WriteData();
        }

        if (Release.Current.Lacks(Release.Current.Description))
        {
            await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
            await using var server = await Server.StartOn(database);
            await File.WriteAllTextAsync(
                Release.Current.Description,
                await server.Client.GetStringAsync("/openapi/v1.json")
            );
        }

        if (Release.Current.Lacks(Release.Current.Answers(GoldenAnswers.Operator)))
        {
            await WriteAnswers("");
        }

        if (Databases.HasPostgres && Release.Current.Lacks(Release.Current.DataOf("postgres")))
        {
            await WritePostgresData();
            await WriteAnswers("postgres");
        }
    }

    public Task DisposeAsync() => Task.CompletedTask;

    private static async Task WriteData()
    {
        var folder = Databases.CreateFolder();
        await using (
            var server = Server.Begin([
                "--data",
                folder,
                "--port",
                "0",
                "--writes-per-minute",
                "0",
                "--sources-allow-loopback",
            ])
        )
        {
            await server.WaitUntilStarted();
            await new GoldenStory(server.Operator).Tell();
            Assert.Equal(0, await server.Stop());
        }

        GoldenData.Pack(folder, Release.Current);
    }

    private static async Task WritePostgresData()
    {
        await using var home = await Installation.CreateEmpty(DatabaseKind.Postgres);
        await using (
            var server = Server.Begin([
                .. home.Places,
                "--port",
                "0",
                "--writes-per-minute",
                "0",
                "--sources-allow-loopback",
            ])
        )
        {
            await server.WaitUntilStarted();
            await new GoldenStory(server.Operator).Tell();
            Assert.Equal(0, await server.Stop());
        }

        await GoldenData.PackPostgres(home, Release.Current);
    }

    /// <summary>Of a process that found all this when it started.</summary>
    private static async Task WriteAnswers(string variant)
    {
        await using var data = await GoldenData.Load(Release.Current, variant);
        await using var server = await data.Home.Start();
        foreach (var audience in new[] { GoldenAnswers.Public, GoldenAnswers.Operator })
        {
            await File.WriteAllTextAsync(
                Release.Current.Answers(audience, variant),
                await GoldenAnswers.Gather(server, data.OperatorKey, audience)
            );
        }
    }
}

[CollectionDefinition("releases")]
public sealed class Releases : ICollectionFixture<GoldenFiles>;
