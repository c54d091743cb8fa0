using System.Globalization;
using NetworkBackend.Monitoring;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The texts about the state of the installation.</summary>
internal static class StatusWords
{
    extension(DeskWords words)
    {
        public string SummariseTroubles(int count) => count switch
        {
            0 => words["Alt virker.", "Alt verkar.", "Everything is working."],
            1 => words["Du bør se på ett problem.", "Du bør sjå på eitt problem.", "One problem needs your attention."],
            _ => words[
                $"Du bør se på {count} problemer.",
                $"Du bør sjå på {count} problem.",
                $"{count} problems need your attention."],
        };

        public string HeadingOf(TroubleKind trouble) => trouble switch
        {
            TroubleKind.DatabaseUnavailable => words[
                "Databasen er nede", "Databasen er nede", "The database is down"],
            TroubleKind.DiskFull or TroubleKind.DiskLow => words[
                "For lite diskplass", "For lite diskplass", "Not enough disk space"],
            TroubleKind.ClockDoubted => words[
                "Klokka kan gå feil", "Klokka kan gå feil", "The clock may be wrong"],
            TroubleKind.BackupMissing or TroubleKind.FirstBackupPending => words[
                "Sikkerhetskopi mangler", "Tryggingskopi manglar", "There is no backup yet"],
            TroubleKind.BackupOld => words[
                "Siste kopi er for gammel", "Siste kopi er for gammal", "The last backup is out of date"],
            TroubleKind.BackupCopyOld => words[
                "Den eksterne kopien er for gammel",
                "Den eksterne kopien er for gammal",
                "The off-site copy is out of date"],
            TroubleKind.BackupCopyMissing => words[
                "Ingen kopi på en annen maskin", "Ingen kopi på ei anna maskin", "There is no off-site copy"],
            TroubleKind.TrialRestoreFailed => words[
                "Kopien kunne ikke gjenopprettes", "Kopien kunne ikkje gjenopprettast", "The trial restore failed"],
            TroubleKind.DataKeptTooLong => words[
                "Gamle data må slettes", "Gamle data må slettast", "Old data must be deleted"],
            TroubleKind.MachineWentBack => words[
                "Serveren er satt tilbake i tid", "Tenaren er sett tilbake i tid", "The machine has gone back"],
            TroubleKind.CopySecretUnconfirmed => words[
                "Vis at dere har lagret keys.secret", "Vis at de har lagra keys.secret", "Confirm that you have saved keys.secret"],
            TroubleKind.BackupsLackRoom => words[
                "Kopiene får ikke plass", "Kopiane får ikkje plass", "Backups are running out of space"],
            TroubleKind.ErasureOverdue => words[
                "En sletting er forsinket", "Ei sletting er forseinka", "An erasure is overdue"],
            TroubleKind.MailFailing => words[
                "E-post blir ikke sendt", "E-post blir ikkje send", "E-mail is not being sent"],
            TroubleKind.SiloLost => words[
                "En silo er borte", "Ein silo er borte", "A silo is down"],
            TroubleKind.HearingsUnread => words[
                "Høringer kan mangle", "Høyringar kan mangle", "Consultations may be missing"],
            TroubleKind.ProxyMisconfigured => words[
                "Lenker får feil adresse", "Lenker får feil adresse", "Links have the wrong address"],
            _ => trouble.ToString(),
        };

