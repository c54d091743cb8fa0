using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Api.Files.Reading;
using NetworkBackend.Files;

namespace NetworkBackend.Tests.Files;

/// <summary>One file is read at a time, and a request has only so long.</summary>
public class WaitingForTheReader
{
    [Fact]
    public async Task a_file_stays_unread_if_its_time_runs_out_while_queued_for_the_text_reader()
    {
        using FileTextReader reader = new(TestClock.Real, NullLogger<FileTextReader>.Instance);
        TaskCompletionSource began = new();
        using CancellationTokenSource gone = new();
        var hanging = reader.ExtractTextOneAtATime(
            "application/pdf",
            10,
            (_, stop) =>
            {
                began.SetResult();
                return new TaskCompletionSource().Task.WaitAsync(stop);
            },
            new(),
            gone.Token
        );
        await began.Task;

        var time = With(TimeSpan.FromMilliseconds(50));
        var second = await reader.ExtractTextOneAtATime(
            "application/pdf",
            10,
            (_, _) => throw new InvalidOperationException("it had its turn"),
            time,
            default
        );

        Assert.Equal((FileReading.Nothing, false), (second.Reading, hanging.IsCompleted));
        Assert.True(time.Left < TimeSpan.FromMilliseconds(50), "the next file of the request has less time");
        await gone.CancelAsync();
        await Task.WhenAny(hanging);
    }

    [Fact]
    public async Task a_hanging_text_extraction_times_out_and_leaves_the_file_unread()
    {
        using FileTextReader reader = new(TestClock.Real, NullLogger<FileTextReader>.Instance);
        var text = await reader.ExtractTextOneAtATime(
            "application/pdf",
            10,
            (_, stop) => new TaskCompletionSource().Task.WaitAsync(stop),
            With(TimeSpan.FromMilliseconds(300)),
            default
        );
        Assert.Equal(FileReading.Nothing, text.Reading);
    }

    [Fact]
    public async Task an_office_file_is_not_taken_if_no_time_is_left_to_remove_its_authors()
    {
        using FileTextReader reader = new(TestClock.Real, NullLogger<FileTextReader>.Instance);
        var fault = await reader.RemoveAuthorsOneAtATime(
            10,
            (_, stop) => new TaskCompletionSource().Task.WaitAsync(stop),
            (output, stop) => output.CopyToAsync(Stream.Null, stop),
            With(TimeSpan.Zero),
            default
        );
        Assert.Equal(FileFault.Busy, fault);
    }

    private static ReadingTime With(TimeSpan left)
    {
        ReadingTime time = new();
        time.Use(time.Left - left);
        return time;
    }
}
