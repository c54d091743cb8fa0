namespace NetworkBackend.Keys;

/// <summary>Lists keys. Stateless; any key works.</summary>
[Alias("key-queries"), GrainKey('q', "keys")]
public interface IKeyQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns keys by id, after a cursor: all for operators, those of their own organisation for leaders.
    /// </summary>
    [Alias("list")]
    Task<Outcome<ImmutableArray<KeyView>>> List(Caller by, string? after, int limit, CancellationToken cancellation);

    /// <summary>
    /// Returns an organisation's valid keys that belong to no person or need replacing, newest first. Empty except for
    /// its leaders.
    /// </summary>
    [Alias("of-programs")]
    Task<ImmutableArray<KeyView>> ListProgramKeys(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    );

    /// <summary>Returns the valid API keys that former leaders made, and that nobody has replaced yet.</summary>
    [Alias("of-former-leaders")]
    Task<ImmutableArray<KeyView>> ListKeysOfFormerLeaders(OrganisationId organisation, CancellationToken cancellation);

    /// <summary>True for an API key, valid or not, whose maker no longer leads its organisation.</summary>
    [Alias("is-of-former-leader")]
    Task<bool> IsIssuedByFormerLeader(KeyId key, CancellationToken cancellation);

    /// <summary>Returns the caller's own sessions and passkeys for the same organisation, newest first.</summary>
    [Alias("sessions")]
    Task<ImmutableArray<KeyView>> ListSessions(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns the role that an earlier caller has now. That of a person is the current one, and only signing out
    /// everywhere ends it; that of a machine client is that of its key.
    /// </summary>
    [Alias("role-now")]
    Task<Role> GetCurrentRole(Caller by, CancellationToken cancellation);
}
