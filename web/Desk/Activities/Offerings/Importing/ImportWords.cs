using System.Globalization;
using NetworkBackend.Lists.Files;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>The texts about lists of offerings.</summary>
internal static class ImportWords
{
    /// <summary>In megabytes.</summary>
    private const int Unpacked = OfficePackage.MaxUnpackedBytes / 1_000_000;

    extension(DeskWords words)
    {
        public string FromAList => words["Tilbud fra en liste", "Tilbod frå ei liste", "Import offerings"];
        public string FromAListLead => words[
            "Har dere ukeplanen i Excel eller Word? Velg filen, eller lim inn tabellen. Dere ser alt før noe blir lagret.",
            "Har de vekeplanen i Excel eller Word? Vel fila, eller lim inn tabellen. De ser alt før noko blir lagra.",
            "Is your weekly timetable in Excel or Word? Upload the file or paste the table. You can check everything before it is saved."];
        public string ListFile => words[
            "Fil fra Excel eller Word, eller CSV", "Fil frå Excel eller Word, eller CSV", "Excel, Word or CSV file"];
        public string PastedList => words[
            "Eller lim inn tabellen her", "Eller lim inn tabellen her", "Or paste the table here"];
        public string ListExample => words[
            "Navn\tDag\tTid\tSted\nÅpen kafé\tmandag og torsdag\t10–14\tStorgata 5",
            "Namn\tDag\tTid\tStad\nOpen kafé\tmåndag og torsdag\t10–14\tStorgata 5",
            "Navn\tDag\tTid\tSted\nOpen café\tmandag og torsdag\t10–14\tStorgata 5"];
        public string AboutHeadings => words[
            "Øverst i tabellen står overskriftene: Navn, Dag, Tid, Sted. Dere kan også ha For hvem, Pris, Kontakt, Påmelding, By, Adresse og Beskrivelse.",
            "Øvst i tabellen står overskriftene: Namn, Dag, Tid, Stad. De kan òg ha For kven, Pris, Kontakt, Påmelding, By, Adresse og Beskriving.",
            "Headings, days and times must be in Norwegian. The top row needs ‘Navn’, ‘Dag’, ‘Tid’ and ‘Sted’ "
            + "(name, day, time and location). You can also add ‘For hvem’, ‘Pris’, ‘Kontakt’, ‘Påmelding’, ‘By’, "
            + "‘Adresse’ and ‘Beskrivelse’."];
        public string OrAPlan => words[
            "En ukeplan med en kolonne for hver dag går også bra.",
            "Ein vekeplan med ei kolonne for kvar dag går òg bra.",
            "A timetable with a column for each day also works."];
        public string ReadTheList => words["Les listen", "Les lista", "Preview list"];
        public string ReadAgainWithChanges => words["Les på nytt", "Les på nytt", "Update preview"];
        public string AnotherList => words["Velg en annen liste", "Vel ei anna liste", "Choose another list"];
        public string ListAsText => words["Hele listen som tekst", "Heile lista som tekst", "Edit the list as text"];
        public string SaveAllAsDrafts => words["Lagre som utkast", "Lagre som utkast", "Save as drafts"];
        public string NothingSavedYet => words[
            "Ingenting er lagret ennå.", "Ingenting er lagra enno.", "Nothing has been saved yet."];
        public string HowPeopleCome => words[
            "Hvordan kommer folk, når listen ikke sier det?",
            "Korleis kjem folk, når lista ikkje seier det?",
            "How do people join, if the list does not say?"];
        public string RowWhen => words["Dag og tid", "Dag og tid", "Day and time (in Norwegian)"];
        public string RowKind => words["Hva er det?", "Kva er det?", "Type"];
        public string CorrectRow => words["Rett", "Rett", "Edit"];
        public string LeaveOut => words["Ikke ta med", "Ikkje ta med", "Leave out"];
        public string InTheList => words["I listen står det", "I lista står det", "In your list"];
        public string SeeOfferings => words["Se alle tilbudene", "Sjå alle tilboda", "See all offerings"];
        public string RowIsStored => words[
            "Finnes fra før med samme dag og tid. Det blir ikke lagt inn på nytt.",
            "Finst frå før med same dag og tid. Det blir ikkje lagt inn på nytt.",
            "You already have this offering on the same day and at the same time, so it will be skipped."];
        public string RowIsPublished => words["Publisert", "Publisert", "Published"];
        public string RowIsDraft => words["Lagret som utkast", "Lagra som utkast", "Saved as draft"];
        public string RowIsLeftOut => words["Blir ikke tatt med", "Blir ikkje teken med", "Will be left out"];
        public string RowPeriod => words["Periode", "Periode", "Dates"];
        public string RowAccess => words["Oppmøte", "Oppmøte", "How to join"];
        public string RowForWhom => words["For hvem", "For kven", "Audience"];
        public string RowAbout => words["Omtale", "Omtale", "Description"];
        public string RowType => words["Type", "Type", "Type"];
        public string NotOnHolidays => words[
            "Tilbudene står ikke på nettsiden på helligdager. Det kan dere endre for hvert tilbud etterpå.",
            "Tilboda står ikkje på nettsida på heilagdagar. Det kan de endre for kvart tilbod etterpå.",
            "These offerings will be hidden on public holidays. You can change this for each one afterwards."];
        public string MarksInText => words[
            $"{CellMarks.MarkAsStruck("Slik")} er overstrøket tekst. {CellMarks.Merged} er en celle som er slått sammen med den til venstre.",
            $"{CellMarks.MarkAsStruck("Slik")} er overstroken tekst. {CellMarks.Merged} er ei celle som er slått saman med den til venstre.",
            $"{CellMarks.MarkAsStruck("This")} marks struck-through text. {CellMarks.Merged} marks a cell merged with the one to its left."];
        public string NothingToSave => words[
            "Ingen rader er klare til å lagres. Svar på spørsmålene ved radene først.",
            "Ingen rader er klare til å lagrast. Svar på spørsmåla ved radene først.",
            "No rows are ready to save. Fix the issue shown on each row first."];
        public string ListIsStored => words[
            "Tilbudene er lagret allerede.", "Tilboda er alt lagra.", "These offerings have already been saved."];
        public string NoListYet => words[
            "Velg en fil, eller lim inn en tabell.",
            "Vel ei fil, eller lim inn ein tabell.",
            "Choose a file or paste a table."];
        public string NoHeadings => words[
            "Vi fant ikke overskriftene. En rad øverst må si hva som står under, for eksempel Navn, Dag, Tid og Sted.",
            "Vi fann ikkje overskriftene. Ei rad øvst må seie kva som står under, til dømes Namn, Dag, Tid og Stad.",
            "We could not find any headings. Add a top row with Norwegian headings, such as ‘Navn’, ‘Dag’, ‘Tid’ and ‘Sted’."];
        public string NoRowsBelow => words[
            "Det står ingenting under overskriftene.",
            "Det står ingenting under overskriftene.",
            "There are no rows below the headings."];

