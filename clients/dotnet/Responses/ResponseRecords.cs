namespace NetworkBackend.ApiClient;

/// <summary>
/// A response that was sent. <c>Signatories</c> has all that answered, also those that dissented or abstained.
/// </summary>
public sealed record Submission(
    string Consultation,
    DateTimeOffset At,
    string Sha256,
    string? PublishedUrl,
    IReadOnlyList<Signatory> Signatories
) : ApiObject
{
    /// <summary>The ids of those who stand behind the text.</summary>
    public IReadOnlyList<string>? Supporters { get; init; }

    public IReadOnlyList<string>? Dissenters { get; init; }

    /// <summary>Those who did not sign, and gave no reasons. That can be a no.</summary>
    public IReadOnlyList<string>? Abstainers { get; init; }

    /// <summary>Those who speak at an oral hearing.</summary>
    public IReadOnlyList<string>? Speakers { get; init; }

    /// <summary>True while the lead has yet to send the letter, which may not be public until then.</summary>
    public bool? Unsent { get; init; }
}

/// <summary>Only the verdicts <c>sign</c> and <c>sign-except</c> stand behind the text.</summary>
public sealed record Signatory(string Centre, string Name, string Verdict, IReadOnlyList<int> Except) : ApiObject
{
    /// <summary>The reservation or the reasons that the letter prints, in Markdown, until they are erased.</summary>
    public string? Text { get; init; }
}

/// <summary>The document that was sent.</summary>
public sealed record Letter(string Name, string? MediaType, ReadOnlyMemory<byte> Content);
