using System.Text.RegularExpressions;

namespace NetworkBackend.Web.OpeningHours;

/// <summary>Shortens an address for a row whose heading is the town.</summary>
internal static partial class StreetAddress
{
    /// <summary>
    /// The address without its postcode and town. Another post town stays, because it names the district.
    /// </summary>
    public static string ShortenWithinTown(string? town, string address)
    {
        var ending = TrailingPostTownPattern().Match(address);
        return ending.Success && ending.Groups["town"].Value.Equals(town, StringComparison.OrdinalIgnoreCase)
            ? address[..ending.Index]
            : address;
    }

    [GeneratedRegex(@", ?(\d{4} )?(?<town>[^,\d]+)$")]
    private static partial Regex TrailingPostTownPattern();
}
