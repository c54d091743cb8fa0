using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The texts about the clock, the disk and the backups.</summary>
internal static class MaintenanceWords
{
    extension(DeskWords words)
    {
        public string ClockIsRight => words["Klokka er riktig", "Klokka er rett", "The clock is right"];
        public string ClockHasJumped(string now, string trusted) => words[
            $"Klokka på serveren har hoppet fra {trusted} til {now}. Frister og automatisk sletting venter i ett døgn. Still klokka hvis den går feil.",
            $"Klokka på tenaren har hoppa frå {trusted} til {now}. Fristar og automatisk sletting ventar i eitt døgn. Still klokka om ho går feil.",
            $"The server’s clock has jumped from {trusted} to {now}. Deadlines and automatic deletion wait for one day. Set the clock if it is wrong."];
        public string DiskIsFull => words[
            "Disken er full, så ingen får lagret noe. Frigjør plass før du starter serveren på nytt.",
            "Disken er full, så ingen får lagra noko. Frigjer plass før du startar tenaren på nytt.",
            "The disk is full, so nobody can save anything. Make room before you restart the server."];
        public string DiskIsAlmostFull(long megabytes) => words[
            $"Disken er nesten full: {megabytes} MB er ledig.",
            $"Disken er nesten full: {megabytes} MB er ledig.",
            $"The disk is almost full: {megabytes} MB is free."];
        public string BackupIsMissing => words[
            "Uten sikkerhetskopi kan alt gå tapt. Debian-pakken tar en kopi hver natt. Ellers kjører du serveren med --backup-to hver natt.",
            "Utan tryggingskopi kan alt gå tapt. Debian-pakken tek ein kopi kvar natt. Elles køyrer du tenaren med --backup-to kvar natt.",
            "Without a backup, everything can be lost. The Debian package makes one every night. Otherwise, run the server with --backup-to nightly."];
        public string BackupsLackRoom(long megabytes) => words[
            $"Disken mangler {megabytes} MB til de neste sikkerhetskopiene. "
                + "Skaff mer plass, eller behold færre kopier. Serveren måler på nytt ved neste faste kopi.",
            $"Disken manglar {megabytes} MB til dei neste tryggingskopiane. "
                + "Skaff meir plass, eller ta vare på færre kopiar. Tenaren måler på nytt ved neste faste kopi.",
            $"The disk lacks {megabytes} MB for the coming backups. "
                + "Make more room, or keep fewer backups. The server measures again at the next regular backup."];
        public string BackupIsOld => words[
            "Serveren har ikke tatt sikkerhetskopi de siste to døgnene.",
            "Tenaren har ikkje teke tryggingskopi dei siste to døgna.",
            "The server has made no backup in the last two days."];
        public string WeBackUpElsewhere => words[
            "Vi tar kopier på en annen måte",
            "Vi tek kopiar på ein annan måte",
            "We make backups another way"];
        public string BackupsAreElsewhere => words[
            "Dere tar sikkerhetskopier på en annen måte. Husk å kopiere erased.log også.",
            "De tek tryggingskopiar på ein annan måte. Hugs å kopiere erased.log òg.",
            "You make backups another way. Remember to copy erased.log too."];
        public string WarnOfBackups => words[
            "Si fra når kopier mangler",
            "Sei frå når kopiar manglar",
            "Warn me of missing backups"];
        public string MakeFirstBackup => words[
            "Ta den første sikkerhetskopien",
            "Ta den første tryggingskopien",
            "Make the first backup"];
    }
}
