using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Deletes drafts, restores them, and erases those that nobody restored.</summary>
internal sealed partial class UpdateGrain
{
    /// <summary>The recorded reason, for the centre's staff.</summary>
    private const string NotRestored = "Utkastet ble slettet, og ingen hentet det tilbake.";

    public Task<Outcome<UpdateView>> Delete(Command command, CancellationToken cancellation) =>
        Record(command, (it, who) => it.Delete(who, Clock.Now()), AppendExtras.None, cancellation);

    public Task<Outcome<UpdateView>> Restore(Command command, CancellationToken cancellation) =>
        Record(command, (it, who) => it.Restore(who), AppendExtras.None, cancellation);

    public async Task<Outcome<DeletedUpdate>> GetDeleted(Caller by, CancellationToken cancellation)
    {
        await Journal.Settled(cancellation);
        ForgetIfUnknown();
        var durable = Journal.Durable;
        return
            durable.State is { State: UpdateState.Deleted, EraseAt: { } at } update
            && by.MayReadFor(update.Owner)
            && by.MayReadUpdates()
            ? new DeletedUpdate(await history.View(Id, durable, by, cancellation), at)
            : UpdateRefusals.NotFound;
    }

    /// <summary>Withdraws the update before its texts are erased, also if it is a deleted draft.</summary>
    private Task<Outcome<UpdateView>> Discard(Command command, string reason, CancellationToken cancellation)
    {
        var stored = WrittenText.Of("", reason);
        return Record(
            command,
            (it, who) => it.Discard(who, reason, stored.Hash, Clock.Now()),
            AppendExtras.None with
            {
                Texts = [stored],
            },
            cancellation
        );
    }

    private async Task EraseDeleted(Update update, CancellationToken cancellation)
    {
        var stored = WrittenText.Of("", NotRestored);
        Command command = new(update.SystemEditor, $"{Id}@{update.EraseAt:O}", "") { IsExpiry = true };
        var outcome = await Record(
            command,
            (now, _) => now.DiscardWhenDue(NotRestored, stored.Hash, Clock.Now()),
            AppendExtras.None with
            {
                Texts = [stored],
            },
            cancellation
        );
        if (outcome is { Succeeded: true, Value.State: UpdateState.Withdrawn })
        {
            await Erase(command with { Id = $"{command.Id}:erase" }, NotRestored, cancellation);
        }
    }
}
