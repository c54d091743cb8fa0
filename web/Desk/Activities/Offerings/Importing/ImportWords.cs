using NetworkBackend.Lists.Files;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Web.Desk.Words;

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
            "Har dere ukeplanen i Excel eller Word? Velg filen, eller lim inn tabellen. Dere ser hva som er nytt og endret, før noe blir lagret.",
            "Har de vekeplanen i Excel eller Word? Vel fila, eller lim inn tabellen. De ser kva som er nytt og endra, før noko blir lagra.",
            "Is your weekly timetable in Excel or Word? Upload the file or paste the table. You will see what is new or changed before anything is saved."];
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
        public string HowPeopleCome => words[
            "Hvordan kommer folk, når listen ikke sier det?",
            "Korleis kjem folk, når lista ikkje seier det?",
            "How do people join, if the list does not say?"];
        public string RowWhen => words["Dag og tid", "Dag og tid", "Day and time (in Norwegian)"];
        public string RowKind => words["Hva er det?", "Kva er det?", "Type"];
        public string CorrectRow => words["Rett", "Rett", "Edit"];
        public string CorrectList => words["Rett listen", "Rett lista", "Edit the list"];
        public string NotInList => words["Står ikke i listen", "Står ikkje i lista", "Not in your list"];
        public string PublishProgramme => words["Publiser programmet", "Publiser programmet", "Publish the programme"];
        public string SaveNewAsDrafts => words[
            "Lagre, med de nye som utkast", "Lagre, med dei nye som utkast", "Save, with new items as drafts"];
        public string NewAreOpenToAll => words[
            "Åpent for alle og uten påmelding, når raden ikke sier noe annet. Faste tilbud tar fri på helligdager.",
            "Ope for alle og utan påmelding, når rada ikkje seier noko anna. Faste tilbod tek fri på heilagdagar.",
            "Open to all with no sign-up, unless the row says otherwise. Weekly groups skip public holidays."];
        public string InTheHouse => words["I huset", "I huset", "In your building"];
        public string NewTimesFrom => words[
            "Fra hvilken dato gjelder de nye tidene?", "Frå kva dato gjeld dei nye tidene?", "When do the new times start?"];
        public string EarlierDatesKeepTimes => words[
            "Fram til da møtes de faste gruppene som før, også de du avslutter. Pris og sted endres med en gang.",
            "Fram til då møtest dei faste gruppene som før, også dei du avsluttar. Pris og stad blir endra med ein gong.",
            "Weekly groups keep their current times until then, including those you end. Prices and locations change straight away."];
        public string EndsAtOnce => words[
            "Dette har ingen faste tider, så «Avslutt» gjelder med en gang.",
            "Dette har ingen faste tider, så «Avslutt» gjeld med ein gong.",
            "This has no fixed times, so ‘End’ takes effect straight away."];
        public string ChooseDayOfNewTimes => words[
            "Velg datoen de nye tidene gjelder fra, høyst ett år fram. Vi har ikke lagret noe ennå.",
            "Vel datoen dei nye tidene gjeld frå, høgst eitt år fram. Vi har ikkje lagra noko enno.",
            "Choose when the new times start, no more than a year ahead. Nothing has been saved yet."];
        public string ListMakesPublic => words[
            "Det som står i radene du har krysset av. Det du avslutter, tas av programmet.",
            "Det som står i radene du har kryssa av. Det du avsluttar, blir teke av programmet.",
            "Everything shown in the rows that you have ticked. Anything you end is taken off the programme."];
        public string RowIsAbout => words["Raden gjelder", "Rada gjeld", "This row is"];
        public string RowIsSomethingNew => words["Noe nytt med samme navn", "Noko nytt med same namn", "Something new with the same name"];
        public string ChangedSinceLastList => words[
            "Listen sa det samme sist, og dere har valgt noe annet.",
            "Lista sa det same sist, og de har valt noko anna.",
            "Your previous list said the same, and you chose something else."];
        public string AddressStaysWithheld => words[
            "Adressen holdes fortsatt skjult, men navnet på stedet blir offentlig.",
            "Adressa blir framleis halden skjult, men namnet på staden blir offentleg.",
            "The address stays private, but the name of the venue will be public."];
        public string PeopleHaveSignedUp => words[
            "Noen er påmeldt. De får ikke beskjed om dette.",
            "Nokon er påmelde. Dei får ikkje beskjed om dette.",
            "People have signed up. They will not be notified of this."];
        public string NamesakeHasQuestion => words[
            "Se først på den andre raden med samme navn.",
            "Sjå først på den andre rada med same namn.",
            "Check the other row with this name first."];
        public string NamesakeWasEnded => words[
            "Dere har avsluttet et tilbud med dette navnet.",
            "De har avslutta eit tilbod med dette namnet.",
            "You have ended an offering with this name."];
        public string BecomesSecondGroup => words[
            "Dere har en gruppe med dette navnet. Dette blir en til, som alle kan se, med stedet som står her.",
            "De har ei gruppe med dette namnet. Dette blir ei til, som alle kan sjå, med staden som står her.",
            "You already have a group with this name. This adds a second one, visible to everyone, at the location shown here."];
        public string RowsDisagree => words[
            "Radene har ulik pris eller ulikt sted. Endringen gjelder alle dagene.",
            "Radene har ulik pris eller ulik stad. Endringa gjeld alle dagane.",
            "The rows have different prices or locations. This change applies to every day."];
        public string HowToCorrectDay => words[
            "Var datoen feil sist? Velg den riktige, og trykk på «Les på nytt». Velg «Avslutt» igjen for grupper du avsluttet da.",
            "Var datoen feil sist? Vel den rette, og trykk på «Les på nytt». Vel «Avslutt» igjen for grupper du avslutta då.",
            "Was the date wrong last time? Choose the right one and press ‘Update preview’. Tick ‘End’ again for any groups you ended then."];
        public string SomeGroupsRunOut => words[
            "Noen grupper har en siste dag. Velg en dato etter den og trykk på «Les på nytt» hvis de skal fortsette.",
            "Nokre grupper har ein siste dag. Vel ein dato etter han og trykk på «Les på nytt» om dei skal halde fram.",
            "Some groups have an end date. To continue them, choose a later date and press ‘Update preview’."];
        public string StaysDraft => words["Dette er fortsatt et utkast.", "Dette er framleis eit utkast.", "This is still a draft."];
        public string StaysPaused => words["Dette har fortsatt pause.", "Dette har framleis pause.", "This is still paused."];
        public string StaysCalledOff => words[
            "Dette er fortsatt avlyst eller utsatt.", "Dette er framleis avlyst eller utsett.", "This is still cancelled or postponed."];
        public string OnlyTimeIsCompared => words[
            "Listen har et annet sted eller en annen pris. Én rad endrer ikke det for alle datoene.",
            "Lista har ein annan stad eller ein annan pris. Éi rad endrar ikkje det for alle datoane.",
            "The list has a different location or price. One row does not change these for every date."];
        public string SavedExceptQuestions => words[
            "Det du krysset av, er lagret. Noen rader trenger fortsatt svar.",
            "Det du kryssa av, er lagra. Nokre rader treng framleis svar.",
            "The rows that you ticked have been saved. Some rows still need your attention."];
        public string MarksInText => words[
            $"{CellMarks.MarkAsStruck("Slik")} er overstrøket tekst. {CellMarks.Merged} er en celle som er slått sammen med den til venstre.",
            $"{CellMarks.MarkAsStruck("Slik")} er overstroken tekst. {CellMarks.Merged} er ei celle som er slått saman med den til venstre.",
            $"{CellMarks.MarkAsStruck("This")} marks struck-through text. {CellMarks.Merged} marks a cell merged with the one to its left."];
        public string NothingToSave => words[
            "Ingen rader er krysset av. Svar på spørsmålene ved radene først.",
            "Ingen rader er kryssa av. Svar på spørsmåla ved radene først.",
            "No rows are ticked. Fix the issue shown on each row first."];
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

        public string SavedExcept(string[] problems) =>
            words["Vi har lagret alt unntatt dette. ", "Vi har lagra alt utanom dette. ", "Everything was saved except the following. "] + string.Join(' ', problems);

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
    }
}
