using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Offerings.Previews;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>The help about lists of offerings.</summary>
internal static class ImportHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithLists =>
        [
            new(words[
                "Legge inn eller oppdatere programmet fra en liste",
                "Leggje inn eller oppdatere programmet frå ei liste",
                "Add or update your programme from a list"],
                words[
                    "Velg en fil fra Excel eller Word, eller lim inn tabellen. Den kan ha 500 rader.",
                    "Vel ei fil frå Excel eller Word, eller lim inn tabellen. Ho kan ha 500 rader.",
                    "Choose an Excel or Word file, or paste a table of up to 500 rows. Headings, days and times must be in Norwegian."],
                words[
                    $"Trykk på **{words.ReadTheList}**. Det som er skjult eller overstrøket, blir ikke tatt med. Rett det som ikke stemmer, før du lagrer.",
                    $"Trykk på **{words.ReadTheList}**. Det som er skjult eller overstroke, blir ikkje teke med. Rett det som ikkje stemmer, før du lagrar.",
                    $"Press **{words.ReadTheList}**. Anything hidden or struck through is skipped. Fix any mistakes before you save."],
                words[
                    $"Radene står under **{words.ChangedRows}**, **{words.NewRows}** eller **{words.UnchangedRows}**. Vi kjenner igjen grupper på navnet. En tom celle endrer ingenting.",
                    $"Radene står under **{words.ChangedRows}**, **{words.NewRows}** eller **{words.UnchangedRows}**. Vi kjenner att grupper på namnet. Ei tom celle endrar ingenting.",
                    $"Each row appears under **{words.ChangedRows}**, **{words.NewRows}** or **{words.UnchangedRows}**. Groups are matched by name. An empty cell changes nothing."],
                words[
                    $"Velg når nye tider begynner, og trykk på **{words.UpdateProgramme}**. En gruppe som mangler i lista, blir stående til dere velger **{words.EndMissingRow}**. Har dere valgt en dato, møtes den fram til da.",
                    $"Vel når nye tider byrjar, og trykk på **{words.UpdateProgramme}**. Ei gruppe som manglar i lista, blir ståande til de vel **{words.EndMissingRow}**. Har de valt ein dato, møtest ho fram til då.",
                    $"Choose when new times start, then press **{words.UpdateProgramme}**. A group that is missing from the list stays until you tick **{words.EndMissingRow}**. If you chose a date, it meets until then."],
                words[
                    "Valgte du feil dato for de nye tidene? Lim inn den samme lista igjen, og velg den riktige.",
                    "Valde du feil dato for dei nye tidene? Lim inn den same lista igjen, og vel den rette.",
                    "If you chose the wrong date for the new times, paste the same list again and choose the right one."]),
            new(words[
                    "Gjøre lista klar",
                    "Gjere lista klar",
                    "Prepare your list"],
                words[
                    "Bruk overskrifter som «Navn», «Dag», «Tid» og «Sted», eller én kolonne for hver ukedag.",
                    "Bruk overskrifter som «Namn», «Dag», «Tid» og «Stad», eller éin kolonne for kvar vekedag.",
                    "Use headings such as ‘Navn’, ‘Dag’, ‘Tid’ and ‘Sted’, or a column for each weekday."],
                words[
                    "Lagre .xls, .doc og OpenDocument som .xlsx eller .docx først. CSV mister overstreking og sammenslåtte celler.",
                    "Lagre .xls, .doc og OpenDocument som .xlsx eller .docx først. CSV mistar overstryking og samanslåtte celler.",
                    "Save .xls, .doc and OpenDocument files as .xlsx or .docx first. CSV does not preserve strikethrough or merged cells."],
                words[
                    "Fila kan være på 2 MB (20 MB utpakket) og ha 100 ark eller tabeller. Lista kan ha 60 kolonner og 500 000 tegn.",
                    "Fila kan vere på 2 MB (20 MB utpakka) og ha 100 ark eller tabellar. Lista kan ha 60 kolonnar og 500 000 teikn.",
                    "The file can be up to 2 MB (20 MB uncompressed), with up to 100 sheets or tables. The list can have up to 60 columns and 500,000 characters."],
                words[
                    "Vi leser arket som var åpent da du lagret, eller det som ligner mest på en liste. Tabeller i Word med like overskrifter blir én liste.",
                    "Vi les arket som var ope då du lagra, eller det som liknar mest på ei liste. Tabellar i Word med like overskrifter blir éi liste.",
                    "We use the sheet that was open when you saved, or the one that looks most like a list. Word tables with the same headings are combined."]),
            new(words[
                    "Forstå hvordan vi leser lista",
                    "Forstå korleis vi les lista",
                    "How your list is interpreted"],
                words[
                    "Vi spør når noe er uklart, som «15-9», «#REF!» eller et sted over 60 km unna. Du kan publisere de andre radene uten å svare.",
                    "Vi spør når noko er uklart, som «15-9», «#REF!» eller ein stad over 60 km unna. Du kan publisere dei andre radene utan å svare.",
                    "We flag anything unclear, such as ‘15-9’, ‘#REF!’ or a location over 60 km away. You can still publish the other rows."],
                words[
                    "En sammenslått celle gjelder alle rader og dager den dekker. Tekst utenfor tabellen blir ikke publisert.",
                    "Ei samanslått celle gjeld alle rader og dagar ho dekkjer. Tekst utanfor tabellen blir ikkje publisert.",
                    "A merged cell applies to every row and day that it covers. Text outside the table is not published."],
                words[
                    "Står det «Musikk, starter 4. februar» eller «Sorggruppe (påmelding)», leser vi det etter navnet som første dag eller påmelding.",
                    "Står det «Musikk, startar 4. februar» eller «Sorggruppe (påmelding)», les vi det etter namnet som første dag eller påmelding.",
                    "In ‘Musikk, starter 4. februar’ or ‘Sorggruppe (påmelding)’, the words after the name are read as the first day or as sign-up."],
                words[
                    "Mangler årstallet, regner vi med start fra 3 måneder tilbake til 6 måneder fram, og slutt innen 9 måneder.",
                    "Manglar årstalet, reknar vi med start frå 3 månader tilbake til 6 månader fram, og slutt innan 9 månader.",
                    "If a date has no year, we assume that a start date is between 3 months ago and 6 months from now, and that an end date is within 9 months."],
                words[
                    "Partallsuker og oddetallsuker bytter plass etter uke 53, så tilbudet slutter der. Er det under 8 uker til, spør vi.",
                    "Partalsveker og oddetalsveker byter plass etter veke 53, så tilbodet sluttar der. Er det under 8 veker til, spør vi.",
                    "Odd and even weeks swap after week 53, so the offering ends at that point. If that is less than 8 weeks away, we will ask you first."],
                words[
                    "«22-02» varer til neste dag. I en timeplan uten sluttider varer en rad til neste begynner, hvis det er innen 3 timer.",
                    "«22-02» varer til neste dag. I ein timeplan utan sluttider varer ei rad til neste byrjar, om det er innan 3 timar.",
                    "‘22-02’ is treated as overnight. If a timetable has no end times, each row ends when the next one starts, provided that is no more than 3 hours later."],
                words[
                    "Uten sted får en ny gruppe senterets adresse. Vi spør én gang om et ukjent sted er i huset. Skriv fylke eller postnummer når flere steder heter det samme.",
                    "Utan stad får ei ny gruppe adressa til senteret. Vi spør éin gong om ein ukjend stad er i huset. Skriv fylke eller postnummer når fleire stader heiter det same.",
                    "A new group with no location gets the centre’s address. We ask once whether an unknown location is in your building. Add the county or postcode if towns share a name."],
                words[
                    "Rader med «avlyst», «utgår» eller «stengt» står uten kryss. Det gjør også endringer i noe som har påmeldte.",
                    "Rader med «avlyst», «utgår» eller «stengt» står utan kryss. Det gjer òg endringar i noko som har påmelde.",
                    "Rows that contain ‘avlyst’, ‘utgår’ or ‘stengt’ start unticked. So do changes to anything with sign-ups."],
                words[
                    "En rad med dato blir en aktivitet uten påmelding. For et kurs endrer den bare tiden den dagen.",
                    "Ei rad med dato blir ein aktivitet utan påmelding. For eit kurs endrar ho berre tida den dagen.",
                    "A row with a date becomes an activity with no sign-up. For a course, it only changes the time on that day."]),
        ];
    }
}
