namespace NetworkBackend.Updates;

/// <summary>What a command would make public, to be searched for personal data.</summary>
/// <param name="FindsNames">True for reused minutes, because that somebody came is health information.</param>
internal sealed record ContentToPublish(OrganisationId Owner, UpdateContent Content, bool FindsNames)
{
    /// <summary>What is public or scheduled in its place; null for nothing.</summary>
    public UpdateContent? Published { get; init; }
}
