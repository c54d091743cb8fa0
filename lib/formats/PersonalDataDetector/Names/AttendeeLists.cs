using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.PersonalDataDetector.Names;

/// <summary>Finds the entries of lists after labels such as "Til stede" and "Deltakere".</summary>
/// <remarks>
/// A list runs until prose or another topic begins, whatever its layout. In doubt it runs on: a false alarm costs a
/// tap, and a missed name becomes public.
/// </remarks>
internal static partial class AttendeeLists
{
    private const string Label =
        "til ?stede(?:værende)?|til ?stades|delta[kg]er(?:e|ne|liste)|deltakar(?:ar|ane|liste)|fr[ae]mmøtte|oppmøtte"
        + "|d[ie]sse kom|forfall|present|attendees|participants";

    /// <summary>These say either who came, or where and when to meet.</summary>
    private const string AmbiguousLabel = "oppmøte|fr[ae]mmøte";

    /// <summary>Groups and roles, which stand above and beside the names of a list.</summary>
    private const string Group =
        "ansatte|tilsette|bruk(?:ere|arar)|gjest(?:er|ar)|frivillige|pårørande|pårørende|styret|andre|øvrige|digitalt"
        + "|dagl[ie]g|(?:møte|nest)?le(?:der|iar)|bruk[ae]rrådet|referent|navn|namn|staff|guests|volunteers";

    private const string From = "fra|frå|from";

    private const string Bullet = @"\s*\\?(?:[-*+•·–]|\d+\\?[.)])\s";

    public static IEnumerable<(int From, int To)> FindEntries(string text)
    {
        OpenList? list = null;
        var previousEnd = 0;
        foreach (var clause in ClausePattern().Matches(text).Where(it => it.Value.Any(char.IsLetter)))
        {
            var beginsParagraph = text.AsSpan(previousEnd..clause.Index).Count('\n') > 1;
            var isBullet = BulletPattern().IsMatch(clause.Value);
            var start = 0;
            previousEnd = clause.Index + clause.Length;
            if (list is null || !ContinuesList(list, clause.Value, beginsParagraph))
            {
                var label = FindLabel(clause.Value) ?? FindAmbiguousLabel(text, clause);
                if (label is null)
                {
                    // One bullet about another topic does not end the others.
                    list = isBullet && list?.HasBullets == true ? list : null;
                    continue;
                }

                var mayPrecedeProse = label.Groups["inSentence"].Success || label.Groups["ambiguous"].Success;
                list = new(AcceptsLowerCase: !mayPrecedeProse, HeadingLevelOf(clause.Value));
                start = label.Index + label.Length;
            }

            var entries = FindEntriesIn(clause.Value[start..], list.AcceptsLowerCase);
            var offset = clause.Index + start;
            foreach (var entry in entries)
            {
                yield return (offset + entry.Index, offset + entry.Index + entry.Length);
            }

            list = list with
            {
                AcceptsLowerCase = list.AcceptsLowerCase && entries.All(it => char.IsLower(it.Value[0])),
                HasBullets = entries.Count == 0 && !isBullet ? null : isBullet,
                AwaitsEntries = EndsWithLabelPattern().IsMatch(clause.Value[start..]),
            };
        }
    }

    private static Match? FindLabel(string clause)
    {
        var label = LabelPattern().Match(clause);
        if (!label.Success)
        {
            return null;
        }

        var rest = clause[(label.Index + label.Length)..];
        return rest.Contains(':') || !IsProse(rest) || MayNameSomebody(clause) ? label : null;
    }

    /// <summary>Null also if a place, a time or a judgement follows it, as in "Oppmøte: Gjøvik stasjon".</summary>
    private static Match? FindAmbiguousLabel(string text, Match clause)
    {
        var label = AmbiguousLabelPattern().Match(clause.Value);
        if (!label.Success)
        {
            return null;
        }

        if (CapitalisedBulletsPattern().IsMatch(text, clause.Index))
        {
            return label;
        }

        var line = FirstLinePattern().Match(text, clause.Index + label.Index + label.Length).Value;
        var firstEntry = EntryPattern().Match(HideSubLabelsAndOrigins(line)).Value;
        var isPlace =
            WordPattern().Matches(firstEntry).Any(it => NameWords.IsInstitutionWord(it.Value))
            || MeetingPointPattern().IsMatch(firstEntry);

        // Names can stand after a sub-label, as in "På huset: Kari", or before it, as in "Kari: på Teams".
        string[] beginnings = [line, UpToLastSubLabelPattern().Replace(line, "")];
        var isNoList = isPlace || beginnings.All(it => TimePlaceOrJudgementPattern().IsMatch(it));
        var hasGivenName = CapitalisedWordsPattern().Matches(line).Any(it => IsGivenName(it.Value));
        return isNoList && !hasGivenName ? null : label;
    }

