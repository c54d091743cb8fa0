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
        public IEnumerable<string> DescribeAssumptionsAndOmissions(ListedTable table, ListFile? file)
        {
            var unseen = file?.HiddenParts ?? HiddenTableParts.None;
            (string Start, IEnumerable<string> Named, string End)[] notes =
            [
                (words[
                    $"Vi leste «{file?.TableName}». Ikke lest:",
                    $"Vi las «{file?.TableName}». Ikkje lese:",
                    $"We read ‘{file?.TableName}’. Not read:"], file?.OtherTableNames ?? [],
                    words[
                        " Vil dere ha med mer, så lim det inn som en ny liste.",
                        " Vil de ha med meir, så lim det inn som ei ny liste.",
                        " To include more, paste it as a new list."]),
                (words[
                    "Skjulte rader blir ikke tatt med:",
                    "Skjulte rader blir ikkje tekne med:",
                    "Hidden rows are left out:"], unseen.RowNumbers.Select(FormatRowNumber), ""),
                (words[
                    "Skjulte kolonner blir ikke tatt med:",
                    "Skjulte kolonnar blir ikkje tekne med:",
                    "Hidden columns are left out:"], unseen.ColumnIndexes.Select(ColumnLetters), ""),
                (words[
                    "Skjult tekst blir ikke tatt med. Den står i rad",
                    "Skjult tekst blir ikkje teken med. Han står i rad",
                    "Hidden text is left out. It is in row"],
                    unseen.RowsWithHiddenText.Select(FormatRowNumber), ""),
                (words[
                    "Overstrøket tekst blir ikke tatt med. Den står i rad",
                    "Overstroken tekst blir ikkje teken med. Han står i rad",
                    "Text that is struck through is left out. It is in row"],
                    table.StruckRowNumbers.Select(FormatRowNumber), ""),
                (words[
                    "Disse kolonnene blir ikke brukt:",
                    "Desse kolonnane blir ikkje brukte:",
                    "These columns are not used:"], table.UnknownHeadings.Select(Shorten), ""),
                (words[
                    "Dette står utenfor tabellen, og blir ikke brukt:",
                    "Dette står utanfor tabellen, og blir ikkje brukt:",
                    "This is outside the table, and is not used:"],
                    table.TextsOutsideList.Union(file?.SurroundingParagraphs ?? []).Select(words.ShortenAndQuote), ""),
            ];
            var sentences = notes.Where(it => it.Named.Any()).Select(it => $"{it.Start} {words.JoinFirstFew([.. it.Named])}.{it.End}");
            return !unseen.HasStrikethroughRules ? sentences : sentences.Prepend(words[
                "Arket har en regel som stryker over tekst (betinget formatering). Vi ser ikke hvor. Kryss av for «Ikke ta med» ved det som er overstrøket.",
                "Arket har ein regel som stryk over tekst (vilkårsformatering). Vi ser ikkje kvar. Kryss av for «Ikkje ta med» ved det som er overstroke.",
                "The sheet has a rule that strikes through text (conditional formatting). We cannot see where. Tick "
                + "‘Leave out’ by anything that is struck through."]);
        }

        public string DescribeRemark(RowRemark remark)
        {
            var about = remark.About;
            return remark.Kind switch
            {
                RemarkKind.YearAssumed => words[
                    $"«{about[0]}» har ikke årstall. Vi har lest det som {about[1]}.",
                    $"«{about[0]}» har ikkje årstal. Vi har lese det som {about[1]}.",
                    $"‘{about[0]}’ has no year. We have read it as {about[1]}."],
                RemarkKind.EndsWithWeek53 => words[
                    $"Partalls- og oddetallsuker blir lagret som annenhver uke. Det stemmer til {about[1]}, for {about[0]} har 53 uker. Da må dere legge det inn på nytt.",
                    $"Partals- og oddetalsveker blir lagra som annakvar veke. Det stemmer til {about[1]}, for {about[0]} har 53 veker. Då må de leggje det inn på nytt.",
                    $"Even and odd weeks are saved as every other week. That holds until {about[1]}, because {about[0]} has 53 weeks. Then you need to add it again."],
                RemarkKind.EndAssumed => words[
                    "Planen sier bare når det begynner. Vi har satt slutten til der neste rad begynner.",
                    "Planen seier berre når det byrjar. Vi har sett slutten til der neste rad byrjar.",
                    "The plan only says when it starts. We have set the end to when the next row starts."],
                RemarkKind.TownOfCentre => words[
                    $"Vi fant ingen by i raden, så vi har satt {about[0]}.",
                    $"Vi fann ingen by i rada, så vi har sett {about[0]}.",
                    $"We found no town in the row, so we have used {about[0]}."],
                RemarkKind.AddressOfCentre => words[
                    "Raden har ingen adresse, så vi har satt senterets.",
                    "Rada har inga adresse, så vi har sett adressa til senteret.",
                    "The row has no address, so we have used the centre’s."],
                RemarkKind.FarAway => words[
                    $"Vi har lest «{about[0]}» som et sted {about[1]} km fra senteret. Er det feil, så skriv riktig by eller kommune.",
                    $"Vi har lese «{about[0]}» som ein stad {about[1]} km frå senteret. Er det feil, så skriv rett by eller kommune.",
                    $"We have read ‘{about[0]}’ as a place {about[1]} km from the centre. If that is wrong, enter the right town or municipality."],
                RemarkKind.OutsideColumns =>
                    words[
                        "Dette har ingen overskrift, og blir ikke tatt med: ",
                        "Dette har inga overskrift, og blir ikkje teke med: ",
                        "This has no heading, and is left out: "]
                    + $"{words.JoinFirstFew([.. about.Select(words.ShortenAndQuote)])}.",
                RemarkKind.CalledOff => words[
                    $"Det står «{about[0]}» i listen.",
                    $"Det står «{about[0]}» i lista.",
                    $"The list says ‘{about[0]}’."],
                _ => words[
                    "Dere har et tilbud med samme navn, men annen tid eller annet sted.",
                    "De har eit tilbod med same namn, men anna tid eller annan stad.",
                    "You have an offering with the same name, but another time or place."],
            };
        }

        private string ShortenAndQuote(string text) => words.InQuotationMarks(Shorten(text));

        private string JoinFirstFew(string[] all) => string.Join(", ", all.Take(MostNamed))
            + (all.Length > MostNamed ? words[
                $" og {all.Length - MostNamed} til",
                $" og {all.Length - MostNamed} til",
                $" and {all.Length - MostNamed} more"] : "");
    }

    private static string FormatRowNumber(int row) => row.ToString(CultureInfo.InvariantCulture);

    /// <summary>The letters by which spreadsheets call a column.</summary>
    private static string ColumnLetters(int index) => $"{(index < Letters ? "" : ColumnLetters((index / Letters) - 1))}{(char)('A' + (index % Letters))}";

    private static string Shorten(string text) => text.Length > LongestQuote ? $"{text[..LongestQuote]}…" : text;
}
