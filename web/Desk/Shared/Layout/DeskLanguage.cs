namespace NetworkBackend.Web.Desk.Layout;

/// <summary>What a request says about the language of the desk.</summary>
/// <param name="LanguageInUrl">The language in the URL; null for none.</param>
/// <param name="BrowserLanguage">
/// The language of the cookie, or else the form of Norwegian that the browser prefers.
/// </param>
internal sealed record DeskLanguage(string? LanguageInUrl, string BrowserLanguage)
{
    /// <summary>The name of the query parameter and of the cookie.</summary>
    public const string Parameter = "sprak";

    /// <summary>The language on public pages, and for callers without a stored choice.</summary>
    public string RequestLanguage => LanguageInUrl ?? BrowserLanguage;

    /// <summary>Adds a language to a URL without a fragment; null adds nothing.</summary>
    public static string AddToUrl(string address, string? language) =>
        language is null
            ? address
            : $"{address}{(address.Contains('?', StringComparison.Ordinal) ? '&' : '?')}{Parameter}={language}";

    /// <summary>
    /// Returns the language for somebody who is signed in, and stores it if they have just chosen it.
    /// </summary>
    public async Task<string> ResolveAndSaveChoice(Caller by, IGrainFactory grains, CancellationToken cancellation)
    {
        if (LanguageInUrl is null)
        {
            return await grains.NotificationSettings.GetLanguage(by, cancellation) ?? BrowserLanguage;
        }

        await grains.NotificationSettings.SetLanguage(by, LanguageInUrl, cancellation);
        return LanguageInUrl;
    }
}
