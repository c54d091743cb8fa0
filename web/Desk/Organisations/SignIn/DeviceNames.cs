namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>Derives display names for browsers in the list of sessions.</summary>
internal static class DeviceNames
{
    // A User-Agent header also names the browsers that it is compatible with, so the most specific name comes first.
    private static readonly (string Sign, string Name)[] browsers =
    [
        ("Edg", "Edge"),
        ("OPR/", "Opera"),
        ("SamsungBrowser", "Samsung Internet"),
        ("Firefox", "Firefox"),
        ("FxiOS", "Firefox"),
        ("CriOS", "Chrome"),
        ("Chrome", "Chrome"),
        ("Safari", "Safari"),
    ];

    private static readonly (string Sign, string Name)[] systems =
    [
        ("iPhone", "iPhone"),
        ("iPad", "iPad"),
        ("Android", "Android"),
        ("CrOS", "Chromebook"),
        ("Windows", "Windows"),
        ("Macintosh", "Mac"),
        ("Linux", "Linux"),
    ];

    /// <summary>Returns a name such as "Chrome, Android".</summary>
    /// <param name="userAgent">The header <c>User-Agent</c>.</param>
    public static string FromUserAgent(string userAgent)
    {
        string?[] names = [FirstMatchingName(browsers, userAgent), FirstMatchingName(systems, userAgent)];
        return names.Any(it => it is not null) ? string.Join(", ", names.OfType<string>()) : "?";
    }

    /// <summary>
    /// True for a browser within an app: the WebView of Android, and on iPhones each that does not call itself Safari.
    /// Null where nobody can tell, because many apps on iPhones show what looks like Safari.
    /// </summary>
    /// <param name="userAgent">The header <c>User-Agent</c>.</param>
    public static bool? IsInAppBrowser(string userAgent)
    {
        bool Has(string sign) => userAgent.Contains(sign, StringComparison.Ordinal);
        if (Has("; wv)"))
        {
            return true;
        }

        if (Has("iPhone") || Has("iPad"))
        {
            return Has("Safari/") ? null : true;
        }

        return false;
    }

    private static string? FirstMatchingName((string Sign, string Name)[] names, string text) =>
        names.FirstOrDefault(it => text.Contains(it.Sign, StringComparison.Ordinal)).Name;
}
