using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>The erasure of texts, and the search for what to erase.</summary>
internal sealed partial class ConsultationGrain
{
    public async Task<bool> Mentions(Caller by, string words, CancellationToken cancellation) =>
        CheckCanRead(by) is null && await textParts.ContainsWords(by, words, cancellation);

    public async Task<ImmutableArray<TextPart>> Parts(Caller by, string words, CancellationToken cancellation) =>
        CheckCanRead(by) is null ? await textParts.FindPartsWithWords(by, words, cancellation) : [];

    public async Task<ImmutableArray<SearchablePart>> SearchableParts(Caller by, CancellationToken cancellation) =>
        CheckCanRead(by) is null ? [.. await textParts.ReadParts(by, cancellation)] : [];

    public async Task<Outcome<ResponseView>> Redact(
        Command command,
        ResponseRedaction redaction,
        CancellationToken cancellation
    )
    {
        var response = Committed.Response;
        var refusal = CheckCanReadResponse(command.By) ?? response.CheckCanRedact(command.By);
        if (refusal is not null)
        {
            return refusal; // before the whole history is read
        }

        var inventory = await textParts.ReadTextInventory(cancellation);
        var hashes = inventory.HashesErasedBy(redaction);
        var outcome = await RecordAndViewResponse(
            command,
            consultation => consultation.RedactResponseTextOrTitle(command.By, redaction, hashes),
            ErasedTexts.ErasureAppendExtras(Journal.Stream, hashes.RemoveAll(response.Redacted.Contains)),
            cancellation
        );
        await outbox.DispatchWithBriefWait(Id, Journal, cancellation);
        return outcome;
    }
}
