using System.ComponentModel.DataAnnotations;
using System.Net;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Telemetry;

namespace NetworkBackend.Api.Start.Options;

/// <summary>The options of the server process. Each public property is a switch, an environment variable and a setting
/// (docs/reference/configuration.md).</summary>
internal sealed record StartOptions
{
    /// <summary>The port; 0 for any free one.</summary>
    [Range(0, 65535)]
    public int Port { get; init; } = 8080;

    /// <summary>
    /// The IP address to listen on. The default is reachable from this machine only. 0.0.0.0 is every IP address: use
    /// it behind a reverse proxy with TLS, or with --tls-certificate.
    /// </summary>
    public string Bind { get; init; } = "127.0.0.1";

    /// <summary>
    /// The PEM file with the TLS certificate, followed by its intermediate certificates. The port then accepts TLS
    /// only. A renewed file is used without a restart.
    /// </summary>
    public string? TlsCertificate { get; init; }

    /// <summary>
    /// The PEM file with the certificate's private key, without a password. Default: the file of the certificate.
    /// </summary>
    public string? TlsKey { get; init; }

    /// <summary>
    /// The data folder, with the SQLite file, the journal key and the first operator key. It is created if missing.
    /// </summary>
    public string Data { get; init; } = "./data";

    /// <summary>
    /// A PostgreSQL connection string, e.g. Host=localhost;Database=network;Username=network. Default: an SQLite file
    /// in the data folder.
    /// </summary>
    public string? Database { get; init; }

    /// <summary>A file with that connection string, so that it stays secret.</summary>
    public string? DatabaseFile { get; init; }

    /// <summary>
    /// The secret of the event log's hashes, 64 hex digits, the same for every server on a database. Default: the file
    /// journal.key in the data folder.
    /// </summary>
    public string? JournalKey { get; init; }

    /// <summary>A file with that secret.</summary>
    public string? JournalKeyFile { get; init; }

    /// <summary>Does not load the demo network into an empty database.</summary>
    public bool Empty { get; init; }

    /// <summary>The file with the demo network. Default: the one that comes with the server.</summary>
    public string? Demo { get; init; }

    /// <summary>
    /// The language in which the demo's activities, responses and profiles are loaded: en or nb. Its news and offerings
    /// have both.
    /// </summary>
    [AllowedValues("en", "nb")]
    public string DemoLanguage { get; init; } = "en";

    /// <summary>
    /// A WordPress export (WXR) to import while the server runs, or a folder with all its parts: posts, pages and
    /// redirects from old URLs. Importing it again adds what is new.
    /// </summary>
    public string? ImportWordpress { get; init; }

    /// <summary>A copy of the WordPress site's folder wp-content/uploads, for the pictures of its posts.</summary>
    public string? ImportUploads { get; init; }

    /// <summary>The centre that owns imported pages, and imported posts whose categories name no centre.</summary>
    public string? ImportOwner { get; init; }

    /// <summary>
    /// Issues another operator key at this start, into the file operator.key, if you have lost yours. Then revoke the
    /// lost one.
    /// </summary>
    public bool NewOperatorKey { get; init; }

    /// <summary>
    /// Prints links that sign in at the desk, once, within a day: the demo's leader and the operator. deploy/run.sh
    /// sets it.
    /// </summary>
    public bool SignInLink { get; init; }

    /// <summary>
    /// Only for the first start after an older copy of the database was restored: clients of the change log must then
    /// read everything again.
    /// </summary>
    public bool Restored { get; init; }

    /// <summary>
    /// Verifies the event log, its anchors and all texts, and exits with 0 if everything is intact, otherwise with 1.
    /// Other servers may run on the database.
    /// </summary>
    public bool Verify { get; init; }

    /// <summary>
    /// Migrates the database and rebuilds the read model if needed, which may take long, and exits. The next start is
    /// then quick. The exit code is 0, also if there was nothing to do.
    /// </summary>
    public bool Prepare { get; init; }

    /// <summary>
    /// Replaces a lost journal.key and exits; with --restore-from, after the restore. Earlier changes to the event log
    /// can no longer be detected, and the next start begins a new epoch. No server may run on the database.
    /// </summary>
    public bool ReplaceJournalKey { get; init; }

