namespace NetworkBackend.ApiClient;

/// <summary>A response that was sent. <c>Signatories</c> has all that answered, also those that dissented or abstained.</summary>
public sealed record Submission(
    string Consultation, DateTimeOffset At, string Sha256, string? PublishedUrl, IReadOnlyList<Signatory> Signatories) : ApiObject;

/// <summary>Only the verdicts <c>sign</c> and <c>sign-except</c> stand behind the text.</summary>
public sealed record Signatory(string Centre, string Name, string Verdict, IReadOnlyList<int> Except) : ApiObject;

/// <summary>The document that was sent.</summary>
public sealed record Letter(string Name, string? MediaType, ReadOnlyMemory<byte> Content);