        public string WarningFor(ProxyFault fault) => fault switch
        {
            ProxyFault.Host => words[
                "Private lenker og feeder får feil vertsnavn. La proxyen sende med headeren Host fra nettleseren.",
                "Private lenker og feedar får feil vertsnamn. La proxyen sende med headeren Host frå nettlesaren.",
                "Private links and feeds have the wrong host name. Configure the proxy to forward the browser’s Host header."],
            ProxyFault.Scheme => words[
                "Private lenker og feeder får feil protokoll. X-Forwarded-Proto fra proxyen må stemme med NETWORK_PUBLIC_ADDRESS.",
                "Private lenker og feedar får feil protokoll. X-Forwarded-Proto frå proxyen må stemme med NETWORK_PUBLIC_ADDRESS.",
                "Private links and feeds have the wrong scheme. The proxy’s X-Forwarded-Proto must match NETWORK_PUBLIC_ADDRESS."],
            _ => words[
                "Private lenker og feeder får feil protokoll. Legg proxyen til i NETWORK_TRUSTED_PROXIES. Adressen står i loggen.",
                "Private lenker og feedar får feil protokoll. Legg proxyen til i NETWORK_TRUSTED_PROXIES. Adressa står i loggen.",
                "Private links and feeds have the wrong scheme. Add the proxy to NETWORK_TRUSTED_PROXIES. You will find its address in the log."],
        };

        public string HearingsAreUnread => words[
            "Serveren får ikke lest sidene under, så nye høringer og frister kan mangle. Den prøver igjen hver time. "
                + "Be en koordinator følge med på sidene så lenge.",
            "Tenaren får ikkje lese sidene under, så nye høyringar og fristar kan mangle. Han prøver igjen kvar time. "
                + "Be ein koordinator følgje med på sidene så lenge.",
            "The server cannot read the pages below, so new consultations and deadlines may be missing. It "
                + "retries every hour. In the meantime, ask a coordinator to keep an eye on them."];

        public string HowToFix => words["Se løsning", "Sjå løysing", "How to fix"];
        public string MailFailureCosts => words[
            "Innloggingslenker og meldinger til deltakere kommer ikke fram.",
            "Innloggingslenker og meldingar til deltakarar kjem ikkje fram.",
            "Sign-in links and messages to participants are not getting through."];
        public string BackupsHeading => words["Sikkerhetskopier", "Tryggingskopiar", "Backups"];
        public string StateOfServers => words["Servere og database", "Tenarar og database", "Servers and database"];
        public string OnlyTheStatus => words[
            "Sentre og nøkler kan ikke vises nå. Last siden på nytt om litt.",
            "Senter og nøklar kan ikkje visast no. Last sida på nytt om litt.",
            "Centres and keys are unavailable right now. Reload the page in a moment."];
        public string DatabaseIsAway => words[
            "Databasen svarer ikke. Ingen får lagret noe før den er tilbake.",
            "Databasen svarar ikkje. Ingen får lagra noko før han er tilbake.",
            "The database is not responding. Nothing can be saved until it is back online."];
        public string Outbox => words["Utboks", "Utboks", "Outbox"];
        public string NothingInOutbox => words[
            "Ingen meldinger venter.", "Ingen meldingar ventar.", "No messages waiting."];
        public string LastBackup => words["Siste kopi", "Siste kopi", "Last backup"];
        public string NoBackup => words[
            "Serveren har ikke tatt noen sikkerhetskopi.",
            "Tenaren har ikkje teke nokon tryggingskopi.",
            "No backups yet."];
        public string LastBackupCopy => words["Til annen maskin", "Til anna maskin", "Last off-site copy"];
        public string NoBackupCopy => words[
            "Ingen kopiering er registrert.", "Inga kopiering er registrert.", "None recorded."];
        public string LastTrialRestore => words["Siste vellykkede prøve", "Siste vellukka prøve", "Last successful trial restore"];
        public string NoTrialRestore => words[
            "Ingen kopi er gjenopprettet på prøve.", "Ingen kopi er gjenoppretta på prøve.", "None yet."];
        public string ErasedData => words["Sletting", "Sletting", "Erasure"];
        public string NotKnownNow => words["Ukjent akkurat nå.", "Ukjent akkurat no.", "Currently unknown."];
        public string GrainsByType => words[
            "Grains i minnet, etter type", "Grains i minnet, etter type", "Grains in memory, by type"];
        public string OrleansDashboard => words[
            "Åpne Orleans-dashbordet", "Opne Orleans-dashbordet", "Open the Orleans dashboard"];
        public string SiloWithoutDashboard => words[
            "Orleans-dashbordet virker når alle siloene er startet med NETWORK_DASHBOARD=true.",
            "Orleans-dashbordet verkar når alle siloane er starta med NETWORK_DASHBOARD=true.",
            "To use the Orleans dashboard, start every silo with NETWORK_DASHBOARD=true."];

