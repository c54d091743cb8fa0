using System.Text.RegularExpressions;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Tables;

/// <summary>What a column of a list is about.</summary>
internal enum ListColumnMeaning
{
    Title,

    /// <summary>Days, times, or how often: several columns can be about them.</summary>
    When,

    /// <summary>A weekday is the heading, and the cell has the time or a tick.</summary>
    Weekday,

    /// <summary>Even or odd weeks, or their numbers.</summary>
    Weeks,

    /// <summary>When it starts: a time or a date.</summary>
    Starts,
    Ends,

    First,

    Last,
    Place,
    Address,
    Town,
    ForWhom,
    Price,
    Contact,
    Access,
    Kind,
    About,
}

/// <summary>Recognises the columns of a list by their headings.</summary>
internal static partial class ListHeadings
{
    /// <summary>Fewer weekdays in a row can be anything, unless all its cells are headings.</summary>
    public const int MinDays = 3;

    private const int MaxWords = 5;

    private static readonly Dictionary<string, ListColumnMeaning> names = IndexColumnsByWord(
        (
            ListColumnMeaning.Title,
            "navn namn tittel tilbud tilbod tilbudet tilbodet aktivitet aktiviteter aktivitetar hva kva gruppe kurs "
                + "name title activity event what"
        ),
        (
            ListColumnMeaning.When,
            "dag dager dagar ukedag ukedager vekedag vekedagar når tid tider tidspunkt klokkeslett kl klokka klokken hyppighet frekvens "
                + "dato datoer datoar periode åpningstid åpningstider opningstid møtetid møtedag day days weekday when time times hours date"
        ),
        (ListColumnMeaning.Weeks, "uke uker veke veker ukenr ukenummer week weeks"),
        (ListColumnMeaning.Starts, "fra frå start starter startar begynner byrjar starttid starttidspunkt from starts"),
        (ListColumnMeaning.Ends, "til slutt slutter sluttar sluttid sluttidspunkt end ends to"),
        (ListColumnMeaning.First, "startdato oppstart"),
        (ListColumnMeaning.Last, "sluttdato"),
        (
            ListColumnMeaning.Place,
            "sted stedet møtested møtestad oppmøtested stad stede staden hvor kvar lokale rom place where location venue room"
        ),
        (ListColumnMeaning.Address, "adresse gateadresse besøksadresse address"),
        (ListColumnMeaning.Town, "by kommune poststed tettsted tettstad town city municipality"),
        (ListColumnMeaning.ForWhom, "målgruppe målgrupper hvem kven audience"),
        (ListColumnMeaning.Price, "pris kostnad koster kostar egenandel eigendel price cost"),
        (ListColumnMeaning.Contact, "kontakt kontaktperson kontaktinfo telefon tlf mobil epost contact phone email"),
        (ListColumnMeaning.Access, "påmelding oppmøte access registration"),
        (ListColumnMeaning.Kind, "type kategori slag kind category"),
        (
            ListColumnMeaning.About,
            "beskrivelse beskriving skildring omtale om info informasjon innhold innhald description about"
        )
    );

    // csharpier-ignore
    /// <summary>Headings of several words that mean something else than their first word.</summary>
    private static readonly Dictionary<string, ListColumnMeaning> phrases = new(StringComparer.Ordinal)
    {
        ["for hvem"] = ListColumnMeaning.ForWhom, ["for kven"] = ListColumnMeaning.ForWhom,
        ["for whom"] = ListColumnMeaning.ForWhom, ["passer for"] = ListColumnMeaning.ForWhom,
        ["hvor ofte"] = ListColumnMeaning.When, ["kor ofte"] = ListColumnMeaning.When, ["how often"] = ListColumnMeaning.When,
        ["hva koster"] = ListColumnMeaning.Price, ["kva kostar"] = ListColumnMeaning.Price,
        ["hva skjer"] = ListColumnMeaning.About, ["kva skjer"] = ListColumnMeaning.About,
        ["fra dato"] = ListColumnMeaning.First, ["frå dato"] = ListColumnMeaning.First,
        ["start dato"] = ListColumnMeaning.First, ["start date"] = ListColumnMeaning.First,
        ["første gang"] = ListColumnMeaning.First, ["første gong"] = ListColumnMeaning.First,
        ["neste gang"] = ListColumnMeaning.First, ["neste gong"] = ListColumnMeaning.First,
        ["til dato"] = ListColumnMeaning.Last, ["end date"] = ListColumnMeaning.Last,
        ["siste gang"] = ListColumnMeaning.Last, ["siste gong"] = ListColumnMeaning.Last,
        ["type tilbud"] = ListColumnMeaning.Kind, ["type tilbod"] = ListColumnMeaning.Kind, ["hvordan komme"] = ListColumnMeaning.Access,
        ["dato fra"] = ListColumnMeaning.First, ["dato frå"] = ListColumnMeaning.First,
        ["dato til"] = ListColumnMeaning.Last, ["slutt dato"] = ListColumnMeaning.Last,
        ["gjelder fra"] = ListColumnMeaning.First, ["gjeld frå"] = ListColumnMeaning.First,
        ["gjelder til"] = ListColumnMeaning.Last, ["gjeld til"] = ListColumnMeaning.Last,
        ["første dag"] = ListColumnMeaning.First, ["siste dag"] = ListColumnMeaning.Last,
        ["til hvem"] = ListColumnMeaning.ForWhom, ["til kven"] = ListColumnMeaning.ForWhom,
        ["om tilbudet"] = ListColumnMeaning.About, ["om tilbodet"] = ListColumnMeaning.About,
    };

