using NetworkBackend.Web.Desk.Agendas;
using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.OpeningHours;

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
                    $"Er dere syke, trykk på **{words.CloseToday}** under **{words.TodayLabel}**. **{words.OpenAfterAll}** angrer.",
                    $"Er de sjuke, trykk på **{words.CloseToday}** under **{words.TodayLabel}**. **{words.OpenAfterAll}** angrar.",
                    $"If you are off sick, press **{words.CloseToday}** under **{words.TodayLabel}**. **{words.OpenAfterAll}** undoes it."],
                words[
                    $"Før dere stenger, velger du **{words.CancelRow}** eller **{words.RowGoesAhead}** for hver gruppe og aktivitet. De påmeldte får én beskjed.",
                    $"Før de stengjer, vel du **{words.CancelRow}** eller **{words.RowGoesAhead}** for kvar gruppe og aktivitet. Dei påmelde får éi beskjed.",
                    $"Before any closure, choose **{words.CancelRow}** or **{words.RowGoesAhead}** for each group and activity. Participants get a single message."]),
        ];
    }
}