    /// <summary>
    /// Makes a backup in a new folder of this name and exits. Other servers may run on the database. Used by
    /// deploy/backup.sh.
    /// </summary>
    public string? BackupTo { get; init; }

    /// <summary>
    /// The number of backups to keep. --backup-to is then the folder of all of them: each gets a folder named by its
    /// time, and the surplus is deleted. With 0, --backup-to names a new folder, and nothing is deleted. The
    /// nightly job of systemd has its own default (docs/operate/backup.md).
    /// </summary>
    [Range(0, 10000)]
    public int KeepBackups { get; init; }

    /// <summary>Includes the journal key and the secret of the API keys in the backup.</summary>
    public bool WithSecrets { get; init; }

    /// <summary>
    /// The folder to which the Debian package copies the backups by SSH, e.g. backup@nas.example.org:network-backend.
    /// Other installations copy nothing.
    /// </summary>
    public string? CopyTo { get; init; }

    /// <summary>Records that a job has copied the backups to another machine, and exits.</summary>
    public bool RecordCopy { get; init; }

    /// <summary>
    /// Records the overdue backups in this folder and overdue databases, and exits. Standard input lists other folders,
    /// each as seconds since 1970, a tab and a path.
    /// </summary>
    public string? RecordKeptData { get; init; }

    /// <summary>
    /// Compares the backups in this folder with the copy that standard input describes, prints what to send and delete,
    /// and exits. The formats can change in any release.
    /// </summary>
    public string? PlanCopy { get; init; }

    /// <summary>
    /// A path. While it exists, e-mail, webhooks and polls wait, and a single server shows only opening hours, except
    /// to an operator's API key.
    /// </summary>
    public string? HoldWhile { get; init; }

    /// <summary>Prints the number of centres, and exits.</summary>
    public bool CountCentres { get; init; }

    /// <summary>Prints the backup that --restore-from would take from this folder, and exits.</summary>
    public string? ChooseBackup { get; init; }

    /// <summary>
    /// Restores this backup, or the newest whole one in this folder, into an empty data folder and
    /// database, and exits. Used by deploy/restore.sh.
    /// </summary>
    public string? RestoreFrom { get; init; }

    /// <summary>
    /// With --restore-from into an empty installation: it becomes the real server, which sends e-mail and webhooks.
    /// </summary>
    public bool RealServer { get; init; }

    /// <summary>
    /// With --restore-from: the installation becomes a rehearsal, which is offline at every start and is never copied.
    /// </summary>
    public bool Rehearsal { get; init; }

    /// <summary>
    /// With --restore-from: the old server has been stopped since before this backup, so staff are told of no loss.
    /// </summary>
    public bool PlannedMove { get; init; }

    /// <summary>
    /// Restores this backup, or the newest one in this folder, beside the installation. Verifies the copy, removes it,
    /// and exits with 0 if it was intact.
    /// </summary>
    public string? TryRestore { get; init; }

    /// <summary>With --try-restore: if no trial can be made, records why, and exits with 0.</summary>
    public bool MaySkip { get; init; }

    /// <summary>
    /// For trial restores on PostgreSQL: the name of an empty database on the same server, or a connection string. It is
    /// emptied again.
    /// </summary>
    public string? ScratchDatabase { get; init; }

    /// <summary>
    /// Migrates the SQLite installation in the data folder to the PostgreSQL database, with this folder as the new data
    /// folder, and exits. Used by deploy/migrate.sh.
    /// </summary>
    public string? MoveTo { get; init; }

    /// <summary>
    /// Makes an installation usable again that was migrated to PostgreSQL. With --database, the PostgreSQL database can
    /// no longer be started. Used by deploy/migrate.sh.
    /// </summary>
    public bool TakeBack { get; init; }

    /// <summary>The lowest level that is logged: trace, debug, information, warning, error, critical or none.</summary>
    public LogLevel LogLevel { get; init; } = LogLevel.Warning;

    /// <summary>How many seconds running requests may take to finish when the server stops.</summary>
    [Range(1, 300)]
    public int DrainSeconds { get; init; } = 10;

    /// <summary>
    /// How many seconds the server continues after SIGTERM while /health/ready fails, so that load balancers notice.
    /// Ctrl-C and a second SIGTERM stop it at once.
    /// </summary>
    [Range(0, 300)]
    public int DrainDelaySeconds { get; init; }

