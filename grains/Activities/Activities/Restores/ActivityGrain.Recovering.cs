using NetworkBackend.Journals;
using NetworkBackend.Notifications;

namespace NetworkBackend.Activities;

/// <summary>What protects participants from downtime, delayed e-mail and a restore.</summary>
internal sealed partial class ActivityGrain
{
    protected override async Task OnResumedAfterDowntime(DateTimeOffset resumed, CancellationToken cancellation)
    {
        // Staff are reminded of an offer that waits for a call now, and not after a further time to answer.
        await RenewUnsentOffers(Clock.Now(), cancellation);
        var renewed = await registrants.LoadRenewedDeadlines(Id, cancellation);
        await RenewDeadlines(
            "renew",
            it => it.RestartDeadlinesAfterDowntime(resumed, renewed, Clock.Now()),
            cancellation
        );
    }

    private async Task RenewUnsentOffers(DateTimeOffset now, CancellationToken cancellation)
    {
        var offers = Committed.Seats.OffersAndChoicesExpiredBy(now).Where(it => it.State == RegistrationState.Offered);
        if (!offers.Any())
        {
            return;
        }

        var mails = await GrainFactory.NotificationSettings.ListUndeliveredMail(
            [.. offers.Select(it => it.Id)],
            cancellation
        );
        var unsent = mails.Where(it => it.Trouble == MailTrouble.Delayed).Select(it => it.Registration).ToArray();
        var waiting = await Participants.Offers.FindWaitingForCall(offers.Select(it => it.Id), cancellation);
        if (unsent.Length == 0 && waiting.Count == 0)
        {
            return;
        }

        await RenewDeadlines("unsent", it => it.RenewUnreachedOffers(waiting, unsent, now), cancellation);
    }

    private async Task RenewDeadlines(
        string step,
        Func<Activity, Decision<ActivityEvent>> decide,
        CancellationToken cancellation
    )
    {
        var command = Command.Internal(Caller.System, $"{Id}:{step}@{Journal.LastCommit.Version}");
        var outcome = await Execute(command, decide, cancellation, CommandOptions.SkipsEmptyCommand);
        if (!outcome.Succeeded)
        {
            // Another call is renewing them, and they must not expire meanwhile.
            throw StorageException.Contended();
        }
    }
}
