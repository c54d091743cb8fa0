using NetworkBackend.PersonalData;

namespace NetworkBackend.Formats.PersonalDataDetector;

/// <summary>A passage that may identify a person, and that a person must review.</summary>
/// <param name="Id">
/// Stable while the passage is unchanged, whatever else changes in the text. Without the secret it reveals nothing
/// about the passage.
/// </param>
/// <param name="Kind">The kind of personal data.</param>
/// <param name="From">The start of the passage, in UTF-16 code units from 0.</param>
/// <param name="To">The end of the passage, exclusive.</param>
/// <param name="Excerpt">The passage.</param>
/// <param name="Reason">The reason for the finding, in one sentence.</param>
/// <param name="CanonicalForm">Equal for equal passages.</param>
/// <param name="Mentions">The people that it names.</param>
internal sealed record Finding(
    string Id,
    FindingKind Kind,
    int From,
    int To,
    string Excerpt,
    string Reason,
    string CanonicalForm,
    ImmutableArray<PersonMention> Mentions
);

/// <summary>A person's name in a passage, and the health-related words that are said of them, if any.</summary>
internal sealed record PersonMention(string Name, IReadOnlySet<string> HealthWords);

/// <summary>A finding before it has an id.</summary>
/// <param name="Kind">
/// The kind of personal data. Kinds are declared from specific to general, and the more specific one wins where two
/// findings overlap.
/// </param>
/// <param name="From">The start of the passage.</param>
/// <param name="To">The end of the passage, exclusive.</param>
/// <param name="CanonicalForm">
/// The canonical form from which the id is derived, equal for all spellings; null to use the passage itself.
/// </param>
internal readonly record struct PossibleFinding(
    FindingKind Kind,
    int From,
    int To,
    string Reason,
    string? CanonicalForm = null
)
{
    /// <summary>The people that it names; empty for a number or an address.</summary>
    public ImmutableArray<PersonMention> Mentions { get; init; } = [];

    public static PossibleFinding OfName(string text, int from, int to) =>
        new(FindingKind.NameOfAPerson, from, to, "It may be a person's name.")
        {
            Mentions = [new(text[from..to], HealthWords: ImmutableHashSet<string>.Empty)],
        };

    public bool Overlaps(PossibleFinding other) => From < other.To && other.From < To;
}
