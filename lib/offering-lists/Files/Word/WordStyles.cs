using System.Xml;

namespace NetworkBackend.Lists.Files.Word;

/// <summary>Whether text is struck out or hidden; null where the style around it decides.</summary>
internal readonly record struct TextLook(bool? IsStruck, bool? IsHidden)
{
    public TextLook Over(TextLook other) => new(IsStruck ?? other.IsStruck, IsHidden ?? other.IsHidden);
}

/// <summary>The styles of a Word document, as far as they strike out or hide text.</summary>
internal sealed class WordStyles
{
    /// <summary>A damaged file can have styles that are based on each other.</summary>
    private const int LongestChain = 20;

    private readonly Dictionary<string, (TextLook Look, string? BasedOn)> styles = new(StringComparer.Ordinal);

    public static WordStyles Read(XmlReader? part)
    {
        WordStyles all = new();
        using var xml = part;
        foreach (var _ in xml?.Children("style") ?? [])
        {
            var id = xml!.Attribute("styleId") ?? "";
            TextLook look = default;
            string? basedOn = null;
            foreach (var element in xml!.Children())
            {
                basedOn = element == "basedOn" ? xml!.Attribute("val") : basedOn;
                look = element == "rPr" ? all.LookOf(xml!) : look;
            }

            all.styles[id] = (look, basedOn);
        }

        return all;
    }

    public TextLook Named(string? id)
    {
        TextLook look = default;
        for (var step = 0; step < LongestChain && id is not null && styles.TryGetValue(id, out var style); step++)
        {
            look = look.Over(style.Look);
            id = style.BasedOn;
        }

        return look;
    }

    /// <summary>Reads the properties of a run of text.</summary>
    public TextLook LookOf(XmlReader xml)
    {
        TextLook own = default,
            style = default;
        foreach (var element in xml.Children())
        {
            style = element == "rStyle" ? Named(xml.Attribute("val")) : style;
            own = element switch
            {
                "strike" or "dstrike" => own with { IsStruck = own.IsStruck == true || xml.IsOn() },
                "vanish" => own with { IsHidden = xml.IsOn() },
                _ => own,
            };
        }

        return own.Over(style);
    }
}
