using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Pictures;

/// <summary>Names writers and photographers. A label that staff wrote themselves, such as "Tegning:", is kept.</summary>
public static class CreditWords
{
    public static string CreditOf(this SiteWords words, string credit) => Labelled(words["Foto", "Foto", "Photo"], credit);

    public static string BylineOf(this SiteWords words, string writer) => Labelled(words["Tekst", "Tekst", "Text"], writer);

    private static string Labelled(string label, string name) => name.Contains(':', StringComparison.Ordinal) ? name : $"{label}: {name}";
}