        public string DescribeRespondingSilos(int active, int all) => words[
            $"{active} av {all} siloer svarer. De som svarer, tar over arbeidet.",
            $"{active} av {all} siloar svarar. Dei som svarar, tek over arbeidet.",
            $"Silos responding: {active} of {all}. The remaining silos will take over."];

        public string VersionAndStart(string version, string started) => words[
            $"Versjon {version}, startet {started}",
            $"Versjon {version}, starta {started}",
            $"Version {version}, started {started}"];

        public string DescribeOutboxBacklog(long messages, string oldest) => messages == 1
            ? words[
                $"1 melding har ventet siden {oldest}.",
                $"1 melding har venta sidan {oldest}.",
                $"1 message has been waiting since {oldest}."]
            : words[
                $"{messages} meldinger venter, den eldste siden {oldest}.",
                $"{messages} meldingar ventar, den eldste sidan {oldest}.",
                $"{messages} messages are waiting. The oldest has been waiting since {oldest}."];

        public string DescribePendingErasures(long waiting) => waiting switch
        {
            0 => words["Ingen slettinger venter.", "Ingen slettingar ventar.", "No erasures pending."],
            1 => words[
                "1 sletting venter på at serveren rydder databasefilene om natta.",
                "1 sletting ventar på at tenaren ryddar databasefilene om natta.",
                "1 erasure is waiting for the nightly clean-up of the database files."],
            _ => words[
                $"{waiting} slettinger venter på at serveren rydder databasefilene om natta.",
                $"{waiting} slettingar ventar på at tenaren ryddar databasefilene om natta.",
                $"{waiting} erasures are waiting for the nightly clean-up of the database files."],
        };

        public string ErasureIsOverdue(string erased) => words[
            $"Det som ble slettet {erased}, kan fortsatt ligge i databasefilene. Ofte står en gammel transaksjon åpen. Se i loggen.",
            $"Det som vart sletta {erased}, kan framleis liggje i databasefilene. Ofte står ein gammal transaksjon open. Sjå i loggen.",
            $"Data erased on {erased} may still be in the database files. This often means an old transaction is still open. Check the log."];

        public string StateLabelOf(SiloState state) => state switch
        {
            SiloState.Active => words["I drift", "I drift", "Running"],
            SiloState.Joining => words["Starter", "Startar", "Starting"],
            SiloState.Unresponsive => words["Svarer ikke", "Svarar ikkje", "Not responding"],
            SiloState.Stopping => words["Stopper", "Stoppar", "Stopping"],
            _ => words["Ute av drift", "Ute av drift", "Down"],
        };

        public string StateLabelOf(MailState state) => state switch
        {
            MailState.Off => words.HasNoMail,
            MailState.Working => words.HasMail,
            MailState.Failing => words["Ingen e-post kommer ut.", "Ingen e-post kjem ut.", "No e-mail is being sent."],
            _ => words.NotKnownNow,
        };

        public string DescribeDatabase(DatabaseEngine engine, DatabaseFacts? facts)
        {
            var name = engine == DatabaseEngine.Sqlite ? "SQLite" : "PostgreSQL";
            if (facts is null)
            {
                return words[$"{name} svarer ikke.", $"{name} svarar ikkje.", $"{name} is not responding."];
            }

            var size = FormatRoundedUp(facts.Bytes / 1e6);
            var time = FormatRoundedUp(facts.RoundTrip.TotalMilliseconds);
            return words[
                $"{name} {facts.Version}, {size} MB, svarer på {time} ms.",
                $"{name} {facts.Version}, {size} MB, svarar på {time} ms.",
                $"{name} {facts.Version}, {size} MB, responding in {time} ms."];
        }
    }

    private static string FormatRoundedUp(double number) => Math.Ceiling(number).ToString(CultureInfo.InvariantCulture);
}