        public string RowLabel(string name) => words[$"Rad {name}", $"Rad {name}", $"Row {name}"];

        /// <summary>Says what was read, e.g. "12 rader er lest. 2 trenger svar."</summary>
        public string RowsReadText(int all, int asked) =>
            (all == 1
                ? words["Én rad er lest.", "Éi rad er lesen.", "We found 1 row."]
                : words[$"{all} rader er lest.", $"{all} rader er lesne.", $"We found {all} rows."])
            + asked switch
            {
                0 => "",
                1 => words[" Én trenger svar.", " Éi treng svar.", " 1 needs your attention."],
                _ => words[$" {asked} trenger svar.", $" {asked} treng svar.", $" {asked} need your attention."],
            };

        public string PublishCountLabel(int number) => words[
            $"Publiser {number} tilbud",
            $"Publiser {number} tilbod",
            number == 1 ? "Publish 1 offering" : $"Publish {number} offerings"];

        public string ListSavedMessage(int number, bool isPublished) => isPublished
            ? words[$"{number} tilbud er publisert.", $"{number} tilbod er publiserte.", $"Offerings published: {number}."] : words[
                    $"{number} tilbud er lagret som utkast.",
                    $"{number} tilbod er lagra som utkast.",
                    $"Offerings saved as drafts: {number}."];

