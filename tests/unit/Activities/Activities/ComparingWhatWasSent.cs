using NetworkBackend.Activities;

namespace NetworkBackend.Tests.Activities;

public class ComparingWhatWasSent
{
    [Fact]
    public void a_stored_participant_from_before_questions_existed_compares_as_unchanged()
    {
        NewRegistration sentRegistration = new(
            AttendanceMode.Physical,
            1,
            null,
            null,
            null,
            new("Kari", null, null, null, "1")
        );
        var now = SentParticipantDigests.Of(sentRegistration, text =>
            $"{text.GetHashCode(StringComparison.Ordinal):x16}"
        );
        Assert.Equal(now, SentParticipantDigests.Parse(string.Join(' ', now.ToString().Split(' ').Take(8))));
        Assert.Equal(now, SentParticipantDigests.Parse(now.ToString()));
    }
}
