namespace NetworkBackend.Api.Offerings;

/// <summary>What a centre says to another centre's offering in its house.</summary>
internal sealed record HostAnswer
{
    /// <summary>With false, its dates are <c>ring-first</c> until it has another place, or the centre agrees.</summary>
    public required bool Agrees { get; init; }
}

/// <summary>The stored answer of a host, who may not be among those who can read the offering.</summary>
/// <param name="Agrees">False if the centre has said no.</param>
internal sealed record HostAnswerResponse(bool Agrees);
