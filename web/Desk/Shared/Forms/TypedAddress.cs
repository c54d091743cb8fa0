using System.Text.RegularExpressions;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>A web address as people type it.</summary>
internal static partial class TypedAddress
{
    /// <summary>
    /// Adds <c>https://</c> before a host name. A mailbox, a number or a word would then pass as an address, too,
    /// so they stay as they are, and the grain refuses them.
    /// </summary>
    public static string WithScheme(string typed) => HostNamePattern().IsMatch(typed) ? $"https://{typed}" : typed;

    [GeneratedRegex(@"^([\w-]+\.)+\p{L}[\w-]+\.?(:\d+)?([/?#]|$)")]
    private static partial Regex HostNamePattern();
}
