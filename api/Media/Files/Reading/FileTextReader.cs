using System.Buffers;
using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using NetworkBackend.Files;
using NetworkBackend.Formats.PdfAndOfficeText;

namespace NetworkBackend.Api.Files.Reading;

/// <summary>
/// Reads the text in a file, or removes its authors, with a process of its own: a damaged or hostile file can take
/// endless time, all memory or the whole process. One at a time.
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
        var written = "";
        var exitCode = await RunOneAtATime(
            [FileTextChildProcess.Name, mediaType, length.ToString(CultureInfo.InvariantCulture)],
            send,
            ReadText,
            time,
            cancellation
        );
        return FileTextOutput.Parse(written, isWhole: exitCode == 0);

        async Task ReadText(StreamReader output) => written = await ReadProcessOutput(output, cancellation);
    }

    /// <inheritdoc cref="AuthorRemoval"/>
    public async Task<FileFault?> RemoveAuthorsOneAtATime(
        long length,
        Func<Stream, CancellationToken, Task> send,
        Func<Stream, CancellationToken, Task> receive,
        ReadingTime time,
        CancellationToken cancellation
    )
    {
        var exitCode = await RunOneAtATime(
            [FileTextChildProcess.AuthorRemovalName, length.ToString(CultureInfo.InvariantCulture)],
            send,
            output => receive(output.BaseStream, cancellation),
            time,
            cancellation
        );
        return exitCode switch
        {
            0 => null,
            null => FileFault.Busy,
            _ => FileFault.OtherKind,
        };
    }

    public void Dispose() => _turn.Dispose();

    /// <summary>Returns the exit code; null if the process did not start, or the request's time ran out.</summary>
    private async Task<int?> RunOneAtATime(
        string[] arguments,
        Func<Stream, CancellationToken, Task> send,
        Func<StreamReader, Task> receive,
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
                return await RunChildProcess(arguments, send, receive, stopping, cancellation);
            }
            finally
            {
                _turn.Release();
            }
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            NoReaderFree();
            return null;
        }
        catch (Exception error) when (error is Win32Exception or InvalidOperationException)
        {
            NotStarted(error);
            return null;
        }
        finally
        {
            time.Use(clock.GetElapsedTime(began));
        }
    }

    /// <summary>When the time is over, the process is ended. What it has written until then is received.</summary>
    private async Task<int?> RunChildProcess(
        string[] arguments,
        Func<Stream, CancellationToken, Task> send,
        Func<StreamReader, Task> receive,
        CancellationTokenSource stopping,
        CancellationToken cancellation
    )
    {
        using var process = Process.Start(CreateStartInfo(arguments))!;
        MarkAsFirstOomVictim(process);
        var watched = KillOnTimeout(process, stopping.Token);
        try
        {
            var sent = SendFileToProcess(process, send, stopping.Token);
            await receive(process.StandardOutput);
            process.StandardOutput.Close(); // so that it does not wait with more than is wanted
            await sent;
            await process.WaitForExitAsync(cancellation);
            if (stopping.IsCancellationRequested && process.ExitCode != 0)
            {
                TookTooLong();
                return null;
            }

            return process.ExitCode;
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

    private static async Task<string> ReadProcessOutput(StreamReader output, CancellationToken cancellation)
    {
        var buffer = ArrayPool<char>.Shared.Rent(FileTextOutput.MaxLength);
        try
        {
            var count = await output.ReadBlockAsync(buffer.AsMemory(..FileTextOutput.MaxLength), cancellation);
            return new string(buffer, 0, count);
        }
        finally
        {
            ArrayPool<char>.Shared.Return(buffer);
        }
    }

    /// <summary>This program with another task. It gets no secrets from the environment.</summary>
    private static ProcessStartInfo CreateStartInfo(string[] arguments)
    {
        var own = Environment.ProcessPath!;
        var library = typeof(FileTextReader).Assembly.Location;
        string[] allArguments = Path.GetFileNameWithoutExtension(own) == "dotnet" ? [library, .. arguments] : arguments;
        ProcessStartInfo start = new(own, allArguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
        };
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

    [LoggerMessage(LogLevel.Warning, "A file was not read or cleaned, because the program for that did not start")]
    private partial void NotStarted(Exception error);

    [LoggerMessage(LogLevel.Warning, "Reading or cleaning a file took too long")]
    private partial void TookTooLong();

    [LoggerMessage(LogLevel.Warning, "A file was not read or cleaned, because other files took all the time")]
    private partial void NoReaderFree();
}
