using NetworkBackend.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Imports;

/// <summary>Reads the updates of a website's post. Where several are stored, it leaves one listed, or none.</summary>
internal sealed class PostCopies(IGrainFactory grains, UpdateLookup lookup) : ISingleton
{
    /// <summary>The beginning of the ids of the intake's commands.</summary>
    public const string IntakeCommands = "intake:";

    /// <summary>Those of these updates that exist, and those that they were merged into.</summary>
    public async Task<List<PostCopy>> ReadWithMergeTargets(IEnumerable<UpdateId> ids, CancellationToken cancellation)
    {
        List<PostCopy> copies = [];
        Queue<UpdateId> pending = new(ids.Distinct());
        while (pending.TryDequeue(out var id))
        {
            if (copies.Exists(it => it.Id == id) || await ReadWithMergeTargets(id, cancellation) is not { } copy)
            {
                continue;
            }

            copies.Add(copy);
            if (copy.View.MergedInto is { } into)
            {
                pending.Enqueue(into);
            }
        }

        return copies;
    }

    /// <summary>Each step follows from the stored states, so the next run completes an interrupted one.</summary>
    public async Task MergeOrWithdrawDuplicateCopies(
        OrganisationId owner,
        List<PostCopy> copies,
        CancellationToken cancellation
    )
    {
        Caller editor = new(Person: null, owner, Role.Editor, Scopes: [], Key: null);
        foreach (var copy in copies.Where(it => it.TextWrittenBy != PostWriter.Staff && it.View.Owner == owner))
        {
            var command = Command.Internal(editor, $"{IntakeCommands}{owner}:reconcile:{Guid.CreateVersion7()}");
            var outcome = await EraseWithdrawOrMergeCopy(
                command with
                {
                    Expected = copy.View.Version,
                },
                copy,
                copies,
                cancellation
            );
            if (outcome is { Refusal.Kind: RefusalKind.Stale })
            {
                throw StorageException.Contended();
            }
        }
    }

    /// <returns>Null if the copy stays as it is.</returns>
    private async Task<Outcome<UpdateView>?> EraseWithdrawOrMergeCopy(
        Command command,
        PostCopy copy,
        List<PostCopy> copies,
        CancellationToken cancellation
    )
    {
        var update = grains.Update(copy.Id);
        var removed = copies.FindAll(it => it.Id != copy.Id && it.RemovalAppliesToAllCopies);
        var isMerged = copy.View.MergedInto is not null;

        // Staff erase the copy that they see, and the others have the same words.
        var isSpare = isMerged || !copy.IsEditedByStaff || copy.View.Reason == WithdrawalReasons.OfCopy;
        if (isSpare && !copy.IsErased && removed.Exists(it => it.IsErased && !it.IsDraftInvitingOrPublished))
        {
            return await update.Erase(command with { Expected = null }, WithdrawalReasons.OfCopy, cancellation);
        }

        if (removed.Count > 0 && !isMerged && !copy.IsEditedByStaff && !copy.IsRemovedByStaff)
        {
            return await update.Withdraw(command, WithdrawalReasons.OfCopy, cancellation);
        }

        if (copy.IsDraftInvitingOrPublished && copies.Exists(it => it is { IsMirrored: true, IsDeletedAtSource: true }))
        {
            return await update.Withdraw(command, WithdrawalReasons.AtSource, cancellation);
        }

        // A mirror's draft waits for staff, and takes over when they publish it.
        var mayMerge =
            !copy.IsEditedByStaff
            && (copy.IsPubliclyListed || (copy.IsDraftInvitingOrPublished && copy.TextWrittenBy == PostWriter.Source));
        var keptCopy = copies.Where(it => it.IsPubliclyListed).MaxBy(it => (it.IsEditedByStaff, it.TextWrittenBy));
        return mayMerge && keptCopy is not null && keptCopy.Id != copy.Id
            ? await update.MergeCopy(command, keptCopy.Id, cancellation)
            : null;
    }

    private async Task<PostCopy?> ReadWithMergeTargets(UpdateId id, CancellationToken cancellation)
    {
        var history = await lookup.LoadPostHistory(id, cancellation);
        if (history.Update.State == UpdateState.Unknown)
        {
            return null;
        }

        var update = grains.Update(id);
        var view = (await update.Get(Caller.System, cancellation)).Value
            ?? (await update.GetDeleted(Caller.System, cancellation)).Value?.Update
            ?? throw StorageException.Contended();
        return new(view, history);
    }
}
