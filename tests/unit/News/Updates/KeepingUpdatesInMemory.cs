using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Updates;

public class KeepingUpdatesInMemory
{
    private readonly ActiveUpdates active = new();
    private readonly List<int> deactivated = [];

    [Fact]
    public void ends_with_the_one_that_was_unused_for_longest()
    {
        var first = Activate(0);
        for (var i = 1; i < ActiveUpdates.Most; i++)
        {
            Activate(i);
        }

        active.MarkUsed(first);
        Assert.Empty(deactivated);

        Activate(-1);
        Activate(-2);

        Assert.Equal([1, 2], deactivated);
    }

    [Fact]
    public void does_not_count_those_that_have_ended()
    {
        Activate(0);
        for (var i = 1; i <= 2 * ActiveUpdates.Most; i++)
        {
            active.Remove(Activate(i));
        }

        Assert.Empty(deactivated);
    }

    private LinkedListNode<Action> Activate(int number)
    {
        LinkedListNode<Action> node = new(() => deactivated.Add(number));
        active.MarkUsed(node);
        return node;
    }
}
