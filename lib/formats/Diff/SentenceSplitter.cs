using System.Collections.Frozen;
using System.Text.RegularExpressions;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Formats.Diff;

/// <summary>A sentence, or the line breaks between two sentences.</summary>
/// <param name="From">Its start in the text.</param>
/// <param name="Text">Its characters.</param>
/// <param name="LeadingSpace">The white space between it and a sentence before it on the same line.</param>
internal sealed record SentenceOrLineBreak(int From, string Text, string LeadingSpace = " ")
{
    public int To => From + Text.Length;

    public bool IsLineBreak => string.IsNullOrWhiteSpace(Text);
}

/// <summary>
/// Splits Markdown into sentences. In doubt a sentence goes on: a missed end costs a question to a person, but a false
/// one lets a merge join the halves of two people's sentences.
/// </summary>
/// <remarks>
/// The merge can go wrong if the server mistakes an unknown abbreviation before a capital letter for the end of a
/// sentence. The desk therefore shows the merged text before the lead accepts an amendment.
/// </remarks>
internal static partial class SentenceSplitter
{
    private const string Openers = "*_«\"“‘'([";
    private const string Closers = "*_»\"”’')]";

    /// <summary>Stands for each character of a footnote, so that no sentence ends inside one.</summary>
    private const char FootnoteMask = '\uE010';

    /// <summary>A masked footnote, or a mark as it is typed or pasted: [1], [^1], a link, or raised digits.</summary>
    private const string FootnoteMark =
        @"(?:(?<!\uE010)(?>\uE010+)|(?:\\?\[){1,2}\^?(?:\d{1,3}|[ivx]{1,5})(?:\\?\]){1,2}(?:\([^()]{1,200}\))?|<sup>[^<]{1,40}</sup>|[⁰¹²³⁴-⁹])";

    /// <summary>Those that their form does not give away, in Norwegian and English.</summary>
    private static readonly FrozenSet<string> abbreviations = """
        adm adr ang ansv apr approx art ass aug avd avsn bla ca cand co dep dept des dir disp div dok eg eks ekskl el
        ea eng etc ev event evt feb febr feks fig fom forf forskr fung gen gov hoh hon ibid ie ifb ifbm ifl iflg ifm
        ift iht inc incl inkl innb innst instr istf jan jamf joh jur kap kand kfr komm konst lovvedt maks max meld
        mill min mva nat nov obs oct off okt omr omtr oppr org osv ot overl pga par pol pres prof prop psyk psykol
        red ref reg rek repr res resp rev rundskr sek sen sep sept sos spes stip tab tidl tils tilsv ult univ utg
        utv vedk vedl vedr vit vol vha andr edv henr sit
        """.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries).ToFrozenSet(
        StringComparer.OrdinalIgnoreCase
    );

    /// <param name="endsWithLine">True if no sentence goes on in the next line, as in a form's list.</param>
    public static List<SentenceOrLineBreak> Split(string text, bool endsWithLine = false)
    {
        List<SentenceOrLineBreak> segments = [];
        var start = 0;
        var wordStart = 0;
        var space = " ";
        var masked = FootnoteSyntax.Replace(text, note => new(FootnoteMask, FootnoteSyntax.Format(note).Length));
        foreach (var gap in WhiteSpaceGapPattern().EnumerateMatches(masked))
        {
            var whiteSpace = masked.AsSpan(gap.Index, gap.Length);
            var word = masked.AsSpan(wordStart..gap.Index);
            wordStart = gap.Index + gap.Length;
            var rest = text.AsSpan(wordStart..);
            var isNewLine = whiteSpace.Contains('\n');
            var endsBlock = isNewLine && (endsWithLine || EndsBlock(text, gap));
            if (!endsBlock && !(BeginsSentence(rest) && EndsSentence(word)))
            {
                continue;
            }

            segments.Add(new(start, text[start..gap.Index], space));
            start = wordStart;
            space = whiteSpace.ToString();
            if (isNewLine)
            {
                segments.Add(new(gap.Index, space));
                space = " ";
            }
        }

        segments.Add(new(start, text[start..], space));
        return segments.FindAll(it => it.Text.Length > 0);
    }

    public static List<string> SentencesOf(string text) =>
        [.. Split(text).Where(it => !it.IsLineBreak).Select(it => it.Text)];

    /// <summary>A single line break within a paragraph is only a space in Markdown.</summary>
    private static bool EndsBlock(string text, ValueMatch gap)
    {
        var before = text.AsSpan(..gap.Index);
        var line = before[(before.LastIndexOf('\n') + 1)..];
        var rest = text.AsSpan((gap.Index + gap.Length)..);
        return text.AsSpan(gap.Index, gap.Length).Count('\n') > 1
            || line is [] or ['#', ..]
            || rest.IsEmpty
            || BlockStartPattern().IsMatch(rest);
    }

    private static bool BeginsSentence(ReadOnlySpan<char> text) =>
        text.TrimStart(Openers) is [var first, ..] && char.IsUpper(first);

    private static bool EndsSentence(ReadOnlySpan<char> word) =>
        word.TrimEnd(Closers) switch
        {
            _ when FootnoteAtEndPattern().IsMatch(word) => true,

            // A question in quotes or brackets can stand within a sentence.
            [.., '!' or '?'] => word.TrimEnd("*_") is [.., '!' or '?'],
            [.. var stem, '.'] => !MayBeAbbreviated(stem),
            _ => false,
        };

    private static bool MayBeAbbreviated(ReadOnlySpan<char> word)
    {
        if (word is [.., ')' or '»' or '”' or '%'])
        {
            return false;
        }

        var stem = word[(word.LastIndexOfAny("/-–(") + 1)..].TrimStart(Openers).TrimEnd("*_\\");
        return !YearPattern().IsMatch(stem)
            && (AbbreviationPattern().IsMatch(stem) || abbreviations.Contains(stem.ToString()));
    }

    [GeneratedRegex(@"[ \t\r\n]+")]
    private static partial Regex WhiteSpaceGapPattern();

    [GeneratedRegex(
        @"\A(?:[-*+] |#{1,6} |\||\d{1,3}\) |\d{1,3}\. (?!jan|feb|mars|apr|mai|jun|jul|aug|sep|okt|nov|des))"
    )]
    private static partial Regex BlockStartPattern();

    /// <summary>A mark directly before or after the full stop shows that the word is no abbreviation.</summary>
    [GeneratedRegex($@"(?:[.!?][*_»""”’')]{{0,4}}(?:{FootnoteMark},?){{0,5}}{FootnoteMark}|{FootnoteMark}\.)[*_]*\z")]
    private static partial Regex FootnoteAtEndPattern();

    [GeneratedRegex(@"\A(?:19|20)\d\d\z")]
    private static partial Regex YearPattern();

    /// <summary>
    /// Matches "f.eks", an initial, a Roman numeral, and what has no vowel, such as "jf" or an ordinal.
    /// </summary>
    [GeneratedRegex(@"\.|\A(?:.|[IVX]+|[^aeiouyæøåéAEIOUYÆØÅ]*)\z")]
    private static partial Regex AbbreviationPattern();
}
