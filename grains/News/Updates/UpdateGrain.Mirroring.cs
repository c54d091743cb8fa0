using NetworkBackend.Callers;
using NetworkBackend.Journals;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Follows a post of another website, by the same decisions as any other draft or revision.</summary>
internal sealed partial class UpdateGrain
{
    /// <summary>The recorded reason, for the owner's staff.</summary>
    private const string RemovedAtSource = "Fjernet fra nettstedet som saken kom fra.";

    public async Task<Outcome<ExternalUpdate>> Mirror(Command command, ExternalPost post, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        if (Update.CheckMirroring(command.By, post.Draft.Owner) is { } refusal)
        {
            return refusal;
        }

        await KeepRemoved(post.Draft.Owner, post.Draft.Content.Texts, source: null, post.ExternalId, cancellation);
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            await Journal.Settled(cancellation);
            var outcome = Exists ? await TryCorrect(command, post, cancellation) : await TryCreate(command, post, cancellation);
            if (outcome is not null)
            {
                return outcome;
            }
        }

        throw StorageException.Contended();
    }

    public async Task<Outcome<ExternalUpdate>> GetExternal(Caller by, CancellationToken cancellation)
    {
        await Journal.Settled(cancellation);
        ForgetIfUnknown();
        var durable = Journal.Durable;
        return durable.State.CheckMirroring(by) is { } refusal
            ? refusal
            : new ExternalUpdate(await history.View(Id, durable, by, cancellation), durable.State.IsLocked, Result: null);
    }

    public Task<Outcome<UpdateView>> WithdrawAtSource(Command command, CancellationToken cancellation)
    {
        var reason = WrittenText.Of("", RemovedAtSource);
        var extras = AppendExtras.Silent with { Texts = [reason] };
        return Record(command, (it, who) => it.WithdrawAtSource(who.By, reason.Hash, Clock.Now()), extras, cancellation);
    }

    /// <returns>Null if a concurrent request was first.</returns>
    private async Task<Outcome<ExternalUpdate>?> TryCreate(Command command, ExternalPost post, CancellationToken cancellation)
    {
        if (post.Draft.Publish && !command.By.MayPublishUpdates())
        {
            return UpdateRefusals.PublishOutOfScope;
        }

        var created = await Create(command, post.Draft, source: null, cancellation, WrittenText.Salted(post.ExternalId));
        return created.Refusal == UpdateRefusals.Exists
            ? null
            : created.Select(it => new ExternalUpdate(it, IsLocked: false, MirrorResult.Created));
    }

    /// <returns>Null if a concurrent request was first.</returns>
    private async Task<Outcome<ExternalUpdate>?> TryCorrect(Command command, ExternalPost post, CancellationToken cancellation)
    {
        var (before, version) = Journal.Durable;
        if (before.Ignores(post))
        {
            // Nothing is recorded, because even the request's fingerprint would be a digest of erased content.
            return (await GetExternal(command.By, cancellation)).Select(it => it with { Result = MirrorResult.Ignored });
        }

        var (revised, isOld) = await TryRevise(command, before.ChangeTo(post), cancellation, isMirrored: true);
        var result = revised.Value?.Version > version ? MirrorResult.Changed : MirrorResult.Unchanged;
        return isOld ? null : revised.Select(it => new ExternalUpdate(it, IsLocked: false, result));
    }
}
