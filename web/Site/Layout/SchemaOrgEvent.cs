using System.Text.Json;

namespace NetworkBackend.Web.Layout;

/// <summary>An event for search engines, as schema.org describes it.</summary>
/// <param name="Url">The URL of its page.</param>
/// <param name="Organisers">Who organises it.</param>
internal sealed record SchemaOrgEvent(
    string Name,
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    string Url,
    IEnumerable<OrganisationId> Organisers
)
{
    private const string SomewhereInNorway = "Norge";

    public string? Description { get; init; }

    public string SchemaOrgStatus { get; init; } = "EventScheduled";

    /// <summary>The name of the place; null if people take part online only.</summary>
    public string? PlaceName { get; init; }

    /// <summary>The address of the place. Search engines ignore events without one.</summary>
    public string? PlaceAddress { get; init; }

    /// <summary>The URL for people who take part online; null if nobody can.</summary>
    public string? OnlineUrl { get; init; }

    /// <summary>Returns the JSON-LD, with <c>&lt;</c> escaped.</summary>
    public string ToJsonLd(SiteContext at)
    {
        Dictionary<string, object?> properties = new()
        {
            ["@context"] = "https://schema.org",
            ["@type"] = "Event",
            ["name"] = Name,
            ["description"] = Description,
            ["startDate"] = NorwegianDates.FormatRfc3339(Starts),
            ["endDate"] = NorwegianDates.FormatRfc3339(Ends),
            ["url"] = Url,
            ["eventStatus"] = $"https://schema.org/{SchemaOrgStatus}",
            ["eventAttendanceMode"] = $"https://schema.org/{AttendanceMode}EventAttendanceMode",
            ["location"] = (PhysicalLocation, VirtualLocation) switch
            {
                ({ } room, { } link) => new[] { room, link },
                var (room, link) => room ?? link,
            },
            ["organizer"] = Organisers.Select(id => new Dictionary<string, string>
            {
                ["@type"] = "Organization",
                ["name"] = at.NameOf(id),
                ["url"] = $"{at.PublicOrigin}{at.PagePathOf(id)}",
            }),
        };
        return JsonSerializer.Serialize(properties.Where(it => it.Value is not null).ToDictionary());
    }

    private string AttendanceMode =>
        this switch
        {
            { OnlineUrl: null } => "Offline",
            { PlaceName: null } => "Online",
            _ => "Mixed",
        };

    private Dictionary<string, string>? PhysicalLocation =>
        PlaceName is null
            ? null
            : new()
            {
                ["@type"] = "Place",
                ["name"] = PlaceName,
                ["address"] = PlaceAddress ?? SomewhereInNorway,
            };

    private Dictionary<string, string>? VirtualLocation =>
        OnlineUrl is null ? null : new() { ["@type"] = "VirtualLocation", ["url"] = OnlineUrl };
}
