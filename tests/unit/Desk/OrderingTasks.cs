using NetworkBackend.StaffTasks;

namespace NetworkBackend.Tests.Desk;

public class OrderingTasks
{
    [Fact]
    public void calls_are_sorted_before_invitations_deadlines_and_notices()
    {
        string[] types = [TaskTypes.Untold, TaskTypes.NamedHost, TaskTypes.Signature, TaskTypes.Parties];
        var tasks = types.Select(type => new StaffTask(type, "Tur")).Reverse();

        Assert.Equal(types, TaskOrder.Sort(tasks).Select(it => it.Type));
    }
}
