using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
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
                With(RegistrationState.Registered, RegistrationState.Attended),
                ParticipantMail.MessageWith(message.Hash),
                Clock.Now()
            )
        );
        var outcome = await RecordChecked(
            command,
            await ChecksFor(command.By, [], cancellation),
            activity =>
                activity
                    .SendMessage(command.By, message.Body, message.Hash, Clock.Now())
                    .Unless(CommandTextFields.Message.Check(text)),
            extras,
            cancellation
        );
        return await Shown(outcome, command.By, cancellation);
    }

    private IEnumerable<RegistrationId> With(params RegistrationState[] states) =>
        Journal
            .Durable.State.Seats.All.Values.Where(it => it.TakesPart && states.Contains(it.State))
            .Select(it => it.Id);
}
