using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Updates;

public class KeepingUpdatesInMemory
{
    private readonly ActiveUpdates _active = new();
    private readonly List<int> _deactivated = [];

    [Fact]
    public void the_least_recently_used_update_is_deactivated_at_the_limit()
    {
        var first = Activate(0);
        for (var i = 1; i < ActiveUpdates.MaxCount; i++)
        {
            Activate(i);
        }

        _active.MarkUsedAndEvictOldest(first);
        Assert.Empty(_deactivated);

        Activate(-1);
        Activate(-2);

        Assert.Equal([1, 2], _deactivated);
    }

    [Fact]
    public void deactivated_updates_do_not_count_towards_the_limit()
    {
        Activate(0);
        for (var i = 1; i <= 2 * ActiveUpdates.MaxCount; i++)
        {
            _active.Remove(Activate(i));
        }

        Assert.Empty(_deactivated);
    }

    private LinkedListNode<Action> Activate(int number)
    {
        LinkedListNode<Action> node = new(() => _deactivated.Add(number));
        _active.MarkUsedAndEvictOldest(node);
        return node;
    }
}
