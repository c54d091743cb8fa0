using System.Globalization;
using System.Xml;

namespace NetworkBackend.Formats.PdfAndOfficeText;

/// <summary>
/// Notices the pictures in a part of a document. One that fills most of a page can be a scan, whose text nobody has
/// checked.
/// </summary>
internal sealed class PictureDetector
{
    /// <summary>Half of an A4 page, in square centimetres.</summary>
    private const double HalfOfAPage = 310;

    /// <summary>Half of the smallest usual slide, 25.4 by 14.3 cm.</summary>
    private const double HalfOfASlide = 180;

    /// <summary>Word and PowerPoint measure in English Metric Units.</summary>
    private const double UnitsPerCentimetre = 360_000;

    private static readonly (string Unit, double Centimetres)[] units =
    [
        ("cm", 1),
        ("mm", 0.1),
        ("in", 2.54),
        ("pt", 2.54 / 72),
    ];

    /// <summary>The area of the last frame or shape, in square centimetres.</summary>
    private double _area;
    private double _large = HalfOfAPage;

    public bool HasAnyPicture { get; private set; }

    public bool HasLargePicture { get; private set; }

    /// <summary>
    /// The size comes before a picture in OpenDocument and in older Word documents, and within it in the others.
    /// </summary>
    public void OnElementStart(XmlReader xml)
    {
        switch (xml.LocalName)
        {
            case "sld" or "presentation":
                _large = HalfOfASlide;
                break;
            case "hdr" or "ftr" or "document-styles":
                _large = double.MaxValue; // a letterhead or a watermark
                break;
            case "pic" or "table" or "object":
                _area = 0; // tables and charts have a picture of themselves as a preview
                break;
            case "ext" when xml.GetAttribute("cx") is { } width:
                _area =
                    ParseNumber(width) / UnitsPerCentimetre * ParseNumber(xml.GetAttribute("cy")) / UnitsPerCentimetre;
                break;
            case "frame":
                _area =
                    ParseCentimetres(xml.GetAttribute("svg:width")) * ParseCentimetres(xml.GetAttribute("svg:height"));
                break;
            case "shape" when xml.GetAttribute("style") is { } style:
                _area = ParseCentimetres(StyleValue(style, "width")) * ParseCentimetres(StyleValue(style, "height"));
                break;
            case "blip":
                HasAnyPicture = true;
                break;
            case "image" or "imagedata" or "img":
                Count();
                break;
        }
    }

    public void OnElementEnd(string element)
    {
        if (element == "pic")
        {
            Count();
        }
    }

    private static double ParseNumber(string? text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static double ParseCentimetres(string? length) =>
        units
            .Where(it => length?.EndsWith(it.Unit, StringComparison.Ordinal) == true)
            .Sum(it => ParseNumber(length![..^it.Unit.Length]) * it.Centimetres);

    private static string? StyleValue(string style, string property) =>
        style
            .Split(';')
            .Select(it => it.Split(':', StringSplitOptions.TrimEntries))
            .FirstOrDefault(it => it.Length == 2 && it[0] == property)
            ?[1];

    private void Count()
    {
        HasAnyPicture = true;
        HasLargePicture |= _area > _large;
        _area = 0;
    }
}
