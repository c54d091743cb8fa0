using NetworkBackend.Hearings;
using NetworkBackend.Notifications;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Removals;
using Orleans.Concurrency;

namespace NetworkBackend.Monitoring;

/// <summary>Reports the health of the installation.</summary>
/// <remarks>
/// It runs on the silo that got the call, and needs neither the grain directory nor the database to start. Reentrant,
/// so that nobody waits behind another call's time limit; it has no state.
/// </remarks>
[GrainType("status-queries"), StatelessWorker, Reentrant]
internal sealed class StatusQueries(
    ClusterCensus census,
    IDatabaseProbe database,
    IMailSender mailSender,
    StatusProbes probes,
    ClockWatch clockWatch,
    TimeProvider clock,
    LastRestore restore,
    HearingLists hearingLists
) : Grain, IStatusQueries
{
    public async Task<Outcome<InstallationStatus>> GetStatus(Caller by, CancellationToken cancellation)
    {
        if (!by.IsOperator)
        {
            return StatusRefusals.NotAnOperator;
        }

        return await CollectStatus(cancellation);
    }

    public async Task<ImmutableArray<TroubleKind>> ListTroubles(CancellationToken cancellation) =>
        (await CollectStatus(cancellation)).Troubles;

    private async Task<InstallationStatus> CollectStatus(CancellationToken cancellation)
    {
        var askedSilos = census.CountSilosAndGrains(cancellation);
        var askedDatabase = probes.ProbeWithTimeLimit(database.ReadDatabaseFacts, cancellation);
        var askedClock = probes.ProbeWithTimeLimit(clockWatch.ReadStatus, cancellation);
        var askedMailer = ProbeMailState(cancellation);
        var askedHearings = ProbeHearingFailures(cancellation);
        var (silos, grains) = await askedSilos;
        var (mail, trouble) = await askedMailer;
        InstallationStatus status = new(
            silos,
            grains,
            database.Engine,
            (await askedDatabase).Value,
            mail,
            trouble,
            census.HasOrleansDashboard()
        )
        {
            Disk = database.Disk,
            Clock = (await askedClock).Value,
            LastRestore = restore.PeriodLost,
            HearingFailures = await askedHearings,
        };
        var now = clock.GetUtcNow();
        return status with
        {
            Troubles = TroubleRules.FindTroubles(status, now),
            Notice = DutyRules.FindNotice(status, now),
        };
    }

    private async Task<ImmutableArray<HearingFailure>> ProbeHearingFailures(CancellationToken cancellation)
    {
        if (hearingLists.ListUrls.IsEmpty)
        {
            return [];
        }

        var (hasResponded, failures) = await probes.ProbeWithTimeLimit(
            GrainFactory.HearingWatch.ListFailures,
            cancellation
        );
        return hasResponded ? failures : [];
    }

    private async Task<(MailState, MailServerTrouble?)> ProbeMailState(CancellationToken cancellation)
    {
        if (!mailSender.IsConfigured)
        {
            return (MailState.Off, null);
        }

        var (hasResponded, mail) = await probes.ProbeWithTimeLimit(ReadMailerState, cancellation);
        return hasResponded ? mail : (MailState.Unknown, null);
    }

    private async Task<(MailState, MailServerTrouble?)> ReadMailerState(CancellationToken cancellation)
    {
        var mailer = GrainFactory.Mailer;
        if (await mailer.GetServerTrouble(cancellation) is { } trouble)
        {
            return (MailState.Failing, trouble);
        }

        var hasConnected = await mailer.HasConnected(cancellation);
        return (hasConnected ? MailState.Working : MailState.Unknown, null);
    }
}
