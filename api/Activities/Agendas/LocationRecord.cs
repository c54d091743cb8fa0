using System.Text.Json.Serialization;
using NetworkBackend.Agendas;

namespace NetworkBackend.Api.Agendas;

/// <summary>
/// Whether something is in a centre's house. What is in a house follows that centre's address and closings.
/// </summary>
internal sealed record LocationRecord
{
    public required LocationKind Kind { get; init; }

    /// <summary>With <c>house</c>: the centre. It need not be an organiser.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OrganisationId? Centre { get; init; }

    public static LocationRecord? From(Location? location) =>
        location is null ? null : new() { Kind = location.Kind, Centre = location.Centre };

    public Location ToLocation() => Kind == LocationKind.Elsewhere ? Location.Elsewhere : new(Kind, Centre);
}
