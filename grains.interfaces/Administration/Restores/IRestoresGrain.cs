namespace NetworkBackend.Restores;

/// <summary>What people have to know and do after a restore. Stateless; any key works.</summary>
[Alias("restores"), GrainKey('q', "restores")]
public interface IRestoresGrain : IGrainWithStringKey
{
    /// <summary>
    /// Returns what an organisation has yet to look at, in a language. Empty for others than its staff.
    /// </summary>
    [Alias("notes")]
    Task<ImmutableArray<RestoreNote>> Notes(
        Caller by,
        OrganisationId organisation,
        string language,
        CancellationToken cancellation
    );

    /// <summary>Ends an organisation's task of a type. For its editors.</summary>
    [Alias("answer")]
    Task<Refusal?> Answer(Caller by, OrganisationId organisation, string type, CancellationToken cancellation);

    /// <summary>
    /// Returns the steps that the last restore has repeated, in their order. Empty for others than operators.
    /// </summary>
    [Alias("repeated")]
    Task<ImmutableArray<RepeatedStep>> Repeated(Caller by, string language, CancellationToken cancellation);
}
