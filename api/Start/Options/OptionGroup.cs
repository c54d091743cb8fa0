namespace NetworkBackend.Api.Start.Options;

/// <summary>The options of one subject, as the manual and <c>--help</c> list them.</summary>
/// <param name="Title">The heading.</param>
/// <param name="OptionNames">The names of the options' properties, in the order in which they are listed.</param>
internal sealed record OptionGroup(string Title, params ImmutableArray<string> OptionNames)
{
    /// <summary>
    /// Every option is in one group, except those that are only accepted so that older commands still start.
    /// </summary>
    public static ImmutableArray<OptionGroup> All { get; } =
    [
        new(
            "What most installations set",
            nameof(StartOptions.PublicAddress),
            nameof(StartOptions.Smtp),
            nameof(StartOptions.CopyTo),
            nameof(StartOptions.KeepBackups),
            nameof(GatewayOptions.TrustedProxies)
        ),
        new(
            "Addresses and TLS",
            nameof(StartOptions.Port),
            nameof(StartOptions.Bind),
            nameof(StartOptions.TlsCertificate),
            nameof(StartOptions.TlsKey)
        ),
        new(
            "Data, secrets and sign-in",
            nameof(StartOptions.Settings),
            nameof(StartOptions.Data),
            nameof(StartOptions.Database),
            nameof(StartOptions.DatabaseFile),
            nameof(StartOptions.JournalKey),
            nameof(StartOptions.JournalKeyFile),
            nameof(StartOptions.KeysSecret),
            nameof(StartOptions.KeysSecretFile),
            nameof(StartOptions.SignInLink),
            nameof(StartOptions.NewOperatorKey),
            nameof(GatewayOptions.Issuers)
        ),
        new(
            "Demo, sandbox and import",
            nameof(StartOptions.Empty),
            nameof(StartOptions.Demo),
            nameof(StartOptions.DemoLanguage),
            nameof(StartOptions.Sandbox),
            nameof(StartOptions.ImportWordpress),
            nameof(StartOptions.ImportUploads),
            nameof(StartOptions.ImportOwner)
        ),
        new(
            "E-mail and other servers",
            nameof(StartOptions.SmtpFile),
            nameof(StartOptions.NoMailSignIn),
            nameof(StartOptions.Hearings),
            nameof(StartOptions.SourcesContact),
            nameof(StartOptions.SourcesAllowLoopback),
            nameof(StartOptions.Offline)
        ),
        new(
            "Backups and maintenance",
            nameof(StartOptions.BackupTo),
            nameof(StartOptions.WithSecrets),
            nameof(StartOptions.RecordCopy),
            nameof(StartOptions.ChooseBackup),
            nameof(StartOptions.RestoreFrom),
            nameof(StartOptions.RealServer),
            nameof(StartOptions.Rehearsal),
            nameof(StartOptions.PlannedMove),
            nameof(StartOptions.TryRestore),
            nameof(StartOptions.ScratchDatabase),
            nameof(StartOptions.Restored),
            nameof(StartOptions.Verify),
            nameof(StartOptions.Prepare),
            nameof(StartOptions.ReplaceJournalKey),
            nameof(StartOptions.MoveTo),
            nameof(StartOptions.TakeBack)
        ),
        new(
            "Logs and telemetry",
            nameof(StartOptions.LogLevel),
            nameof(StartOptions.OtlpEndpoint),
            nameof(StartOptions.OtlpProtocol),
            nameof(GatewayOptions.Dashboard)
        ),
        new(
            "Clusters and shutdown",
            nameof(StartOptions.Role),
            nameof(StartOptions.Advertise),
            nameof(StartOptions.SiloPort),
            nameof(StartOptions.GatewayPort),
            nameof(StartOptions.Silos),
            nameof(StartOptions.DrainSeconds),
            nameof(StartOptions.DrainDelaySeconds)
        ),
        new(
            "Limits",
            nameof(GatewayOptions.ReadsPerMinute),
            nameof(GatewayOptions.WritesPerMinute),
            nameof(GatewayOptions.RejectionsPerMinute),
            nameof(GatewayOptions.SignUpsPerMinute),
            nameof(GatewayOptions.RequestsAtOnce),
            nameof(GatewayOptions.RequestsWaiting),
            nameof(GatewayOptions.Connections),
            nameof(GatewayOptions.BodyMegabytes),
            nameof(GatewayOptions.BodySeconds),
            nameof(GatewayOptions.StreamsPerClient),
            nameof(GatewayOptions.FeedIdleMinutes),
            nameof(GatewayOptions.FeedsFollowed)
        ),
        new(
            "Only for the Debian package's own jobs",
            nameof(StartOptions.RecordKeptData),
            nameof(StartOptions.PlanCopy),
            nameof(StartOptions.HoldWhile),
            nameof(StartOptions.CountCentres),
            nameof(StartOptions.MaySkip)
        ),
    ];
}
