using System.Globalization;
using System.Text.Json;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Pictures;

namespace NetworkBackend.Web.Centres;

/// <summary>A centre for search engines, as schema.org describes places with opening hours.</summary>
internal static class CentreJsonLd
{
    public static string Serialise(ShownCentre centre, SiteContext at)
    {
        var profile = centre.Centre.Profile;
        var door = centre.VisitingDetails.Door;

        // A day without hours would mean that it is closed, so those of which nobody knows are left out.
        var known = centre
            .VisitingDetails.Days.Where(day => !day.IsUncertain)
            .SelectMany(HoursSpecificationsFor)
            .ToArray();
        return JsonSerializer.Serialize(
            WithoutNulls(
                new Dictionary<string, object?>()
                {
                    ["@context"] = "https://schema.org",
                    ["@type"] = "LocalBusiness",
                    ["name"] = profile.Name,
                    ["description"] = profile.Summary,
                    ["url"] = $"{at.PublicOrigin}{at.Links.PathOf(centre.Centre.Id)}",
                    ["image"] =
                        at.PublicOrigin
                        + (
                            centre.Picture is { } picture
                                ? PictureUrls.PathOf(picture)
                                : SiteFiles.HashedUrlOf("share.jpg")
                        ),
                    ["telephone"] = door.Telephone ?? profile.Contact?.Telephone,
                    ["email"] = profile.Contact?.Email,
                    ["address"] = WithoutNulls(
                        new Dictionary<string, object?>()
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

    private static Dictionary<string, object?> WithoutNulls(Dictionary<string, object?> all) =>
        all.Where(it => it.Value is not null).ToDictionary();

    /// <summary>
    /// The hours of one date, so that public holidays are right. A closed day opens and closes at midnight.
    /// </summary>
    private static IEnumerable<Dictionary<string, string>> HoursSpecificationsFor(
        NetworkBackend.OpeningHours.OpeningDay day
    )
    {
        var date = day.Date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        return day.Openings.IsEmpty
            ? [HoursSpecification(date, "00:00", "00:00")]
            : day.Openings.Select(it => HoursSpecification(date, FormatTime(it.Opens), FormatClosingTime(it)));
    }

    /// <summary>Search engines read 00:00 to 00:00 as closed, and 00:00 to 23:59 as open all day.</summary>
    private static string FormatClosingTime(NetworkBackend.OpeningHours.Opening opening)
    {
        var clock = FormatTime(opening.Closes);
        return clock == "00:00" ? "23:59" : clock;
    }

    private static Dictionary<string, string> HoursSpecification(string date, string opens, string closes) =>
        new()
        {
            ["@type"] = "OpeningHoursSpecification",
            ["validFrom"] = date,
            ["validThrough"] = date,
            ["opens"] = opens,
            ["closes"] = closes,
        };

    private static string FormatTime(DateTimeOffset at) =>
        NorwegianDates.ToLocal(at).ToString("HH:mm", CultureInfo.InvariantCulture);
}
