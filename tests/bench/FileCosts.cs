using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Files;
using NetworkBackend.Members;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Bench;

/// <summary>
/// Measures how long a large file takes to be stored, and what hundreds of files cost each backup. The reference is a
/// folder with the same files.
/// </summary>
internal static class FileCosts
{
    private static readonly int reports = Scale.Of(300, tiny: 2);
    private static readonly int reportSize = Scale.Of(5_000_000, tiny: 100_000);
    private static readonly int largeSize = Scale.Of(40_000_000, tiny: 1_000_000);
    private static readonly int rounds = Scale.Of(5, tiny: 1);
    private static readonly OrganisationId owner = new("kbt");
    private static readonly CancellationToken none = CancellationToken.None;

    public static async Task<int> Run(string folder, string database)
    {
        var kind = database is "sqlite" ? "sqlite" : "postgres";
        var plain = Directory.CreateDirectory(Path.Combine(folder, "plain")).FullName;
        using var silo = await RunningSilo.Start(folder, database);
        _ = (
            await silo
                .Grains.Centre(owner)
                .SaveProfile(
                    new(Caller.System, "bench-centre", ""),
                    new(CentreKind.Regional, "KBT", null, null, null, null, [], [], null),
                    none
                )
        ).Value;

        var large = RandomNumberGenerator.GetBytes(largeSize);
        List<double> stored = [],
            written = [];
        for (var round = 0; round < rounds; round++)
        {
            stored.Add(await Took(() => Store(silo, $"large{round}", large)));
            written.Add(await Took(() => Write(Path.Combine(folder, $"large{round}"), large)));
        }

        var (one, other) = (stored.Order().ElementAt(rounds / 2), written.Order().ElementAt(rounds / 2));
        Row(
            $"a file of {largeSize / 1_000_000} MB is received and stored, {kind}",
            string.Create(CultureInfo.InvariantCulture, $"{one:0.00} s"),
            $"written to a folder: {other:0.00} s",
            one / other
        );

        for (var number = 0; number < reports; number++)
        {
            var report = RandomNumberGenerator.GetBytes(reportSize);
            await Store(silo, $"report{number:000}", report);
            await Write(Path.Combine(plain, $"{number}"), report);
        }

        var backup = Path.Combine(folder, "backup");
        var all = await Took(() =>
            BackupCommands.CreateBackup(
                new() { DataFolder = folder, PostgresConnectionString = database is "sqlite" ? null : database },
                backup,
                withSecrets: false,
                Console.Error.WriteLine
            )
        );
        var copied = await Took(() => Copy(plain, Path.Combine(folder, "copied")));
        var size = Directory.GetFiles(backup).Sum(it => new FileInfo(it).Length) / 1e9;
        Row(
            $"backup with {reports} reports of {reportSize / 1_000_000} MB, {kind}",
            string.Create(CultureInfo.InvariantCulture, $"{all:0.0} s, {size:0.00} GB"),
            $"copying and hashing the reports: {copied:0.0} s",
            all / copied
        );
        return 0;
    }

    private static void Row(string what, string result, FormattableString reference, double ratio) =>
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {what} | {result} | {FormattableString.Invariant(reference)} | {ratio:0.0} × the time |"
            )
        );

    private static async Task<double> Took(Func<Task> work)
    {
        var began = Stopwatch.GetTimestamp();
        await work();
        return Stopwatch.GetElapsedTime(began).TotalSeconds;
    }

    private static async Task Store(RunningSilo silo, string name, byte[] content)
    {
        "%PDF-"u8.CopyTo(content);
        FileIntake intake = new(
            silo.Grains,
            read: (_, _, _, _, _) => Task.FromResult(FileText.None),
            removeAuthors: (_, _, _, _, _) => throw new NotSupportedException("A PDF keeps its bytes.")
        );
        using MemoryStream stream = new(content);
        var file = await intake.Receive(
            $"{name}.pdf",
            (buffer, stop) => stream.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, stop),
            none
        );
        var stored = await silo
            .Grains.File(new($"fil-bench{name}"))
            .Store(new(Caller.System, name, ""), file.ToDraft(owner, null), none);
        _ = stored.Succeeded ? stored.Value : throw new InvalidOperationException(stored.Refusal.Detail);
    }

    private static async Task Write(string path, byte[] content)
    {
        await using FileStream file = new(path, FileMode.Create);
        await file.WriteAsync(content);
        file.Flush(flushToDisk: true);
    }

    private static async Task Copy(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var path in Directory.GetFiles(from))
        {
            var copy = Path.Combine(to, Path.GetFileName(path));
            await Write(copy, await File.ReadAllBytesAsync(path));
            await using var written = File.OpenRead(copy);
            await SHA256.HashDataAsync(written);
        }
    }
}
