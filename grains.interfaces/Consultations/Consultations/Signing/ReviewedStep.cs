namespace NetworkBackend.Consultations;

/// <summary>The steps after which a response's text is harder to correct.</summary>
public enum LockingStep
{
    Freeze,
    BeginSigning,
}

/// <summary>A step that waits until a person has confirmed all possible personal data in the sections.</summary>
/// <param name="Confirmed">The findings that the caller confirms now. Those that no longer exist are ignored.</param>
[GenerateSerializer, Immutable, Alias("reviewed-step")]
public sealed partial record ReviewedStep(LockingStep Step, ImmutableArray<FindingId> Confirmed)
{
    /// <summary>The <see cref="ReplyDate"/> to set with the step; null for none.</summary>
    [Id(0)]
    public DateOnly? ReplyBy { get; init; }

    /// <inheritdoc cref="NewResponse.Message"/>
    [Id(1)]
    public string? Message { get; init; }
}
