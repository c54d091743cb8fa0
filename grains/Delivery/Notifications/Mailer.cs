using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Notifications;

/// <summary>Queues and sends e-mail, every minute and when somebody is waiting for a message.</summary>
[GrainType("mailer")]
internal sealed class Mailer(
    MailWriters writers,
    MailDelivery delivery,
    MailServerProbe probe,
    MailRefusalRecord refusalRecord,
    MailMetrics metrics,
    IMailSender mailSender,
    TimeProvider clock
) : PollingGrain(clock), IMailerGrain
{
    /// <summary>How long a round waits for the mail server. What takes longer goes on beside the next rounds.</summary>
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(5);

    /// <summary>The same at the end of the silo, which may end earlier (<c>--drain-seconds</c>).</summary>
    private static readonly TimeSpan lastTimeout = TimeSpan.FromSeconds(30);

    private bool _isAsked;
    private bool _hasRetriedRefusedMails;

    /// <summary>The reminder polls often enough.</summary>
    protected override TimeSpan? TimerPeriod => null;

    protected override bool CallsOtherServers => true;

    public Task SendQueuedMail(CancellationToken cancellation)
    {
        _isAsked = true;
        PollSoon();
        return Task.CompletedTask;
    }

    public async Task<MailServerTrouble?> GetServerTrouble(CancellationToken cancellation)
    {
        if (!mailSender.IsConfigured)
        {
            return null;
        }

        return probe.ConnectionTrouble ?? await refusalRecord.Read(cancellation);
    }

    public Task<bool> HasConnected(CancellationToken cancellation) => Task.FromResult(probe.HasLastConnectionSucceeded);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        refusalRecord.InvalidateCache();
        return base.OnActivateAsync(cancellationToken);
    }

    /// <summary>
    /// Lets the mail server answer for what it has, so that nobody gets a message again after a restart.
    /// </summary>
    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        metrics.Reset();
        return WaitForSendingUntilTimeout(delivery.FinishSending(), lastTimeout, cancellationToken);
    }

    protected override async Task Poll(CancellationToken cancellation)
    {
        if (!mailSender.IsConfigured)
        {
            return;
        }

        do
        {
            var includesTasks = IsRoundDue;
            IsRoundDue = false;
            _isAsked = false;
            await QueueAndSend(includesTasks, cancellation);
        } while (_isAsked || IsRoundDue);
    }

    private async Task QueueAndSend(bool includesTasks, CancellationToken cancellation)
    {
        probe.RunIfDue();
        if (!_hasRetriedRefusedMails)
        {
            // The operator restarts after a repair, and only an accepted message shows that it has worked.
            _hasRetriedRefusedMails = await delivery.TryMakeRefusedMailsDue(cancellation);
        }

        await writers.QueuePersonalMails(cancellation);
        var sending = delivery.StartSending();
        if (includesTasks)
        {
            await writers.QueueTaskMails(cancellation);
            sending = Task.WhenAll(sending, delivery.StartSending());
        }

        await WaitForSendingUntilTimeout(sending, timeout, cancellation);
        await metrics.UpdateOldestMailAge(cancellation);
    }

    private async Task WaitForSendingUntilTimeout(Task sending, TimeSpan maxWait, CancellationToken cancellation)
    {
        try
        {
            await sending.WaitAsync(maxWait, Clock, cancellation);
        }
        catch (Exception e) when (e is TimeoutException or OperationCanceledException)
        {
            // The mail server thinks about a message. The others are sent meanwhile.
        }
    }
}
