using System.Text.Json;
using NetworkBackend.Members;

namespace NetworkBackend.Web.Layout;

/// <summary>An event for search engines, as schema.org describes it.</summary>
/// <param name="Starts">When it starts.</param>
/// <param name="Ends">When it ends.</param>
/// <param name="Url">The URL of its page.</param>
/// <param name="Organisers">Who organises it.</param>
internal sealed record EventData(
    string Name,
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    string Url,
    IEnumerable<OrganisationId> Organisers
)
{
    private const string SomewhereInNorway = "Norge";

    public string? Description { get; init; }

    /// <summary>The schema.org status.</summary>
    public string Status { get; init; } = "EventScheduled";

    /// <summary>The name of the place; null if people take part online only.</summary>
    public string? Place { get; init; }

    /// <summary>The address of the place. Search engines ignore events without one.</summary>
    public string? Address { get; init; }

    /// <summary>The URL for people who take part online; null if nobody can.</summary>
    public string? OnlineAt { get; init; }

    /// <summary>Returns the JSON-LD, with <c>&lt;</c> escaped.</summary>
    public string Write(SiteContext at)
    {
        Dictionary<string, object?> properties = new()
        {
            ["@context"] = "https://schema.org",
            ["@type"] = "Event",
            ["name"] = Name,
            ["description"] = Description,
            ["startDate"] = NorwegianDates.Machine(Starts),
            ["endDate"] = NorwegianDates.Machine(Ends),
            ["url"] = Url,
            ["eventStatus"] = $"https://schema.org/{Status}",
            ["eventAttendanceMode"] = $"https://schema.org/{AttendanceMode}EventAttendanceMode",
            ["location"] = (AtThePlace, Online) switch
            {
                ({ } room, { } link) => new[] { room, link },
                var (room, link) => room ?? link,
            },
            ["organizer"] = Organisers.Select(id => new Dictionary<string, string>
            {
                ["@type"] = "Organization",
                ["name"] = at.NameOf(id),
                ["url"] = $"{at.Host}{at.PageOf(id)}",
            }),
        };
        return JsonSerializer.Serialize(properties.Where(it => it.Value is not null).ToDictionary());
    }

    private string AttendanceMode =>
        this switch
        {
            { OnlineAt: null } => "Offline",
            { Place: null } => "Online",
            _ => "Mixed",
        };

    private Dictionary<string, string>? AtThePlace =>
        Place is null
            ? null
            : new()
            {
                ["@type"] = "Place",
                ["name"] = Place,
                ["address"] = Address ?? SomewhereInNorway,
            };

    private Dictionary<string, string>? Online =>
        OnlineAt is null ? null : new() { ["@type"] = "VirtualLocation", ["url"] = OnlineAt };
}
