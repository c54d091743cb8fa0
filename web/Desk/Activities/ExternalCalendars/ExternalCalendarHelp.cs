using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Offerings.Previews;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.ExternalCalendars;

/// <summary>The help about following a calendar.</summary>
internal static class ExternalCalendarHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithCalendar =>
        [
            new(words[
                "Hente programmet fra Outlook, Google eller Apple",
                "Hente programmet frå Outlook, Google eller Apple",
                "Keep your programme in Outlook, Google or Apple Calendar"],
                words[
                    $"Lag en egen kalender for programmet. Lim inn adressen under **{words.WhatIsOn}**, **{words.FollowACalendar}**.",
                    $"Lag ein eigen kalender for programmet. Lim inn adressa under **{words.WhatIsOn}**, **{words.FollowACalendar}**.",
                    $"Make a separate calendar for your programme. Go to **{words.WhatIsOn}**, then **{words.FollowACalendar}**, and paste its address."],
                words[
                    $"Kryss av for det alle kan komme på, og trykk på **{words.UpdateProgramme}**.",
                    $"Kryss av for det alle kan kome på, og trykk på **{words.UpdateProgramme}**.",
                    $"Tick what is open to everyone, and press **{words.UpdateProgramme}**."],
                words[
                    "Nye tider og slettede datoer i en serie følger innen en time etter at kalenderen har publisert dem.",
                    "Nye tider og sletta datoar i ein serie følgjer innan ein time etter at kalenderen har publisert dei.",
                    "New times, and dates deleted from a series, follow within an hour of the calendar publishing them."],
                words[
                    "Skriv «Avlyst» i tittelen for å avlyse. Et annet sted én gang blir beskjeden ved den datoen, når dere har krysset av.",
                    "Skriv «Avlyst» i tittelen for å avlyse. Ein annan stad éin gong blir beskjeden ved den datoen, når de har kryssa av.",
                    "To cancel, write ‘Avlyst’ or ‘Cancelled’ in the title. Another location for one date becomes that date’s note once you tick it."],
                words[
                    "Nytt navn, nytt sted, en slettet avtale og alt med påmeldte gir dere en oppgave. Til dere svarer, står det «Ring før du kommer».",
                    "Nytt namn, ny stad, ein sletta avtale og alt med påmelde gir dykk ei oppgåve. Til de svarar, står det «Ring før du kjem».",
                    "A new name or location, a deleted entry, and anything with sign-ups give you a task. Until you answer, it says ‘Call before you come’."],
                words[
                    "Merker dere noe som privat i kalenderen, tar vi det av nettsiden og sletter navnet. Har det påmeldte, eller er det holdt, tar vi det bare av listene, og de påmeldte beholder plassen.",
                    "Merkjer de noko som privat i kalenderen, tek vi det av nettsida og slettar namnet. Har det påmelde, eller er det halde, tek vi det berre av listene, og dei påmelde har framleis plass.",
                    "If you mark an entry as private, we take it off the website and erase its name. If it has sign-ups or has been held, we only unlist it, and participants keep their seats."]),
        ];
    }
}
