using Xunit.Abstractions;
using Xunit.Sdk;

namespace NetworkBackend.Tests.Running;

/// <summary>Adds the warnings of a test's servers to the message of its failure, unless the test was skipped.</summary>
internal sealed class WarningsInFailures(IMessageBus bus, ServerWarnings warnings) : IMessageBus
{
    /// <summary>deploy/testing/results.sh looks for this line.</summary>
    public const string Heading = "Warnings of its servers:";

    public bool QueueMessage(IMessageSinkMessage message)
    {
        if (message is ITestFinished)
        {
            warnings.Clear();
        }

        return bus.QueueMessage(
            message switch
            {
                ITestFailed failed when Skipping.ReasonOf(failed) is { } reason => new TestSkipped(failed.Test, reason),
                ITestFailed failed when warnings.Lines.Count > 0 => WithWarnings(failed),
                _ => message,
            }
        );
    }

    public void Dispose()
    {
        // The other bus belongs to the whole run.
    }

    private TestFailed WithWarnings(ITestFailed failed)
    {
        string[] messages =
        [
            string.Join('\n', [failed.Messages[0], Heading, .. warnings.Lines]),
            .. failed.Messages[1..],
        ];
        return new(
            failed.Test,
            failed.ExecutionTime,
            failed.Output,
            failed.ExceptionTypes,
            messages,
            failed.StackTraces,
            failed.ExceptionParentIndices
        );
    }
}
