namespace NetworkBackend.Web.Centres;

/// <summary>Links to a map.</summary>
internal static class Maps
{
    /// <summary>
    /// The address of a place on a map. On a phone it opens the map that shows the way. Nothing is sent before somebody
    /// taps it.
    /// </summary>
    public static string UrlFor(string place) =>
        $"https://www.google.com/maps/search/?api=1&query={Uri.EscapeDataString(place)}";
}
