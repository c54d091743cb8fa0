using System.Text.RegularExpressions;
using NetworkBackend.Notifications;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>What somebody wrote in the one field for an e-mail address or a telephone number. Some write both.</summary>
internal sealed partial record TypedContact(string? Email, string? Phone)
{
    private const string Number = @"(?<phone>\+?[0-9][0-9 ]{6,18}[0-9])";
    private const string Address = @"(?<email>[^\s,;/]+@[^\s,;/]+)";
    private const string Separator = @"[\s,;/]+((og|eller|and|or|tlf\.?:?)\s+)?";

    public static TypedContact Parse(string typed)
    {
        var line = typed.Trim();
        if (BothPattern().Match(line) is { Success: true } both)
        {
            return new(EmailAddress.Clean(both.Groups["email"].Value), both.Groups["phone"].Value);
        }

        return line.Contains('@')
            ? new(EmailAddress.Clean(line), Phone: null)
            : new(Email: null, line is "" ? null : line);
    }

    [GeneratedRegex($"^({Address}{Separator}{Number}|{Number}{Separator}{Address})$", RegexOptions.IgnoreCase)]
    private static partial Regex BothPattern();
}
