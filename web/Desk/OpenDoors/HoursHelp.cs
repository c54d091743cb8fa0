using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.OpenDoors;

/// <summary>The help about opening hours.</summary>
internal static class HoursHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithHours =>
        [
            new(words["Vise når dere er åpne", "Vise når de er opne", "Show when you are open"],
                words[
                    "Skriv tidene, og om folk kan komme uten å ringe først. Forsiden viser hvem som er åpne akkurat nå.",
                    "Skriv tidene, og om folk kan kome utan å ringje først. Framsida viser kven som er opne akkurat no.",
                    "Enter the hours, and whether people can come without ringing first. The front page shows who is open right now."],
                words[
                    $"Skriv ferier og stengte dager under **{words.OtherDays}**.",
                    $"Skriv feriar og stengde dagar under **{words.OtherDays}**.",
                    $"Enter holidays and closed days under **{words.OtherDays}**."],
                words[
                    "Vi spør annenhver måned om alt stemmer. Uten svar ber nettstedet folk om å ringe først.",
                    "Vi spør annankvar månad om alt stemmer. Utan svar ber nettstaden folk om å ringje først.",
                    "Every other month we ask whether everything is right. Without an answer, the site asks people to ring first."]),
            new(words[
                    "Holde åpent om natta eller på fridager",
                    "Halde ope om natta eller på fridagar",
                    "Open at night or on days off"],
                words[
                    "Er stengetiden tidligere enn åpningstiden, gjelder den neste dag. 00:00–00:00 er hele døgnet.",
                    "Er stengjetida tidlegare enn opningstida, gjeld ho neste dag. 00:00–00:00 er heile døgnet.",
                    "A closing time before the opening time means the next day. 00:00–00:00 is around the clock."],
                words[
                    $"Skriv tider for en helg eller høytid under **{words.OtherDays}**, så har dere åpent da.",
                    $"Skriv tider for ei helg eller høgtid under **{words.OtherDays}**, så har de ope då.",
                    $"Enter times for a weekend or holiday under **{words.OtherDays}**, and you are open then."],
                words[
                    $"Gjelder tidene mer enn sju dager, er fridagene fortsatt stengt til du trykker på **{words.OnAllTheseDays}**.",
                    $"Gjeld tidene meir enn sju dagar, er fridagane framleis stengde til du trykkjer på **{words.OnAllTheseDays}**.",
                    $"If the times cover more than seven days, days off stay closed until you press **{words.OnAllTheseDays}**."]),
            new(words[
                    "Stenge noen dager",
                    "Stengje nokre dagar",
                    "Close for some days"],
                words[
                    $"Tilbud på senteret blir avlyst. For tilbud andre steder ber vi folk ringe først. Trykk på **{words.GoesOnAnyway}** hvis de går som vanlig.",
                    $"Tilbod på senteret blir avlyste. For tilbod andre stader ber vi folk ringje først. Trykk på **{words.GoesOnAnyway}** om dei går som vanleg.",
                    $"Offerings at the centre are cancelled. For those elsewhere, we ask people to ring first. Press **{words.GoesOnAnyway}** if they run as usual."],
                words[
                    "Er noen påmeldt en aktivitet i huset, ser du hvem før du lagrer. Vi ber dem ringe først. Aktiviteten må dere avlyse eller flytte selv.",
                    "Er nokon påmeld ein aktivitet i huset, ser du kven før du lagrar. Vi ber dei ringje først. Aktiviteten må de avlyse eller flytte sjølve.",
                    "If people have signed up for an activity there, you see who before you save. We ask them to ring first. Cancel or move it yourselves."]),
        ];
    }
}
