using System.Globalization;
using System.Text;
using System.Xml;
using NetworkBackend.Updates;
using NetworkBackend.Web.Pictures;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>Writes XML 1.0 in UTF-8. Characters that XML does not allow are left out.</summary>
internal sealed class FeedXmlWriter : IDisposable
{
    private readonly MemoryStream _written = new();
    private readonly XmlWriter _xml;

    public FeedXmlWriter() =>
        _xml = XmlWriter.Create(
            _written,
            new XmlWriterSettings()
            {
                Encoding = new UTF8Encoding(false),
                Indent = true,
                NewLineChars = "\n",
            }
        );

    /// <summary>Starts an element in the default namespace or with a declared prefix.</summary>
    public FeedXmlWriter StartElement(string name, params (string Name, string? Value)[] attributes)
    {
        WriteStartTag(name);
        foreach (var (attribute, value) in attributes)
        {
            WriteAttribute(attribute, value);
        }

        return this;
    }

    /// <summary>Starts the root element and declares the namespaces.</summary>
    public FeedXmlWriter StartRootElement(
        string name,
        string? space,
        (string Prefix, string Space)[] prefixes,
        params (string Name, string? Value)[] attributes
    )
    {
        foreach (var (prefix, namespaceUri) in prefixes)
        {
            _spaces[prefix] = namespaceUri;
        }

        _spaces[""] = space ?? "";
        WriteStartTag(name);
        foreach (var (prefix, namespaceUri) in prefixes)
        {
            _xml.WriteAttributeString("xmlns", prefix, null, namespaceUri);
        }

        foreach (var (attribute, value) in attributes)
        {
            WriteAttribute(attribute, value);
        }

        return this;
    }

    /// <summary>Writes an element with text, attributes or both.</summary>
    public FeedXmlWriter Add(string name, string? text, params (string Name, string? Value)[] attributes)
    {
        StartElement(name, attributes);
        if (text is not null)
        {
            _xml.WriteString(RemoveInvalidCharacters(text));
        }

        return EndElement();
    }

    public FeedXmlWriter AddElementIfNotBlank(string name, string? text) =>
        string.IsNullOrWhiteSpace(text) ? this : Add(name, text);

    /// <summary>Writes a picture as Media RSS, which readers of both RSS and Atom support.</summary>
    public FeedXmlWriter AddPicture(Figure figure, string site)
    {
        _spaces.TryAdd("media", "http://search.yahoo.com/mrss/");
        StartElement(
            "media:content",
            ("url", site + PictureUrls.PathOf(figure.Picture)),
            ("type", "image/jpeg"),
            ("medium", "image")
        );
        AddElementIfNotBlank("media:credit", figure.Credit);
        return AddElementIfNotBlank("media:description", figure.Picture.Caption.Alt).EndElement();
    }

    /// <summary>Writes the length of a podcast, as all apps for podcasts read it.</summary>
    public FeedXmlWriter AddPodcastDuration(int? seconds)
    {
        _spaces.TryAdd("itunes", "http://www.itunes.com/dtds/podcast-1.0.dtd");
        return AddElementIfNotBlank("itunes:duration", seconds?.ToString(CultureInfo.InvariantCulture));
    }

    public FeedXmlWriter EndElement()
    {
        _xml.WriteEndElement();
        return this;
    }

    public byte[] FinishAndGetBytes()
    {
        _xml.WriteEndDocument();
        _xml.Flush();
        return _written.ToArray();
    }

    public void Dispose() => _xml.Dispose();

    /// <summary>Escapes plain text as HTML.</summary>
    public static string EscapeHtml(string text) =>
        text.Replace("&", "&amp;", StringComparison.Ordinal)
            .Replace("<", "&lt;", StringComparison.Ordinal)
            .Replace(">", "&gt;", StringComparison.Ordinal);

    /// <summary>A time as RFC 3339 in UTC, with microseconds, so that two changes within a second differ.</summary>
    public static string FormatRfc3339(DateTimeOffset at) =>
        at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.FFFFFF'Z'", CultureInfo.InvariantCulture);

    /// <summary>A time as RFC 822, with a four-digit year and a numeric time zone.</summary>
    public static string FormatRfc822(DateTimeOffset at) =>
        at.UtcDateTime.ToString("ddd, dd MMM yyyy HH:mm:ss '+0000'", CultureInfo.InvariantCulture);

    private readonly Dictionary<string, string> _spaces = new(StringComparer.Ordinal)
    {
        ["xml"] = "http://www.w3.org/XML/1998/namespace",
    };

    private static (string Prefix, string Name) SplitQualifiedName(string name) =>
        name.Split(':') is [var prefix, var local] ? (prefix, local) : ("", name);

    private static string RemoveInvalidCharacters(string text)
    {
        if (text.All(XmlConvert.IsXmlChar))
        {
            return text;
        }

        StringBuilder clean = new(text.Length);
        foreach (
            var rune in text.EnumerateRunes()
                .Where(it => it.Value > 0xffff || (it != Rune.ReplacementChar && XmlConvert.IsXmlChar((char)it.Value)))
        )
        {
            clean.Append(rune);
        }

        return clean.ToString();
    }

    private void WriteStartTag(string name)
    {
        var (prefix, local) = SplitQualifiedName(name);
        _xml.WriteStartElement(prefix, local, _spaces[prefix]);
    }

    private void WriteAttribute(string name, string? value)
    {
        if (value is not null)
        {
            var (prefix, local) = SplitQualifiedName(name);
            _xml.WriteAttributeString(
                prefix,
                local,
                prefix.Length == 0 ? null : _spaces[prefix],
                RemoveInvalidCharacters(value)
            );
        }
    }
}
