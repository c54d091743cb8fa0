using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The texts about the clock, the disk and the backups.</summary>
internal static class MaintenanceWords
{
    extension(DeskWords words)
    {
        public string ClockIsRight => words["Klokka er riktig", "Klokka er rett", "The clock is correct"];
        public string ClockHasJumped(string now, string trusted) => words[
            $"Klokka på serveren har hoppet fra {trusted} til {now}. Frister og automatisk sletting venter i ett døgn. Still klokka hvis den går feil.",
            $"Klokka på tenaren har hoppa frå {trusted} til {now}. Fristar og automatisk sletting ventar i eitt døgn. Still klokka om ho går feil.",
            $"The server’s clock has jumped from {trusted} to {now}. Deadlines and automatic deletion have been paused for a day. If the clock is wrong, correct it."];
        public string DiskIsFull => words[
            "Disken er full, så ingen får lagret noe. Frigjør plass før du starter serveren på nytt.",
            "Disken er full, så ingen får lagra noko. Frigjer plass før du startar tenaren på nytt.",
            "The disk is full, so nothing can be saved. Free up space before you restart the server."];
        public string DiskIsAlmostFull(long megabytes) => words[
            $"Disken er nesten full: {megabytes} MB er ledig.",
            $"Disken er nesten full: {megabytes} MB er ledig.",
            $"The disk is almost full, with {megabytes} MB left."];
        public string BackupIsMissing => words[
            "Uten sikkerhetskopi kan alt gå tapt. Debian-pakken tar en kopi hver natt. Ellers kjører du serveren med --backup-to hver natt.",
            "Utan tryggingskopi kan alt gå tapt. Debian-pakken tek ein kopi kvar natt. Elles køyrer du tenaren med --backup-to kvar natt.",
            "Without a backup, you could lose everything. The Debian package creates a backup every night. If you do not use it, run the server with --backup-to every night."];
        public string BackupsLackRoom(long megabytes) => words[
            $"Disken mangler {megabytes} MB til de neste sikkerhetskopiene. "
                + "Skaff mer plass, eller behold færre kopier. Serveren måler på nytt ved neste faste kopi.",
            $"Disken manglar {megabytes} MB til dei neste tryggingskopiane. "
                + "Skaff meir plass, eller ta vare på færre kopiar. Tenaren måler på nytt ved neste faste kopi.",
            $"Upcoming backups need another {megabytes} MB of disk space. Free up space or keep fewer backups. "
                + "The server will check again at the next scheduled backup."];
        public string BackupIsOld => words[
            "Serveren har ikke tatt sikkerhetskopi de siste to døgnene.",
            "Tenaren har ikkje teke tryggingskopi dei siste to døgna.",
            "There has been no backup for two days."];
        public string BackupCopyIsOld(string copied) => words[
            $"Sikkerhetskopiene er ikke kopiert til den andre maskinen siden {copied}. "
                + "Går serveren tapt, mister dere alt som er nyere. Se i loggen til jobben som kopierer: journalctl -u network-backend-copy",
            $"Tryggingskopiane er ikkje kopierte til den andre maskina sidan {copied}. "
                + "Går tenaren tapt, mistar de alt som er nyare. Sjå i loggen til jobben som kopierer: journalctl -u network-backend-copy",
            $"Backups have not been copied to the other machine since {copied}. "
                + "If you lose this server, all changes since then will be lost. Check the copy job’s log: journalctl -u network-backend-copy"];
        public string TurnOffWarning => words["Slå av et varsel", "Slå av eit varsel", "Turn off a warning"];
        public string OnlyWithOtherBackups => words[
            "Gjør dette bare hvis et annet program kopierer dataene til en annen maskin.",
            "Gjer dette berre om eit anna program kopierer dataa til ei anna maskin.",
            "Only do this if another program copies your data to another machine."];
        public string WeBackUpElsewhere => words[
            "Vi tar kopier på en annen måte",
            "Vi tek kopiar på ein annan måte",
            "We use another backup method"];
        public string BackupsAreElsewhere => words[
            "Dere tar sikkerhetskopier på en annen måte. Husk å kopiere erased.log også.",
            "De tek tryggingskopiar på ein annan måte. Hugs å kopiere erased.log òg.",
            "You are using another backup method. Remember to include erased.log."];
        public string WarnOfBackups => words[
            "Si fra når kopier mangler",
            "Sei frå når kopiar manglar",
            "Warn me about missing backups"];
        public string MakeFirstBackup => words[
            "Ta den første sikkerhetskopien",
            "Ta den første tryggingskopien",
            "Create the first backup"];
    }
}
