using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>E-mail to all participants, queued in the transaction of its reason.</summary>
internal sealed partial class ActivityGrain
{
    public async Task<Outcome<ActivityView>> SendMessage(Command command, string text, CancellationToken cancellation)
    {
        var (written, refusal) = NormalisedText.Of(text);
        if (written is null)
        {
            return refusal!;
        }

        var message = WrittenText.Of("", written.Text.Trim());
        AppendExtras extras = new(
            [message],
            ParticipantMail.Tell(
                ParticipantsIn(RegistrationState.Registered, RegistrationState.Attended),
                ParticipantMail.MessageWith(message.Hash),
                Clock.Now()
            )
        );
        var outcome = await RecordChecked(
            command,
            await ChecksFor(command.By, [], cancellation),
            it => it.SendMessage(command.By, message.Body, message.Hash, Clock.Now(), rawText: text),
            extras,
            cancellation
        );
        return await DispatchAndView(outcome, command.By, cancellation);
    }

    private IEnumerable<RegistrationId> ParticipantsIn(params RegistrationState[] states) =>
        Journal
            .DurableState.State.Seats.All.Values.Where(it => it.TakesPart && states.Contains(it.State))
            .Select(it => it.Id);
}
