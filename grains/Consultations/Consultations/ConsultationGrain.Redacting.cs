using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>The erasure of texts, and the search for what to erase.</summary>
internal sealed partial class ConsultationGrain
{
    public async Task<bool> Mentions(Caller by, string words, CancellationToken cancellation) =>
        CannotRead(by) is null && await textParts.Mention(by, words, cancellation);

    public async Task<ImmutableArray<TextPart>> Parts(Caller by, string words, CancellationToken cancellation) =>
        CannotRead(by) is null ? await textParts.With(by, words, cancellation) : [];

    public async Task<Outcome<ResponseView>> Redact(
        Command command,
        ResponseRedaction redaction,
        CancellationToken cancellation
    )
    {
        var response = Journal.DurableState.State.Response;
        var refusal = CannotReadResponse(command.By) ?? response.CannotRedact(command.By);
        if (refusal is not null)
        {
            return refusal; // before the whole history is read
        }

        var inventory = await textParts.Inventory(cancellation);
        var hashes = inventory.HashesFor(redaction);
        var outcome = await RecordResponse(
            command,
            consultation => consultation.Redact(command.By, redaction, hashes),
            ErasedTexts.Of(Journal.Stream, hashes.RemoveAll(response.Redacted.Contains)),
            cancellation
        );
        await outbox.DispatchSoon(Id, Journal, cancellation);
        return outcome;
    }
}
