using NetworkBackend.Web.Desk.Account;
using NetworkBackend.Web.Desk.Agendas;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.VisitCounts;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Tasks;

/// <summary>The help about the first page, and what is the same everywhere.</summary>
internal static class TaskHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithTasks =>
        [
            new(words["Se hva som haster", "Sjå kva som hastar", "See what needs doing"],
                words[
                    $"**{words.TodayLabel}** viser det som haster, dagens program, og så resten under **{words.Waiting}**.",
                    $"**{words.TodayLabel}** viser det som hastar, programmet for dagen, og så resten under **{words.Waiting}**.",
                    $"**{words.TodayLabel}** shows urgent tasks, today’s programme, and then everything else under **{words.Waiting}**."],
                words[
                    $"Skriv hvor mange som kom, i programmet. **{words.YearsFigures}** samler tallene til årsmeldingen.",
                    $"Skriv kor mange som kom, i programmet. **{words.YearsFigures}** samlar tala til årsmeldinga.",
                    $"Enter attendance in the programme. **{words.YearsFigures}** collects it for your annual report."],
                words[
                    $"Sender nettstedet e-post, kan du velge å få vite om nye saker under **{words.Me}**.",
                    $"Sender nettstaden e-post, kan du velje å få vite om nye saker under **{words.Me}**.",
                    $"If e-mail is set up on this site, you can enable notifications for new tasks under **{words.Me}**."]),
            new(words["Dele uka, eller henge den opp", "Dele veka, eller henge henne opp", "Share or print the week"],
                words[
                    $"Trykk **Uka** på **{words.TodayLabel}**. Der står bare det som er offentlig.",
                    $"Trykk **Veka** på **{words.TodayLabel}**. Der står berre det som er offentleg.",
                    $"Choose **This week** on **{words.TodayLabel}**. It shows only what is public."],
                words[
                    "**Del** gir deg teksten til Facebook eller en melding. **Skriv ut** gir et ark til veggen.",
                    "**Del** gir deg teksten til Facebook eller ei melding. **Skriv ut** gir eit ark til veggen.",
                    "**Share** gives you the text for Facebook or a message. **Print** gives you a sheet for the wall."]),
            new(words["Telle besøk i huset", "Telje besøk i huset", "Count visits to the centre"],
                words[
                    $"Skriv ett tall om dagen ved **{words.HowManyVisited}**",
                    $"Skriv eitt tal om dagen ved **{words.HowManyVisited}**",
                    $"Enter one figure a day beside **{words.HowManyVisited}**"],
                words[
                    $"Trykk på en måned i **{words.YearsFigures}** for å rette en dag, eller skrive summen fra papir.",
                    $"Trykk på ein månad i **{words.YearsFigures}** for å rette ein dag, eller skrive summen frå papir.",
                    $"Open a month in **{words.YearsFigures}** to correct a day, or to enter a total from paper."]),
            new(words["Finne igjen det du skrev", "Finne att det du skreiv", "Recover unsaved work"],
                words[
                    "Det du skriver, blir tatt vare på mens du skriver. Åpne siden igjen, så står det der, også på en annen telefon.",
                    "Det du skriv, blir teke vare på medan du skriv. Opne sida igjen, så står det der, òg på ein annan telefon.",
                    "Your work is kept as you type. Reopen the page to pick up where you left off, even on another device."],
                words[
                    "Kollegene ser det ikke i skjemaet. Men en leder og de som drifter nettstedet, kan hente det fram.",
                    "Kollegaene ser det ikkje i skjemaet. Men ein leiar og dei som driftar nettstaden, kan hente det fram.",
                    "Your colleagues will not see it in the form, but a leader or the site’s operators can retrieve it."],
                words[
                    "Det blir slettet når du lagrer, når du slutter ved senteret, og senest etter 30 dager.",
                    "Det blir sletta når du lagrar, når du sluttar ved senteret, og seinast etter 30 dagar.",
                    "It is erased when you save, when you leave the centre or after 30 days, whichever comes first."],
                words[
                    $"Angrer du på **{words.Discard}**? Se under **{words.Bin}**.",
                    $"Angrar du på **{words.Discard}**? Sjå under **{words.Bin}**.",
                    $"If you pressed **{words.Discard}** by mistake, look under **{words.Bin}**."],
                words[
                    $"**{words.EarlierVersions}** viser hvem som har endret hva. **{words.TakeVersionBack}** henter fram en gammel tekst.",
                    $"**{words.EarlierVersions}** viser kven som har endra kva. **{words.TakeVersionBack}** hentar fram ein gammal tekst.",
                    $"**{words.EarlierVersions}** shows who changed what. Choose **{words.TakeVersionBack}** to go back to one of them."]),
        ];
    }
}
