namespace NetworkBackend.Formats.FeedParsing.Reading.Markup;

/// <summary>
/// Splits markup into tokens in one pass, whatever its faults. Declarations and processing instructions are skipped.
/// </summary>
/// <remarks>
/// Rejected alternative: A library. XmlReader refuses HTML's entities, a lone "&amp;" and text before the feed, which
/// real sites send. AngleSharp.Xml has no limit on attributes, takes seconds for 40,000 of them, and turns
/// "Rus &amp; psyke" into "Rus &amp;psyke".
/// </remarks>
/// <param name="flaws">Collects faults.</param>
/// <param name="asHtml">True to skip scripts, styles and similar elements like HTML does.</param>
internal sealed class MarkupReader(string text, FlawList flaws, bool asHtml)
{
    private const int MaxAttributes = 200;

    private int _at;

    /// <summary>Delimiters that do not occur in the rest of the text, so that it is not searched again.</summary>
    private bool _noDoubleQuote,
        _noSingleQuote,
        _noDoctypeEnd;

    public MarkupToken? ReadToken()
    {
        while (_at < text.Length)
        {
            var next = text[_at] == '<' ? ReadTag() : ReadText();
            if (next is { } token)
            {
                return token;
            }
        }

        return null;
    }

    private MarkupToken? ReadText()
    {
        var end = IndexOrEnd("<", _at);
        var raw = text[_at..end];
        _at = end;
        return MarkupToken.ForText(CharacterReferences.Resolve(raw, flaws));
    }

    private MarkupToken? ReadTag()
    {
        var rest = text.AsSpan(_at);
        if (rest.StartsWith("<![CDATA[", StringComparison.OrdinalIgnoreCase))
        {
            return ReadCharacterData();
        }

        switch (rest)
        {
            case ['<', '!', '-', '-', ..]:
                SkipPast("-->", 4);
                return null;
            case ['<', '!', ..]:
                SkipDeclaration();
                return null;
            case ['<', '?', ..]:
                SkipPast(">", 2);
                return null;
            case ['<', '/', var first, ..] when IsNameStart(first):
                return ReadEndTag();
            case ['<', var first, ..] when IsNameStart(first):
                return ReadStartTag();
            default:
                flaws.Add(
                    FlawCodes.StrayBracket,
                    "The feed has a less-than sign that begins no tag; it was read as it stands."
                );
                _at++;
                return MarkupToken.ForText("<");
        }
    }

    private MarkupToken ReadCharacterData()
    {
        var start = _at + "<![CDATA[".Length;
        var end = text.IndexOf("]]>", start, StringComparison.Ordinal);
        if (end < 0)
        {
            SkipToEndWithFlaw();
            return MarkupToken.ForText(CharacterReferences.RemoveForbiddenCharacters(text[start..], flaws));
        }

        _at = end + 3;
        return MarkupToken.ForText(CharacterReferences.RemoveForbiddenCharacters(text[start..end], flaws));
    }

    private void SkipPast(string end, int beginning)
    {
        var found = text.IndexOf(end, Math.Min(text.Length, _at + beginning), StringComparison.Ordinal);
        if (found < 0)
        {
            SkipToEndWithFlaw();
        }
        else
        {
            _at = found + end.Length;
        }
    }

    private void SkipDeclaration()
    {
        if (text.AsSpan(_at).StartsWith("<!DOCTYPE", StringComparison.OrdinalIgnoreCase))
        {
            flaws.Add(FlawCodes.Doctype, "The feed has a document type declaration; nothing in it was obeyed.");
            if (!_noDoctypeEnd)
            {
                if (Doctype.FindEnd(text, _at) is { } end)
                {
                    _at = end;
                    return;
                }

                _noDoctypeEnd = true;
            }
        }

        SkipPast(">", 2);
    }

    private MarkupToken ReadEndTag()
    {
        _at += 2;
        var name = ReadName();
        var end = text.IndexOfAny(['>', '<'], _at);
        _at = end switch
        {
            < 0 => text.Length,
            _ when text[end] == '>' => end + 1,
            _ => end,
        };
        return MarkupToken.ForEndTag(name);
    }

