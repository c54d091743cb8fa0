using System.Globalization;
using NetworkBackend.Lists.Files;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>The texts about lists of offerings.</summary>
internal static class ImportWords
{
    /// <summary>In megabytes.</summary>
    private const int Unpacked = OfficePackage.LargestUnpacked / 1_000_000;

    extension(DeskWords words)
    {
        public string FromAList => words["Tilbud fra en liste", "Tilbod frå ei liste"];
        public string FromAListLead => words[
            "Har dere ukeplanen i Excel eller Word? Velg filen, eller lim inn tabellen. Dere ser alt før noe blir lagret.",
            "Har de vekeplanen i Excel eller Word? Vel fila, eller lim inn tabellen. De ser alt før noko blir lagra."];
        public string ListFile => words["Fil fra Excel eller Word, eller CSV", "Fil frå Excel eller Word, eller CSV"];
        public string PastedList => words["Eller lim inn tabellen her", "Eller lim inn tabellen her"];
        public string ListExample => words[
            "Navn\tDag\tTid\tSted\nÅpen kafé\tmandag og torsdag\t10–14\tStorgata 5",
            "Namn\tDag\tTid\tStad\nOpen kafé\tmåndag og torsdag\t10–14\tStorgata 5"];
        public string AboutHeadings => words[
            "Øverst i tabellen står overskriftene: Navn, Dag, Tid, Sted. Dere kan også ha For hvem, Pris, Kontakt, Påmelding, By, Adresse og Beskrivelse.",
            "Øvst i tabellen står overskriftene: Namn, Dag, Tid, Stad. De kan òg ha For kven, Pris, Kontakt, Påmelding, By, Adresse og Beskriving."];
        public string OrAPlan => words["En ukeplan med en kolonne for hver dag går også bra.", "Ein vekeplan med ei kolonne for kvar dag går òg bra."];
        public string ReadTheList => words["Les listen", "Les lista"];
        public string ReadAgainWithChanges => words["Les på nytt", "Les på nytt"];
        public string AnotherList => words["Velg en annen liste", "Vel ei anna liste"];
        public string ListAsText => words["Hele listen som tekst", "Heile lista som tekst"];
        public string SaveAllAsDrafts => words["Lagre som utkast", "Lagre som utkast"];
        public string NothingSavedYet => words["Ingenting er lagret ennå.", "Ingenting er lagra enno."];
        public string HowPeopleCome => words["Hvordan kommer folk, når listen ikke sier det?", "Korleis kjem folk, når lista ikkje seier det?"];
        public string RowName => words["Navn", "Namn"];
        public string RowWhen => words["Dag og tid", "Dag og tid"];
        public string RowKind => words["Hva er det?", "Kva er det?"];
        public string CorrectRow => words["Rett", "Rett"];
        public string LeaveOut => words["Ikke ta med", "Ikkje ta med"];
        public string InTheList => words["I listen står det", "I lista står det"];
        public string SeeOfferings => words["Se alle tilbudene", "Sjå alle tilboda"];
        public string RowIsStored => words[
            "Finnes fra før med samme dag og tid. Det blir ikke lagt inn på nytt.",
            "Finst frå før med same dag og tid. Det blir ikkje lagt inn på nytt."];
        public string RowIsPublished => words["Publisert", "Publisert"];
        public string RowIsDraft => words["Lagret som utkast", "Lagra som utkast"];
        public string RowIsLeftOut => words["Blir ikke tatt med", "Blir ikkje teken med"];
        public string TimesOnRequest => words["Folk avtaler når det passer", "Folk avtalar når det passar"];
        public string RowPrice => words["Pris", "Pris"];
        public string RowAddress => words["Adresse", "Adresse"];
        public string RowPeriod => words["Periode", "Periode"];
        public string RowAccess => words["Oppmøte", "Oppmøte"];
        public string RowForWhom => words["For hvem", "For kven"];
        public string RowAbout => words["Omtale", "Omtale"];
        public string RowType => words["Type", "Type"];
        public string NotOnHolidays => words[
            "Tilbudene står ikke på nettsiden på helligdager. Det kan dere endre for hvert tilbud etterpå.",
            "Tilboda står ikkje på nettsida på heilagdagar. Det kan de endre for kvart tilbod etterpå."];
        public string LookOnceMore => words[
            "Vi har lest endringene, men ikke lagret noe ennå. Se over radene, og trykk på knappen en gang til.",
            "Vi har lese endringane, men ikkje lagra noko enno. Sjå over radene, og trykk på knappen ein gong til."];
        public string MarksInText => words[
            $"{CellMarks.Struck("Slik")} er overstrøket tekst. {CellMarks.Merged} er en celle som er slått sammen med den til venstre.",
            $"{CellMarks.Struck("Slik")} er overstroken tekst. {CellMarks.Merged} er ei celle som er slått saman med den til venstre."];
        public string NothingToSave => words[
            "Ingen rader er klare til å lagres. Svar på spørsmålene ved radene først.",
            "Ingen rader er klare til å lagrast. Svar på spørsmåla ved radene først."];
        public string NoListYet => words["Velg en fil, eller lim inn en tabell.", "Vel ei fil, eller lim inn ein tabell."];
        public string NoHeadings => words[
            "Vi fant ikke overskriftene. En rad øverst må si hva som står under, for eksempel Navn, Dag, Tid og Sted.",
            "Vi fann ikkje overskriftene. Ei rad øvst må seie kva som står under, til dømes Namn, Dag, Tid og Stad."];
        public string NoRowsBelow => words["Det står ingenting under overskriftene.", "Det står ingenting under overskriftene."];

