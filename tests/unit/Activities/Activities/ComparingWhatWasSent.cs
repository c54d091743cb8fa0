using NetworkBackend.Activities;

namespace NetworkBackend.Tests.Activities;

public class ComparingWhatWasSent
{
    [Fact]
    public void finds_no_change_in_a_row_from_before_there_were_questions()
    {
        NewRegistration sent = new(AttendanceMode.Physical, 1, null, null, null, new("Kari", null, null, null, "1"));
        var now = SentParticipantDigests.Of(sent, text => $"{text.GetHashCode(StringComparison.Ordinal):x16}");
        Assert.Equal(now, SentParticipantDigests.Parse(string.Join(' ', now.ToString().Split(' ').Take(8))));
        Assert.Equal(now, SentParticipantDigests.Parse(now.ToString()));
    }
}
