using System.Globalization;
using System.Text.Json;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Pictures;

namespace NetworkBackend.Web.Centres;

/// <summary>A centre for search engines, as schema.org describes places with opening hours.</summary>
internal static class CentreData
{
    public static string Of(ShownCentre centre, SiteContext at)
    {
        var profile = centre.Centre.Profile;
        var door = centre.Doors.Door;

        // A day without hours would mean that it is closed, so those of which nobody knows are left out.
        var known = centre.Doors.Days.Where(day => !day.IsUncertain).SelectMany(HoursOf).ToArray();
        return JsonSerializer.Serialize(
            Known(
                new()
                {
                    ["@context"] = "https://schema.org",
                    ["@type"] = "LocalBusiness",
                    ["name"] = profile.Name,
                    ["description"] = profile.Summary,
                    ["url"] = $"{at.Host}{at.Links.Of(centre.Centre.Id)}",
                    ["image"] =
                        at.Host
                        + (centre.Picture is { } picture ? PictureUrls.Of(picture) : SiteFiles.AddressOf("share.jpg")),
                    ["telephone"] = door.Telephone ?? profile.Contact?.Telephone,
                    ["email"] = profile.Contact?.Email,
                    ["address"] = Known(
                        new()
                        {
                            ["@type"] = "PostalAddress",
                            ["streetAddress"] = door.Address ?? profile.Contact?.Address,
                            ["addressLocality"] = door.Town ?? profile.Place,
                            ["addressCountry"] = "NO",
                        }
                    ),
                    ["openingHoursSpecification"] = known.Length == 0 ? null : known,
                }
            )
        );
    }

    private static Dictionary<string, object?> Known(Dictionary<string, object?> all) =>
        all.Where(it => it.Value is not null).ToDictionary();

    /// <summary>The hours of one date, so that public holidays are right. A closed day opens and closes at midnight.</summary>
    private static IEnumerable<Dictionary<string, string>> HoursOf(NetworkBackend.OpenDoors.DoorDay day)
    {
        var date = day.Date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        return day.Openings.IsEmpty
            ? [Hours(date, "00:00", "00:00")]
            : day.Openings.Select(it => Hours(date, Clock(it.Opens), Closes(it)));
    }

    /// <summary>Search engines read 00:00 to 00:00 as closed, and 00:00 to 23:59 as open all day.</summary>
    private static string Closes(NetworkBackend.OpenDoors.Opening opening)
    {
        var clock = Clock(opening.Closes);
        return clock == "00:00" ? "23:59" : clock;
    }

    private static Dictionary<string, string> Hours(string date, string opens, string closes) =>
        new()
        {
            ["@type"] = "OpeningHoursSpecification",
            ["validFrom"] = date,
            ["validThrough"] = date,
            ["opens"] = opens,
            ["closes"] = closes,
        };

    private static string Clock(DateTimeOffset at) =>
        NorwegianDates.Local(at).ToString("HH:mm", CultureInfo.InvariantCulture);
}
