using NetworkBackend.Waiting;

namespace NetworkBackend.Tests.Desk;

public class OrderingTasks
{
    [Fact]
    public void calls_are_sorted_before_invitations_deadlines_and_notices()
    {
        string[] types = [WaitingTypes.Untold, WaitingTypes.NamedHost, WaitingTypes.Signature, WaitingTypes.Parties];
        var tasks = types.Select(type => new WaitingTask(type, "Tur")).Reverse();

        Assert.Equal(types, TaskOrder.Sort(tasks).Select(it => it.Type));
    }
}
