using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Deletes drafts, restores them, and erases those that nobody restored.</summary>
internal sealed partial class UpdateGrain
{
    /// <summary>The recorded reason, for the centre's staff.</summary>
    private const string NotRestored = "Utkastet ble slettet, og ingen hentet det tilbake.";

    public Task<Outcome<UpdateView>> Delete(Command command, CancellationToken cancellation) =>
        RecordAndView(command, (it, viewer) => it.Delete(viewer, Clock.Now()), AppendExtras.None, cancellation);

    public Task<Outcome<UpdateView>> Restore(Command command, CancellationToken cancellation) =>
        RecordAndView(command, (it, viewer) => it.Restore(viewer), AppendExtras.None, cancellation);

    public async Task<Outcome<DeletedUpdate>> GetDeleted(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        DeactivateSoonIfUnknown();
        var durable = Journal.LastCommit;
        if (durable.State.CheckCanReadDeletedDraft(by) is { } refusal)
        {
            return refusal;
        }

        var view = await history.LoadViewForCaller(Id, durable, by, cancellation);
        return new DeletedUpdate(view, durable.State.EraseAt!.Value);
    }

    /// <summary>Withdraws the update before its texts are erased, also if it is a deleted draft.</summary>
    private Task<Outcome<UpdateView>> WithdrawForErasure(Command command, string reason, CancellationToken cancellation)
    {
        var storedText = StoredTextFactory.FromBody(reason);
        var extras = AppendExtras.None with { Texts = [storedText] };
        return RecordAndView(
            command,
            (it, viewer) => it.WithdrawForErasure(viewer, reason, storedText.Hash, Clock.Now()),
            extras,
            cancellation
        );
    }

    private async Task EraseDeletedDraft(Update update, CancellationToken cancellation)
    {
        var storedText = StoredTextFactory.FromBody(NotRestored);
        var extras = AppendExtras.None with { Texts = [storedText] };
        Command command = new(update.SystemEditor, $"{Id}@{update.EraseAt:O}", "") { IsExpiry = true };
        var outcome = await RecordAndView(
            command,
            (it, _) => it.WithdrawForErasureWhenDue(NotRestored, storedText.Hash, Clock.Now()),
            extras,
            cancellation
        );
        if (outcome is { Succeeded: true, Value.State: UpdateState.Withdrawn })
        {
            await Erase(command with { Id = $"{command.Id}:erase" }, NotRestored, cancellation);
        }
    }
}
