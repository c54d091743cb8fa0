using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Notifications;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Notifications;

public class ProbingTheMailServer
{
    [Fact]
    public void the_probe_retries_with_backoff_and_stops_after_a_success()
    {
        RecordingPost mailRecorder = new() { IsDown = true };
        SetClock clock = new(TestClock.Now);
        MailServerProbe probe = new(mailRecorder, clock, NullLogger<MailServerProbe>.Instance);
        Assert.False(probe.HasLastConnectionSucceeded);

        Assert.Equal(1, ProbesAfter(minutes: 0));
        Assert.Equal(2, ProbesAfter(minutes: 1));
        Assert.Equal(2, ProbesAfter(minutes: 4));
        Assert.Equal(3, ProbesAfter(minutes: -600));
        Assert.Equal("down", probe.ConnectionTrouble?.Reason);

        mailRecorder.IsDown = false;
        Assert.Equal(4, ProbesAfter(minutes: 15));
        Assert.Equal(4, ProbesAfter(minutes: 60));
        Assert.True(probe.HasLastConnectionSucceeded);
        Assert.Null(probe.ConnectionTrouble);

        int ProbesAfter(int minutes)
        {
            clock.Now += TimeSpan.FromMinutes(minutes);
            probe.RunIfDue();
            return mailRecorder.Probes;
        }
    }
}
