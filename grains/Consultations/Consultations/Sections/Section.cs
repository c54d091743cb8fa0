using System.Text.Json.Serialization;
using NetworkBackend.Minutes;

namespace NetworkBackend.Consultations;

/// <summary>The current version of a section.</summary>
/// <param name="Number">The section's number, from 1.</param>
/// <param name="Title">The title, one line.</param>
/// <param name="Contributors">The organisations whose staff may edit it, besides the lead's.</param>
/// <param name="Version">The version, from 1.</param>
/// <param name="Hash">The hash that signatures cover: SHA-256 of the title, two line feeds and the text.</param>
/// <param name="Stored">The hash of the stored text.</param>
/// <param name="Bytes">The length of the text in bytes, as UTF-8.</param>
internal sealed record Section(
    int Number,
    string Title,
    ImmutableArray<OrganisationId> Contributors,
    int Version,
    string Hash,
    string Stored,
    int Bytes
)
{
    /// <summary>The passages that a person must review before publication.</summary>
    public ImmutableArray<KnownFinding> Findings { get; init; } = [];

    /// <summary>The source from which the text was copied. Kept when the text is edited.</summary>
    public Provenance? Source { get; init; }

    /// <inheritdoc cref="SectionSummary.AllowsFootnotes"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AllowsFootnotes { get; init; }

    /// <summary>Where the previous version's paragraphs stand in this one; null if that is unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ParagraphShift>? Shifts { get; init; }

    [JsonIgnore]
    public SectionSummary Summary =>
        new(Number, Title, Contributors, Version, Hash, Bytes, Source) { AllowsFootnotes = AllowsFootnotes };

    /// <summary>The hash covers title and text. Where the text is stored is no difference.</summary>
    public bool Equals(Section? other) =>
        other is not null
        && (Number, Title, Version, Hash, Bytes, Source)
            == (other.Number, other.Title, other.Version, other.Hash, other.Bytes, other.Source)
        && Contributors.SequenceEqual(other.Contributors);

    public override int GetHashCode() => HashCode.Combine(Number, Version, Hash);
}

/// <summary>A section as a centre read it.</summary>
/// <param name="Version">The version that was read.</param>
/// <param name="Hash">The hash of that version.</param>
internal sealed record SignedSection(int Number, int Version, string Hash);

/// <summary>An organisation's verdict, bound to the text that it read.</summary>
/// <param name="Centre">The organisation.</param>
/// <param name="Except">The numbers of the sections that it does not sign.</param>
/// <param name="TextHash">The hash of its stored statement; null if it has none.</param>
/// <param name="Read">The sections that it read.</param>
/// <param name="At">The time of the verdict.</param>
internal sealed record CentreVerdict(
    OrganisationId Centre,
    Verdict Verdict,
    ImmutableArray<int> Except,
    string? TextHash,
    ImmutableArray<SignedSection> Read,
    DateTimeOffset At
)
{
    /// <summary>True if the caller set the time, for an import of a past verdict.</summary>
    [JsonIgnore]
    public bool IsBackdated { get; init; }

    /// <summary>The passages of the statement that a person must review before publication.</summary>
    public ImmutableArray<KnownFinding> Findings { get; init; } = [];

    /// <summary>True if the text has got another title, issuer or reference since.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsForEarlierHeadline { get; init; }

    [JsonIgnore]
    public bool IsSignature => Verdict is Verdict.Sign or Verdict.SignExcept;

    /// <summary>True for a signature on the whole text, with a written reservation.</summary>
    [JsonIgnore]
    public bool HasReservation => Verdict == Verdict.SignExcept && Except.IsEmpty;

    /// <summary>The sections that it covers, and that have changed since.</summary>
    public ImmutableArray<int> LapsedSections(ImmutableArray<Section> sections) =>
        [
            .. sections
                .Where(section =>
                    !Except.Contains(section.Number)
                    && Read.FirstOrDefault(read => read.Number == section.Number)?.Hash != section.Hash
                )
                .Select(it => it.Number),
        ];

    /// <summary>True if both are equal except for their time.</summary>
    public bool EqualsExceptTime(CentreVerdict other) =>
        (Centre, Verdict, TextHash) == (other.Centre, other.Verdict, other.TextHash)
        && IsForEarlierHeadline == other.IsForEarlierHeadline
        && Except.SequenceEqual(other.Except)
        && Read.SequenceEqual(other.Read);
}

/// <summary>The result of the quorum rule at the end of the sign-off.</summary>
internal enum SignOffOutcome
{
    /// <summary>The sign-off has not ended.</summary>
    None,

    /// <summary>The quorum is reached.</summary>
    Met,

    /// <summary>The quorum is missed. The response is submitted for its signatories only.</summary>
    SignersOnly,

    /// <summary>The quorum is missed. The response is not submitted.</summary>
    NotSubmitted,
}
