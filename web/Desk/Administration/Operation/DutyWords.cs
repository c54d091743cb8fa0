using NetworkBackend.Monitoring;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The texts about the off-site copy, the secrets, trial restores, old data and monitoring.</summary>
internal static class DutyWords
{
    extension(DeskWords words)
    {
        public string BackupCopyIsMissing => words[
            "Går disken tapt, mister dere alt. Sett NETWORK_COPY_TO i innstillingene til Debian-pakken. "
                + "Kopierer dere med en egen jobb, må den kjøre --record-copy etterpå.",
            "Går disken tapt, mistar de alt. Set NETWORK_COPY_TO i innstillingane til Debian-pakken. "
                + "Kopierer de med ein eigen jobb, må han køyre --record-copy etterpå.",
            "If the disk fails, you will lose everything. Set NETWORK_COPY_TO in the Debian package’s settings. "
                + "If you have your own copy job, it must run --record-copy afterwards."];
        public string TrialRestoreHasFailed => words[
            "Den siste prøven på å gjenopprette mislyktes. Ta en ny sikkerhetskopi, og kjør --try-restore på mappen med kopiene. "
                + "Kommandoen sier hva som er galt.",
            "Den siste prøva på å gjenopprette mislukkast. Ta ein ny tryggingskopi, og køyr --try-restore på mappa med kopiane. "
                + "Kommandoen seier kva som er gale.",
            "The last trial could not restore the newest backup. Make a new backup, and run --try-restore on the backup folder. "
                + "The command tells you what is wrong."];
        public string DataIsKeptTooLong => words[
            "Mappene eller databasene under er over 30 dager gamle, og kan ha personer som siden er slettet. "
                + "Sjekk at dere har en nyere kopi, og slett dem. "
                + "Debian-pakken ser etter igjen hver time. Ellers skjer det ved neste faste kopi.",
            "Mappene eller databasane under er over 30 dagar gamle, og kan ha personar som sidan er sletta. "
                + "Sjekk at de har ein nyare kopi, og slett dei. "
                + "Debian-pakken ser etter igjen kvar time. Elles skjer det ved neste faste kopi.",
            "These folders or databases are over 30 days old, and may contain people who have since been erased. "
                + "Make sure you have a newer backup, then delete them. "
                + "The Debian package checks again every hour. Other installations check at the next scheduled backup."];
        public string CopyIsAhead => words[
            "Kopien på den andre maskinen har noe som serveren mangler, for eksempel fordi et øyeblikksbilde er lagt tilbake. "
                + "Kopieringen fortsetter, og ingenting blir slettet der.",
            "Kopien på den andre maskina har noko som tenaren manglar, til dømes fordi eit augneblinksbilete er lagt tilbake. "
                + "Kopieringa held fram, og ingenting blir sletta der.",
            "The off-site copy has data that this server lacks, for example because a snapshot was put back. "
                + "Copying continues, and nothing is deleted there."];
        public string ErasedDataMayBeBack => words[
            "Personer som er slettet, og tilganger som er trukket tilbake, kan være her igjen.",
            "Personar som er sletta, og tilgangar som er trekte tilbake, kan vere her att.",
            "Erased people and revoked access may be back."];
        public string MergeErasures => words[
            "Stopp først serveren, og slå sammen erased.log med den i denne kopien:",
            "Stopp først tenaren, og slå saman erased.log med den i denne kopien:",
            "First stop the server, and merge erased.log with the one in this copy:"];
        public string ErasuresAreRepeated => words[
            "Serveren gjentar selv slettingene som står i kopien. Andre endringer er tapt.",
            "Tenaren gjentek sjølv slettingane som står i kopien. Andre endringar er tapte.",
            "The server repeats the copy’s erasures by itself. Other changes are lost."];
        public string RestoreNewerBackup => words[
            "Hent og gjenopprett den første av disse nyere sikkerhetskopiene. Det som er endret her siden, går da tapt.",
            "Hent og gjenopprett den første av desse nyare tryggingskopiane. Det som er endra her sidan, går då tapt.",
            "Fetch and restore the first of these newer backups. Changes made here since then will be lost."];
        public string OrKeepPresentData => words[
            "Vil du heller beholde dataene som er her nå, kjører du:",
            "Vil du heller behalde dataa som er her no, køyrer du:",
            "To keep the present data instead, run:"];
        public string KeepPresentData => words[
            "Det finnes ingen nyere sikkerhetskopi. Denne kommandoen godtar tapet, og ber sentrene sjekke hva som mangler:",
            "Det finst ingen nyare tryggingskopi. Denne kommandoen godtek tapet, og ber sentera sjekke kva som manglar:",
            "There is no newer backup. This command accepts the loss, and asks the centres to check what is missing:"];
        public string DescribeCopyWithoutSecret(CopyMode mode) => mode switch
        {
            CopyMode.NotStarted => words[
                "Ingenting blir kopiert til den andre maskinen ennå.",
                "Ingenting blir kopiert til den andre maskina enno.",
                "Nothing is copied to the other machine yet."],
            CopyMode.Plain => words[
                "Kopiene er ikke kryptert, så den andre maskinen kan lese alle navn.",
                "Kopiane er ikkje krypterte, så den andre maskina kan lese alle namn.",
                "The copies are not encrypted, so the other machine can read all names."],
            _ => words[
                "Nye kopier kan bare åpnes med den keys.secret som serveren har nå.",
                "Nye kopiar kan berre opnast med den keys.secret som tenaren har no.",
                "New copies can only be opened with the server’s present keys.secret."],
        };
        public string PasteSavedSecret => words[
            "Kjør denne kommandoen, og lim inn keys.secret fra der dere har lagret den:",
            "Køyr denne kommandoen, og lim inn keys.secret frå der de har lagra han:",
            "Run this command, and paste keys.secret from where you have saved it:"];
        public string TheseNeedEarlierSecret => words[
            "Ta vare på den gamle hemmeligheten også. Disse kopiene trenger den:",
            "Ta vare på den gamle løyndommen òg. Desse kopiane treng han:",
            "Keep the old secret too. These copies need it:"];
        public string IfOnlyBackupsAreLost => words[
            "Er det bare mappen med sikkerhetskopier som er tømt, holder det å ta en ny sikkerhetskopi.",
            "Er det berre mappa med tryggingskopiar som er tømd, held det å ta ein ny tryggingskopi.",
            "If only the backup folder was emptied, just make a new backup."];
        public string BecomesUrgent(string time) => words[
            $"Denne sjekken er ny etter oppgraderingen. Fra {time} får den /health/overall til å feile.",
            $"Denne sjekken er ny etter oppgraderinga. Frå {time} får han /health/overall til å feile.",
            $"This check is new since the upgrade. From {time}, it will make /health/overall fail."];
        public string TryARestoreEachMonth => words[
            "Debian-pakken prøver en kopi hver tirsdag. Ellers kjører du --try-restore én gang i måneden.",
            "Debian-pakken prøver ein kopi kvar tysdag. Elles køyrer du --try-restore éin gong i månaden.",
            "The Debian package tries a restore every Tuesday. Otherwise, run --try-restore once a month."];
        public string TrialLackedBackup => words[
            "Den ukentlige prøven ble hoppet over, fordi det ikke fantes noen sikkerhetskopi.",
            "Den vekevise prøva vart hoppa over, fordi det ikkje fanst nokon tryggingskopi.",
            "The weekly trial restore was skipped, because there was no backup."];
        public string TrialLackedRoom => words[
            "Den ukentlige prøven ble hoppet over, fordi den trenger ledig plass til to kopier. "
                + "Skaff mer plass, eller prøv en kopi på en annen maskin én gang i måneden.",
            "Den vekevise prøva vart hoppa over, fordi ho treng ledig plass til to kopiar. "
                + "Skaff meir plass, eller prøv ein kopi på ei anna maskin éin gong i månaden.",
            "The weekly trial restore was skipped, because it needs free space for two backups. "
                + "Free up space, or test a backup on another machine once a month."];
        public string TrialLackedScratchDatabase => words[
            "Den ukentlige prøven ble hoppet over, fordi den trenger en tom database. "
                + "Sett NETWORK_SCRATCH_DATABASE, eller kjør --try-restore med --scratch-database én gang i måneden.",
            "Den vekevise prøva vart hoppa over, fordi ho treng ein tom database. "
                + "Set NETWORK_SCRATCH_DATABASE, eller køyr --try-restore med --scratch-database éin gong i månaden.",
            "The weekly trial restore was skipped, because it needs an empty database. "
                + "Set NETWORK_SCRATCH_DATABASE, or run --try-restore with --scratch-database once a month."];
        public string CopyTheBackups => words[
            "Kopier til en annen maskin",
            "Kopier til ei anna maskin",
            "Copy the backups to another machine"];
        public string CopyStepHint => words[
            "Kopier på serverens egen disk går tapt sammen med den.",
            "Kopiar på tenaren sin eigen disk går tapt saman med han.",
            "Backups on the server’s own disk would be lost with it."];
        public string StoreTheSecrets => words[
            "Ta vare på de to hemmelighetene",
            "Ta vare på dei to løyndommane",
            "Store the two secrets"];
        public string SecretsStepHint => words[
            "En gjenoppretting trenger journal.key og keys.secret. Lagre dem utenfor serveren, for eksempel i en passordbehandler.",
            "Ei gjenoppretting treng journal.key og keys.secret. Lagre dei utanfor tenaren, til dømes i ein passordhandsamar.",
            "A restore needs journal.key and keys.secret. Keep them away from the server, for example in a password manager."];
        public string WeStoredSecrets => words["Vi har lagret dem", "Vi har lagra dei", "We have stored them"];
        public string SetUpUptimeService => words[
            "Sett opp en oppetidstjeneste",
            "Set opp ei oppetidsteneste",
            "Set up an uptime service"];
        public string UptimeStepHint => words[
            "La den sjekke /health/overall, så får du beskjed når noe haster.",
            "La henne sjekke /health/overall, så får du melding når noko hastar.",
            "Have it check /health/overall, so that you hear of urgent problems."];
        public string WeWatchInAnotherWay => words[
            "Vi følger med på en annen måte",
            "Vi følgjer med på ein annan måte",
            "We monitor it in another way"];
    }
}
