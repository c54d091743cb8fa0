using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Updates;

public class KeepingUpdatesInMemory
{
    private readonly ActiveUpdates active = new();
    private readonly List<int> deactivated = [];

    [Fact]
    public void the_least_recently_used_update_is_deactivated_at_the_limit()
    {
        var first = Activate(0);
        for (var i = 1; i < ActiveUpdates.Most; i++)
        {
            Activate(i);
        }

        active.MarkUsedAndEvictOldest(first);
        Assert.Empty(deactivated);

        Activate(-1);
        Activate(-2);

        Assert.Equal([1, 2], deactivated);
    }

    [Fact]
    public void deactivated_updates_do_not_count_towards_the_limit()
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
        active.MarkUsedAndEvictOldest(node);
        return node;
    }
}
