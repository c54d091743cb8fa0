using System.Text.Json;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Site;

/// <summary>Search engines ignore events whose place has no address.</summary>
public class DescribingAnEvent
{
    private static readonly SiteContext site = new(
        SiteWords.Bokmal,
        "https://network.example",
        "/",
        new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero)
    );
    private static readonly SchemaOrgEvent meeting = new(
        "Fagdag <b>",
        site.Now,
        site.Now.AddHours(2),
        "https://network.example/aktiviteter/1",
        [new("kbt")]
    );

    [Fact]
    public void the_json_ld_location_falls_back_to_norway_without_an_address()
    {
        var place = Read(meeting with { PlaceName = "Salen" }).GetProperty("location");
        Assert.Equal(("Place", "Salen", "Norge"), (Text(place, "@type"), Text(place, "name"), Text(place, "address")));
    }

    [Fact]
    public void the_json_ld_of_a_hybrid_event_has_a_place_and_a_virtual_location()
    {
        var json = Read(
            meeting with
            {
                PlaceName = "Salen",
                PlaceAddress = "Storgata 1, Hamar",
                OnlineUrl = "https://network.example/aktiviteter/1",
            }
        );
        Assert.Equal(
            ["Place", "VirtualLocation"],
            json.GetProperty("location").EnumerateArray().Select(one => Text(one, "@type"))
        );
        Assert.Equal("https://schema.org/MixedEventAttendanceMode", Text(json, "eventAttendanceMode"));
    }

    [Fact]
    public void the_json_ld_omits_a_missing_description_and_place()
    {
        var json = Read(meeting with { OnlineUrl = "https://network.example/aktiviteter/1" });
        Assert.False(json.TryGetProperty("description", out _));
        Assert.Equal("VirtualLocation", Text(json.GetProperty("location"), "@type"));
    }

    [Fact]
    public void the_json_ld_escapes_angle_brackets() =>
        Assert.DoesNotContain("<", meeting.ToJsonLd(site), StringComparison.Ordinal);

    private static JsonElement Read(SchemaOrgEvent data) => JsonDocument.Parse(data.ToJsonLd(site)).RootElement;

    private static string? Text(JsonElement of, string name) => of.GetProperty(name).GetString();
}
