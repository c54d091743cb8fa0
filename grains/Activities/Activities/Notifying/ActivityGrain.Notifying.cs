using NetworkBackend.Activities.Access;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Journals;

namespace NetworkBackend.Activities;

/// <summary>E-mails and calls to an activity's participants.</summary>
internal sealed partial class ActivityGrain : IActivityNotifying
{
    /// <summary>Every list of tasks asks for the calls, and reading them takes the whole history.</summary>
    private (long Version, CallLogReader Reader)? _callLog;

    private ParticipantMessaging Messaging => new(Id, Journal, store, registrants, followUps);

    public async Task<Outcome<ActivityView>> SendMessageToParticipants(
        Command command,
        ParticipantMessage message,
        CancellationToken cancellation
    )
    {
        var (writtenText, refusal) = NormalisedText.Normalise(message.Text);
        if (writtenText is null)
        {
            return refusal!;
        }

        var text = writtenText.Text.Trim();
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        var recipients = await Messaging.ListRecipients(cancellation);
        var delivery = MessageDelivery.Plan(recipients, message.ListsCalls, mail.HasMailServer);
        var view = await ExecuteAsOrganiser(
            command,
            it => it.SendMessageToParticipants(command.By, text, Clock.Now(), message, delivery),
            cancellation,
            checks
        );
        return view.Select(it => it with { Told = recipients });
    }

    public Task<Refusal?> MarkParticipantAsContacted(
        Command command,
        ParticipantFollowUp followUp,
        int changesSeen,
        CancellationToken cancellation
    ) => Participants.FollowUps.MarkAsDone(command, followUp, changesSeen, cancellation);

    public async Task<CallLog> GetCallLog(Caller by, CancellationToken cancellation)
    {
        var (activity, version) = await Read(cancellation);
        if (!new ParticipantAccess(activity, by).CanReadParticipants)
        {
            return CallLog.Empty;
        }

        if (_callLog is not { } read || read.Version != version)
        {
            read = (version, await CallLogReader.Read(Journal, cancellation));
            _callLog = read;
        }

        return read.Reader.ToLog(Clock.Now());
    }

    public async Task<Refusal?> UndoCall(Command command, CallReversal reversal, CancellationToken cancellation)
    {
        var log = await GetCallLog(command.By, cancellation);
        var call = log.Calls.FirstOrDefault(it => it.Id == reversal.Id);
        return await Participants.FollowUps.Undo(command, reversal.Id, call, cancellation);
    }

    public async Task ExtendSeatOfferDeadline(MailedOffer offer, CancellationToken cancellation)
    {
        var command = Command.Internal(Caller.System, $"{Id}:mailed:{offer.Registration}@{offer.Until.UtcTicks}");
        var outcome = await Execute(
            command,
            it => it.AnswerDeadlines.ExtendSeatOffer(offer, Clock.Now()),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
        if (!outcome.Succeeded)
        {
            throw StorageException.Contended();
        }
    }

    public async Task<ImmutableArray<ParticipantFollowUp>> ListParticipantsToContact(
        Caller by,
        bool hasMail,
        CancellationToken cancellation
    )
    {
        var stored = await Participants.FollowUps.ListStored(by, hasMail, cancellation);
        var log = stored.Any(it => it.Kind == FollowUpKind.Change) ? await GetCallLog(by, cancellation) : CallLog.Empty;
        return Committed.FilterOpenFollowUps(stored, log, Clock.Now());
    }

    public async Task<ImmutableArray<SentMessageView>> ListSentMessages(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return await Messaging.ListSent(current.State, by, cancellation);
    }

    public async Task<ImmutableArray<ReceivedMessage>> ListReceivedMessages(Caller by, CancellationToken cancellation)
    {
        var own = await Participants.Views.ListOwn(by, cancellation);
        return own.Succeeded ? await Messaging.ListReceived(own.Value, cancellation) : [];
    }

    public Task<Outcome<ImmutableArray<RegistrationNotice>>> ListRegistrationNotices(
        Caller by,
        RegistrationId id,
        long after,
        int limit,
        CancellationToken cancellation
    ) => Participants.Views.ListRegistrationNotices(by, id, after, limit, cancellation);

    public async Task<DateTimeOffset?> PreviewRestartedOfferDeadline(RegistrationId id, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return current.State.AnswerDeadlines.RestartedOfferDeadline(id, Clock.Now());
    }

    private async Task<VenueLookup> LoadVenueLookup(CancellationToken cancellation) =>
        (await agenda.CurrentDirectory(cancellation)).Venues;

    /// <summary>If this call is lost, the mailer's next round sends it.</summary>
    private void WakeMailer() => GrainFactory.Mailer.SendQueuedMail(CancellationToken.None).Ignore();
}
