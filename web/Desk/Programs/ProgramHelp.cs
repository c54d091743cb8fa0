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
            "The program may also read updates that are only for members of your networks."];

        public string WebhooksOutliveKeys => words[
            "Får programmet beskjed om endringer, fortsetter det til utvikleren eller den som drifter, slår det av.",
            "Får programmet melding om endringar, held det fram til utviklaren eller den som driftar, slår det av.",
            "If the program is told of changes, that goes on until its developer or the operator turns it off."];

        public ImmutableArray<HelpTopic> HelpWithPrograms =>
        [
            new(words.ConnectProgram,
                words[
                    $"Skriv navnet, velg hva det skal gjøre, og trykk på **{words.MakeKey}**. Lag én nøkkel for hvert program.",
                    $"Skriv namnet, vel kva det skal gjere, og trykk på **{words.MakeKey}**. Lag éin nøkkel for kvart program.",
                    $"Enter its name, choose what it will do, and press **{words.MakeKey}**. Make one key for each program."],
                $"{words.KeyIsAPassword} {words.KeysReadInternalNews}",
                words[
                    "Hvem som deltar, er helseopplysninger. La bare programmer som trenger det, se deltakerne.",
                    "Kven som deltek, er helseopplysningar. Lat berre program som treng det, sjå deltakarane.",
                    "Taking part is health information. Let only programs that need it see the participants."]),
            new(words["Rette en sak fra nettstedet deres", "Rette ei sak frå nettstaden dykkar", "Correct an update from your website"],
                words[
                    "Rett den helst på nettstedet deres. Endrer du den her, følger den ikke lenger rettinger der.",
                    "Rett henne helst på nettstaden dykkar. Endrar du henne her, følgjer ho ikkje lenger rettingar der.",
                    "Preferably correct it on your website. If you change it here, it no longer follows corrections there."],
                words[
                    "Det du trekker tilbake eller sletter her, kommer ikke igjen. Husk å fjerne det fra nettstedet deres også.",
                    "Det du trekkjer tilbake eller slettar her, kjem ikkje att. Hugs å fjerne det frå nettstaden dykkar òg.",
                    "What you withdraw or erase here does not come back. Remember to remove it from your website too."]),
            new(words["Bytte eller sperre en nøkkel", "Byte eller sperre ein nøkkel", "Replace or revoke a key"],
                words[
                    $"Velg **{words.Change}** ved programmet. {words.RotatingMeans}",
                    $"Vel **{words.Change}** ved programmet. {words.RotatingMeans}",
                    $"Choose **{words.Change}** by the program. {words.RotatingMeans}"],
                words[
                    "Har andre fått tak i nøkkelen? Bytt den, og sperr den gamle. Sperr også nøkler dere ikke har laget selv.",
                    "Har andre fått tak i nøkkelen? Byt han, og sperr den gamle. Sperr òg nøklar de ikkje har laga sjølve.",
                    "Has someone else got the key? Replace it, and revoke the old one. Also revoke keys that you did not make."]),
        ];
    }
}
