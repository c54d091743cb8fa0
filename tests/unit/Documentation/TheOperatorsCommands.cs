using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Documentation;

/// <summary>Commands and lists of the manual that must agree with the code.</summary>
public class TheOperatorsCommands
{
    [Fact]
    public void the_documented_vacuum_names_the_same_tables_as_the_nightly_job()
    {
        var command = Lines("docs/operate/postgresql.md")
            .Single(it => it.StartsWith("VACUUM", StringComparison.Ordinal));

        Assert.Equal($"VACUUM (FULL) {string.Join(", ", PostgresErasurePurger.ErasableTables)};", command);
    }

    [Fact]
    public void the_postgresql_page_names_every_setting_required_at_startup()
    {
        var words = Lines("docs/operate/postgresql.md").SelectMany(it => it.Split('`'));

        Assert.Empty(PostgresDialect.MustBeOn.Except(words));
    }

    [Fact]
    public void the_general_upgrade_guides_never_delete_removal_log_lines()
    {
        var general = Lines("docs/operate/upgrade.md").Concat(Lines("deploy/README.md"));

        Assert.DoesNotContain(general, it => it.Contains($"/ {LoggedRemoval.Kind} /d", StringComparison.Ordinal));
    }

    [Fact]
    public void the_documented_restore_uses_a_folder_that_git_ignores()
    {
        var command = Lines("deploy/README.md")
            .Single(it => it.StartsWith("bash deploy/restore.sh --from", StringComparison.Ordinal));

        Assert.Contains("--data ./data-", command, StringComparison.Ordinal);
        Assert.Contains("/data-*/", Lines(".gitignore"));
    }

    private static IEnumerable<string> Lines(string file) =>
        File.ReadLines(Path.Combine(Repository.Root, file)).Select(it => it.Trim());
}
