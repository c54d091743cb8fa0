namespace NetworkBackend.Restores;

/// <summary>What people have to know and do after a restore. Stateless; any key works.</summary>
[Alias("restores"), GrainKey('q', "restores")]
public interface IRestoresGrain : IGrainWithStringKey
{
    /// <summary>
    /// Returns what an organisation has yet to look at, in a language. Empty for others than its staff.
    /// </summary>
    [Alias("notes")]
    Task<ImmutableArray<RestoreNote>> ListNotes(
        Caller by,
        OrganisationId organisation,
        string language,
        CancellationToken cancellation
    );

    /// <summary>Ends an organisation's task of a type. For its editors.</summary>
    [Alias("answer")]
    Task<Refusal?> CompleteTask(Caller by, OrganisationId organisation, string type, CancellationToken cancellation);

    /// <summary>Makes a hidden text or attachment public again. For the editors who have the task about it.</summary>
    /// <param name="command">Its id and caller.</param>
    /// <param name="organisation">The organisation that has the task.</param>
    /// <param name="id">The <see cref="HiddenNote.Id"/>.</param>
    /// <param name="correctedText">Its text from now on; null for a part that cannot be corrected.</param>
    /// <param name="cancellation">Stops waiting.</param>
    [Alias("show-again")]
    Task<Refusal?> RepublishHiddenPart(
        Command command,
        OrganisationId organisation,
        string id,
        string? correctedText,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the steps that the last restore has repeated, in their order. Empty for others than operators.
    /// </summary>
    [Alias("repeated")]
    Task<ImmutableArray<RepeatedStep>> ListReplayedSteps(Caller by, string language, CancellationToken cancellation);
}
