using Xunit.Abstractions;

namespace NetworkBackend.Tests.Running;

/// <summary>
/// Has a line for each finished test, so that deploy/test.sh can show how far a run is, and knows of a failure at once.
/// </summary>
internal static class ProgressFile
{
    private static readonly string? path = Environment.GetEnvironmentVariable("TEST_PROGRESS_FILE");
    private static readonly Lock writing = new();

    public static void AddIfResult(IMessageSinkMessage message)
    {
        if (path is null || message is not ITestResultMessage result)
        {
            return;
        }

        lock (writing)
        {
            File.AppendAllText(path, result is ITestFailed ? $"failed {result.TestMethod.Method.Name}\n" : "done\n");
        }
    }
}
