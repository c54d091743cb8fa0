using System.Text.RegularExpressions;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Pictures;

/// <summary>
/// Names writers and photographers. A label that staff wrote themselves, such as "Tegning:" or "Av", is kept.
/// </summary>
public static partial class CreditWords
{
    public static string PhotoCreditOf(this SiteWords words, string credit) => AddLabelIfMissing(words["Foto", "Foto", "Photo"], credit);

    public static string BylineOf(this SiteWords words, string writer) => AddLabelIfMissing(words["Tekst", "Tekst", "Written by"], writer);

    private static string AddLabelIfMissing(string label, string name) => ExistingLabelPattern().IsMatch(name) ? name : $"{label}: {name}";

    [GeneratedRegex(@":(?!//)|^©|^(av|by|foto|fotograf|photo|tekst|text|skrevet|skrive|written) ", RegexOptions.IgnoreCase)]
    private static partial Regex ExistingLabelPattern();
}
