using System.Text.RegularExpressions;
using NetworkBackend.Offerings;

namespace NetworkBackend.Lists.Rows;

/// <summary>Interprets the texts of the shorter cells.</summary>
internal static partial class CellTextParser
{
    /// <summary>Each has to be looked up.</summary>
    private const int MaxNames = 6;

    /// <summary>Whom it is for, and whether that is all that the text says.</summary>
    public static (ImmutableArray<ForWhom> Whom, bool IsAll) ParseAudience(string text)
    {
        var whom = ImmutableArray.CreateBuilder<ForWhom>();
        var isAll = true;
        foreach (
            var word in text.ToLowerInvariant()
                .Split([' ', '\n', ',', '/', '&', '+', '.', ';'], StringSplitOptions.RemoveEmptyEntries)
        )
        {
            ForWhom? one = word switch
            {
                "bruker" or "brukere" or "brukar" or "brukarar" or "deltakere" or "deltakarar" => ForWhom.Users,
                "pårørende" or "pårørande" => ForWhom.Relatives,
                "unge" or "ungdom" or "ungdommer" or "ungdommar" => ForWhom.YoungPeople,
                "ansatte" or "tilsette" or "fagfolk" => ForWhom.Staff,
                _ => null,
            };
            isAll &=
                one is not null || word is "og" or "for" or "alle" or "åpent" or "ope" or "-" or "everybody" or "all";
            if (one is { } knownAudience && !whom.Contains(knownAudience))
            {
                whom.Add(knownAudience);
            }
        }

        return (isAll ? whom.ToImmutable() : [], isAll);
    }

    /// <summary>How people come, and whether that is all that the text says.</summary>
    public static (OfferingAccess Access, bool IsClear) ParseAccess(string text, OfferingAccess usual) =>
        text.ToLowerInvariant().Trim('.', ' ', '!') switch
        {
            "" or "-" or "–" => (usual, true),
            "nei"
            or "ingen"
            or "ingen påmelding"
            or "uten påmelding"
            or "utan påmelding"
            or "drop-in"
            or "drop in"
            or "dropin"
            or "bare kom"
            or "berre kom"
            or "bare møt opp"
            or "berre møt opp"
            or "åpent"
            or "ope" => (OfferingAccess.WalkIn, true),
            "ja" or "påmelding" or "påmelding nødvendig" or "meld deg på" => (OfferingAccess.SignUp, true),
            "ring"
            or "ring først"
            or "ring før du kommer"
            or "ring før du kjem"
            or "ta kontakt"
            or "ta kontakt først"
            or "etter avtale"
            or "avtale" => (OfferingAccess.ContactFirst, true),
            "henvisning" or "tilvising" => (OfferingAccess.Referral, true),
            _ => (OfferingAccess.ContactFirst, false), // people read the list's own words, and nobody comes in vain
        };

    public static OfferingKind GuessKind(string text)
    {
        bool Mentions(params string[] words) => words.Any(it => text.Contains(it, StringComparison.OrdinalIgnoreCase));
        if (Mentions("selvhjelp", "sjølvhjelp"))
        {
            return OfferingKind.SelfHelpGroup;
        }

        if (Mentions("likeperson", "likemann"))
        {
            return OfferingKind.PeerSupport;
        }

        if (Mentions("recoverykontakt"))
        {
            return OfferingKind.RecoveryContact;
        }

        if (Mentions("kurs"))
        {
            return OfferingKind.Course;
        }

        return Mentions("gruppe") ? OfferingKind.OpenGroup : OfferingKind.DropIn;
    }

    /// <summary>
    /// The price as people read it; null if it is free. A number gets "kr", and other words stay as they are.
    /// </summary>
    public static string? NormalisePrice(string text)
    {
        if (text.ToLowerInvariant().Trim('.', ' ', '!') is "" or "-" or "–" or "gratis" or "free" or "ingen" or "nei")
        {
            return null;
        }

        var match = PricePattern().Match(text);
        string[] amounts = [.. match.Groups["amount"].Captures.Select(it => NormaliseAmount(it.Value))];
        return amounts switch
        {
            [] => text,
            ["0"] => null,
            _ => match.Groups["currency"].Success ? text : $"{string.Join('–', amounts)} kr",
        };
    }

