using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>The help about weekly offerings.</summary>
internal static class OfferingHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithOfferings =>
        [
            new(words["Skrive det dere har hver uke", "Skrive det de har kvar veke", "Add a weekly offering"],
                words[
                    $"Velg **{words.EveryWeek}**. Skriv navnet, velg dagen, skriv tiden, og trykk på **{words.Publish}**.",
                    $"Vel **{words.EveryWeek}**. Skriv namnet, vel dagen, skriv tida, og trykk på **{words.Publish}**.",
                    $"Choose **{words.EveryWeek}**. Enter the name, day and time, then press **{words.Publish}**."],
                words[
                    $"**{words.MoreChoices}** har annenhver uke, flere dager og hvem det er for.",
                    $"**{words.MoreChoices}** har annakvar veke, fleire dagar og kven det er for.",
                    $"Under **{words.MoreChoices}**, you can make it fortnightly, add more days and say who it is for."],
                words[
                    $"På helligdager er det stengt, hvis du ikke krysser av for **{words.AlsoOnHolidays}**.",
                    $"På heilagdagar er det stengt, om du ikkje kryssar av for **{words.AlsoOnHolidays}**.",
                    $"It does not run on public holidays unless you tick **{words.AlsoOnHolidays}**."]),
            new(words["Avlyse én gang", "Avlyse éin gong", "Cancel a single date"],
                words[
                    $"**{words.CancelThisTime}** gjelder bare neste gang. **{words.Undo}** tar det tilbake.",
                    $"**{words.CancelThisTime}** gjeld berre neste gong. **{words.Undo}** tek det tilbake.",
                    $"**{words.CancelThisTime}** cancels the next date only. Press **{words.Undo}** if you change your mind."],
                words[
                    $"Åpne tilbudet og velg en dag under **{words.NextTimes}** for å avlyse "
                        + "den, eller endre tiden eller antallet plasser.",
                    $"Opne tilbodet og vel ein dag under **{words.NextTimes}** for å avlyse "
                        + "han, eller endre tida eller talet på plassar.",
                    "To cancel another date, or change its time or places, open the offering "
                        + $"and choose it under **{words.NextTimes}**."],
                words[
                    $"Der kan du også skrive en **{words.NoteOfDate}**, for eksempel hvor dere møtes. Vi sletter den to dager etter.",
                    $"Der kan du òg skrive ein **{words.NoteOfDate}**, til dømes kvar de møtest. Vi slettar han to dagar etter.",
                    $"There you can also add a **{words.NoteOfDate}**, such as where to meet. We erase it two days later."],
                words[
                    "Flytter dere tilbudet til en annen ukedag, er de avlyste ukene fortsatt avlyst.",
                    "Flyttar de tilbodet til ein annan vekedag, er dei avlyste vekene framleis avlyste.",
                    "If you move the offering to another weekday, the cancelled weeks stay cancelled."],
                words[
                    "En dato med påmelding blir flyttet og avlyst sammen med tilbudet, og de påmeldte skal få beskjed. Angrer du, kommer den tilbake.",
                    "Ein dato med påmelding blir flytta og avlyst saman med tilbodet, og dei påmelde skal få beskjed. Angrar du, kjem han tilbake.",
                    "A date with sign-up is moved or cancelled along with the offering, and its participants are notified. If you undo that, it returns."],
                words[
                    "Den følger også med til et nytt sted, hvis dere ikke har gitt den et eget. Tittelen endrer du på selve datoen.",
                    "Han følgjer òg med til ein ny stad, om de ikkje har gitt han ein eigen. Tittelen endrar du på sjølve datoen.",
                    "It also follows to a new location, unless you have given it one of its own. To change its title, edit the date itself."]),
            new(words["Holde lista riktig", "Halde lista rett", "Keep your offerings up to date"],
                words[
                    "Etter 90 dager spør vi om det fortsatt stemmer. Uten svar forsvinner tilbudet fra listene etter 180 dager.",
                    "Etter 90 dagar spør vi om det framleis stemmer. Utan svar forsvinn tilbodet frå listene etter 180 dagar.",
                    "We will ask you to check the details after 90 days. If no one checks them, the offering is hidden from listings after 180 days."],
                words[
                    $"Åpne **{words.PauseOrEnd}**. **{words.TakeABreak}** skjuler det en stund. "
                        + $"**{words.EndForGood}** avslutter det.",
                    $"Opne **{words.PauseOrEnd}**. **{words.TakeABreak}** gøymer det ei stund. "
                        + $"**{words.EndForGood}** avsluttar det.",
                    $"Open **{words.PauseOrEnd}**. **{words.TakeABreak}** hides it temporarily. "
                        + $"**{words.EndForGood}** removes it permanently."]),
            new(words[
                    "Telle og rydde etterpå",
                    "Telje og rydde etterpå",
                    "Record attendance or erase old text"],
                words[
                    $"Skriv antallet under **{words.HowManyCame}** Tallet for hver gang er ikke offentlig.",
                    $"Skriv talet under **{words.HowManyCame}** Talet for kvar gong er ikkje offentleg.",
                    $"Enter the number under **{words.HowManyCame}** The daily figures are not public."],
                words[
                    $"Du kan rette tekstene i et avsluttet tilbud, eller velge **{words.EraseTexts}**.",
                    $"Du kan rette tekstane i eit avslutta tilbod, eller velje **{words.EraseTexts}**.",
                    $"Once an offering has ended, you can still edit its text or choose **{words.EraseTexts}**."]),
        ];
    }
}
