namespace NetworkBackend.Consultations;

/// <summary>The lead's request for the parties' verdicts.</summary>
/// <param name="Confirmed">The findings that the caller confirms now. Those that no longer exist are ignored.</param>
[GenerateSerializer, Immutable, Alias("signing-request")]
public sealed partial record SigningRequest(ImmutableArray<FindingId> Confirmed)
{
    /// <summary>The <see cref="ReplyDate"/> for the verdicts; null for none.</summary>
    [Id(0)]
    public DateOnly? ReplyBy { get; init; }

    /// <inheritdoc cref="NewResponse.Message"/>
    [Id(1)]
    public string? Message { get; init; }
}
