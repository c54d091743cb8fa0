using NetworkBackend.Activities.Access;

namespace NetworkBackend.Activities;

/// <summary>Reads the messages to an activity's participants, and whom a message or a change reaches.</summary>
internal sealed class ParticipantMessaging(
    ActivityId activityId,
    IJournal<Activity, ActivityEvent> journal,
    IEventStore store,
    Registrants registrants,
    FollowUpRows followUps
)
{
    private Activity Committed => journal.LastCommit.State;

    /// <summary>Everybody with a seat, except those who were erased.</summary>
    public async Task<ImmutableArray<AffectedParticipant>> ListRecipients(CancellationToken cancellation)
    {
        var known = await registrants.RegistrationsNotErased(activityId, cancellation);
        HashSet<RegistrationId> withEmail = [.. await followUps.RegistrationsWithEmail(activityId, cancellation)];
        return MessageDelivery.SelectRecipients(known.Select(Committed.Seats.FindRegistration), withEmail);
    }

    /// <summary>Those whom the events notify.</summary>
    public async Task<ImmutableArray<AffectedParticipant>> ListAffectedParticipants(
        ImmutableArray<ActivityEvent> events,
        CancellationToken cancellation
    )
    {
        var notices = events.OfType<ParticipantsNotified>().ToArray();
        HashSet<RegistrationId> withEmail =
            notices.Length == 0 ? [] : [.. await followUps.RegistrationsWithEmail(activityId, cancellation)];
        return
        [
            .. from notice in notices
            from id in notice.Registrations
            select new AffectedParticipant(id, notice.Aspects) { HasEmail = withEmail.Contains(id) },
        ];
    }

    public async Task<ImmutableArray<SentMessageView>> ListSent(
        Activity activity,
        Caller by,
        CancellationToken cancellation
    )
    {
        var messages = new ParticipantAccess(activity, by).ReadableSentMessages;
        if (messages.IsEmpty)
        {
            return [];
        }

        var hashes = messages.Select(it => it.TextHash).Distinct();
        var texts = await store.ReadTexts(journal.Stream, [.. hashes], cancellation);
        return
        [
            .. messages.Select(it => new SentMessageView(
                it.Number,
                it.At,
                texts.GetValueOrDefault(it.TextHash)?.Body,
                it.Untold,
                it.Audience
            )),
        ];
    }

    /// <summary>The messages for somebody who has these registrations, except erased ones.</summary>
    public async Task<ImmutableArray<ReceivedMessage>> ListReceived(
        ImmutableArray<RegistrationView> own,
        CancellationToken cancellation
    )
    {
        var activity = Committed;
        var registrations = own.Select(it => activity.Seats.FindRegistration(it.Id)!);
        var messages = activity.Messages.ShownTo([.. registrations]);
        if (messages.IsEmpty)
        {
            return [];
        }

        var hashes = messages.Select(it => it.TextHash).Distinct();
        var texts = await store.ReadTexts(journal.Stream, [.. hashes], cancellation);
        return
        [
            .. from message in messages
            let text = texts.GetValueOrDefault(message.TextHash)?.Body
            where text is not null
            select new ReceivedMessage(message.At, text),
        ];
    }
}
