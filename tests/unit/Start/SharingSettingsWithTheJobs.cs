using NetworkBackend.Api.Start.Options;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests.Start;

public class SharingSettingsWithTheJobs
{
    private static readonly Dictionary<string, string> settings = new()
    {
        ["NETWORK_COPY_TO"] = "backup@nas.example.org:network-backend",
        ["NETWORK_SCRATCH_DATABASE"] = "network_trial",
    };

    [Theory]
    [InlineData("--empty", null), InlineData("--backup-to folder", null)]
    [InlineData("--try-restore folder", "network_trial")]
    public void only_a_trial_restore_takes_the_scratch_database_from_the_settings(string switches, string? expected)
    {
        var (options, _) = OptionReader.Read(switches.Split(' '), settings);

        Assert.Equal(expected, options.ScratchDatabase);
    }

    [Theory, InlineData("--scratch-database=other"), InlineData("--may-skip")]
    public void a_switch_of_the_trial_restore_is_refused_without_one(string option)
    {
        var refusal = Assert.Throws<SiloRefusedException>(() => OptionReader.Read([option], settings));

        Assert.Contains("can only be used with --try-restore", refusal.Message, StringComparison.Ordinal);
    }
}
