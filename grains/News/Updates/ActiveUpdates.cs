namespace NetworkBackend.Updates;

/// <summary>
/// Limits the number of updates in the memory of a silo. Orleans deactivates them only after a minute, and an import
/// can write tens of thousands in that time. Thread-safe.
/// </summary>
internal sealed class ActiveUpdates : ISingleton
{
    /// <summary>Far more than are in use at the same time.</summary>
    public const int MaxCount = 2000;

    private readonly LinkedList<Action> _byUse = new();
    private readonly Lock _gate = new();

    /// <summary>
    /// Notes that an activation is used, and deactivates the one that was unused for longest if there are too many.
    /// </summary>
    /// <param name="activation">The same node each time; its value deactivates it.</param>
    public void MarkUsedAndEvictOldest(LinkedListNode<Action> activation)
    {
        Action? deactivate = null;
        lock (_gate)
        {
            activation.List?.Remove(activation);
            _byUse.AddFirst(activation);
            if (_byUse.Count > MaxCount)
            {
                deactivate = _byUse.Last!.Value;
                _byUse.RemoveLast();
            }
        }

        deactivate?.Invoke();
    }

    /// <summary>Notes that an activation has ended.</summary>
    public void Remove(LinkedListNode<Action> activation)
    {
        lock (_gate)
        {
            activation.List?.Remove(activation);
        }
    }
}

/// <summary>One activation among the <see cref="ActiveUpdates"/>.</summary>
internal sealed class ActiveUpdate(ActiveUpdates activeUpdates, IGrainContext context) : IScoped, IDisposable
{
    private readonly LinkedListNode<Action> _node = new(() =>
        context.Deactivate(
            new DeactivationReason(DeactivationReasonCode.ApplicationRequested, "too many updates are in memory")
        )
    );

    public void MarkUsedAndEvictOldest() => activeUpdates.MarkUsedAndEvictOldest(_node);

    public void Dispose() => activeUpdates.Remove(_node);
}
