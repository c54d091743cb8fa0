using System.Text;

namespace NetworkBackend.Html;

/// <summary>Unicode normalisation of text that people typed or pasted.</summary>
internal static class UnicodeText
{
    /// <summary>Replaces U+FFFE first. It is valid in JSON and in forms, but .NET throws at it.</summary>
    public static string NormalizeLeniently(this string text, NormalizationForm form = NormalizationForm.FormC) =>
        text.Replace('\uFFFE', '\uFFFD').Normalize(form);
}
