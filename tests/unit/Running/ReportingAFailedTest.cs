using Xunit.Abstractions;
using Xunit.Sdk;

namespace NetworkBackend.Tests.Running;

public sealed class ReportingAFailedTest(ITestOutputHelper output) : IDisposable
{
    private readonly ServerWarnings _warnings = new();

    /// <summary>xunit's messages need a real test, and only its output helper knows one.</summary>
    private ITest Test =>
        (ITest)
            output
                .GetType()
                .GetField("test", System.Reflection.BindingFlags.Instance | System.Reflection.BindingFlags.NonPublic)!
                .GetValue(output)!;

    [Fact]
    public void a_failure_message_includes_the_warnings_of_the_tests_servers()
    {
        _warnings.Add("the disk is slow");

        Assert.Equal("wrong\nWarnings of its servers:\nthe disk is slow", MessageAfter());
    }

    [Fact]
    public void a_failure_message_omits_warnings_from_an_earlier_test()
    {
        _warnings.Add("the disk is slow");

        Assert.Equal("wrong", MessageAfter(new TestFinished(Test, 0, "")));
    }

    [Fact]
    public void a_test_that_cannot_run_is_reported_as_skipped()
    {
        using RecordingBus recorded = new();
        using WarningsInFailures bus = new(recorded, _warnings);
        var thrown = Record.Exception(() => Skipping.Unless(false, "there is no disk"));

        bus.QueueMessage(new TestFailed(Test, 0, "", thrown));

        Assert.Equal("there is no disk", Assert.IsAssignableFrom<ITestSkipped>(recorded.Last).Reason);
    }

    public void Dispose() => _warnings.Dispose();

    private string MessageAfter(params IMessageSinkMessage[] earlier)
    {
        using RecordingBus recorded = new();
        using WarningsInFailures bus = new(recorded, _warnings);
        foreach (var message in earlier.Append(new TestFailed(Test, 0, "", new InvalidOperationException("wrong"))))
        {
            bus.QueueMessage(message);
        }

        return Assert.Single(Assert.IsAssignableFrom<ITestFailed>(recorded.Last).Messages);
    }

    private sealed class RecordingBus : IMessageBus
    {
        public IMessageSinkMessage? Last { get; private set; }

        public bool QueueMessage(IMessageSinkMessage message)
        {
            Last = message;
            return true;
        }

        public void Dispose() => Last = null;
    }
}
