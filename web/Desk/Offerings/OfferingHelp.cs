using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.OpenDoors;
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
            new(words["Skrive det dere har hver uke", "Skrive det de har kvar veke", "Add what you have every week"],
                words[
                    $"Velg **{words.EveryWeek}**. Skriv navnet, velg dagen, skriv tiden, og trykk på **{words.Publish}**.",
                    $"Vel **{words.EveryWeek}**. Skriv namnet, vel dagen, skriv tida, og trykk på **{words.Publish}**.",
                    $"Choose **{words.EveryWeek}**. Enter the name, the day and the time, and press **{words.Publish}**."],
                words[
                    $"**{words.MoreChoices}** har annenhver uke, flere dager og hvem det er for.",
                    $"**{words.MoreChoices}** har annakvar veke, fleire dagar og kven det er for.",
                    $"**{words.MoreChoices}** has every other week, more days and who it is for."],
                words[
                    $"På helligdager er det stengt, hvis du ikke krysser av for **{words.AlsoOnHolidays}**.",
                    $"På heilagdagar er det stengt, om du ikkje kryssar av for **{words.AlsoOnHolidays}**.",
                    $"It is closed on public holidays, unless you tick **{words.AlsoOnHolidays}**."]),
            new(words["Avlyse én gang", "Avlyse éin gong", "Cancel one date"],
                words[
                    $"**{words.CancelThisTime}** gjelder bare neste gang. **{words.Undo}** tar det tilbake.",
                    $"**{words.CancelThisTime}** gjeld berre neste gong. **{words.Undo}** tek det tilbake.",
                    $"**{words.CancelThisTime}** is only for the next date. **{words.Undo}** takes that back."],
                words[
                    $"**{words.CancelOrMove}** er for andre dager, og for å endre tiden eller antallet plasser.",
                    $"**{words.CancelOrMove}** er for andre dagar, og for å endre tida eller talet på plassar.",
                    $"**{words.CancelOrMove}** is for other days, and for changing the time or the number of seats."]),
            new(words["Holde lista riktig", "Halde lista rett", "Keep the list right"],
                words[
                    "Etter 90 dager spør vi om det fortsatt stemmer. Uten svar forsvinner tilbudet fra listene etter 180 dager.",
                    "Etter 90 dagar spør vi om det framleis stemmer. Utan svar forsvinn tilbodet frå listene etter 180 dagar.",
                    "After 90 days we ask whether it is still right. Without an answer, the offering leaves the lists after 180 days."],
                words[
                    $"**{words.TakeABreak}** skjuler det en stund. **{words.EndForGood}** avslutter det.",
                    $"**{words.TakeABreak}** gøymer det ei stund. **{words.EndForGood}** avsluttar det.",
                    $"**{words.TakeABreak}** hides it for a while. **{words.EndForGood}** ends it for good."]),
            new(words[
                    "Telle og rydde etterpå",
                    "Telje og rydde etterpå",
                    "Count and tidy up afterwards"],
                words[
                    $"Skriv antallet under **{words.HowManyCame}** Bare senteret ser tallet for hver gang.",
                    $"Skriv talet under **{words.HowManyCame}** Berre senteret ser talet for kvar gong.",
                    $"Enter the number under **{words.HowManyCame}** Only the centre sees the number for each date."],
                words[
                    $"Du kan rette tekstene i et avsluttet tilbud, eller velge **{words.EraseTexts}**.",
                    $"Du kan rette tekstane i eit avslutta tilbod, eller velje **{words.EraseTexts}**.",
                    $"You can correct the texts of an offering that has ended, or choose **{words.EraseTexts}**."]),
        ];
    }
}
