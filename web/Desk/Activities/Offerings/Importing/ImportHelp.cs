using NetworkBackend.Web.Desk.Help;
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
                "Legge inn mange tilbud på én gang",
                "Leggje inn mange tilbod på éin gong",
                "Add several offerings at once"],
                words[
                    "Velg en fil fra Excel eller Word, eller lim inn tabellen. Den kan ha 500 rader.",
                    "Vel ei fil frå Excel eller Word, eller lim inn tabellen. Ho kan ha 500 rader.",
                    "Choose an Excel or Word file, or paste a table of up to 500 rows. Headings, days and times must be in Norwegian."],
                words[
                    $"Trykk på **{words.ReadTheList}**. Det som er skjult eller overstrøket, blir ikke tatt med. Rett det som ikke stemmer, før du lagrer.",
                    $"Trykk på **{words.ReadTheList}**. Det som er skjult eller overstroke, blir ikkje teke med. Rett det som ikkje stemmer, før du lagrar.",
                    $"Press **{words.ReadTheList}**. Anything hidden or struck through is skipped. Fix any mistakes before you save."],
                words[
                    $"**{words.SaveAllAsDrafts}** lar dere se over alt før noen andre ser det.",
                    $"**{words.SaveAllAsDrafts}** lèt dykk sjå over alt før nokon andre ser det.",
                    $"**{words.SaveAllAsDrafts}** lets you check everything before anyone else sees it."]),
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
                    "Står det bare et rom, eller ikke noe sted, bruker vi senterets adresse. Skriv fylke eller postnummer når flere steder heter det samme.",
                    "Står det berre eit rom, eller ingen stad, bruker vi adressa til senteret. Skriv fylke eller postnummer når fleire stader heiter det same.",
                    "If a row only has a room, or no location at all, we use the centre’s address. Add the county or postcode if more than one town has the same name."],
                words[
                    $"Rader med «avlyst», «utgår» eller «stengt» får kryss for **{words.LeaveOut}**.",
                    $"Rader med «avlyst», «utgår» eller «stengt» får kryss for **{words.LeaveOut}**.",
                    $"**{words.LeaveOut}** is ticked automatically for rows that contain ‘avlyst’, ‘utgår’ or ‘stengt’."],
                words[
                    "Stoppet det underveis? Legg inn lista på nytt. Vi hopper over tilbud dere alt har med samme navn, sted og tid.",
                    "Stoppa det undervegs? Legg inn lista på nytt. Vi hoppar over tilbod de alt har med same namn, stad og tid.",
                    "If the import is interrupted, run it again. We skip any offering that has the same name, town and times as one you already have."]),
        ];
    }
}
