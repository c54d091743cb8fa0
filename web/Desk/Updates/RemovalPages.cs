using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;
using static NetworkBackend.Web.Desk.Updates.AnnouncementPages;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of a withdrawn update or deleted draft.</summary>
/// <param name="Update">The update.</param>
/// <param name="ErasedAt">When a deleted draft is erased; null for a withdrawn update.</param>
public sealed record RemovedItemModel(UpdateView Update, DateTimeOffset? ErasedAt);

/// <summary>Withdraws updates, deletes drafts, and brings both back.</summary>
internal sealed class RemovalPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>The field of the form that says that the activity stays as it is.</summary>
    public const string OnlyAnnouncement = "bare-nyheten";

    public ImmutableArray<DeskPage> Pages =>
    [
        new("removalPage", "GET", "/desk/{organisation}/saker/{id}/fjern", Role.Editor,
            UnlessAnnouncement(renderer.Shows<WithdrawPage, UpdateView>(Own))),
        new("removeItem", "POST", "/desk/{organisation}/saker/{id}/fjern", Role.Editor, With(Own, Remove)),
        new("removedItemPage", "GET", "/desk/{organisation}/saker/{id}/fjernet", Role.Reader, ShowRemoved),
        new("correctWithdrawal", "POST", "/desk/{organisation}/saker/{id}/grunn", Role.Editor, With(Own, CorrectReason)),
        new("restoreItem", "POST", "/desk/{organisation}/saker/{id}/tilbake", Role.Editor, With(Own, Restore)),
        new("copyItem", "POST", "/desk/{organisation}/saker/{id}/ny", Role.Editor,
            UnlessAnnouncement(Copy)),
    ];

    /// <summary>Withdraws a published update, deletes a draft for some time, or erases one of them permanently.</summary>
    private async Task<DeskResponse> Remove(DeskRequest it, UpdateView update, CancellationToken cancellation)
    {
        if (await ActivityOf(it, cancellation) is { } activity)
        {
            return await EraseAnnouncement(it, new(update, activity), cancellation);
        }

        // A draft is deleted only in the version that was read, because it could be published meanwhile.
        var wasOut = update.Published is not null;
        var isErased = it.Has("slett") || update.State is UpdateState.Deleted or UpdateState.Withdrawn;
        var command = it.Command(expected: wasOut ? null : update.Version);
        var reason = wasOut ? it.Line("grunn", 2000) : it.At.Words.DeletedAsDraft;
        var outcome = isErased ? await grains.Update(update.Id).Erase(command, reason, cancellation)
            : wasOut ? await grains.Update(update.Id).Withdraw(command, reason, cancellation)
            : await grains.Update(update.Id).Delete(command, cancellation);
        return !outcome.Succeeded ? await renderer.Desk<WithdrawPage>(it.At.With(outcome.Refusal), update)
            : isErased ? DeskResponse.To($"{it.At.Home}/saker", "slettet")
            : DeskResponse.To($"{it.At.Home}/saker/{update.Id}/fjernet") with { HasSaved = true }; // this page says what has happened
    }

    private async Task<DeskResponse> EraseAnnouncement(
        DeskRequest request, AnnouncementModel model, CancellationToken cancellation)
    {
        if (!request.Has(OnlyAnnouncement))
        {
            return await renderer.Desk<AnnouncementPage>(request.At, model);
        }

        var reason = request.At.Words.AnnouncementErased;
        var erased = await grains.Update(model.Update.Id).Erase(request.Command(), reason, cancellation);
        return erased.Succeeded
            ? DeskResponse.To($"{request.At.Home}/saker/{model.Update.Id}", "slettet")
            : await renderer.Desk<AnnouncementPage>(request.At.With(erased.Refusal), model);
    }

    private async Task<DeskResponse> CorrectReason(DeskRequest request, UpdateView update, CancellationToken cancellation)
    {
        var corrected = update.State != UpdateState.Withdrawn ? update
            : await grains.Update(update.Id).Withdraw(request.Command(), request.Line("grunn", CommandTextLimits.WithdrawalReason), cancellation);
        return corrected.Succeeded ? DeskResponse.To($"{request.At.Home}/saker/{update.Id}/fjernet", "lagret")
            : await Removed(request.With(corrected.Refusal), update, cancellation);
    }

    /// <summary>Shows the text of a withdrawn update or deleted draft.</summary>
    private async Task<DeskResponse> ShowRemoved(DeskRequest it, CancellationToken cancellation)
    {
        var update = await Own(it, cancellation);
        return update is { State: UpdateState.Withdrawn or UpdateState.Deleted } ? await Removed(it, update, cancellation)
            : DeskResponse.To(update is null ? $"{it.At.Home}/saker" : $"{it.At.Home}/saker/{update.Id}");
    }

    private async Task<DeskResponse> Restore(DeskRequest it, UpdateView update, CancellationToken cancellation)
    {
        var restored = await grains.Update(update.Id).Restore(it.Command(), cancellation);
        return restored.Succeeded ? DeskResponse.To($"{it.At.Home}/saker/{update.Id}") : await Removed(it.With(restored.Refusal), update, cancellation);
    }

    /// <summary>
    /// Creates a draft with the content of a withdrawn update. It has an id of its own, because other programs have deleted their copies of the old one and
    /// would not accept it again.
    /// </summary>
    private async Task<DeskResponse> Copy(DeskRequest it, CancellationToken cancellation)
    {
        if (await Own(it, cancellation) is not { State: UpdateState.Withdrawn } update)
        {
            return DeskResponse.To($"{it.At.Home}/saker");
        }

        UpdateDraft copy = new(it.Organisation, new([], [], [], []), Invite: []) { CopyOf = update.Id };
        var id = it.Made<UpdateId>("upd");
        var drafted = await grains.Update(id).Draft(it.Command(), copy, cancellation);
        return drafted.Succeeded ? DeskResponse.To($"{it.At.Home}/saker/{id}", "lagret") : await Removed(it.With(drafted.Refusal), update, cancellation);
    }

    private async Task<DeskResponse> Removed(DeskRequest it, UpdateView update, CancellationToken cancellation)
    {
        if (await ActivityOf(it, cancellation) is { } activity)
        {
            return await renderer.Desk<AnnouncementPage>(it.At, new AnnouncementModel(update, activity));
        }

        var deleted = update.State == UpdateState.Deleted ? (await grains.Update(update.Id).GetDeleted(it.By, cancellation)).Value : null;
        return await renderer.Desk<RemovedItemPage>(it.At, new RemovedItemModel(update, deleted?.ErasedAt));
    }

    /// <summary>The organisation's own update, also if it is deleted; null if it is another one's, or merged.</summary>
    private async Task<UpdateView?> Own(DeskRequest it, CancellationToken cancellation)
    {
        if (it.Id<UpdateId>() is not { } id)
        {
            return null;
        }

        var found = await grains.Update(id).Get(it.By, cancellation);
        var update = found is { Succeeded: false, Refusal.Kind: RefusalKind.Gone } ? (await grains.Update(id).GetDeleted(it.By, cancellation)).Value?.Update
            : found.Value;
        return update?.Owner == it.Organisation && update.State != UpdateState.Merged ? update : null;
    }
}
