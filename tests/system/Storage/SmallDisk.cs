using System.Diagnostics;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Running;

namespace NetworkBackend.Tests.Storage;

/// <summary>A disk of a few megabytes in memory, with something on it that can be thrown away.</summary>
internal sealed class SmallDisk(DatabaseKind kind, string folder) : IAsyncDisposable
{
    private const int Megabyte = 1 << 20;
    private readonly string _space = $"small_{Path.GetFileName(folder).Replace('-', '_')}";

    // A server's checkpoints write to all of its disks: where one is full, they fail for whoever makes or drops a
    // database just then.
    private readonly PostgresOfItsOwn? _postgres = kind == DatabaseKind.Postgres ? new() : null;

    /// <summary>Mounts one, or skips the test where that cannot be done.</summary>
    public static async Task<SmallDisk> Mount(DatabaseKind kind)
    {
        if (kind == DatabaseKind.Postgres && Environment.GetEnvironmentVariable("NETWORK_TEST_POSTGRES") is not null)
        {
            throw new SkippedException("a full disk needs a PostgreSQL server on this machine");
        }

        var folder = Databases.CreateFolder();
        if (await Run("mount", "-t", "tmpfs", "-o", $"size={(kind == DatabaseKind.Sqlite ? 6 : 24)}m", "tmpfs", folder))
        {
            await File.WriteAllBytesAsync(Path.Combine(folder, "ballast"), new byte[2 * Megabyte]);
            return new(kind, folder);
        }

        Directory.Delete(folder);
        throw new SkippedException("a full disk needs the right to mount one");
    }

    public async Task<FreshDatabase> CreateDatabase()
    {
        if (kind == DatabaseKind.Sqlite)
        {
            var data = Directory.CreateDirectory(Path.Combine(folder, "data")).FullName;
            return new(kind, data, connection: null, server: null);
        }

        var files = Directory.CreateDirectory(Path.Combine(folder, "files")).FullName;
        await Run("chown", "postgres", files);
        await _postgres!.Start();
        await Databases.Administer(_postgres.Connection, $"CREATE TABLESPACE {_space} LOCATION '{files}'");
        return await Databases.CreateIn(_space, _postgres.Connection);
    }

    public void MakeRoom() => File.Delete(Path.Combine(folder, "ballast"));

    public async ValueTask DisposeAsync()
    {
        if (_postgres is not null)
        {
            await Databases.Administer(_postgres.Connection, $"DROP TABLESPACE {_space}");
            await _postgres.Stop();
            _postgres.Dispose();
        }

        await Run("umount", "-l", folder);
        Directory.Delete(folder);
    }

    private static async Task<bool> Run(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardError = true })!;
        await process.WaitForExitAsync();
        return process.ExitCode == 0;
    }
}
