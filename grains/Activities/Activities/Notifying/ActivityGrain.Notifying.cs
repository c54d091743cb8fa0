using NetworkBackend.Agendas;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>E-mails and calls to an activity's participants.</summary>
internal sealed partial class ActivityGrain : IActivityNotifying
{
    public async Task<Outcome<ActivityView>> SendMessageToParticipants(
        Command command,
        string text,
        CancellationToken cancellation
    )
    {
        var (writtenText, refusal) = NormalisedText.Normalise(text);
        if (writtenText is null)
        {
            return refusal!;
        }

        var message = StoredTextFactory.FromBody(writtenText.Text.Trim());
        AppendExtras extras = new(
            [message],
            ParticipantMail.QueueForParticipantsStatements(
                ParticipantsInStates(RegistrationState.Registered, RegistrationState.Attended),
                ParticipantMail.MessageTypeFor(message.Hash),
                Clock.Now()
            )
        );
        var outcome = await RecordWithCommandChecks(
            command,
            await LoadOrganiserCommandChecks(command.By, [], cancellation),
            it => it.SendMessageToParticipants(command.By, message.Body, message.Hash, Clock.Now(), rawText: text),
            extras,
            cancellation
        );
        return await DispatchOutboxAndBuildView(outcome, command.By, cancellation);
    }

    public Task<Refusal?> CompleteFollowUp(
        Command command,
        ParticipantFollowUp followUp,
        int changesSeen,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().FollowUps.MarkAsDone(command, followUp, changesSeen, cancellation);

    public async Task ExtendOffer(MailedOffer offer, CancellationToken cancellation)
    {
        Command command = new(Caller.System, $"{Id}:mailed:{offer.Registration}@{offer.Until.UtcTicks}", "");
        var outcome = await Record(
            command,
            it => it.ExtendSeatOffer(offer, Clock.Now()),
            AppendExtras.SkipIfNoEvents,
            cancellation
        );
        if (!outcome.Succeeded)
        {
            throw StorageException.Contended();
        }
    }

    public Task<ImmutableArray<ParticipantFollowUp>> ListFollowUps(
        Caller by,
        bool hasMail,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().FollowUps.List(by, hasMail, cancellation);

    public Task<Outcome<ImmutableArray<RegistrationNotice>>> ListRegistrationNotices(
        Caller by,
        RegistrationId id,
        long after,
        int limit,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Views.ListRegistrationNotices(by, id, after, limit, cancellation);

    public async Task<DateTimeOffset?> RestartedOfferDeadline(RegistrationId id, CancellationToken cancellation) =>
        (await LoadCurrent(cancellation))?.State.RestartedOfferDeadline(id, Clock.Now());

    private async Task<ImmutableArray<AffectedParticipant>> AffectedParticipants(
        ImmutableArray<ActivityEvent> events,
        CancellationToken cancellation
    )
    {
        var notices = events.OfType<ParticipantsNotified>().ToArray();
        HashSet<RegistrationId> withEmail =
            notices.Length == 0 ? [] : [.. await followUps.RegistrationsWithEmail(Id, cancellation)];
        return
        [
            .. from notice in notices
            from id in notice.Registrations
            select new AffectedParticipant(id, notice.Aspects) { HasEmail = withEmail.Contains(id) },
        ];
    }

    private async Task<VenueLookup> LoadVenueLookup(CancellationToken cancellation) =>
        (await agenda.CurrentDirectory(cancellation)).Venues;

    /// <summary>If this call is lost, the mailer's next round sends it.</summary>
    private void WakeMailer() => GrainFactory.Mailer.LookNow(CancellationToken.None).Ignore();

    private IEnumerable<RegistrationId> ParticipantsInStates(params RegistrationState[] states) =>
        Committed.Seats.All.Values.Where(it => it.IsSeatedOrWaiting && states.Contains(it.State)).Select(it => it.Id);
}
