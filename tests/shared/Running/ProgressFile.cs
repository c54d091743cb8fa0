namespace NetworkBackend.Tests.Running;

/// <summary>Has a line for each finished test, so that deploy/test.sh can show how far a run is.</summary>
internal static class ProgressFile
{
    private static readonly string? path = Environment.GetEnvironmentVariable("TEST_PROGRESS_FILE");
    private static readonly Lock writing = new();

    public static void CountTest()
    {
        if (path is null)
        {
            return;
        }

        lock (writing)
        {
            File.AppendAllText(path, "\n");
        }
    }
}