    /// <summary>
    /// The URL of an OpenTelemetry collector for traces, metrics and logs, e.g. http://localhost:4318. Default:
    /// OTEL_EXPORTER_OTLP_ENDPOINT, or none.
    /// </summary>
    public Uri? OtlpEndpoint { get; init; }

    /// <summary>The protocol of the collector: http/protobuf or grpc.</summary>
    [AllowedValues("http/protobuf", "grpc")]
    public string OtlpProtocol { get; init; } = "http/protobuf";

    /// <summary>The role of this server: both, silo (grains only) or api (a gateway without a database).</summary>
    [AllowedValues("both", "silo", "api")]
    public string Role { get; init; } = "both";

    /// <summary>
    /// The IP address of this silo for the other servers of a cluster on PostgreSQL. Anybody who can reach its ports
    /// controls everything: isolate their network.
    /// </summary>
    public string? Advertise { get; init; }

    /// <summary>The port for other silos of the cluster.</summary>
    [Range(1, 65535)]
    public int SiloPort { get; init; } = 11111;

    /// <summary>The port for gateways of the cluster.</summary>
    [Range(1, 65535)]
    public int GatewayPort { get; init; } = 30000;

    /// <summary>
    /// For the role api: comma-separated names or IP addresses of silos with their gateway ports, e.g. silo:30000. A
    /// name can stand for several silos and is resolved again every few seconds.
    /// </summary>
    public string? Silos { get; init; }

    /// <summary>
    /// The secret that API keys are derived from, 64 hex digits, the same for every silo on a database. Default: the
    /// file keys.secret in the data folder.
    /// </summary>
    public string? KeysSecret { get; init; }

    /// <summary>A file with that secret.</summary>
    public string? KeysSecretFile { get; init; }

    /// <summary>
    /// Allows sources, webhooks and subscribers on this machine, for tests. By default, only public IP addresses are
    /// called.
    /// </summary>
    public bool SourcesAllowLoopback { get; init; }

    /// <summary>
    /// Calls no other servers: no e-mail, sources, webhooks or subscribers.
    /// </summary>
    public bool Offline { get; init; }

    /// <summary>
    /// Runs a practice installation. Every page says so, search engines leave it out, no e-mail is sent, and no servers
    /// are called except on this machine. It uses the folder ./sandbox and port 8081. The switch ignores the data,
    /// database, secrets, cluster and addresses in the environment and the settings; the variable ignores those in the
    /// settings.
    /// </summary>
    public bool Sandbox { get; init; }

    /// <summary>A URL with information about this installation, sent to the servers of sources.</summary>
    public Uri? SourcesContact { get; init; }

    /// <summary>
    /// The public URL of this installation, e.g. https://nettverk.example.org. Give it to every server. Silos need it
    /// for e-mail and to subscribe to the hubs of sources (WebSub), and gateways to warn of a reverse proxy that causes
    /// wrong links.
    /// </summary>
    public Uri? PublicAddress { get; init; }

    /// <summary>
    /// Comma-separated lists of public hearings (RSS, or the JSON of data.stortinget.no). Those on recovery topics are
    /// offered to the coordinating centres. docs/operate/setup.md has the URLs. Default: none.
    /// </summary>
    public string? Hearings { get; init; }

    /// <summary>
    /// The mail server, e.g. smtps://user:password@smtp.example.org?from=nettverk@example.org. Staff can then choose to
    /// get notifications by e-mail. Needs --public-address. Default: none.
    /// </summary>
    public string? Smtp { get; init; }

    /// <summary>A file with that value, so that the password stays secret.</summary>
    public string? SmtpFile { get; init; }

    /// <summary>
    /// Turns off signing in by e-mail, also for links that were already sent. Other e-mail is still sent.
    /// </summary>
    public bool NoMailSignIn { get; init; }

    /// <summary>A file with settings that replaces appsettings.json.</summary>
    public string? Settings { get; init; }

    /// <summary>The address on which the server listens.</summary>
    internal IPAddress Address => IPAddress.Parse(Bind);

    /// <summary>True if this process hosts grains.</summary>
    internal bool HasSilo => Role != "api";

    /// <summary>True if this process serves HTTP requests.</summary>
    internal bool HasGateway => Role != "silo";

