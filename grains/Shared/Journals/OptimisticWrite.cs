namespace NetworkBackend.Shared.Journals;

/// <summary>
/// Repeats a command that prepares something from the durable state, and records it only if that state still holds. A
/// reentrant grain can change while the command awaits. The journal returns a refusal only after the change is durable,
/// so the next attempt builds on it.
/// </summary>
internal static class OptimisticWrite
{
    public const int MaxAttempts = 5;

    /// <summary>Returns the first outcome that is not a refusal of outdated work, or else the last refusal.</summary>
    public static async Task<Outcome<T>> RetryWhileOutdated<T>(Func<Task<WriteAttempt<T>>> prepareAndRecord)
    {
        for (var attempt = 1; ; attempt++)
        {
            var (outcome, isOutdated) = await prepareAndRecord();
            if (outcome.Succeeded || !isOutdated || attempt == MaxAttempts)
            {
                return outcome;
            }
        }
    }

    /// <summary>The attempt of a decision that has a refusal of its own for a concurrent change.</summary>
    public static WriteAttempt<T> ToAttemptOutdatedOnConflict<T>(this Outcome<T> outcome, Refusal conflict) =>
        new(outcome, outcome.Refusal?.Code == conflict.Code);
}

/// <summary>One attempt of an <see cref="OptimisticWrite"/>.</summary>
/// <param name="Outcome">Its result.</param>
/// <param name="IsOutdated">True if the state that it was prepared from has changed.</param>
internal readonly record struct WriteAttempt<T>(Outcome<T> Outcome, bool IsOutdated);