    /// <summary>The word by which a text says that something does not take place; null if it has none.</summary>
    public static string? FindCancellationWord(string text) =>
        CancellationPattern().Match(text) is { Success: true } match ? match.Value : null;

    /// <summary>
    /// The same for a description, which may say "utgår i skoleferien" and is published with it. It has to be short or
    /// begin with the word.
    /// </summary>
    public static string? FindCancellationInDescription(string text) =>
        CancellationPattern().Match(text) is { Success: true } match
        && (text.Count(' ') < 2 || !text[..match.Index].Any(char.IsLetter))
        && !ConditionPattern().IsMatch(text, match.Index + match.Length)
            ? match.Value
            : null;

    /// <summary>
    /// The same for a line above rows: "Avsluttede tilbud" is about them, but "Kor (avlyst)" and "Stengt i jula" are
    /// not.
    /// </summary>
    public static string? FindCancellationInHeading(string text) =>
        FindCancellationWord(text) is { } word
        && (SeveralOfferingsPattern().IsMatch(text) || text.Trim(':', '.', '!') == word)
            ? text
            : null;

    /// <summary>The amount of money that a text names; null if it has none.</summary>
    public static string? FindPrice(string text) =>
        MoneyPattern().Match(text) is { Success: true } match ? match.Value : null;

    /// <summary>The words of a text that may be a town. Somebody's surname, and where a trip goes, are none.</summary>
    /// <param name="hasFirst">
    /// False to leave out the first word, which has a capital whatever it is: "Ski og kaffe".
    /// </param>
    public static IEnumerable<string> PossibleTownNames(string text, bool hasFirst) =>
        PlaceNamePattern().Matches(text).Where(it => hasFirst || it.Index > 0).Take(MaxNames).Select(it => it.Value);

    /// <summary>No price has three decimals, so "1.200" and "1,200" are thousands.</summary>
    private static string NormaliseAmount(string typed)
    {
        var cut = typed.LastIndexOfAny(['.', ',']);
        var (whole, cents) =
            cut >= 0 && typed.Length - cut <= 3 ? (typed[..cut], typed[(cut + 1)..].PadRight(2, '0')) : (typed, "00");
        return whole.Replace('.', ' ').Replace(',', ' ').Replace('\'', ' ') + (cents == "00" ? "" : $",{cents}");
    }

    [GeneratedRegex(
        """
            ^(?<currency>(?:kr|nok)\.?\ ?)?
            (?:(?<amount>(?:[1-9][0-9]{0,2}(?:[\ .,'][0-9]{3})+|[0-9]+)(?:[.,][0-9]{1,2})?)(?:[.,][-–])?(?:\ ?[-–]\ ?(?=[0-9])|(?![0-9]))){1,2}
            (?<currency>\ ?(?:kr|kroner|nok))?\.?$
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex PricePattern();

    [GeneratedRegex(
        @"\b(?:avlyste?|utgår|utgåtte?|innstilte?|avslutt(?:et|a|ede)|nedlagte?|lagt ned|på pause|inaktive?|ikke aktive?|cancelled)\b"
            + @"|^(?:(?:midlertidig|mellombels) )?(?:stengt|(?:ingen|ikke noe|ikkje noko) (?:aktivitet\w*|tilb[uo]d|program))\b|^pause$|(?<=\()pause(?=\))",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex CancellationPattern();

    [GeneratedRegex(
        @"\G (?:i \w*ferie|på (?:hellig|heilag|røde|raude)|(?:ved|hvis|dersom|når)\b)",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex ConditionPattern();

    [GeneratedRegex(
        @"\b(?:tilb[uo]d(?:ene|a)?|aktivitet[ea]r|grupper|disse|desse)\b",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex SeveralOfferingsPattern();

    [GeneratedRegex(
        @"\b[1-9][0-9 .,–-]{0,10}?(?:(?:kr|kroner|nok)\b|,[-–])|\b(?:kr|nok)\.? ?[1-9][0-9]*",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex MoneyPattern();

    [GeneratedRegex(
        @"\b(?=\p{Lu})(?<!\b(?:til|med|hos) |v/ ?|\S \p{Lu}\p{Ll}+ (?<!Oppmøte |Avdeling |Nav ))\p{L}{2,50}(?:-\p{Lu}\p{L}{1,40})?",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex PlaceNamePattern();
}