    /// <summary>What each column is about; null for an unknown heading.</summary>
    public static ImmutableArray<ListColumnMeaning?> RecogniseColumns(ImmutableArray<string> headings)
    {
        var hasDays = HasWeekdayColumns(headings);
        var columns = new ListColumnMeaning?[headings.Length];
        foreach (var (index, heading) in headings.Index())
        {
            columns[index] = (heading, RecogniseColumn(heading)) switch
            {
                (CellMarks.Merged, _) => index > 0 ? columns[index - 1] : null,
                _ when hasDays && WeekdayTextOf(heading) is not null => ListColumnMeaning.Weekday,
                (_, ListColumnMeaning.Title) when columns.Contains(ListColumnMeaning.Title) => ListColumnMeaning.About, // "Hva" beside "Navn" describes it.
                var (_, meaning) => meaning,
            };
        }

        return [.. columns];
    }

    /// <summary>True for a row with a column for each weekday.</summary>
    public static bool HasWeekdayColumns(ImmutableArray<string> headings)
    {
        var days = headings.Select(it => WeekdayNames.ParseWeekday(WordPattern().Match(it).Value));
        var count = days.OfType<DayOfWeek>().Distinct().Count();
        return count >= MinDays || (count == 2 && headings.All(IsHeadingOfPlan));
    }

    /// <summary>The day or days of a heading, without a date beside them; null if it begins with none.</summary>
    public static string? WeekdayTextOf(string heading)
    {
        if (ParsedSchedule.IsOnlyDays(heading))
        {
            return heading.ReplaceLineEndings(" ");
        }

        var word = WordPattern().Match(heading).Value;
        return WeekdayNames.ParseWeekday(word) is not null ? word : null;
    }

    /// <summary>"Mandag 11. januar" and "Tid" are headings, but "To timer" and "Tur" are not.</summary>
    private static bool IsHeadingOfPlan(string cell)
    {
        var firstWord = WordPattern().Match(cell).Value.ToLowerInvariant();
        var isWholeWeekday = firstWord.EndsWith("dag", StringComparison.Ordinal) && WeekdayTextOf(cell) is not null;
        return cell is "" or CellMarks.Merged
            || firstWord is "ukeplan" or "vekeplan" or "program"
            || RecogniseColumn(cell) is not null
            || ParsedSchedule.IsOnlyDays(cell)
            || (isWholeWeekday && !PlanTimes.TimeRangePattern().IsMatch(cell));
    }

    private static ListColumnMeaning? RecogniseColumn(string heading)
    {
        string[] words =
        [
            .. WordPattern().Matches(heading).Take(MaxWords + 1).Select(it => it.Value.ToLowerInvariant()),
        ];
        return words switch
        {
            [] or { Length: > MaxWords } => null,
            _ when words.Any(it =>
                    it is "intern" or "internt" or "interne" or "privat" or "internal" or "private" or "ikke" or "ikkje"
                ) => null,
            ["navn" or "namn" or "name", ..] when words.Any(IsContactPersonWord) => ListColumnMeaning.Contact,
            ["e", "post" or "mail", ..] => ListColumnMeaning.Contact,
            [var one, var two, ..] when phrases.TryGetValue($"{one} {two}", out var phrase) => phrase,
            ["fra" or "frå", "til", ..] => ListColumnMeaning.When,
            _ => names.TryGetValue(words[0], out var name) ? name : null,
        };
    }

    private static bool IsContactPersonWord(string word) =>
        word is "kontakt" or "kontaktperson" or "leder" or "leiar" or "gruppeleder" or "ansvarlig" or "ansvarleg";

    private static Dictionary<string, ListColumnMeaning> IndexColumnsByWord(
        params (ListColumnMeaning Column, string Words)[] all
    ) =>
        all.SelectMany(it => it.Words.Split(' ').Select(word => (word, it.Column)))
            .ToDictionary(StringComparer.Ordinal);

    [GeneratedRegex(@"\p{L}+", RegexOptions.CultureInvariant)]
    private static partial Regex WordPattern();
}
