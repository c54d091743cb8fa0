namespace NetworkBackend.PersonalData;

/// <summary>Texts that somebody is about to publish.</summary>
/// <param name="Publisher">The organisation that publishes them.</param>
/// <param name="Public">
/// What is public in their place now. Only what the texts add to it is a finding: another number or address, another
/// person, or another word about a person's health.
/// </param>
/// <param name="Confirmed">The ids of findings that a person has reviewed.</param>
[GenerateSerializer, Immutable, Alias("publication-texts")]
public sealed partial record PublicationTexts(
    OrganisationId Publisher,
    ImmutableArray<string> Texts,
    ImmutableArray<string> Public,
    ImmutableArray<string> Confirmed
)
{
    /// <summary>True to find names too, because the texts say what happened at an activity.</summary>
    [Id(0)]
    public bool FindsNames { get; init; }

    /// <summary>
    /// True to find only what the addresses of links encode, because a joint text has its own findings for the rest.
    /// </summary>
    [Id(1)]
    public bool FindsOnlyInLinks { get; init; }

    /// <summary>
    /// Further names to find. The findings reveal them, so they must come from a list that the writer may read.
    /// </summary>
    [Id(2)]
    public ImmutableArray<string> ParticipantNames { get; init; } = [];
}

/// <summary>A passage that may be personal data, and that a person should review before publication.</summary>
/// <param name="Id">
/// Equal for the same passage of the same organisation. A statement about somebody's health has another id when its
/// sentence changes.
/// </param>
/// <param name="Kind">The kind of personal data.</param>
/// <param name="Text">The index of the text that it is in.</param>
/// <param name="From">The start offset, in UTF-16 code units from 0.</param>
/// <param name="To">The end offset, exclusive.</param>
[GenerateSerializer, Immutable, Alias("publication-finding")]
public sealed partial record PublicationFinding(string Id, FindingKind Kind, int Text, int From, int To);

/// <summary>Searches texts for personal data before people publish them. Stateless; any key works.</summary>
[Alias("publication-check"), GrainKey('q', "publication-check")]
public interface IPublicationCheck : IGrainWithStringKey
{
    /// <summary>
    /// Returns the first findings that a person should review, in order. Leaves out how to reach an organisation,
    /// contact details that the publisher has published before, passages that are public in the same place, and
    /// confirmed findings.
    /// </summary>
    [Alias("find")]
    Task<ImmutableArray<PublicationFinding>> ListFindings(PublicationTexts texts, CancellationToken cancellation);
}