    private static bool ContinuesList(OpenList list, string clause, bool beginsParagraph)
    {
        if (OtherTopicPattern().IsMatch(clause))
        {
            return false;
        }

        if (HeadingPattern().IsMatch(clause))
        {
            var isSubheading = list.HeadingLevel > 0 && HeadingLevelOf(clause) > list.HeadingLevel;
            return isSubheading || GroupHeadingPattern().IsMatch(clause) || IsGivenName(clause);
        }

        var isBullet = BulletPattern().IsMatch(clause);
        if (list.AwaitsEntries || (isBullet && list.HasBullets == true))
        {
            return true;
        }

        if ((beginsParagraph || IsSentence(clause)) && IsProse(clause) && !MayNameSomebody(clause))
        {
            return false;
        }

        var changesLayout = list.HasBullets is { } hasBullets && hasBullets != isBullet;
        return !(beginsParagraph && changesLayout) || clause.Contains(':') || GroupHeadingPattern().IsMatch(clause);
    }

    private static int HeadingLevelOf(string clause) => clause.TakeWhile(it => it == '#').Count();

    /// <summary>Judged by the first entry, because a later one can be a remark of any length.</summary>
    private static bool IsProse(string clause)
    {
        var firstEntry = EntryPattern().Match(HideSubLabelsAndOrigins(clause)).Value;
        var words = WordPattern().Matches(firstEntry).Select(it => it.Value).ToArray();
        var lowerCaseCount = words.Count(it => char.IsLower(it[0]) && !NameWords.Particles.Contains(it));
        return lowerCaseCount >= 3 || (lowerCaseCount > 0 && IsSentence(clause) && char.IsUpper(words[0][0]));
    }

    private static bool IsSentence(string clause) => clause.TrimEnd() is [.., '.' or '!' or '?'];

    /// <summary>A given name, or a capital letter that no sentence start, origin or institution explains.</summary>
    private static bool MayNameSomebody(string clause)
    {
        var sentenceStart = WordPattern().Match(clause).Index;
        return WordPattern()
            .Matches(HideOrigins(clause))
            .Where(it => char.IsUpper(it.Value[0]) && !NameWords.IsInstitutionWord(it.Value))
            .Any(it => it.Index > sentenceStart || IsGivenName(it.Value));
    }

    /// <summary>Capitalised words and given names, or short entries if the list is typed in lower case.</summary>
    private static List<Match> FindEntriesIn(string clause, bool acceptsLowerCase)
    {
        var entries = NoNamePattern().Replace(HideSubLabelsAndOrigins(clause), MaskWithCommas);
        var capitalised = CapitalisedWordsPattern().Matches(entries);
        var acceptsAnyWord = acceptsLowerCase && capitalised.Count == 0;
        var lowerCase = LowerCaseEntryPattern().Matches(entries).Where(it => acceptsAnyWord || IsGivenName(it.Value));
        return [.. capitalised.Concat(lowerCase)];
    }

    /// <summary>In "Kari: leder", the name stands before the colon.</summary>
    private static string HideSubLabelsAndOrigins(string clause)
    {
        var separated = SeparatorPattern().Replace(clause, MaskWithCommas);
        var withoutLabels = SubLabelPattern()
            .Replace(separated, it => IsGivenName(it.Value) ? it.Value : MaskWithCommas(it));
        return HideOrigins(withoutLabels);
    }

    private static string HideOrigins(string clause) =>
        OriginPattern()
            .Replace(clause, it => NameWords.Given.Contains(it.Groups["place"].Value) ? it.Value : MaskWithCommas(it));

    /// <summary>Commas of the same length, so that the positions of the other words stay.</summary>
    private static string MaskWithCommas(Match match) => new(',', match.Length);

    private static bool IsGivenName(string words) =>
        WordPattern().Match(words).Value is [var first, .. var rest]
        && NameWords.Given.Contains($"{char.ToUpperInvariant(first)}{rest}");

    /// <summary>A line, or a sentence that ends with a word that is no initial or abbreviation.</summary>
    [GeneratedRegex(@"[^\r\n]+?(?:(?<=\p{L}{3}|\))[.!?](?=\s)|(?=[\r\n]|$))")]
    private static partial Regex ClausePattern();