        public string Row(string name) => words[$"Rad {name}", $"Rad {name}"];

        /// <summary>Says what was read, e.g. "12 rader er lest. 2 trenger svar."</summary>
        public string RowsRead(int all, int asked) =>
            $"{(all == 1 ? words["Én rad er lest.", "Éi rad er lesen."] : words[$"{all} rader er lest.", $"{all} rader er lesne."])}{asked switch
            {
                0 => "",
                1 => words[" Én trenger svar.", " Éi treng svar."],
                _ => words[$" {asked} trenger svar.", $" {asked} treng svar."],
            }}";

        public string PublishSome(int number) => words[$"Publiser {number} tilbud", $"Publiser {number} tilbod"];

        public string ListSaved(int number, bool isPublished) => isPublished
            ? words[
                $"{number} tilbud er publisert.",
                $"{number} tilbod er publiserte."] : words[$"{number} tilbud er lagret som utkast.", $"{number} tilbod er lagra som utkast."];

        public string Of(ListFileError error) => error switch
        {
            ListFileError.TooLarge => words["Filen er for stor. Den kan være på 2 MB.", "Fila er for stor. Ho kan vere på 2 MB."],
            ListFileError.TooLargeUnpacked => words[
                $"Filen har mer enn {Unpacked} MB innhold når den er pakket ut, kanskje mange tomme rader. Kopier tabellen, og lim den inn her.",
                $"Fila har meir enn {Unpacked} MB innhald når ho er pakka ut, kanskje mange tomme rader. Kopier tabellen, og lim han inn her."],
            ListFileError.TooManyTables => words[
                $"Filen har mer enn {ListFiles.MostTables} ark eller tabeller. Kopier den tabellen dere vil ha, og lim den inn her.",
                $"Fila har meir enn {ListFiles.MostTables} ark eller tabellar. Kopier den tabellen de vil ha, og lim han inn her."],
            ListFileError.TooManyRows => words[
                $"Listen har mer enn {ListedTable.MostRows} rader. Del den i flere.", $"Lista har meir enn {ListedTable.MostRows} rader. Del ho i fleire."],
            ListFileError.TooManyColumns => words[
                $"Listen har tekst til høyre for kolonne nummer {SeenTable.MostColumns}. Ta den bort, eller lim inn bare tabellen her.",
                $"Lista har tekst til høgre for kolonne nummer {SeenTable.MostColumns}. Ta han bort, eller lim inn berre tabellen her."],
            ListFileError.TooMuchText => words[
                $"Listen har mer enn {SeenTable.MostCharacters / 1000} 000 tegn. Del den i flere.",
                $"Lista har meir enn {SeenTable.MostCharacters / 1000} 000 teikn. Del ho i fleire."],
            ListFileError.OldOrLocked => words[
                "Filen har et passord eller et gammelt format. Lagre den som .xlsx eller .docx uten passord, og prøv igjen.",
                "Fila har eit passord eller eit gammalt format. Lagre ho som .xlsx eller .docx utan passord, og prøv igjen."],
            ListFileError.NoTable => words[
                "Vi fant ingen tabell i filen. Åpne den, kopier tabellen, og lim den inn her.",
                "Vi fann ingen tabell i fila. Opne ho, kopier tabellen, og lim han inn her."],
            _ => words[
                "Vi kan ikke lese denne typen fil. Lagre den som .xlsx, .docx eller .csv, eller lim inn tabellen.",
                "Vi kan ikkje lese denne typen fil. Lagre ho som .xlsx, .docx eller .csv, eller lim inn tabellen."],
        };

