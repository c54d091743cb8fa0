using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Html;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>The erasure of texts, and the search for what to erase.</summary>
internal sealed partial class ConsultationGrain
{
    public async Task<bool> Mentions(Caller by, string words, CancellationToken cancellation)
    {
        if (Unknown(by) is not null)
        {
            return false;
        }

        var state = Journal.Durable.State;
        var response = state.Response.Concerns(by) ? state.Response : JointResponse.None;
        var statements = response.Verdicts.Where(it => response.ShowsVerdicts || it.Centre == by.Organisation);
        var hashes =
            response.Parts.Select(it => it.Stored).Union(statements.Select(it => it.TextHash).OfType<string>());
        var bodies = await texts.Bodies([.. hashes], cancellation);
        string[] all = [state.Profile.Title, .. response.Parts.Select(it => it.Title), .. bodies.Values];
        return words.NormalizeLeniently().Split([' ', '-'], StringSplitOptions.RemoveEmptyEntries)
            .All(word => all.Any(text => text.Contains(word, StringComparison.OrdinalIgnoreCase)));
    }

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
