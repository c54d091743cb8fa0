namespace NetworkBackend.Offerings;

/// <summary>A coming date that an offering no longer has with other weekly times.</summary>
/// <param name="Day">The day in Norway.</param>
/// <param name="IsCancelled">True if it is cancelled, and no new date of its week takes that over.</param>
/// <param name="Note">Its public line, which no other date gets; null for none.</param>
[GenerateSerializer, Immutable, Alias("lost-date")]
public sealed partial record LostDate(DateOnly Day, bool IsCancelled, string? Note)
{
    /// <summary>True if staff have said something about it that they may want to say about another date.</summary>
    public bool HasCancellationOrNote => IsCancelled || Note is not null;
}
