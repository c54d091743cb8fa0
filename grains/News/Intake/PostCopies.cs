using NetworkBackend.Callers;
using NetworkBackend.Journals;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;
using NetworkBackend.Versions;

namespace NetworkBackend.Intake;

/// <summary>Reads the copies of a website's post, and leaves one of them listed, or none.</summary>
internal sealed class PostCopies(IGrainFactory grains, IReadModel readModel) : ISingleton
{
    /// <summary>The beginning of the ids of the WordPress import's commands.</summary>
    public const string ExportCommands = "wordpress:";

    /// <summary>The same for the intake.</summary>
    public const string IntakeCommands = "intake:";

    private static readonly UpdateDefinition updates = new();

    /// <summary>Those of these updates that exist, and those that they were merged into.</summary>
    public async Task<List<PostCopy>> Read(IEnumerable<UpdateId> ids, CancellationToken cancellation)
    {
        List<PostCopy> copies = [];
        Queue<UpdateId> pending = new(ids.Distinct());
        while (pending.TryDequeue(out var id))
        {
            if (copies.Exists(it => it.Id == id) || await Read(id, cancellation) is not { } copy)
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
    public async Task Reconcile(OrganisationId owner, List<PostCopy> copies, CancellationToken cancellation)
    {
        Caller editor = new(Person: null, owner, Role.Editor, Scopes: [], Key: null);
        foreach (var copy in copies.Where(it => it.Origin != PostOrigin.WrittenHere && it.View.Owner == owner))
        {
            Command command = new(editor, $"{IntakeCommands}{owner}:reconcile:{Guid.CreateVersion7()}", "");
            var outcome = await Follow(command with { Expected = copy.View.Version }, copy, copies, cancellation);
            if (outcome is { Refusal.Kind: RefusalKind.Stale })
            {
                throw StorageException.Contended();
            }
        }
    }

    /// <returns>Null if the copy stays as it is.</returns>
    private async Task<Outcome<UpdateView>?> Follow(
        Command command, PostCopy copy, List<PostCopy> copies, CancellationToken cancellation)
    {
        var update = grains.Update(copy.Id);
        var removed = copies.FindAll(it => it.Id != copy.Id && it.TakesOthersAlong);
        var isMerged = copy.View.MergedInto is not null;

        // Staff erase the copy that they see, and the others have the same words.
        var isSpare = isMerged || !copy.IsEdited || copy.View.Reason == WithdrawalReasons.OfCopy;
        if (isSpare && !copy.IsErased && removed.Exists(it => it.IsErased && !it.IsLive))
        {
            return await update.Erase(command with { Expected = null }, WithdrawalReasons.OfCopy, cancellation);
        }

        if (removed.Count > 0 && !isMerged && !copy.IsEdited && !copy.IsRemovedByStaff)
        {
            return await update.Withdraw(command, WithdrawalReasons.OfCopy, cancellation);
        }

        if (copy.IsLive && copies.Exists(it => it is { Origin: PostOrigin.Mirror, IsDeletedAtSource: true }))
        {
            return await update.Withdraw(command, WithdrawalReasons.AtSource, cancellation);
        }

        // A mirror's draft waits for staff, and takes over when they publish it.
        var mayMerge = !copy.IsEdited && (copy.IsListed || (copy.IsLive && copy.Origin == PostOrigin.Source));
        var kept = copies.Where(it => it.IsListed).MaxBy(it => (it.IsEdited, it.Origin));
        return mayMerge && kept is not null && kept.Id != copy.Id
            ? await update.MergeCopy(command, kept.Id, cancellation)
            : null;
    }

    private async Task<PostCopy?> Read(UpdateId id, CancellationToken cancellation)
    {
        // This also spares the activation of an update that does not exist.
        var writings = await readModel.Query(
            TextHistory.Events("command", $"update/u:{id}", [.. updates.Writing], long.MaxValue, int.MaxValue),
            row => row.TextOrNull("command") ?? "", cancellation);
        if (writings.IsEmpty)
        {
            return null;
        }

        var update = grains.Update(id);
        if ((await update.GetExternal(Caller.System, cancellation)).Value is { } mirrored)
        {
            var isJoint = mirrored.Update.Centres.Any(it => it.Consent == ConsentState.Accepted);
            return new(mirrored.Update, PostOrigin.Mirror, IsEdited: mirrored.IsLocked || isJoint);
        }

        var view = (await update.Get(Caller.System, cancellation)).Value
            ?? (await update.GetDeleted(Caller.System, cancellation)).Value?.Update
            ?? throw StorageException.Contended();
        var origin = view.Imported is null ? PostOrigin.Export : PostOrigin.Source;
        var prefix = view.Imported is null ? ExportCommands : IntakeCommands;
        var imported = writings.Count(it => it.StartsWith(prefix, StringComparison.Ordinal));
        if (imported == 0 && view.Imported is null)
        {
            return new(view, PostOrigin.WrittenHere, IsEdited: true);
        }

        var isEdited = imported < writings.Length || view.Centres.Length > 1 || await HasErasures(view, cancellation);
        return new(view, origin, isEdited);
    }

    /// <summary>Another copy would bring back the words or the photograph.</summary>
    private async Task<bool> HasErasures(UpdateView view, CancellationToken cancellation) =>
        !view.Redactions.IsEmpty
        || (view.Content.Picture is { } picture && !(await grains.Picture(picture).Get(cancellation)).Succeeded);
}
