using System.Runtime.Versioning;
using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Backups;

/// <summary>
/// Several versions of PostgreSQL's client programs are installed, as on a machine that was upgraded. These only say
/// their version, and whom they trust.
/// </summary>
[UnsupportedOSPlatform("windows")]
public sealed class ChoosingPostgresPrograms : IDisposable
{
    private const string Connection = "Host=localhost;Database=network";
    private readonly string _folder = Databases.CreateFolder();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task pg_dump_and_pg_restore_of_the_servers_own_version_are_chosen()
    {
        string[] folders = [Install("newer", 17), Install("older", 14), Install("mixed", 16, 17), Install("same", 16)];

        var programs = await PostgresPrograms.FindForServerVersion(Connection, 16, folders);

        Assert.Contains("same", await programs.Run("pg_dump", ["where"]), StringComparison.Ordinal);
    }

    /// <summary>What 17 dumps cannot be restored on 15, by neither.</summary>
    [Fact]
    public async Task client_programs_of_other_versions_are_refused_naming_the_package_to_install()
    {
        var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
            PostgresPrograms.FindForServerVersion(Connection, 15, [Install("one", 17), Install("other", 14)])
        );

        Assert.Contains(
            "The server is PostgreSQL 15, but pg_dump and pg_restore have version 14 and 17",
            refused.Message,
            StringComparison.Ordinal
        );
        Assert.Contains("postgresql-client-15", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task missing_pg_dump_and_pg_restore_are_reported()
    {
        var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
            PostgresPrograms.FindForServerVersion(Connection, 15, [_folder])
        );

        Assert.Contains("pg_dump and pg_restore are missing", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SSL Mode=VerifyFull", "trusts /.+")]
    [InlineData("Host=db.example.org", "trusts /.+")]
    [InlineData("SSL Mode=VerifyCA;Root Certificate=/own.crt", "trusts /own.crt")]
    [InlineData("SSL Mode=Require", "trusts nobody")]
    public async Task pg_dump_gets_the_root_certificates_matching_the_connections_ssl_mode(
        string settings,
        string trusted
    )
    {
        var programs = await PostgresPrograms.FindForServerVersion(
            $"{Connection};{settings}",
            16,
            [Install("same", 16)]
        );

        Assert.Matches(trusted, await programs.Run("pg_dump", []));
    }

    private string Install(string name, int dump, int? restore = null)
    {
        var there = Directory.CreateDirectory(Path.Combine(_folder, name)).FullName;
        foreach (var (program, version) in new[] { ("pg_dump", dump), ("pg_restore", restore ?? dump) })
        {
            var file = Path.Combine(there, program);
            File.WriteAllText(
                file,
                $"#!/bin/sh\necho '{program} (PostgreSQL) {version}.2 in {name}' trusts ${{PGSSLROOTCERT:-nobody}}\n"
            );
            File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }

        return there;
    }
}