    private MarkupToken ReadStartTag()
    {
        _at++;
        var name = ReadName();
        List<KeyValuePair<string, string>> attributes = [];
        var isEmpty = ReadAttributesAndDetectSelfClosing(attributes);
        if (asHtml && !isEmpty && RawElements.Contains(name))
        {
            SkipRawContent(name);
        }

        return new(MarkupKind.Start, name, attributes, isEmpty);
    }

    /// <summary>Reads the rest of a tag. Returns true if the element has no content.</summary>
    private bool ReadAttributesAndDetectSelfClosing(List<KeyValuePair<string, string>> attributes)
    {
        while (_at < text.Length)
        {
            switch (text[_at])
            {
                case '>':
                    _at++;
                    return false;
                case '/' when _at + 1 < text.Length && text[_at + 1] == '>':
                    _at += 2;
                    return true;
                case '<':
                    flaws.Add(FlawCodes.Unclosed, "A tag in the feed is not closed.");
                    return false;
                case '/' or '=' or '"' or '\'':
                case var c when char.IsWhiteSpace(c):
                    _at++;
                    break;
                default:
                    ReadAttribute(attributes);
                    break;
            }
        }

        SkipToEndWithFlaw();
        return false;
    }

    private void ReadAttribute(List<KeyValuePair<string, string>> attributes)
    {
        var name = ReadName();
        SkipWhiteSpace();
        var value = "";
        if (_at < text.Length && text[_at] == '=')
        {
            _at++;
            SkipWhiteSpace();
            value = ReadAttributeValue();
        }

        if (attributes.Count < MaxAttributes)
        {
            attributes.Add(new KeyValuePair<string, string>(name, value));
        }
        else
        {
            flaws.Add(FlawCodes.TooManyAttributes, "An element of the feed has more attributes than are read.");
        }
    }

    private string ReadAttributeValue()
    {
        if (_at < text.Length && text[_at] is '"' or '\'' && FindClosingQuote(text[_at]) is { } closing)
        {
            var quoted = text[(_at + 1)..closing];
            _at = closing + 1;
            return CharacterReferences.Resolve(quoted, flaws);
        }

        var start = _at;
        while (_at < text.Length && text[_at] is not ('>' or '<') && !char.IsWhiteSpace(text[_at]))
        {
            _at++;
        }

        return CharacterReferences.Resolve(text[start.._at].Trim('"', '\''), flaws);
    }

    private int? FindClosingQuote(char quote)
    {
        if (quote == '"' ? _noDoubleQuote : _noSingleQuote)
        {
            return null;
        }

        var closing = text.IndexOf(quote, _at + 1);
        if (closing >= 0)
        {
            return closing;
        }

        flaws.Add(FlawCodes.Unclosed, "A value in the feed is not closed.");
        _ = quote == '"' ? _noDoubleQuote = true : _noSingleQuote = true;
        return null;
    }

    private void SkipRawContent(string name)
    {
        var end = text.IndexOf($"</{name}", _at, StringComparison.OrdinalIgnoreCase);
        _at = end < 0 ? text.Length : end;
    }

    private string ReadName()
    {
        var start = _at;
        while (
            _at < text.Length
            && text[_at] is not ('>' or '<' or '/' or '=' or '"' or '\'')
            && !char.IsWhiteSpace(text[_at])
        )
        {
            _at++;
        }

        return CharacterReferences.RemoveForbiddenCharacters(text[start.._at], flaws).ToLowerInvariant();
    }

    private void SkipWhiteSpace()
    {
        while (_at < text.Length && char.IsWhiteSpace(text[_at]))
        {
            _at++;
        }
    }

    private void SkipToEndWithFlaw()
    {
        flaws.Add(FlawCodes.CutOff, "The feed ends before its end; what there is was read.");
        _at = text.Length;
    }

    private int IndexOrEnd(string sought, int from) =>
        text.IndexOf(sought, from, StringComparison.Ordinal) is >= 0 and var found ? found : text.Length;

    private static bool IsNameStart(char c) => char.IsLetter(c) || c is '_' or ':';
}
