using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class WritingToParticipants
{
    [Fact]
    public void a_message_needs_a_text_an_organiser_and_a_confirmed_activity()
    {
        Assert.Equal("yes", OutcomeCode(Opened.SendMessageToParticipants(Editor(Kbt), "Ta med varme klær", Noon)));
        Assert.Equal(
            "activity.not_organiser",
            OutcomeCode(Opened.SendMessageToParticipants(Editor(Bikuben), "Hei", Noon))
        );
        Assert.Equal(
            "activity.not_confirmed",
            OutcomeCode(Proposed.SendMessageToParticipants(Editor(Sagatun), "Hei", Noon))
        );
        Assert.Equal("activity.no_message", OutcomeCode(Opened.SendMessageToParticipants(Editor(Sagatun), " ", Noon)));
    }
}
