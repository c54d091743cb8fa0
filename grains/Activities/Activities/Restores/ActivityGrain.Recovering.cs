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
        Command command = new(Caller.System, $"{Id}:renew@{Journal.LastCommit.Version}", "");
        var outcome = await Record(command, Decide, AppendExtras.SkipIfNoEvents, cancellation);
        if (!outcome.Succeeded)
        {
            // Another call is renewing them, and they must not expire meanwhile.
            throw StorageException.Contended();
        }

        Decision<ActivityEvent> Decide(Activity activity)
        {
            var decision = activity.RestartAnswerDeadlines(resumed, renewed, Clock.Now());
            var changes = decision.Events.OfType<SeatsChanged>().SelectMany(it => it.Changes).ToArray();
            var marks = changes.Select(change =>
                Statement.Of(
                    $"UPDATE registrant SET renewed_until = {change.OfferUntil ?? change.ChooseUntil} WHERE registration = {change.Registration.Value}"
                )
            );

            // Other changes of a seat send their own notice.
            var askedChanges = changes.Where(it =>
                it.State != RegistrationState.Offered || it.Cause == SeatCause.Reshaped
            );
            var mail = ParticipantMail.QueueForParticipantsStatements(
                askedChanges.Select(it => it.Registration),
                ParticipantMail.Reshaped,
                Clock.Now()
            );
            return decision with { Statements = [.. marks, .. mail] };
        }
    }

    private async Task RenewUnsentOffers(DateTimeOffset now, CancellationToken cancellation)
    {
        var offers = Committed.Seats.OffersAndChoicesExpiredBy(now).Where(it => it.State == RegistrationState.Offered);
        if (!offers.Any())
        {
            return;
        }

        var mails = await GrainFactory.NotificationSettings.ListUndeliveredMail([.. offers.Select(it => it.Id)], cancellation);
        var unsent = mails.Where(it => it.Trouble == MailTrouble.Delayed).Select(it => it.Registration).ToArray();
        var waiting = await GetOrCreateParticipants()
            .Offers.FindWaitingForCall(offers.Select(it => it.Id), cancellation);
        if (unsent.Length == 0 && waiting.Count == 0)
        {
            return;
        }

        Command command = new(Caller.System, $"{Id}:unsent@{Journal.LastCommit.Version}", "");
        var outcome = await Record(
            command,
            it => it.HoldUnreachedOffers(waiting, now).Then(events => it.With(events).RestartUnsentOffers(unsent, now)),
            AppendExtras.SkipIfNoEvents,
            cancellation
        );
        if (!outcome.Succeeded)
        {
            throw StorageException.Contended();
        }
    }
}
