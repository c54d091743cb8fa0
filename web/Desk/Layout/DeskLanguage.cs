using NetworkBackend.Callers;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>What a request says about the language of the desk.</summary>
/// <param name="Chosen">The language in the URL; null for none.</param>
/// <param name="OfBrowser">The language of the cookie, or else the form of Norwegian that the browser prefers.</param>
internal sealed record DeskLanguage(string? Chosen, string OfBrowser)
{
    /// <summary>The name of the query parameter and of the cookie.</summary>
    public const string Parameter = "sprak";

    /// <summary>The language on public pages, and for callers without a stored choice.</summary>
    public string OfRequest => Chosen ?? OfBrowser;

    /// <summary>Adds a language to a URL without a fragment; null adds nothing.</summary>
    public static string AddTo(string address, string? language) =>
        language is null
            ? address
            : $"{address}{(address.Contains('?', StringComparison.Ordinal) ? '&' : '?')}{Parameter}={language}";

    /// <summary>Returns the language for somebody who is signed in, and stores it if they have just chosen it.</summary>
    public async Task<string> Resolve(Caller by, IGrainFactory grains, CancellationToken cancellation)
    {
        if (Chosen is null)
        {
            return await grains.Attention.Language(by, cancellation) ?? OfBrowser;
        }

        await grains.Attention.ChooseLanguage(by, Chosen, cancellation);
        return Chosen;
    }
}
