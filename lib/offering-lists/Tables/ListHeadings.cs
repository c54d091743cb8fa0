using System.Text.RegularExpressions;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Tables;

/// <summary>What a column of a list is about.</summary>
internal enum ListColumn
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

    /// <summary>The first date.</summary>
    First,

    /// <summary>The last date.</summary>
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
    /// <summary>Fewer weekdays in a row can be anything.</summary>
    public const int FewestDays = 3;

    private const int MostWords = 5;

    private static readonly Dictionary<string, ListColumn> names = IndexColumnsByWord(
        (
            ListColumn.Title,
            "navn namn tittel tilbud tilbod tilbudet tilbodet aktivitet aktiviteter aktivitetar hva kva gruppe kurs "
                + "name title activity event what"
        ),
        (
            ListColumn.When,
            "dag dager dagar ukedag ukedager vekedag vekedagar når tid tider tidspunkt klokkeslett kl klokka klokken hyppighet frekvens "
                + "dato datoer datoar periode åpningstid åpningstider opningstid møtetid møtedag day days weekday when time times hours date"
        ),
        (ListColumn.Weeks, "uke uker veke veker ukenr ukenummer week weeks"),
        (ListColumn.Starts, "fra frå start starter startar begynner byrjar starttid starttidspunkt from starts"),
        (ListColumn.Ends, "til slutt slutter sluttar sluttid sluttidspunkt end ends to"),
        (ListColumn.First, "startdato oppstart"),
        (ListColumn.Last, "sluttdato"),
        (
            ListColumn.Place,
            "sted stedet møtested møtestad oppmøtested stad stede staden hvor kvar lokale rom place where location venue room"
        ),
        (ListColumn.Address, "adresse gateadresse besøksadresse address"),
        (ListColumn.Town, "by kommune poststed tettsted tettstad town city municipality"),
        (ListColumn.ForWhom, "målgruppe målgrupper hvem kven audience"),
        (ListColumn.Price, "pris kostnad koster kostar egenandel eigendel price cost"),
        (ListColumn.Contact, "kontakt kontaktperson kontaktinfo telefon tlf mobil epost contact phone email"),
        (ListColumn.Access, "påmelding oppmøte access registration"),
        (ListColumn.Kind, "type kategori slag kind category"),
        (
            ListColumn.About,
            "beskrivelse beskriving skildring omtale om info informasjon innhold innhald description about"
        )
    );

    // csharpier-ignore
    /// <summary>Headings of several words that mean something else than their first word.</summary>
    private static readonly Dictionary<string, ListColumn> phrases = new(StringComparer.Ordinal)
    {
        ["for hvem"] = ListColumn.ForWhom, ["for kven"] = ListColumn.ForWhom, ["for whom"] = ListColumn.ForWhom, ["passer for"] = ListColumn.ForWhom,
        ["hvor ofte"] = ListColumn.When, ["kor ofte"] = ListColumn.When, ["how often"] = ListColumn.When,
        ["hva koster"] = ListColumn.Price, ["kva kostar"] = ListColumn.Price, ["hva skjer"] = ListColumn.About, ["kva skjer"] = ListColumn.About,
        ["fra dato"] = ListColumn.First, ["frå dato"] = ListColumn.First, ["start dato"] = ListColumn.First, ["start date"] = ListColumn.First,
        ["første gang"] = ListColumn.First, ["første gong"] = ListColumn.First, ["neste gang"] = ListColumn.First, ["neste gong"] = ListColumn.First,
        ["til dato"] = ListColumn.Last, ["end date"] = ListColumn.Last, ["siste gang"] = ListColumn.Last, ["siste gong"] = ListColumn.Last,
        ["type tilbud"] = ListColumn.Kind, ["type tilbod"] = ListColumn.Kind, ["hvordan komme"] = ListColumn.Access,
        ["dato fra"] = ListColumn.First, ["dato frå"] = ListColumn.First, ["dato til"] = ListColumn.Last, ["slutt dato"] = ListColumn.Last,
        ["gjelder fra"] = ListColumn.First, ["gjeld frå"] = ListColumn.First, ["gjelder til"] = ListColumn.Last, ["gjeld til"] = ListColumn.Last,
        ["første dag"] = ListColumn.First, ["siste dag"] = ListColumn.Last, ["til hvem"] = ListColumn.ForWhom, ["til kven"] = ListColumn.ForWhom,
        ["om tilbudet"] = ListColumn.About, ["om tilbodet"] = ListColumn.About,
    };

    /// <summary>What each column is about; null for an unknown heading.</summary>
    public static ImmutableArray<ListColumn?> RecogniseColumns(ImmutableArray<string> headings)
    {
        var hasDays = HasWeekdayColumns(headings);
        var columns = new ListColumn?[headings.Length];
        foreach (var (index, heading) in headings.Index())
        {
            columns[index] = (heading, RecogniseColumn(heading)) switch
            {
                (CellMarks.Merged, _) => index > 0 ? columns[index - 1] : null,
                _ when hasDays && WeekdayTextOf(heading) is not null => ListColumn.Weekday,
                (_, ListColumn.Title) when columns.Contains(ListColumn.Title) => ListColumn.About, // "Hva" beside "Navn" describes it.
                var (_, meaning) => meaning,
            };
        }

        return [.. columns];
    }

    /// <summary>True for a row with a column for each weekday.</summary>
    public static bool HasWeekdayColumns(ImmutableArray<string> headings) =>
        headings
            .Select(it => DayWords.ParseWeekday(WordPattern().Match(it).Value))
            .OfType<DayOfWeek>()
            .Distinct()
            .Count() >= FewestDays;

    /// <summary>The day or days of a heading, without a date beside them; null if it begins with none.</summary>
    public static string? WeekdayTextOf(string heading)
    {
        if (ParsedSchedule.IsOnlyDays(heading))
        {
            return heading.ReplaceLineEndings(" ");
        }

        var word = WordPattern().Match(heading).Value;
        return DayWords.ParseWeekday(word) is not null ? word : null;
    }

    private static ListColumn? RecogniseColumn(string heading)
    {
        string[] words =
        [
            .. WordPattern().Matches(heading).Take(MostWords + 1).Select(it => it.Value.ToLowerInvariant()),
        ];
        return words switch
        {
            [] or { Length: > MostWords } => null,
            _ when words.Any(it =>
                    it is "intern" or "internt" or "interne" or "privat" or "internal" or "private" or "ikke" or "ikkje"
                ) => null,
            ["navn" or "namn" or "name", ..] when words.Any(IsContactPersonWord) => ListColumn.Contact,
            ["e", "post" or "mail", ..] => ListColumn.Contact,
            [var one, var two, ..] when phrases.TryGetValue($"{one} {two}", out var phrase) => phrase,
            ["fra" or "frå", "til", ..] => ListColumn.When,
            _ => names.TryGetValue(words[0], out var name) ? name : null,
        };
    }

    private static bool IsContactPersonWord(string word) =>
        word is "kontakt" or "kontaktperson" or "leder" or "leiar" or "gruppeleder" or "ansvarlig" or "ansvarleg";

    private static Dictionary<string, ListColumn> IndexColumnsByWord(params (ListColumn Column, string Words)[] all) =>
        all.SelectMany(it => it.Words.Split(' ').Select(word => (word, it.Column)))
            .ToDictionary(StringComparer.Ordinal);

    [GeneratedRegex(@"\p{L}+", RegexOptions.CultureInvariant)]
    private static partial Regex WordPattern();
}
