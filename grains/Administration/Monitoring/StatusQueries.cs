using System.Collections.Immutable;
using NetworkBackend.Attention;
using NetworkBackend.Callers;
using NetworkBackend.Hearings;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Removals;
using Orleans.Concurrency;

namespace NetworkBackend.Monitoring;

/// <summary>Reports the health of the installation.</summary>
/// <remarks>
/// It runs on the silo that got the call, and needs neither the grain directory nor the database to start. Reentrant, so that nobody waits behind another
/// call's time limit; it has no state.
/// </remarks>
[GrainType("status-queries"), StatelessWorker, Reentrant]
internal sealed class StatusQueries(
    ClusterCensus census,
    IDatabaseProbe database,
    IMailSender post,
    StatusProbes probes,
    ClockWatch clockWatch,
    TimeProvider clock,
    LastRestore restore,
    HearingLists hearingLists
) : Grain, IStatusQueries
{
    public async Task<Outcome<InstallationStatus>> Read(Caller by, CancellationToken cancellation)
    {
        if (!by.IsOperator)
        {
            return StatusRefusals.NotAnOperator;
        }

        return await Collect(cancellation);
    }

    public async Task<ImmutableArray<TroubleKind>> Troubles(CancellationToken cancellation) =>
        (await Collect(cancellation)).Troubles;

    private async Task<InstallationStatus> Collect(CancellationToken cancellation)
    {
        var askedSilos = census.Take(cancellation);
        var askedDatabase = probes.Ask(database.Read, cancellation);
        var askedClock = probes.Ask(clockWatch.Status, cancellation);
        var askedMailer = Mail(cancellation);
        var askedHearings = HearingFailures(cancellation);
        var (silos, grains) = await askedSilos;
        var (mail, trouble) = await askedMailer;
        InstallationStatus status = new(
            silos,
            grains,
            database.Engine,
            (await askedDatabase).Value,
            mail,
            trouble,
            census.HasDashboard()
        )
        {
            Disk = database.Disk,
            Clock = (await askedClock).Value,
            LastRestore = restore.Lost,
            HearingFailures = await askedHearings,
        };
        return status with { Troubles = TroubleRules.Find(status, clock.GetUtcNow()) };
    }

    private async Task<ImmutableArray<HearingFailure>> HearingFailures(CancellationToken cancellation)
    {
        if (hearingLists.Addresses.IsEmpty)
        {
            return [];
        }

        var (hasResponded, failures) = await probes.Ask(GrainFactory.HearingWatch.Failures, cancellation);
        return hasResponded ? failures : [];
    }

    private async Task<(MailState, MailServerTrouble?)> Mail(CancellationToken cancellation)
    {
        if (!post.IsOpen)
        {
            return (MailState.Off, null);
        }

        var (hasResponded, mail) = await probes.Ask(AskMailer, cancellation);
        return hasResponded ? mail : (MailState.Unknown, null);
    }

    private async Task<(MailState, MailServerTrouble?)> AskMailer(CancellationToken cancellation)
    {
        var mailer = GrainFactory.Mailer;
        if (await mailer.Trouble(cancellation) is { } trouble)
        {
            return (MailState.Failing, trouble);
        }

        var hasConnected = await mailer.HasConnected(cancellation);
        return (hasConnected ? MailState.Working : MailState.Unknown, null);
    }
}
