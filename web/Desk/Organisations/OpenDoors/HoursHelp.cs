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
            new(words["Vise når dere er åpne", "Vise når de er opne", "Set your opening hours"],
                words[
                    "Skriv tidene, og om folk kan komme uten å ringe først. Forsiden viser hvem som er åpne akkurat nå.",
                    "Skriv tidene, og om folk kan kome utan å ringje først. Framsida viser kven som er opne akkurat no.",
                    "Enter your hours and say whether people can drop in. The front page shows which centres are open right now."],
                words[
                    $"Skriv ferier og stengte dager under **{words.OtherDays}**.",
                    $"Skriv feriar og stengde dagar under **{words.OtherDays}**.",
                    $"Add holidays and closures under **{words.OtherDays}**."],
                words[
                    "Vi spør annenhver måned om alt stemmer. Uten svar ber nettstedet folk om å ringe først.",
                    "Vi spør annankvar månad om alt stemmer. Utan svar ber nettstaden folk om å ringje først.",
                    "Every two months, we ask you to check your hours. If no one checks them, the site asks people to call first."]),
            new(words[
                    "Holde åpent om natta eller på fridager",
                    "Halde ope om natta eller på fridagar",
                    "Open overnight or on days when you are usually closed"],
                words[
                    "Er stengetiden tidligere enn åpningstiden, gjelder den neste dag. 00:00–00:00 er hele døgnet.",
                    "Er stengjetida tidlegare enn opningstida, gjeld ho neste dag. 00:00–00:00 er heile døgnet.",
                    "If the closing time is earlier than the opening time, it is taken to be on the next day. For 24 hours, enter 00:00–00:00."],
                words[
                    $"Skriv tider for en helg eller høytid under **{words.OtherDays}**, så har dere åpent da.",
                    $"Skriv tider for ei helg eller høgtid under **{words.OtherDays}**, så har de ope då.",
                    $"To open on a weekend or holiday, add the times under **{words.OtherDays}**."],
                words[
                    $"Gjelder tidene mer enn sju dager, er fridagene fortsatt stengt til du trykker på **{words.OnAllTheseDays}**.",
                    $"Gjeld tidene meir enn sju dagar, er fridagane framleis stengde til du trykkjer på **{words.OnAllTheseDays}**.",
                    $"If the period is longer than seven days, your usual closed days still apply unless you press **{words.OnAllTheseDays}**."]),
            new(words[
                    "Stenge noen dager",
                    "Stengje nokre dagar",
                    "Close for a few days"],
                words[
                    $"Tilbud på senteret blir avlyst. For tilbud andre steder ber vi folk ringe først. Trykk på **{words.GoesOnAnyway}** hvis de går som vanlig.",
                    $"Tilbod på senteret blir avlyste. For tilbod andre stader ber vi folk ringje først. Trykk på **{words.GoesOnAnyway}** om dei går som vanleg.",
                    $"Offerings at the centre are cancelled, and those held elsewhere are marked ‘Call first’. Press **{words.GoesOnAnyway}** for any that will run as usual."],
                words[
                    "Er noen påmeldt en aktivitet i huset, ser du hvem før du lagrer. Vi ber dem ringe først. Aktiviteten må dere avlyse eller flytte selv.",
                    "Er nokon påmeld ein aktivitet i huset, ser du kven før du lagrar. Vi ber dei ringje først. Aktiviteten må de avlyse eller flytte sjølve.",
                    "If anyone has signed up for an activity at the centre, you will see their names before you save. We will ask them to call first, but you need to cancel or move the activity yourself."]),
        ];
    }
}