    /// <summary>The settings of the silo.</summary>
    internal SiloSettings Silo =>
        new()
        {
            DataFolder = Data,
            PostgresConnectionString = Database,
            JournalKey = JournalKey,
            IssuesNewOperatorKey = NewOperatorKey,
            CreatesSignInLink = SignInLink,
            WasRestored = Restored,
            KeysSecret = KeysSecret,
            SourcesAllowLoopback = SourcesAllowLoopback,
            IsOffline = Offline || Sandbox,
            IsSandbox = Sandbox,
            HoldPath = HoldWhile,
            ContactUrlForSources = SourcesContact,
            PublicAddress = PublicAddress,
            SmtpSetting = Smtp,
            IsMailSignInDisabled = NoMailSignIn,
            ConsultationListUrls = [.. ConsultationSourceUrls.OfType<Uri>()],
            Cluster = Advertise is null ? null : new(IPAddress.Parse(Advertise), SiloPort, GatewayPort),
            DemoFile = Empty ? null : Demo ?? Path.Combine(AppContext.BaseDirectory, "demo", "today.json"),
            DemoLanguage = DemoLanguage,
        };

    /// <summary>The options without those that the operator has meant for one start.</summary>
    internal StartOptions WithoutOneTimeOptions() =>
        this with
        {
            Restored = false,
            NewOperatorKey = false,
            ImportWordpress = null,
        };

    /// <summary>The settings for telemetry.</summary>
    internal TelemetrySettings Telemetry => new() { CollectorUrl = OtlpEndpoint, UsesGrpc = OtlpProtocol == "grpc" };

    private IEnumerable<Uri?> ConsultationSourceUrls =>
        (Hearings ?? "")
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Select(text =>
                Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme is "http" or "https"
                    ? address
                    : null
            );

    /// <summary>Describes an invalid option or combination, in one sentence; null if there is none.</summary>
    internal string? DescribeInvalidOptions() =>
        this switch
        {
            _ when !IPAddress.TryParse(Bind, out _) => $"--bind must be an IP address, not '{Bind}'.",
            { Data: "" } => "--data must be a folder.",
            { TlsKey: not null, TlsCertificate: null } => "--tls-key needs --tls-certificate: give both.",
            { Empty: true, Demo: not null } => "--empty and --demo cannot be combined: give one of them.",
            { ImportWordpress: not null, Role: not "both" } =>
                "--import-wordpress needs the grains and the gateway in one process: leave out --role.",
            { ImportWordpress: { } file } when !Path.Exists(file) =>
                $"--import-wordpress: the file '{file}' does not exist.",
            { ImportUploads: { } folder } when !Directory.Exists(folder) =>
                $"--import-uploads: the folder '{folder}' does not exist.",
            { Role: "silo", Advertise: null } =>
                "--role silo needs --advertise: the IP address at which gateways reach it.",
            { Role: "api", Silos: null } => "--role api needs --silos: the names and ports of the silos.",
            { Role: "api", Database: not null } => "--role api uses no database: leave out --database.",
            { Role: not "api", Silos: not null } =>
                "--silos can only be used with --role api: silos find each other in the database.",
            { Silos: { } silos } when SiloHostAndPort.ParseList(silos) is null =>
                $"--silos must be names with ports, e.g. silo:30000, not '{silos}'.",
            { Advertise: { } address } when !IPAddress.TryParse(address, out _) =>
                $"--advertise must be an IP address, not '{address}'.",
            { Advertise: not null, Database: null } =>
                "Several silos need PostgreSQL: give --database, or leave out --advertise.",
            _ when MaintenanceCommand.DescribeConflictingOptions(this) is { } sentence => sentence,
            { SourcesContact: { } contact } when contact.Scheme is not ("http" or "https") =>
                "--sources-contact must be an http or https URL.",
            _ when ConsultationSourceUrls.Contains(null) => "--hearings must be comma-separated http or https URLs.",
            { PublicAddress: { } address }
                when address.Scheme is not ("http" or "https") || address.AbsolutePath != "/" =>
                "--public-address must be an http or https URL without a path.",
            { OtlpEndpoint: { } endpoint } when endpoint.Scheme is not ("http" or "https") =>
                "--otlp-endpoint must be an http or https URL.",
            _ => null,
        };
}
