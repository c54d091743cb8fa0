namespace NetworkBackend.Activities;

/// <summary>What an activity's deadlines change, with what they erase. Pure.</summary>
internal static class DueChanges
{
    /// <param name="expected">What was due to be erased when the messages were looked up.</param>
    /// <param name="messageHashes">The messages that go with the participants' names.</param>
    public static Decision<ActivityEvent> ApplyAndErase(
        ActivityId id,
        Activity activity,
        RegistrantErasure expected,
        ImmutableArray<string> messageHashes,
        DateTimeOffset now
    )
    {
        var due = activity.ApplyDueChanges(now);
        if (!RegistrantErasure.Of(due).IsSameAs(expected))
        {
            // A change has moved a deadline meanwhile. The next call handles it.
            return Decision.AlreadySo;
        }

        var erasure = Decision.Of<ActivityEvent>().Deleting(messageHashes).Writing(expected.ToStatements(id));
        return erasure.Then(_ => due);
    }
}
