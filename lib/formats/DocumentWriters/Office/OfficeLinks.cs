using System.Globalization;
using DocumentFormat.OpenXml.Packaging;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>The external links of a document's part, one relationship for each URL, numbered in order.</summary>
internal sealed class OfficeLinks(OpenXmlPart part)
{
    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);

    /// <summary>The relationship id of a URL.</summary>
    public string GetOrAddRelationshipId(string address)
    {
        if (!_names.TryGetValue(address, out var name))
        {
            name = string.Create(CultureInfo.InvariantCulture, $"link{_names.Count + 1}");
            part.AddHyperlinkRelationship(new Uri(address, UriKind.Absolute), true, name);
            _names[address] = name;
        }

        return name;
    }
}
