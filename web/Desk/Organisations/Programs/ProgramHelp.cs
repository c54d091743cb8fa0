using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Programs;

/// <summary>The help about programs.</summary>
internal static class ProgramHelp
{
    extension(DeskWords words)
    {
        public string KeysReadInternalNews => words[
            "Programmet kan også lese saker som bare er for medlemmer av nettverkene deres.",
            "Programmet kan òg lese saker som berre er for medlemmer av nettverka dykkar.",
            "The app can also read members-only updates in your networks."];

        public string WebhooksOutliveKeys => words[
            "Får programmet beskjed om endringer, fortsetter det til utvikleren eller den som drifter, slår det av.",
            "Får programmet melding om endringar, held det fram til utviklaren eller den som driftar, slår det av.",
            "If the app receives webhooks, these will continue until its developer or the operator disables them."];

        public ImmutableArray<HelpTopic> HelpWithPrograms =>
        [
            new(words.ConnectProgram,
                words[
                    $"Skriv navnet, velg hva det skal gjøre, og trykk på **{words.MakeKey}**. Lag én nøkkel for hvert program.",
                    $"Skriv namnet, vel kva det skal gjere, og trykk på **{words.MakeKey}**. Lag éin nøkkel for kvart program.",
                    $"Enter its name, choose what it can do and press **{words.MakeKey}**. Create a separate key for each app."],
                $"{words.KeyIsAPassword} {words.KeysReadInternalNews}",
                words[
                    "Hvem som deltar, er helseopplysninger. La bare programmer som trenger det, se deltakerne.",
                    "Kven som deltek, er helseopplysningar. Lat berre program som treng det, sjå deltakarane.",
                    "Attendance is classed as health information, so only let an app see participants if it needs to."]),
            new(words["Rette en sak fra nettstedet deres", "Rette ei sak frå nettstaden dykkar", "Edit an update that came from your website"],
                words[
                    "Rett den helst på nettstedet deres. Endrer du den her, følger den ikke lenger rettinger der.",
                    "Rett henne helst på nettstaden dykkar. Endrar du henne her, følgjer ho ikkje lenger rettingar der.",
                    "It is best to edit it on your website. If you edit it here, it will stop syncing with your website."],
                words[
                    "Det du trekker tilbake eller sletter her, kommer ikke igjen. Husk å fjerne det fra nettstedet deres også.",
                    "Det du trekkjer tilbake eller slettar her, kjem ikkje att. Hugs å fjerne det frå nettstaden dykkar òg.",
                    "Anything you withdraw or erase here will not be imported again. Remember to remove it from your website too."]),
            new(words["Bytte eller sperre en nøkkel", "Byte eller sperre ein nøkkel", "Replace or revoke a key"],
                words[
                    $"Velg **{words.Change}** ved programmet. {words.RotatingMeans}",
                    $"Vel **{words.Change}** ved programmet. {words.RotatingMeans}",
                    $"Choose **{words.Change}** next to the app. {words.RotatingMeans}"],
                words[
                    $"{words.StepsForLeakedKey} Sperr også nøkler dere ikke har laget selv.",
                    $"{words.StepsForLeakedKey} Sperr òg nøklar de ikkje har laga sjølve.",
                    $"{words.StepsForLeakedKey} You should also revoke any keys you do not recognise."],
                words[
                    "Når en leder slutter, kan ikke nøklene som lederen har laget, lese deltakerlister. Dere får en oppgave om å bytte dem.",
                    "Når ein leiar sluttar, kan ikkje nøklane som leiaren har laga, lese deltakarlister. De får ei oppgåve om å byte dei.",
                    "When a leader leaves, the keys they created can no longer see participant lists. You will get a task to replace them."]),
        ];
    }
}