    /// <summary>A label as in "Til stede på møtet var", at the start, or before a colon, bracket or dash.</summary>
    [GeneratedRegex(
        $@"\b(?:{Label})\b(?<inSentence>[^:,(]{{0,30}}?\b(?:var|er|were)\b(?!\s*:))|^[\W\d_]{{0,9}}(?:{Label})(?!\p{{L}})"
            + $@"|(?<!\p{{L}})(?:{Label})(?!\p{{L}})(?=[^:,]{{0,40}}:|(?<inSentence>[*_ \\]{{0,5}}[(–—-]))"
            + @"|\b(?:var med|deltok|møtte)(?=[*_ ]{0,4}:)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex LabelPattern();

    /// <summary>Before a colon or a dash, or alone on its line.</summary>
    [GeneratedRegex(
        $@"\b(?<ambiguous>{AmbiguousLabel})(?:[^:,]{{0,30}}:(?!\d)|[*_ \\]{{1,5}}[|–—-])"
            + $@"|^[\W\d_]{{0,9}}(?<ambiguous>{AmbiguousLabel})[\W\d_]*$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex AmbiguousLabelPattern();

    [GeneratedRegex(@"[\p{L}\d][^\r\n]{0,200}")]
    private static partial Regex FirstLinePattern();

    /// <summary>A single letter before it makes no compound, as in "Agata".</summary>
    [GeneratedRegex(
        @"(?:stasjon|terminal|plass|parkering|inngang|resepsjon|torg|(?<!\b\p{L})gat[ae]"
            + @"|huset|bibliotek|kirke|kyrkje| kai| brygge)(?:e?[nt])?\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex MeetingPointPattern();

    [GeneratedRegex(
        @"^(?:\d\d?[.:]\d\d|kl|klokk[ae]n?|ved|på|i|hos|ut[ae]nfor|foran|framfor|godt|bra|stort|lavt|lågt|dårl[ie]g)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex TimePlaceOrJudgementPattern();

    /// <summary>The colon of a time ends no label.</summary>
    [GeneratedRegex(@"^.*:(?!\d)[\s*_]*")]
    private static partial Regex UpToLastSubLabelPattern();

    /// <summary>The rest of a line, and two bullets below it that begin with a capital letter.</summary>
    [GeneratedRegex($@"\G(?:.{{0,300}}\n{Bullet}[ \t*_]*\p{{Lu}}){{2}}")]
    private static partial Regex CapitalisedBulletsPattern();

    [GeneratedRegex($"^{Bullet}")]
    private static partial Regex BulletPattern();

    /// <summary>A heading, or a line in bold, that has no colon.</summary>
    [GeneratedRegex(@"^\s*(?:#[^:]*|\*\*[^*:]+\*\*\s*)$")]
    private static partial Regex HeadingPattern();

    [GeneratedRegex($@"^\W{{0,9}}(?:{From}|på|{Group})\b", RegexOptions.IgnoreCase)]
    private static partial Regex GroupHeadingPattern();

    [GeneratedRegex(
        @"^[\W\d]{0,9}(?:sak(?:er|ene|sliste)?|sakliste|dagsorden|agenda|referat|program|tema|vedtak|velkom\w+|godkjenning"
            + @"|dato|tid|sted|stad|neste|date|time|place|minutes)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex OtherTopicPattern();

    /// <summary>Also "ved", because a centre can be present through a person: "Sagatun ved Kari".</summary>
    [GeneratedRegex(@"[;|&/\t()\[\]–—]|\s\\?[-+]\s|\s(?:og|and|samt|ved|hos)\s")]
    private static partial Regex SeparatorPattern();

    [GeneratedRegex(@"(?<=^|[,:])[^,:]{0,60}:")]
    private static partial Regex SubLabelPattern();

    /// <summary>Where somebody comes from, or takes part: "fra Sagatun", "på Teams".</summary>
    [GeneratedRegex($@"\b(?i:{From}|på|via) (?:(?<place>\p{{Lu}}[\p{{L}}-]*)|\p{{Ll}}+(?: \p{{Ll}}+)*)")]
    private static partial Regex OriginPattern();

    /// <summary>A count with the rest of its entry, a label, a group, a role, or an opening pronoun.</summary>
    [GeneratedRegex(
        @"(?:\b\p{L}+ )?\b(?:person(?:er|ar)|stykk(?:er|e)?|people)\b[^,]*"
            + $@"|\b(?:{Label}|{Group}|meldt|ingen|alle|ca|stk|til sammen|til saman|totalt)\b"
            + @"|^\s*(?:vi|me|jeg|eg|de|dei|den|det|dette|we|they)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex NoNamePattern();

    /// <summary>Nothing but formatting, in all or after the last colon.</summary>
    [GeneratedRegex(@"(?:^|:)[\s*_\\]*$")]
    private static partial Regex EndsWithLabelPattern();

    [GeneratedRegex(@"\p{L}[^,:]*")]
    private static partial Regex EntryPattern();

    [GeneratedRegex(@"\p{L}[\p{L}'’-]*")]
    private static partial Regex WordPattern();

    [GeneratedRegex(@"(?<![\p{L}'’-])\p{Lu}[\p{L}'’-]*(?:\.? \p{Lu}[\p{L}'’-]*)*")]
    private static partial Regex CapitalisedWordsPattern();

    /// <summary>One or two words that are a whole entry.</summary>
    [GeneratedRegex(
        @"(?<=(?:^|[,:]|^\s*\d+[.)])[\s*_•-]{0,9})\p{Ll}[\p{Ll}-]+(?: \p{Ll}[\p{Ll}-]*)?(?=[\s*_.\\]{0,9}(?:,|$))"
    )]
    private static partial Regex LowerCaseEntryPattern();

    /// <param name="AcceptsLowerCase">True until an entry shows that the writer capitalises names.</param>
    /// <param name="HeadingLevel">The level of its label; 0 if that is no heading.</param>
    /// <param name="HasBullets">The layout of the last line; null if it had neither a bullet nor entries.</param>
    /// <param name="AwaitsEntries">True if the last line ended with a label, so that the next one is no prose.</param>
    private sealed record OpenList(
        bool AcceptsLowerCase,
        int HeadingLevel,
        bool? HasBullets = null,
        bool AwaitsEntries = false
    );
}