        public string DescribeFileError(ListFileError error) => error switch
        {
            ListFileError.TooLarge => words[
                "Filen er for stor. Den kan være på 2 MB.",
                "Fila er for stor. Ho kan vere på 2 MB.",
                "The file is too large. The limit is 2 MB."],
            ListFileError.TooLargeUnpacked => words[
                $"Filen har mer enn {Unpacked} MB innhold når den er pakket ut, kanskje mange tomme rader. Kopier tabellen, og lim den inn her.",
                $"Fila har meir enn {Unpacked} MB innhald når ho er pakka ut, kanskje mange tomme rader. Kopier tabellen, og lim han inn her.",
                $"The file is over {Unpacked} MB when uncompressed, possibly because of empty rows. Copy the table and paste it here instead."],
            ListFileError.TooManyTables => words[
                $"Filen har mer enn {ListFiles.MaxTables} ark eller tabeller. Kopier den tabellen dere vil ha, og lim den inn her.",
                $"Fila har meir enn {ListFiles.MaxTables} ark eller tabellar. Kopier den tabellen de vil ha, og lim han inn her.",
                $"The file has more than {ListFiles.MaxTables} sheets or tables. Copy the one you want and paste it here."],
            ListFileError.TooManyRows => words[
                $"Listen har mer enn {ListedTable.MaxRows} rader. Del den i flere.",
                $"Lista har meir enn {ListedTable.MaxRows} rader. Del ho i fleire.",
                $"The list has more than {ListedTable.MaxRows} rows. Split it into shorter lists."],
            ListFileError.TooManyColumns => words[
                $"Listen har tekst til høyre for kolonne nummer {VisibleTable.MaxColumns}. Ta den bort, eller lim inn bare tabellen her.",
                $"Lista har tekst til høgre for kolonne nummer {VisibleTable.MaxColumns}. Ta han bort, eller lim inn berre tabellen her.",
                $"The list has text beyond column {VisibleTable.MaxColumns}. Remove it, or paste just the table here."],
            ListFileError.TooMuchText => words[
                $"Listen har mer enn {VisibleTable.MaxCharacters / 1000} 000 tegn. Del den i flere.",
                $"Lista har meir enn {VisibleTable.MaxCharacters / 1000} 000 teikn. Del ho i fleire.",
                $"The list has more than {VisibleTable.MaxCharacters / 1000},000 characters. Split it into shorter lists."],
            ListFileError.OldOrLocked => words[
                "Filen har et passord eller et gammelt format. Lagre den som .xlsx eller .docx uten passord, og prøv igjen.",
                "Fila har eit passord eller eit gammalt format. Lagre ho som .xlsx eller .docx utan passord, og prøv igjen.",
                "The file is password-protected or in an old format. Save it as .xlsx or .docx without a password and try again."],
            ListFileError.GarbledLetters => words[
                "Æ, ø og å blir feil i denne filen. Lagre den som .xlsx eller «CSV UTF-8», eller lim inn tabellen.",
                "Æ, ø og å blir feil i denne fila. Lagre ho som .xlsx eller «CSV UTF-8», eller lim inn tabellen.",
                "Letters such as æ, ø and å would be garbled. Save the file as .xlsx or ‘CSV UTF-8’, or paste the table."],
            ListFileError.NoTable => words[
                "Vi fant ingen tabell i filen. Åpne den, kopier tabellen, og lim den inn her.",
                "Vi fann ingen tabell i fila. Opne ho, kopier tabellen, og lim han inn her.",
                "We could not find a table in the file. Copy the table and paste it here instead."],
            _ => words[
                "Vi kan ikke lese denne typen fil. Lagre den som .xlsx, .docx eller .csv, eller lim inn tabellen.",
                "Vi kan ikkje lese denne typen fil. Lagre ho som .xlsx, .docx eller .csv, eller lim inn tabellen.",
                "This file type is not supported. Save it as .xlsx, .docx or .csv, or paste the table."],
        };

        /// <summary>
        /// Says the first and the last day, e.g. "Fra tirsdag 5. januar 2027"; null if there is neither.
        /// </summary>
        public string? DescribeFirstAndLastDay(WeeklyTimes times, SiteWords siteWords)
        {
            string Day(DateOnly day) =>
                string.Create(CultureInfo.InvariantCulture, $"{siteWords.NameOfWeekday(day.DayOfWeek)} {NorwegianDates.FormatDateWithoutYear(day.ToDateTime(default), words)} {day.Year}");
            var first = times.From is { } from ? $"{words["fra", "frå", "from"]} {Day(from)}" : "";
            var last = times.Until is { } until ? $"{words["til og med", "til og med", "until"]} {Day(until)}" : "";
            return $"{first} {last}".Trim() is { Length: > 0 } period ? NorwegianDates.Capitalise(period) : null;
        }
    }
}
