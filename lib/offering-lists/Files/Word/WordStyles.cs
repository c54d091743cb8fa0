using System.Xml;

namespace NetworkBackend.Lists.Files.Word;

/// <summary>Whether text is struck out or hidden; null where the style around it decides.</summary>
internal readonly record struct TextFormatting(bool? IsStruckOut, bool? IsHidden)
{
    public TextFormatting InheritFrom(TextFormatting other) =>
        new(IsStruckOut ?? other.IsStruckOut, IsHidden ?? other.IsHidden);
}

/// <summary>The styles of a Word document, as far as they strike out or hide text.</summary>
internal sealed class WordStyles
{
    /// <summary>A damaged file can have styles that are based on each other.</summary>
    private const int LongestChain = 20;

    private readonly Dictionary<string, (TextFormatting Look, string? BasedOn)> styles = new(StringComparer.Ordinal);

    public static WordStyles Read(XmlReader? part)
    {
        WordStyles all = new();
        using var xml = part;
        foreach (var _ in xml?.StepThroughChildren("style") ?? [])
        {
            var id = xml!.AttributeValue("styleId") ?? "";
            TextFormatting look = default;
            string? basedOn = null;
            foreach (var element in xml!.StepThroughChildren())
            {
                basedOn = element == "basedOn" ? xml!.AttributeValue("val") : basedOn;
                look = element == "rPr" ? all.ReadRunFormatting(xml!) : look;
            }

            all.styles[id] = (look, basedOn);
        }

        return all;
    }

    public TextFormatting FormattingOfStyle(string? id)
    {
        TextFormatting look = default;
        for (var step = 0; step < LongestChain && id is not null && styles.TryGetValue(id, out var style); step++)
        {
            look = look.InheritFrom(style.Look);
            id = style.BasedOn;
        }

        return look;
    }

    /// <summary>Reads the properties of a run of text.</summary>
    public TextFormatting ReadRunFormatting(XmlReader xml)
    {
        TextFormatting own = default,
            style = default;
        foreach (var element in xml.StepThroughChildren())
        {
            style = element == "rStyle" ? FormattingOfStyle(xml.AttributeValue("val")) : style;
            own = element switch
            {
                "strike" or "dstrike" => own with { IsStruckOut = own.IsStruckOut == true || xml.IsSwitchedOn() },
                "vanish" => own with { IsHidden = xml.IsSwitchedOn() },
                _ => own,
            };
        }

        return own.InheritFrom(style);
    }
}
