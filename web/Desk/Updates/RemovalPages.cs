using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;
using static NetworkBackend.Web.Desk.Updates.AnnouncementPages;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of a withdrawn update or deleted draft.</summary>
/// <param name="ErasedAt">When a deleted draft is erased; null for a withdrawn update.</param>
public sealed record RemovedUpdateModel(UpdateView Update, DateTimeOffset? ErasedAt);

/// <summary>Withdraws updates, deletes drafts, and brings both back.</summary>
internal sealed class RemovalPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("removalPage", "GET", UpdateLinks.Route.Remove, Role.Editor,
            UnlessAnnouncement(renderer.Shows<WithdrawPage, UpdateView>(Own))),
        new("removeItem", "POST", UpdateLinks.Route.Remove, Role.Editor, With(Own, Remove)),
        new("removedItemPage", "GET", UpdateLinks.Route.Removed, Role.Reader, ShowRemoved),
        new("correctWithdrawal", "POST", UpdateLinks.Route.WithdrawalReason, Role.Editor, With(Own, CorrectReason)),
        new("restoreItem", "POST", UpdateLinks.Route.Restore, Role.Editor, With(Own, Restore)),
        new("copyItem", "POST", UpdateLinks.Route.Copy, Role.Editor,
            UnlessAnnouncement(Copy)),
    ];

    /// <summary>Withdraws a published update, deletes a draft for some time, or erases one of them permanently.</summary>
    private async Task<DeskResponse> Remove(DeskRequest request, UpdateView update, CancellationToken cancellation)
    {
        if (await AnnouncementIn(request, cancellation) is { } announcement)
        {
            return await EraseAnnouncement(request, announcement, cancellation);
        }

        var erases = request.Has("slett");
        var outcome = erases
            ? await Erase(request, update, cancellation)
            : await Withdraw(request, update, cancellation);
        if (!outcome.Succeeded)
        {
            return await renderer.Desk<WithdrawPage>(request.At.With(outcome.Refusal), update);
        }

        if (erases && outcome.Value.Content.Texts.IsEmpty)
        {
            return DeskResponse.To(request.At.Links.Updates, UpdateMessages.Erased);
        }

        // No message is needed, because that page says what has happened.
        return DeskResponse.To(request.At.Links.Update(update.Id).Removed) with
        {
            HasSaved = true,
        };
    }

    private async Task<Outcome<UpdateView>> Withdraw(
        DeskRequest request,
        UpdateView update,
        CancellationToken cancellation
    )
    {
        var grain = grains.Update(update.Id);
        return update.State switch
        {
            // A colleague was faster.
            UpdateState.Withdrawn or UpdateState.Deleted => update,
            UpdateState.Published => await grain.Withdraw(request.Command(), ReasonIn(request), cancellation),
            _ => await grain.Delete(request.Command(expected: update.Version), cancellation),
        };
    }

    private async Task<Outcome<UpdateView>> Erase(
        DeskRequest request,
        UpdateView update,
        CancellationToken cancellation
    )
    {
        var grain = grains.Update(update.Id);
        if (update.Published is null)
        {
            // Only in the version that was read, because it could be published meanwhile.
            var command = request.Command(expected: update.Version);
            return await grain.Erase(command, request.At.Words.DeletedAsDraft, cancellation);
        }

        var erased = await grain.Erase(request.Command(), ReasonIn(request), cancellation);
        if (!erased.Succeeded || update.State != UpdateState.Withdrawn)
        {
            return erased;
        }

        // The reason for the earlier withdrawal can name the same person.
        return await grain.Withdraw(request.Command(":reason"), ReasonIn(request), cancellation);
    }

    private static string ReasonIn(DeskRequest request) => request.Line("grunn", CommandTextLimits.WithdrawalReason);

    private async Task<DeskResponse> EraseAnnouncement(
        DeskRequest request,
        AnnouncementModel model,
        CancellationToken cancellation
    )
    {
        if (!request.Has(OnlyAnnouncement))
        {
            return await renderer.Desk<AnnouncementPage>(request.At, model);
        }

        var reason = request.At.Words.AnnouncementErased;
        var erased = await grains.Update(model.Update.Id).Erase(request.Command(), reason, cancellation);
        var done = model.Source.Activity is null
            ? UpdateMessages.JointTextAnnouncementErased
            : UpdateMessages.ActivityAnnouncementErased;
        return erased.Succeeded
            ? DeskResponse.To(request.At.Links.Update(model.Update.Id), done)
            : await renderer.Desk<AnnouncementPage>(request.At.With(erased.Refusal), model);
    }

    private async Task<DeskResponse> CorrectReason(
        DeskRequest request,
        UpdateView update,
        CancellationToken cancellation
    )
    {
        var corrected =
            update.State != UpdateState.Withdrawn
                ? update
                : await grains.Update(update.Id).Withdraw(request.Command(), ReasonIn(request), cancellation);
        return corrected.Succeeded
            ? DeskResponse.To(request.At.Links.Update(update.Id).Removed, SharedMessages.Saved)
            : await Removed(request.With(corrected.Refusal), update, cancellation);
    }

    /// <summary>Shows the text of a withdrawn update or deleted draft.</summary>
    private async Task<DeskResponse> ShowRemoved(DeskRequest request, CancellationToken cancellation)
    {
        var update = await Own(request, cancellation);
        return update is { State: UpdateState.Withdrawn or UpdateState.Deleted }
            ? await Removed(request, update, cancellation)
            : DeskResponse.To(update is null ? request.At.Links.Updates : request.At.Links.Update(update.Id));
    }

    private async Task<DeskResponse> Restore(DeskRequest request, UpdateView update, CancellationToken cancellation)
    {
        var restored = await grains.Update(update.Id).Restore(request.Command(), cancellation);
        return restored.Succeeded
            ? DeskResponse.To(request.At.Links.Update(update.Id))
            : await Removed(request.With(restored.Refusal), update, cancellation);
    }

    /// <summary>
    /// Creates a draft with the content of a withdrawn update. It has an id of its own, because other programs have deleted their copies of the old one and
    /// would not accept it again.
    /// </summary>
    private async Task<DeskResponse> Copy(DeskRequest request, CancellationToken cancellation)
    {
        if (await Own(request, cancellation) is not { State: UpdateState.Withdrawn } update)
        {
            return DeskResponse.To(request.At.Links.Updates);
        }

        UpdateDraft copy = new(request.Organisation, new(Texts: [], Topics: [], Tags: [], Networks: []), Invite: [])
        {
            CopyOf = update.Id,
        };
        var id = request.Made<UpdateId>("upd");
        var drafted = await grains.Update(id).Draft(request.Command(), copy, cancellation);
        return drafted.Succeeded
            ? DeskResponse.To(request.At.Links.Update(id), SharedMessages.Saved)
            : await Removed(request.With(drafted.Refusal), update, cancellation);
    }

    private async Task<DeskResponse> Removed(DeskRequest request, UpdateView update, CancellationToken cancellation)
    {
        if (await AnnouncementIn(request, cancellation) is { } announcement)
        {
            return await renderer.Desk<AnnouncementPage>(request.At, announcement);
        }

        var deleted =
            update.State == UpdateState.Deleted
                ? (await grains.Update(update.Id).GetDeleted(request.By, cancellation)).Value
                : null;
        return await renderer.Desk<RemovedUpdatePage>(request.At, new RemovedUpdateModel(update, deleted?.ErasedAt));
    }

    /// <summary>The organisation's own update, also if it is deleted; null if it is another one's, or merged.</summary>
    private async Task<UpdateView?> Own(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Id<UpdateId>() is not { } id)
        {
            return null;
        }

        var found = await grains.Update(id).Get(request.By, cancellation);
        var update = found is { Succeeded: false, Refusal.Kind: RefusalKind.Gone }
            ? (await grains.Update(id).GetDeleted(request.By, cancellation)).Value?.Update
            : found.Value;
        return update?.Owner == request.Organisation && update.State != UpdateState.Merged ? update : null;
    }
}
