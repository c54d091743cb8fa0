using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>The erasure of texts.</summary>
internal sealed partial class ConsultationGrain
{
    public async Task<Outcome<ResponseView>> Redact(Command command, ResponseRedaction redaction, CancellationToken cancellation)
    {
        var response = Journal.Durable.State.Response;
        if ((Hidden(command.By) ?? response.CannotRedact(command.By)) is { } refusal)
        {
            return refusal; // before the whole history is read
        }

        List<string> found = [];
        await foreach (var (recorded, _) in Journal.History(cancellation))
        {
            var change = EventJson<ConsultationEvent>.Read(recorded.Type, recorded.Payload);
            found.AddRange(response.TextsOf(change, EventTexts.HashOf(recorded.Payload), redaction));
        }

        ImmutableArray<string> hashes = [.. found.Distinct()];
        var outcome = await Answer(
            command, it => it.Redact(command.By, redaction, hashes).Unless(CommandTextFields.RedactionReason.Check(redaction.Reason)),
            ErasedTexts.Of(Journal.Stream, hashes.RemoveAll(response.Redacted.Contains)), cancellation);
        await outbox.DispatchSoon(Id, Journal, cancellation);
        return outcome;
    }
}
