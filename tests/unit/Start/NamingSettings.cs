using NetworkBackend.Api.Start.Options;

namespace NetworkBackend.Tests.Start;

public class NamingSettings
{
    [Theory]
    [InlineData("--smtp needs --public-address.", "NETWORK_SMTP needs NETWORK_PUBLIC_ADDRESS.")]
    [InlineData("--smtp and --smtp-file", "NETWORK_SMTP and NETWORK_SMTP_FILE")]
    [InlineData("silos (--advertise, --silo-port)", "silos (NETWORK_ADVERTISE, NETWORK_SILO_PORT)")]
    [InlineData("start once with --restored", "start once with NETWORK_RESTORED=true")]
    public void a_settings_switch_becomes_its_variable(string message, string expected) =>
        Assert.Equal(expected, SettingNames.AsVariables(message));

    [Theory]
    [InlineData("--verify shows the first problem"), InlineData("run --try-restore again")]
    [InlineData("--help lists all options"), InlineData("not '--port'")]
    public void commands_and_quoted_values_stay(string message) =>
        Assert.Equal(message, SettingNames.AsVariables(message));
}
