using System.Globalization;
using NetworkBackend.Lists;
using NetworkBackend.Lists.Files;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>Says what was assumed about a list, and what of it was left out.</summary>
internal static class ListNoteWords
{
    private const int MaxNamed = 12;
    private const int MaxQuoteLength = 200;
    private const int Letters = 26;

    extension(DeskWords words)
    {
        public IEnumerable<string> DescribeAssumptionsAndOmissions(ListedTable table, ListFile? file)
        {
            var hidden = file?.HiddenParts ?? HiddenTableParts.None;
            (string Start, IEnumerable<string> Named, string End)[] notes =
            [
                (words[
                    $"Vi leste «{file?.TableName}». Ikke lest:",
                    $"Vi las «{file?.TableName}». Ikkje lese:",
                    $"We used ‘{file?.TableName}’ and skipped:"], file?.OtherTableNames ?? [],
                    words[
                        " Vil dere ha med mer, så lim det inn som en ny liste.",
                        " Vil de ha med meir, så lim det inn som ei ny liste.",
                        " To include more, paste it as a new list."]),
                (words[
                    "Skjulte rader blir ikke tatt med:",
                    "Skjulte rader blir ikkje tekne med:",
                    "Hidden rows skipped:"], hidden.HiddenRowNumbers.Select(FormatRowNumber), ""),
                (words[
                    "Skjulte kolonner blir ikke tatt med:",
                    "Skjulte kolonnar blir ikkje tekne med:",
                    "Hidden columns skipped:"], hidden.HiddenColumnIndexes.Select(ColumnLetters), ""),
                (words[
                    "Skjult tekst blir ikke tatt med. Den står i rad",
                    "Skjult tekst blir ikkje teken med. Han står i rad",
                    "Hidden text skipped in row"],
                    hidden.RowsWithHiddenText.Select(FormatRowNumber), ""),
                (words[
                    "Overstrøket tekst blir ikke tatt med. Den står i rad",
                    "Overstroken tekst blir ikkje teken med. Han står i rad",
                    "Struck-through text skipped in row"],
                    table.StruckRowNumbers.Select(FormatRowNumber), ""),
                (words[
                    "Disse kolonnene blir ikke brukt:",
                    "Desse kolonnane blir ikkje brukte:",
                    "Columns not used:"], table.UnknownHeadings.Select(Shorten), ""),
                (words[
                    "Dette står utenfor tabellen, og blir ikke brukt:",
                    "Dette står utanfor tabellen, og blir ikkje brukt:",
                    "Text outside the table skipped:"],
                    table.TextsOutsideList.Union(file?.SurroundingParagraphs ?? []).Select(words.ShortenAndQuote), ""),
            ];
            var sentences = notes.Where(it => it.Named.Any()).Select(it => $"{it.Start} {words.JoinFirstFew([.. it.Named])}.{it.End}");
            return !hidden.HasStrikethroughRules ? sentences : sentences.Prepend(words[
                "Arket har en regel som stryker over tekst (betinget formatering). Vi ser ikke hvor. Fjern krysset ved det som er overstrøket.",
                "Arket har ein regel som stryk over tekst (vilkårsformatering). Vi ser ikkje kvar. Fjern krysset ved det som er overstroke.",
                "The sheet uses conditional formatting to strike through text, which we cannot detect. Untick "
                + "anything that is struck through."]);
        }

        public string DescribeRemark(RowRemark remark)
        {
            var about = remark.About;
            return remark.Kind switch
            {
                RemarkKind.YearAssumed => words[
                    $"«{about[0]}» har ikke årstall. Vi har lest det som {about[1]}.",
                    $"«{about[0]}» har ikkje årstal. Vi har lese det som {about[1]}.",
                    $"‘{about[0]}’ has no year, so we assumed {about[1]}."],
                RemarkKind.EndsWithWeek53 => words[
                    $"Partalls- og oddetallsuker blir lagret som annenhver uke. Det stemmer til {about[1]}, for {about[0]} har 53 uker. Da må dere legge det inn på nytt.",
                    $"Partals- og oddetalsveker blir lagra som annakvar veke. Det stemmer til {about[1]}, for {about[0]} har 53 veker. Då må de leggje det inn på nytt.",
                    $"Odd and even weeks are saved as every other week. Because {about[0]} has 53 weeks, this pattern is only correct until {about[1]}. Add the offering again after that."],
                RemarkKind.EndAssumed => words[
                    "Planen sier bare når det begynner. Vi har satt slutten til der neste rad begynner.",
                    "Planen seier berre når det byrjar. Vi har sett slutten til der neste rad byrjar.",
                    "The timetable only gives a start time, so we assumed it ends when the next row starts."],
                RemarkKind.TownOfCentre => words[
                    $"Vi fant ingen by i raden, så vi har satt {about[0]}.",
                    $"Vi fann ingen by i rada, så vi har sett {about[0]}.",
                    $"The row has no town, so we used {about[0]}."],
                RemarkKind.LengthKept => words[
                    "Raden sier bare når det begynner. Vi regner med at det varer like lenge som før.",
                    "Rada seier berre når det byrjar. Vi reknar med at det varer like lenge som før.",
                    "The row only gives a start time, so we assumed it lasts as long as before."],
                RemarkKind.FarAway => words[
                    $"Vi har lest «{about[0]}» som et sted {about[1]} km fra senteret. Er det feil, så skriv riktig by eller kommune.",
                    $"Vi har lese «{about[0]}» som ein stad {about[1]} km frå senteret. Er det feil, så skriv rett by eller kommune.",
                    $"We matched ‘{about[0]}’ to a place {about[1]} km from the centre. If that is wrong, enter the correct town or municipality."],
                RemarkKind.OutsideColumns =>
                    words[
                        "Dette har ingen overskrift, og blir ikke tatt med: ",
                        "Dette har inga overskrift, og blir ikkje teke med: ",
                        "Skipped because it has no heading: "]
                    + $"{words.JoinFirstFew([.. about.Select(words.ShortenAndQuote)])}.",
                _ => words[
                    $"Det står «{about[0]}» i listen.",
                    $"Det står «{about[0]}» i lista.",
                    $"The list says ‘{about[0]}’."],
            };
        }

        private string ShortenAndQuote(string text) => words.InQuotationMarks(Shorten(text));

        private string JoinFirstFew(string[] all) => string.Join(", ", all.Take(MaxNamed))
            + (all.Length > MaxNamed ? words[
                $" og {all.Length - MaxNamed} til",
                $" og {all.Length - MaxNamed} til",
                $" and {all.Length - MaxNamed} more"] : "");
    }

    private static string FormatRowNumber(int row) => row.ToString(CultureInfo.InvariantCulture);

    /// <summary>The letters by which spreadsheets call a column.</summary>
    private static string ColumnLetters(int index) => $"{(index < Letters ? "" : ColumnLetters((index / Letters) - 1))}{(char)('A' + (index % Letters))}";

    private static string Shorten(string text) => text.Length > MaxQuoteLength ? $"{text[..MaxQuoteLength]}…" : text;
}
