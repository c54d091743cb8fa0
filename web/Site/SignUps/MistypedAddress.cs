using NetworkBackend.Places;

namespace NetworkBackend.Web.SignUps;

/// <summary>
/// Recognises e-mail addresses with a slip in the name of a large provider, such as <c>gmial.com</c> or <c>gmail</c>.
/// It only asks: small providers can have similar names.
/// </summary>
internal static class MistypedAddress
{
    /// <summary>The providers that most people in Norway use, the most common first.</summary>
    private static readonly string[] common =
    [
        "gmail.com",
        "hotmail.com",
        "outlook.com",
        "online.no",
        "icloud.com",
        "live.no",
        "yahoo.no",
        "yahoo.com",
        "live.com",
        "msn.com",
        "getmail.no",
    ];

    /// <summary>Real ones that differ from a common one in a single letter, and endings that people mix up.</summary>
    private static readonly HashSet<string> real = new(
        [
            .. common,
            "mail.com",
            "ymail.com",
            "email.com",
            "hotmail.no",
            "outlook.no",
            "me.com",
            "mac.com",
            "gmx.com",
            "live.dk",
            "live.se",
            "yahoo.se",
        ],
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>Returns the address that was probably meant; null if nothing seems wrong.</summary>
    public static string? SuggestCorrection(string? address)
    {
        if (address?.Split('@') is not [{ Length: > 0 } name, { Length: > 0 } domain] || real.Contains(domain))
        {
            return null;
        }

        var typed = domain.ToLowerInvariant();
        if (typed == "gmail.no")
        {
            return $"{name}@gmail.com";
        }

        var meant = common.FirstOrDefault(it =>
            it != typed && EditDistance.IsAtMostOne(typed, typed.Contains('.') ? it : it.Split('.')[0])
        );
        return meant is null ? null : $"{name}@{meant}";
    }
}
