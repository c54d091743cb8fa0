using System.Buffers;
using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using NetworkBackend.Files;
using NetworkBackend.Formats.PdfAndOfficeText;

namespace NetworkBackend.Api.Files.Reading;

/// <summary>
/// Reads the text in a file with a process of its own: a damaged or hostile file can take endless time, all memory or
/// the whole process. One at a time.
/// </summary>
internal sealed partial class FileTextReader(TimeProvider clock, ILogger<FileTextReader> log) : IDisposable, ISingleton
{
    /// <summary>The processor time for one file. A report of 200 pages takes two seconds.</summary>
    private static readonly TimeSpan maxWorkTime = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan between = TimeSpan.FromMilliseconds(200);

    /// <summary>The memory of the process in bytes, beside the server's own: the file and what is read of it.</summary>
    internal const long MaxMemoryBytes = 300_000_000;

    private readonly SemaphoreSlim _turn = new(1, 1);

    /// <inheritdoc cref="FileTextReading"/>
    public async Task<FileText> ExtractTextOneAtATime(
        string mediaType,
        long length,
        Func<Stream, CancellationToken, Task> send,
        ReadingTime time,
        CancellationToken cancellation
    )
    {
        var began = clock.GetTimestamp();
        using CancellationTokenSource timeout = new(time.Left, clock),
            stopping = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellation);
        try
        {
            await _turn.WaitAsync(stopping.Token);
            try
            {
                return await ReadInChildProcess(mediaType, length, send, stopping, cancellation);
            }
            finally
            {
                _turn.Release();
            }
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            NoReaderFree();
            return FileText.None;
        }
        catch (Exception error) when (error is Win32Exception or InvalidOperationException)
        {
            NotStarted(error);
            return FileText.None;
        }
        finally
        {
            time.Use(clock.GetElapsedTime(began));
        }
    }

    public void Dispose() => _turn.Dispose();

    /// <summary>When the time is over, the process is ended. What it has written until then counts.</summary>
    private async Task<FileText> ReadInChildProcess(
        string mediaType,
        long length,
        Func<Stream, CancellationToken, Task> send,
        CancellationTokenSource stopping,
        CancellationToken cancellation
    )
    {
        using var process = Process.Start(CreateStartInfo(mediaType, length))!;
        MarkAsFirstOomVictim(process);
        var watched = KillOnTimeout(process, stopping.Token);
        try
        {
            var sent = SendFileToProcess(process, send, stopping.Token);
            var written = await ReadProcessOutput(process, cancellation);
            await sent;
            await process.WaitForExitAsync(cancellation);
            if (stopping.IsCancellationRequested && process.ExitCode != 0)
            {
                TookTooLong();
            }

            return FileTextOutput.Parse(written, isWhole: process.ExitCode == 0);
        }
        finally
        {
            await stopping.CancelAsync();
            await watched;
        }
    }

    /// <summary>If the machine runs out of memory, Linux ends this process first, and not the server.</summary>
    private static void MarkAsFirstOomVictim(Process process)
    {
        try
        {
            File.WriteAllText(string.Create(CultureInfo.InvariantCulture, $"/proc/{process.Id}/oom_score_adj"), "1000");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // It has ended already, or the system has no such file.
        }
    }

    /// <summary>Ends the process when it has worked too long, and when the token says so.</summary>
    private async Task KillOnTimeout(Process process, CancellationToken stopping)
    {
        using PeriodicTimer timer = new(between, clock);
        try
        {
            while (await timer.WaitForNextTickAsync(stopping) && !process.HasExited)
            {
                if (process.TotalProcessorTime > maxWorkTime)
                {
                    TookTooLong();
                    break;
                }
            }
        }
        catch (Exception error)
            when (error is OperationCanceledException or InvalidOperationException or Win32Exception)
        {
            // The time is over, or the process has ended.
        }

        process.Kill(); // does nothing if it has ended
    }

    /// <summary>A process that has failed takes no more of the file.</summary>
    private static async Task SendFileToProcess(
        Process process,
        Func<Stream, CancellationToken, Task> send,
        CancellationToken cancellation
    )
    {
        try
        {
            await using var input = process.StandardInput.BaseStream;
            await send(input, cancellation);
        }
        catch (Exception error) when (error is IOException or OperationCanceledException)
        {
            // It says what it could read.
        }
    }

    private static async Task<string> ReadProcessOutput(Process process, CancellationToken cancellation)
    {
        var buffer = ArrayPool<char>.Shared.Rent(FileTextOutput.MaxLength);
        try
        {
            var count = await process.StandardOutput.ReadBlockAsync(
                buffer.AsMemory(..FileTextOutput.MaxLength),
                cancellation
            );
            return new string(buffer, 0, count);
        }
        finally
        {
            ArrayPool<char>.Shared.Return(buffer);
        }
    }

    /// <summary>This program with another task. It gets no secrets from the environment.</summary>
    private static ProcessStartInfo CreateStartInfo(string mediaType, long length)
    {
        var own = Environment.ProcessPath!;
        var library = typeof(FileTextReader).Assembly.Location;
        ProcessStartInfo start = new(own)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
        };
        foreach (
            var argument in (string[])
                [
                    .. Path.GetFileNameWithoutExtension(own) == "dotnet" ? [library] : Array.Empty<string>(),
                    FileTextChildProcess.Name,
                    mediaType,
                    length.ToString(CultureInfo.InvariantCulture),
                ]
        )
        {
            start.ArgumentList.Add(argument);
        }

        foreach (
            var name in start.Environment.Keys.Where(it => it is not ("PATH" or "HOME" or "DOTNET_ROOT")).ToArray()
        )
        {
            start.Environment.Remove(name);
        }

        start.Environment["DOTNET_GCHeapHardLimit"] = MaxMemoryBytes.ToString("x", CultureInfo.InvariantCulture);
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        start.Environment["DOTNET_TieredPGO"] = "0";
        return start;
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The text of a file could not be read, because the program for that did not start. It is not searched"
    )]
    private partial void NotStarted(Exception error);

    [LoggerMessage(LogLevel.Warning, "Reading the text of a file took too long. What was not read is not searched")]
    private partial void TookTooLong();

    [LoggerMessage(
        LogLevel.Warning,
        "The text of a file was not read, because other files took all the time. It is stored, and marked as unread"
    )]
    private partial void NoReaderFree();
}
