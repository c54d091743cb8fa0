using NetworkBackend.Keys;

namespace NetworkBackend.Persons;

/// <summary>Says which of a person's credentials still count in one organisation.</summary>
/// <remarks>
/// Each credential carries the generation in which it was made, so one event ends them all, whatever the clocks say.
/// A restore repeats that event. A session inherits the generation of its link or passkey, so a sign-in that is under
/// way ends too. Revoking each key would not be enough: an intruder could make a new one meanwhile, and a crash would
/// leave some working.
/// </remarks>
internal sealed record CredentialGenerations(OrganisationId Organisation)
{
    /// <summary>
    /// The generation of new credentials. Sessions, passkeys, sign-in links and door links count only in this one.
    /// </summary>
    public int Current { get; init; }

    /// <summary>The oldest generation whose API keys count.</summary>
    public int Oldest { get; init; }

    /// <inheritdoc cref="PersonAccess.Demotions"/>
    public int Demotions { get; init; }

    /// <summary>The session that ended all others. It outlasts its generation and its sign-in address.</summary>
    public KeyId? KeptSession { get; init; }

    public bool IsKeptSession(KeyId key, KeyRequest request) =>
        key == KeptSession && request.Purpose == KeyPurpose.Session;

    public bool IsCredentialFromEndedGeneration(KeyRequest request)
    {
        var oldestValid = request.Purpose is null ? Oldest : Current;
        return (request.Generation ?? 0) < oldestValid;
    }

    public CredentialGenerations WithSignInsEnded() => this with { Current = Current + 1, KeptSession = null };

    public CredentialGenerations WithAllCredentialsEnded(KeyId? keptSession) =>
        this with
        {
            Current = Current + 1,
            Oldest = Current + 1,
            KeptSession = keptSession,
        };
}
