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
    private const int MaxChainLength = 20;

    private readonly Dictionary<string, (TextFormatting Look, string? BasedOn)> _styles = new(StringComparer.Ordinal);

    public static WordStyles Read(XmlReader? part)
    {
        WordStyles styles = new();
        using var xml = part;
        foreach (var _ in xml?.StepThroughChildren("style") ?? [])
        {
            var id = xml!.AttributeValue("styleId") ?? "";
            TextFormatting formatting = default;
            string? basedOn = null;
            foreach (var element in xml!.StepThroughChildren())
            {
                basedOn = element == "basedOn" ? xml!.AttributeValue("val") : basedOn;
                formatting = element == "rPr" ? styles.ReadRunFormatting(xml!) : formatting;
            }

            styles._styles[id] = (formatting, basedOn);
        }

        return styles;
    }

    public TextFormatting FormattingOfStyle(string? id)
    {
        TextFormatting formatting = default;
        for (var step = 0; step < MaxChainLength && id is not null && _styles.TryGetValue(id, out var style); step++)
        {
            formatting = formatting.InheritFrom(style.Look);
            id = style.BasedOn;
        }

        return formatting;
    }

    /// <summary>Reads the properties of a run of text.</summary>
    public TextFormatting ReadRunFormatting(XmlReader xml)
    {
        TextFormatting ownFormatting = default,
            style = default;
        foreach (var element in xml.StepThroughChildren())
        {
            style = element == "rStyle" ? FormattingOfStyle(xml.AttributeValue("val")) : style;
            ownFormatting = element switch
            {
                "strike" or "dstrike" => ownFormatting with
                {
                    IsStruckOut = ownFormatting.IsStruckOut == true || xml.IsSwitchedOn(),
                },
                "vanish" => ownFormatting with { IsHidden = xml.IsSwitchedOn() },
                _ => ownFormatting,
            };
        }

        return ownFormatting.InheritFrom(style);
    }
}
