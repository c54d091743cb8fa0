using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The texts about the copy to another machine, the secrets, trial restores and old data.</summary>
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
            "Mappene under er over 30 dager gamle, og kan ha personer som siden er slettet. Sjekk at dere har en nyere kopi, og slett dem. "
                + "Debian-pakken ser etter igjen hver time. Ellers skjer det ved neste faste kopi.",
            "Mappene under er over 30 dagar gamle, og kan ha personar som sidan er sletta. Sjekk at de har ein nyare kopi, og slett dei. "
                + "Debian-pakken ser etter igjen kvar time. Elles skjer det ved neste faste kopi.",
            "These folders are over 30 days old, and may contain people who have since been erased. Make sure you have a newer backup, then delete them. "
                + "The Debian package checks again every hour. Other installations check at the next scheduled backup."];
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
    }
}