        /// <summary>Says the first and the last day, e.g. "Fra tirsdag 5. januar 2027"; null if there is neither.</summary>
        public string? PeriodRead(WeeklyTimes times, SiteWords site)
        {
            string Day(DateOnly day) =>
                string.Create(CultureInfo.InvariantCulture, $"{site.Of(day.DayOfWeek)} {NorwegianDates.DayAlone(day.ToDateTime(default))} {day.Year}");
            var first = times.From is { } from ? $"{words["fra", "frå"]} {Day(from)}" : "";
            var last = times.Until is { } until ? $"til og med {Day(until)}" : "";
            return $"{first} {last}".Trim() is { Length: > 0 } period ? NorwegianDates.Capital(period) : null;
        }

        public string KindRead(OfferingKind kind) => kind switch
        {
            OfferingKind.SelfHelpGroup => words["Selvhjelpsgruppe", "Sjølvhjelpsgruppe"],
            OfferingKind.OpenGroup => words["Gruppe som tar imot nye", "Gruppe som tek imot nye"],
            OfferingKind.PeerSupport => words["Samtale med en likeperson", "Samtale med ein likeperson"],
            OfferingKind.RecoveryContact => words["Noen som blir med deg", "Nokon som blir med deg"],
            OfferingKind.Course => words["Kurs", "Kurs"],
            _ => words["Åpent for alle som vil innom", "Ope for alle som vil innom"],
        };

        public string AccessRead(OfferingAccess access) => access switch
        {
            OfferingAccess.WalkIn => words["Bare kom", "Berre kom"],
            OfferingAccess.SignUp => words["Meld deg på", "Meld deg på"],
            OfferingAccess.Referral => words["Med henvisning", "Med tilvising"],
            _ => words["Ring eller skriv først", "Ring eller skriv først"],
        };

        /// <summary>Says all times, e.g. "Annenhver tirsdag 18–20".</summary>
        public string TimesRead(WeeklyTimes times, SiteWords site) => times.Times.IsEmpty ? words.TimesOnRequest
            : NorwegianDates.Capital(string.Join(", ", times.Times.Select(it =>
            {
                var named = SiteContext.InARow([.. it.Days.Select(site.Of)]);
                var often = it.OfMonth switch
                {
                    null => $"{(it.Every == 1 ? words["hver", "kvar"] : words["annenhver", "annakvar"])} {named}",
                    { } week => $"{week switch
                    {
                        WeekOfMonth.First => "første",
                        WeekOfMonth.Second => "andre",
                        WeekOfMonth.Third => "tredje",
                        WeekOfMonth.Fourth => "fjerde",
                        _ => "siste",
                    }} {named} {words["i måneden", "i månaden"]}",
                };
                return it switch
                {
                    _ when it.Ends > it.Starts => $"{often} {Clock(it.Starts)}–{Clock(it.Ends)}",
                    _ when it.Ends != TimeOnly.MinValue => $"{often} {Clock(it.Starts)}–{Clock(it.Ends)} neste dag",
                    _ when it.Starts == it.Ends => $"{often} {words["hele døgnet", "heile døgnet"]}",
                    _ => $"{often} {Clock(it.Starts)}–24",
                };
            })));
    }

    private static string Clock(TimeOnly time) => NorwegianDates.Clock(DateTime.MinValue + time.ToTimeSpan());
}
