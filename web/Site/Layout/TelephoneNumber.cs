namespace NetworkBackend.Web.Layout;

/// <summary>Formats telephone numbers.</summary>
internal static class TelephoneNumber
{
    /// <summary>
    /// Converts a number for a <c>tel:</c> link. Norwegian numbers get the country code, so that they also work from
    /// abroad.
    /// </summary>
    public static string ToDiallable(string telephone) => Html.DialledNumber.ExtractFirstNumber(telephone);

    /// <summary>Returns whether a number can get text messages: Norwegian mobile numbers begin with 4 or 9.</summary>
    public static bool IsMobile(string telephone) => ToDiallable(telephone) is ['+', '4', '7', '4' or '9', ..];

    /// <summary>The number as people write it, on one line.</summary>
    public static string WithNonBreakingSpaces(string telephone) => telephone.Replace(' ', '\u00a0');
}
