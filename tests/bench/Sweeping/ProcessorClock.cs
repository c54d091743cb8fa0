using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>The processor time of a server and of its PostgreSQL, which other load disturbs less than a watch.</summary>
/// <param name="server">The server's process.</param>
/// <param name="postmaster">The process whose children are the database's sessions; 0 with SQLite.</param>
internal sealed class ProcessorClock(int server, int postmaster)
{
    /// <summary>The kernel updates the time of a running thread only now and then, so a difference can be too low.</summary>
    private const double MinMilliseconds = 0.1;

    private const double MaxIdleMilliseconds = 0.3;
    private static readonly TimeSpan maxWait = TimeSpan.FromSeconds(3);

    /// <summary>Without the thread that optimises code in the background, whose work belongs to earlier requests.</summary>
    public async Task<(T Result, double Milliseconds)> Measure<T>(Func<Task<T>> work)
    {
        var compilers = FindCompilerThreads();
        var processesBefore = ReadProcesses();
        var compilersBefore = compilers.ToDictionary(it => it, ReadThread);
        var result = await work();
        var compiling = SumIncrease(compilersBefore, compilers.ToDictionary(it => it, ReadThread));
        var used = SumIncrease(processesBefore, ReadProcesses());
        return (result, Math.Max(MinMilliseconds, used - compiling));
    }

    /// <summary>Keeps the work that an earlier request left behind out of the next measurement.</summary>
    public async Task WaitUntilIdle()
    {
        var began = Stopwatch.GetTimestamp();
        double before;
        do
        {
            before = ReadProcess(server);

            // Another process does not signal that it is idle, so its clock is sampled, for maxWait at most.
            await Task.Delay(1);
        } while (ReadProcess(server) - before > MaxIdleMilliseconds && Stopwatch.GetElapsedTime(began) < maxWait);
    }

    private static double SumIncrease<TKey>(Dictionary<TKey, double> before, Dictionary<TKey, double> after)
        where TKey : notnull => after.Sum(it => Math.Max(0, it.Value - before.GetValueOrDefault(it.Key)));

    /// <summary>Empty if the thread has just ended.</summary>
    private static string ReadThreadFile(string thread, string name)
    {
        try
        {
            return File.ReadAllText(Path.Combine(thread, name));
        }
        catch (IOException)
        {
            return "";
        }
    }

    private static double ReadThread(string thread) =>
        ReadThreadFile(thread, "schedstat").Split(' ') is [var nanoseconds, _, _]
            ? double.Parse(nanoseconds, CultureInfo.InvariantCulture) / 1e6
            : 0;

    private string[] FindCompilerThreads() =>
        Array.FindAll(Directory.GetDirectories($"/proc/{server}/task"), it =>
            ReadThreadFile(it, "comm").StartsWith(".NET Tiered", StringComparison.Ordinal)
        );

    /// <summary>Milliseconds by process. <see cref="Process"/> only counts in steps of 10 ms.</summary>
    private Dictionary<int, double> ReadProcesses() =>
        ListSessions().Append(server).ToDictionary(it => it, ReadProcess);

    private IEnumerable<int> ListSessions() =>
        postmaster == 0
            ? []
            : File.ReadAllText($"/proc/{postmaster}/task/{postmaster}/children")
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(it => int.Parse(it, CultureInfo.InvariantCulture));

    private double ReadProcess(int process)
    {
        if (GetClockId(process, out var clock) == 0 && GetTime(clock, out var time) == 0)
        {
            return (time.Seconds * 1e3) + (time.Nanoseconds / 1e6);
        }

        // A session of the database can end at any time.
        return process == server ? throw new Win32Exception($"The server's process {server} has ended.") : 0;
    }

    [DllImport("libc", EntryPoint = "clock_getcpuclockid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetClockId(int process, out int clock);

    [DllImport("libc", EntryPoint = "clock_gettime")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetTime(int clock, out TimeSpec time);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct TimeSpec(long Seconds, long Nanoseconds);
}
