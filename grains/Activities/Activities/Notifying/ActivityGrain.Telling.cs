using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>E-mail to all participants, queued in the transaction of its reason.</summary>
internal sealed partial class ActivityGrain
{
    public async Task<Outcome<ActivityView>> SendMessage(Command command, string text, CancellationToken cancellation)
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

    private IEnumerable<RegistrationId> ParticipantsInStates(params RegistrationState[] states) =>
        Committed.Seats.All.Values.Where(it => it.IsSeatedOrWaiting && states.Contains(it.State)).Select(it => it.Id);
}
