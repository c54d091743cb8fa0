using System.Globalization;
using NetworkBackend.Lists;
using NetworkBackend.Lists.Files;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>Says what was assumed about a list, and what of it was left out.</summary>
internal static class ListNoteWords
{
    private const int MostNamed = 12;
    private const int LongestQuote = 200;
    private const int Letters = 26;

    extension(DeskWords words)
    {
        public IEnumerable<string> NotesOn(ListedTable table, ListFile? file)
        {
            var unseen = file?.Unseen ?? UnseenParts.None;
            (string Start, IEnumerable<string> Named, string End)[] notes =
            [
                (words[$"Vi leste «{file?.Name}». Ikke lest:", $"Vi las «{file?.Name}». Ikkje lese:"], file?.Others ?? [],
                    words[" Vil dere ha med mer, så lim det inn som en ny liste.", " Vil de ha med meir, så lim det inn som ei ny liste."]),
                (words["Skjulte rader blir ikke tatt med:", "Skjulte rader blir ikkje tekne med:"], unseen.Rows.Select(Number), ""),
                (words["Skjulte kolonner blir ikke tatt med:", "Skjulte kolonnar blir ikkje tekne med:"], unseen.Columns.Select(Column), ""),
                (words["Skjult tekst blir ikke tatt med. Den står i rad", "Skjult tekst blir ikkje teken med. Han står i rad"],
                    unseen.RowsWithText.Select(Number), ""),
                (words["Overstrøket tekst blir ikke tatt med. Den står i rad", "Overstroken tekst blir ikkje teken med. Han står i rad"],
                    table.StruckRows.Select(Number), ""),
                (words["Disse kolonnene blir ikke brukt:", "Desse kolonnane blir ikkje brukte:"], table.Unused.Select(Short), ""),
                (words["Dette står utenfor tabellen, og blir ikke brukt:", "Dette står utanfor tabellen, og blir ikkje brukt:"],
                    table.Outside.Union(file?.Around ?? []).Select(Quoted), ""),
            ];
            var said = notes.Where(it => it.Named.Any()).Select(it => $"{it.Start} {words.Several([.. it.Named])}.{it.End}");
            return !unseen.HasRules ? said : said.Prepend(words[
                "Arket har en regel som stryker over tekst (betinget formatering). Vi ser ikke hvor. Kryss av for «Ikke ta med» ved det som er overstrøket.",
                "Arket har ein regel som stryk over tekst (vilkårsformatering). Vi ser ikkje kvar. Kryss av for «Ikkje ta med» ved det som er overstroke."]);
        }

        public string Of(RowRemark remark)
        {
            var about = remark.About;
            return remark.Kind switch
            {
                RemarkKind.YearAssumed => words[
                    $"«{about[0]}» har ikke årstall. Vi har lest det som {about[1]}.", $"«{about[0]}» har ikkje årstal. Vi har lese det som {about[1]}."],
                RemarkKind.EndsWithWeek53 => words[
                    $"Partalls- og oddetallsuker blir lagret som annenhver uke. Det stemmer til {about[1]}, for {about[0]} har 53 uker. Da må dere legge det inn på nytt.",
                    $"Partals- og oddetalsveker blir lagra som annakvar veke. Det stemmer til {about[1]}, for {about[0]} har 53 veker. Då må de leggje det inn på nytt."],
                RemarkKind.EndAssumed => words[
                    "Planen sier bare når det begynner. Vi har satt slutten til der neste rad begynner.",
                    "Planen seier berre når det byrjar. Vi har sett slutten til der neste rad byrjar."],
                RemarkKind.TownOfCentre => words[
                    $"Vi fant ingen by i raden, så vi har satt {about[0]}.", $"Vi fann ingen by i rada, så vi har sett {about[0]}."],
                RemarkKind.AddressOfCentre => words[
                    "Raden har ingen adresse, så vi har satt senterets.", "Rada har inga adresse, så vi har sett adressa til senteret."],
                RemarkKind.FarAway => words[
                    $"Vi har lest «{about[0]}» som et sted {about[1]} km fra senteret. Er det feil, så skriv riktig by eller kommune.",
                    $"Vi har lese «{about[0]}» som ein stad {about[1]} km frå senteret. Er det feil, så skriv rett by eller kommune."],
                RemarkKind.OutsideColumns =>
                    words["Dette har ingen overskrift, og blir ikke tatt med: ", "Dette har inga overskrift, og blir ikkje teke med: "]
                    + $"{words.Several([.. about.Select(Quoted)])}.",
                RemarkKind.CalledOff => words[$"Det står «{about[0]}» i listen.", $"Det står «{about[0]}» i lista."],
                _ => words[
                    "Dere har et tilbud med samme navn, men annen tid eller annet sted.",
                    "De har eit tilbod med same namn, men anna tid eller annan stad."],
            };
        }

        private string Several(string[] all) => string.Join(", ", all.Take(MostNamed))
            + (all.Length > MostNamed ? words[$" og {all.Length - MostNamed} til", $" og {all.Length - MostNamed} til"] : "");
    }

    private static string Number(int row) => row.ToString(CultureInfo.InvariantCulture);

    /// <summary>The letters by which spreadsheets call a column.</summary>
    private static string Column(int index) => $"{(index < Letters ? "" : Column((index / Letters) - 1))}{(char)('A' + (index % Letters))}";

    private static string Short(string text) => text.Length > LongestQuote ? $"{text[..LongestQuote]}…" : text;

    private static string Quoted(string text) => $"«{Short(text)}»";
}
