using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Consultations;

/// <summary>
/// The secret key from which the ids of findings are derived. Without it, an eleven-digit number could be guessed from
/// its id.
/// </summary>
internal interface IFindingsKey
{
    /// <summary>At least 256 bits. The same on every silo, and after every restart.</summary>
    byte[] Bytes { get; }
}

/// <summary>
/// A passage that may be personal data, and that a person must review before publication. Holds no part of the text.
/// </summary>
/// <param name="Id">Stable while the same passage is in the same place of the response.</param>
/// <param name="Kind">The kind of personal data.</param>
internal sealed record KnownFinding(FindingId Id, FindingKind Kind)
{
    /// <summary>True if it adds nothing to the findings of the text that this one replaced.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCarriedOver { get; init; }

    /// <summary>True if it adds nothing to the confirmed ones among those, so that it is confirmed too.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool InheritsConfirmation { get; init; }
}

/// <summary>A finding and its place: a section, or the text of a centre's verdict.</summary>
internal sealed record PlacedFinding(KnownFinding Finding, int? SectionNumber, OrganisationId? VerdictCentre);

/// <summary>Scans texts for personal data when they are saved.</summary>
/// <remarks>
/// If a passage in a response looks like personal data, such as a telephone number, a person must confirm that it may
/// be published. The event log records only a keyed hash (HMAC) of the confirmed passage. With a plain hash, somebody
/// could recover a telephone number by hashing all possible numbers.
/// </remarks>
internal sealed class ResponseFindings(IFindingsKey key) : ISingleton
{
    /// <summary>
    /// The maximum number of findings in a text. A text with more is a list of people and is refused.
    /// </summary>
    public const int MaxPerText = 500;

    /// <summary>
    /// Returns the section with its findings. Runs on the thread pool, because a long text takes a while.
    /// </summary>
    public Task<Section> ScanForSaving(ConsultationId id, Section section, string text, ReplacedFindings replaced) =>
        Task.Run(() => section with { Findings = replaced.Compare(Scan(id, section.Number, section.Title, text)) });

    /// <summary>
    /// The findings in a section. Positions count from the start of its title, which is followed by an empty line.
    /// </summary>
    public ImmutableArray<Finding> Scan(ConsultationId id, int number, string title, string text) =>
        ScanWithPlaceKey($"{title}\n\n{text}", $"{id}/section/{number}");

    /// <summary>The findings in the text of a centre's verdict, with their excerpts.</summary>
    public ImmutableArray<Finding> Scan(ConsultationId id, OrganisationId centre, string words) =>
        ScanWithPlaceKey(words, $"{id}/words/{centre}");

    /// <summary>The findings in a section, scanned on the thread pool.</summary>
    public Task<ImmutableArray<Finding>> ScanInBackground(ConsultationId id, Section section, string text) =>
        Task.Run(() => Scan(id, section.Number, section.Title, text));

    /// <summary>The findings in a statement, scanned on the thread pool.</summary>
    public Task<ImmutableArray<Finding>> ScanInBackground(ConsultationId id, OrganisationId centre, string words) =>
        Task.Run(() => Scan(id, centre, words));

    /// <summary>The position of a finding in its title or text. A statement has no title.</summary>
    public static FoundPart PositionOf(Finding finding, string? title)
    {
        if (title is not null && finding.From < title.Length)
        {
            return new(
                IsTitle: true,
                finding.From,
                Math.Min(finding.To, title.Length),
                finding.Excerpt,
                finding.Reason
            );
        }

        var before = title is null ? 0 : title.Length + 2;
        return new(IsTitle: false, finding.From - before, finding.To - before, finding.Excerpt, finding.Reason);
    }

    public static FindingId IdOf(Finding finding) => new($"fnd-{finding.Id}");

    /// <summary>
    /// Derives a separate key for each place, so that the same number in another place has another id.
    /// </summary>
    private ImmutableArray<Finding> ScanWithPlaceKey(string text, string place) =>
        PersonalDataCheck.Scan(text, HMACSHA256.HashData(key.Bytes, Encoding.UTF8.GetBytes(place)));
}
