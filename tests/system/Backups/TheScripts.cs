using System.Diagnostics;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Backups;

/// <summary>What they say before anything is built or done.</summary>
[Trait("Size", "long")]
public class TheScripts
{
    [Theory]
    [InlineData("backup.sh", "--to is required")]
    [InlineData("backup.sh", "--to needs a value", "--to")]
    [InlineData("backup.sh", "Unknown option '--from'", "--from", "x")]
    [InlineData("restore.sh", "--from is required: the folder of the backup", "--data", "x")]
    [InlineData("restore.sh", "--data is required", "--from", "x")]
    [InlineData("restore.sh", "--database needs a value", "--database")]
    [InlineData("migrate.sh", "--from is required: the data folder", "--data", "x")]
    [InlineData("migrate.sh", "--data is required", "--from", "x", "--to", "Host=x")]
    [InlineData("migrate.sh", "--to is required", "--from", "x", "--data", "y")]
    [InlineData("migrate.sh", "--take-back and --data cannot be combined", "--from", "x", "--data", "y", "--take-back")]
    public async Task the_backup_scripts_exit_with_2_and_one_line_on_invalid_arguments(
        string script,
        string sentence,
        params string[] given
    )
    {
        var (code, said) = await Installation.WaitForExit(Server.StartScript(script, given));

        Assert.Equal(2, code);
        Assert.Contains(sentence, Assert.Single(said.Split('\n')), StringComparison.Ordinal);
    }

    /// <summary>
    /// Here root is the caller, or else the folder's owner; an invalid port ends each at once.
    /// </summary>
    [Theory]
    [InlineData("backup.sh", "--to", "x", "--data")]
    [InlineData("restore.sh", "--from", "x", "--data")]
    [InlineData("migrate.sh", "--to", "Host=x", "--data", "x", "--from")]
    [InlineData("migrate.sh", "--to", "Host=x", "--from", "x", "--data")]
    public async Task the_backup_scripts_warn_when_the_folder_belongs_to_another_user(
        string script,
        params string[] given
    )
    {
        var ours = Databases.CreateFolder();
        var theirs = Environment.UserName == "root" ? Databases.CreateFolder() : "/usr";
        if (Environment.UserName == "root")
        {
            using var chown = Process.Start("chown", ["nobody", theirs]);
            await chown.WaitForExitAsync();
        }

        Dictionary<string, string> nowhere = new() { ["NETWORK_PORT"] = "none" };
        var (_, warned) = await Installation.WaitForExit(Server.StartScript(script, [.. given, theirs], nowhere));
        var (_, said) = await Installation.WaitForExit(Server.StartScript(script, [.. given, ours], nowhere));

        Assert.Contains(
            $"'{theirs}' belongs to {(theirs == "/usr" ? "root" : "nobody")}, but this runs as {Environment.UserName}",
            warned,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("belongs to", said, StringComparison.Ordinal);
    }

    [Theory, InlineData("backup.sh"), InlineData("restore.sh"), InlineData("migrate.sh")]
    public async Task the_backup_scripts_print_their_usage_with_the_help_option(string script)
    {
        var (code, said) = await Installation.WaitForExit(Server.StartScript(script, ["--help"]));

        Assert.Equal(0, code);
        Assert.Contains($"bash deploy/{script}", said, StringComparison.Ordinal);
    }
}
