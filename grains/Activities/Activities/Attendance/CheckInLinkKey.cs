using System.Text.Json.Serialization;
using NetworkBackend.Keys;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities;

/// <summary>A door link, and whoever made it.</summary>
/// <param name="Id">Random, not secret. The code is derived from it.</param>
/// <param name="Person">The organiser.</param>
/// <param name="Organisation">The centre for which they made it; null for operators.</param>
/// <param name="Key">The key, if it belongs to no person.</param>
/// <param name="Generation">
/// The generation of the person's credentials, with which the link ends. Null counts as 0.
/// </param>
internal sealed record CheckInLinkKey(
    string Id,
    PersonId? Person,
    OrganisationId? Organisation,
    KeyId? Key,
    int? Generation = null
)
{
    /// <summary>The person's <see cref="PersonAccess.Demotions"/>; null in links of earlier releases.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Demotions { get; init; }

    /// <summary>Whoever made the link, for the audit log.</summary>
    [JsonIgnore]
    public string MakerId => Person?.Value ?? Key?.Value ?? "an operator";

    /// <summary>Whoever made the link, with the rights that it needs.</summary>
    [JsonIgnore]
    public Caller MakerAsCaller =>
        new(Person, Organisation, Organisation is null ? Role.Operator : Role.Editor, [], Key)
        {
            Generation = Generation ?? 0,
        };

    /// <summary>
    /// True while its maker has been an editor or leader without a break. A returned role is a new one.
    /// </summary>
    public bool IsBackedBy(PersonAccess maker)
    {
        var hasEnded = (Generation ?? 0) < maker.Generation || Demotions < maker.Demotions;
        return maker.Role >= Role.Editor && !hasEnded;
    }
}
