using NetworkBackend.Api.Start.Options;

namespace NetworkBackend.Tests.Start;

public class StartingASandbox
{
    [Theory]
    [InlineData("--sandbox", "", "./sandbox", 8081)]
    [InlineData("--sandbox=True", "DATA=real PORT=80 DATABASE=Host=real ADVERTISE=127.0.0.1", "./sandbox", 8081)]
    [InlineData(
        "--sandbox",
        "DATABASE_FILE=missing JOURNAL_KEY_FILE=missing KEYS_SECRET_FILE=missing",
        "./sandbox",
        8081
    )]
    [InlineData("--sandbox", "ROLE=api SILOS=real:30000 OTLP_ENDPOINT=http://127.0.0.1:4318", "./sandbox", 8081)]
    [InlineData("--sandbox --data mine --port 9000", "DATA=real", "mine", 9000)]
    [InlineData("--empty", "SANDBOX=true", "./sandbox", 8081)]
    [InlineData("--empty", "SANDBOX=true DATA=volume", "volume", 8080)]
    [InlineData("--sandbox=false", "SANDBOX=true", "./data", 8080)]
    public void a_sandbox_ignores_the_installations_data_port_database_and_silos(
        string switches,
        string variables,
        string data,
        int port
    )
    {
        var environment = variables
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(it => it.Split('=', 2))
            .ToDictionary(it => $"NETWORK_{it[0]}", it => it[1]);

        var (options, _) = OptionReader.Read(switches.Split(' '), environment);

        Assert.Equal((data, port, null, null), (options.Data, options.Port, options.Database, options.Silos));
        Assert.Null(options.OtlpEndpoint);
    }

    [Fact]
    public void a_sandbox_takes_other_settings_from_the_file_but_not_data_or_database()
    {
        var file = Path.GetTempFileName();
        File.WriteAllText(file, """{ "Network": { "Data": "real", "Database": "Host=real", "DrainSeconds": 7 } }""");

        var (options, _) = OptionReader.Read(["--sandbox", "--settings", file], new Dictionary<string, string>());
        File.Delete(file);

        Assert.Equal(("./sandbox", null, 7), (options.Data, options.Database, options.DrainSeconds));
    }
}
