using System.Globalization;

namespace NetworkBackend.Tests.Exports;

/// <summary>How far two colours are apart, as WCAG 2.2 defines it: 1 is not at all, 21 is black on white.</summary>
internal static class Contrast
{
    public static double Of(string one, string other)
    {
        var first = Luminance(one);
        var second = Luminance(other);
        return (Math.Max(first, second) + 0.05) / (Math.Min(first, second) + 0.05);
    }

    private static double Luminance(string colour)
    {
        double Part(int at)
        {
            var value = int.Parse(colour.AsSpan(at, 2), NumberStyles.HexNumber, CultureInfo.InvariantCulture) / 255.0;
            return value <= 0.04045 ? value / 12.92 : Math.Pow((value + 0.055) / 1.055, 2.4);
        }

        return (0.2126 * Part(1)) + (0.7152 * Part(3)) + (0.0722 * Part(5));
    }
}
