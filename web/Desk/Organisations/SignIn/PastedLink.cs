using System.Text.RegularExpressions;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>Finds the code of a sign-in link by its own form, because mail services wrap links in theirs.</summary>
internal static partial class PastedLink
{
    public const int MaxLength = 4_000;

    /// <summary>Also when it is percent-encoded once or more, or encoded with a hyphen, as Proofpoint does.</summary>
    private const string Underscore = "(?:_|[%-](?:25)*5[Ff])";

    /// <summary>Returns the first code in a text; empty if it has none.</summary>
    public static string ExtractCode(string text)
    {
        var match = CodePattern().Match(text);
        return match.Success ? match.Result("rbs_${id}_${secret}") : "";
    }

    [GeneratedRegex("rbs" + Underscore + "(?<id>[a-z0-9]+)" + Underscore + "(?<secret>[a-z0-9]{32})")]
    private static partial Regex CodePattern();
}
