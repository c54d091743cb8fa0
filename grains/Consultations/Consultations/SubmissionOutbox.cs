using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using NetworkBackend.Callers;
using NetworkBackend.Journals;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Consultations;

/// <summary>The outbox message that publishes the announcement of a submission.</summary>
/// <param name="Hash">The hash of the submitted file.</param>
internal sealed record AnnounceSubmission(FileHash Hash);

/// <summary>
/// Publishes the joint update that announces a submission. Each step is a command with its own id, so that nothing is published twice after a crash between two
/// steps. One instance per activation.
/// </summary>
internal sealed partial class SubmissionOutbox(IGrainFactory grains, TimeProvider clock, ILogger<SubmissionOutbox> log) : IScoped
{
    /// <summary>The message that makes the announcement leave a network with its text.</summary>
    public const string NetworkRemoved = """{"networkRemoved":true}""";

    private readonly OutboxDispatcher _dispatcher = new(clock);

    /// <summary>Dispatches messages and waits up to two seconds. <see cref="OutboxSweeperGrain"/> delivers the rest.</summary>
    public Task DispatchSoon(ConsultationId id, IJournal<Consultation, ConsultationEvent> journal, CancellationToken cancellation) =>
        _dispatcher.DispatchSoon(journal, DeliveryFor(id, journal), e => DeliveryFailed(e, id), cancellation);

    /// <summary>Delivers all undelivered messages in the database, whichever activation recorded them. Returns true if none is left.</summary>
    public Task<bool> DispatchAll(ConsultationId id, IJournal<Consultation, ConsultationEvent> journal, CancellationToken cancellation) =>
        _dispatcher.DispatchAll(journal, DeliveryFor(id, journal), e => DeliveryFailed(e, id), cancellation);

    private Func<long, string, Task> DeliveryFor(ConsultationId id, IJournal<Consultation, ConsultationEvent> journal) =>
        (_, message) => Deliver(id, journal.Durable.State, message);

    private async Task Deliver(ConsultationId id, Consultation of, string message)
    {
        if (message != NetworkRemoved)
        {
            await Post(id, of);
        }

        var update = grains.Update(SubmissionAnnouncement.IdFor(id));
        foreach (var (network, _) in of.RemovedFrom)
        {
            // Refused if the announcement never had the network, which leaves nothing to do.
            Command command = new(Caller.System, $"{id}:announce:remove-{network}", "");
            await update.RemoveNetwork(command, new(network, Reason: null), CancellationToken.None);
        }
    }

    /// <summary>A signature includes consent to the announcement: the signatories co-publish it in their feeds.</summary>
    private async Task Post(ConsultationId id, Consultation of)
    {
        var submission = of.Response.Submission!;
        var all = of.Response.Named.Where(it => it.IsSignature).Select(it => it.Centre).ToImmutableArray();

        // A centre owns it, because a member can own news only where a network allows that.
        var signed = all.RemoveRange(await grains.CentreQueries.Missing(all, CancellationToken.None));
        var owner = signed.IsEmpty || signed.Contains(of.Response.Lead) ? of.Response.Lead : signed[0];
        var update = grains.Update(SubmissionAnnouncement.IdFor(id));
        UpdateContent content = new([SubmissionAnnouncement.Of(of, submission)], of.Profile.Topics, [], of.Profile.Network is { } network ? [network] : []);
        UpdateDraft draft = new(owner, content, signed.Remove(owner), submission.At)
        {
            InviteMembers = [.. await grains.MembersAmong(all.RemoveRange(signed), CancellationToken.None)],
        };
        if ((await update.Draft(CommandFor("draft"), draft, CancellationToken.None)).Refusal is { } refusal)
        {
            throw new StorageException(refusal.Code, refusal.Detail);
        }

        foreach (var signer in draft.Invite.Concat(draft.InviteMembers))
        {
            Check(id, await update.Answer(CommandFor($"accept-{signer}"), new(signer, ConsentAnswer.Accept), CancellationToken.None));
        }

        // An op-ed names only its signers. A lead that is none of them decides for itself whether to publish the draft.
        if (!of.IsOpEd || signed.Contains(owner))
        {
            Check(id, await update.Publish(CommandFor("publish"), CancellationToken.None));
        }

        Command CommandFor(string step) => new(Caller.System, $"{id}:announce:{step}", "");
    }

    /// <summary>
    /// Logs a refusal, for example if staff withdrew the draft. If another delivery has the same command in progress, an exception makes the outbox retry.
    /// </summary>
    private void Check(ConsultationId id, Outcome<UpdateView> outcome)
    {
        if (outcome.Refusal is { } refusal)
        {
            if (refusal == CommonRefusals.InProgress)
            {
                throw new StorageException(refusal.Code, refusal.Detail);
            }

            Refuses(id, refusal.Code);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The joint update on the response to {Consultation} is not published yet; it is tried again")]
    private partial void DeliveryFailed(Exception error, ConsultationId consultation);

    [LoggerMessage(Level = LogLevel.Error, Message = "The joint update on the response to {Consultation} was refused: {Code}")]
    private partial void Refuses(ConsultationId consultation, string code);
}
