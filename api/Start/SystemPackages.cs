using System.Globalization;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Api.Start;

/// <summary>Checks for the parts of the operating system that small images leave out.</summary>
internal static class SystemPackages
{
    /// <exception cref="SiloRefusedException">One is missing.</exception>
    public static void EnsureInstalled()
    {
        if (!HasNorwegianCulture())
        {
            throw new SiloRefusedException(
                "The server needs ICU for Norwegian dates and sorting. Install the package libicu (libicu72 on "
                    + "Debian 12, libicu76 on Debian 13), and do not set DOTNET_SYSTEM_GLOBALIZATION_INVARIANT."
            );
        }

        if (!TimeZoneInfo.TryFindSystemTimeZoneById("Europe/Oslo", out _))
        {
            throw new SiloRefusedException("The time zone Europe/Oslo is missing. Install the package tzdata.");
        }
    }

    /// <summary>Without ICU, .NET either refuses the culture or gives it English names.</summary>
    private static bool HasNorwegianCulture()
    {
        try
        {
            return CultureInfo.GetCultureInfo("nb-NO").DateTimeFormat.GetMonthName(5) == "mai";
        }
        catch (CultureNotFoundException)
        {
            return false;
        }
    }
}
