using NetworkBackend.DeclaredTexts;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;
using static NetworkBackend.Web.Desk.Updates.AnnouncementPages;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of a withdrawn update or deleted draft.</summary>
/// <param name="ScheduledErasureAt">When a deleted draft is erased; null for a withdrawn update.</param>
public sealed record RemovedUpdateModel(UpdateView Update, DateTimeOffset? ScheduledErasureAt);

/// <summary>Withdraws updates, deletes drafts, and brings both back.</summary>
internal sealed class RemovalPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("removalPage", "GET", UpdateLinks.Route.Remove, Role.Editor,
            RedirectAnnouncementToSource(renderer.CreateShowPageHandler<WithdrawPage, UpdateView>(FindOwnUpdate))),
        new("removeItem", "POST", UpdateLinks.Route.Remove, Role.Editor, WithRouteItemOrRedirect(FindOwnUpdate, WithdrawDeleteOrErase)),
        new("removedItemPage", "GET", UpdateLinks.Route.RemovedPage, Role.Reader, ShowRemoved),
        new("correctWithdrawal", "POST", UpdateLinks.Route.WithdrawalReason, Role.Editor, WithRouteItemOrRedirect(FindOwnUpdate, CorrectWithdrawalReason)),
        new("restoreItem", "POST", UpdateLinks.Route.Restore, Role.Editor, WithRouteItemOrRedirect(FindOwnUpdate, Restore)),
        new("copyItem", "POST", UpdateLinks.Route.CopyToNewDraft, Role.Editor,
            RedirectAnnouncementToSource(CopyToNewDraft)),
    ];

    public static Field ReasonField(DeskWords words, string? stored = null) =>
        Field.ForDeclaredText(CommandTextFields.WithdrawalReason, words.WhyTakenBack, "grunn", stored) with
        {
            IsRequired = false,
        };

    /// <summary>
    /// Withdraws a published update, deletes a draft for some time, or erases one of them permanently.
    /// </summary>
    private async Task<DeskResponse> WithdrawDeleteOrErase(
        DeskRequest request,
        UpdateView update,
        CancellationToken cancellation
    )
    {
        if (await FindAnnouncement(request, cancellation) is { } announcement)
        {
            return await EraseAnnouncement(request, announcement, cancellation);
        }

        var erases = request.HasField("slett");
        if (!erases && request.HasField(SimilarUpdateChoice.EraseField))
        {
            var context = request.Context.WithError(request.Context.Words.SimilarNeedErasure);
            return await renderer.RenderDeskPage<WithdrawPage>(context, update);
        }

        var outcome = erases
            ? await ErasePermanently(request, update, cancellation)
            : await WithdrawOrDeleteDraft(request, update, cancellation);
        if (erases)
        {
            outcome = await SimilarUpdateChoice.SendAfter(outcome, request, grains.Update(update.Id), cancellation);
        }

        if (!outcome.Succeeded)
        {
            return await renderer.RenderDeskPage<WithdrawPage>(request.Context.WithError(outcome.Refusal), update);
        }

        if (erases && outcome.Value.Content.Texts.IsEmpty)
        {
            return DeskResponse.Redirect(request.Context.Links.Updates, UpdateMessages.Erased);
        }

        // No message is needed, because that page says what has happened.
        return DeskResponse.Redirect(request.Context.Links.Update(update.Id).RemovedPage) with
        {
            ClearsUnsavedText = true,
        };
    }

    private async Task<Outcome<UpdateView>> WithdrawOrDeleteDraft(
        DeskRequest request,
        UpdateView update,
        CancellationToken cancellation
    )
    {
        var grain = grains.Update(update.Id);
        var state = update.IsHiddenUntilCompared ? UpdateState.Published : update.State;
        return state switch
        {
            // A colleague was faster.
            UpdateState.Withdrawn or UpdateState.Deleted => update,
            UpdateState.Published => await grain.Withdraw(
                request.CreateCommand(),
                ReadReason(request, update),
                cancellation
            ),
            _ => await grain.DeleteDraft(request.CreateCommand(expected: update.Version), cancellation),
        };
    }

    private async Task<Outcome<UpdateView>> ErasePermanently(
        DeskRequest request,
        UpdateView update,
        CancellationToken cancellation
    )
    {
        var grain = grains.Update(update.Id);
        if (update.Published is null)
        {
            // Only in the version that was read, because it could be published meanwhile.
            var command = request.CreateCommand(expected: update.Version);
            return await grain.Erase(command, request.Context.Words.DeletedAsDraft, cancellation);
        }

        return await grain.Erase(request.CreateCommand(), ReadReason(request, update), cancellation);
    }

    /// <summary>The reason is public, so the one that stands in for an empty field is in the update's language.</summary>
    private static string ReadReason(DeskRequest request, UpdateView update)
    {
        var language = update.Content.Texts.FirstOrDefault()?.Language ?? request.Context.WrittenLanguage;
        return request.ReadLineOrNull("grunn", CommandTextLimits.WithdrawalReason)
            ?? DeskWords.ForLanguage(language).NeutralWithdrawalReason;
    }

    private async Task<DeskResponse> EraseAnnouncement(
        DeskRequest request,
        AnnouncementModel model,
        CancellationToken cancellation
    )
    {
        if (!request.HasField(OnlyAnnouncement))
        {
            return await renderer.RenderDeskPage<AnnouncementPage>(request.Context, model);
        }

        var reason = request.Context.Words.AnnouncementErased;
        var erased = await grains.Update(model.Update.Id).Erase(request.CreateCommand(), reason, cancellation);
        var message = model.AnnouncedSource.Activity is null
            ? UpdateMessages.JointTextAnnouncementErased
            : UpdateMessages.ActivityAnnouncementErased;
        return erased.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Update(model.Update.Id), message)
            : await renderer.RenderDeskPage<AnnouncementPage>(request.Context.WithError(erased.Refusal), model);
    }

    private async Task<DeskResponse> CorrectWithdrawalReason(
        DeskRequest request,
        UpdateView update,
        CancellationToken cancellation
    )
    {
        var storedForm = Form.OfPublicFields(ReasonField(request.Context.Words, update.Reason));
        request = await FormMerge.MergeWholeFields(request, storedForm);
        if (request.HasConflicts)
        {
            return await RenderRemovedUpdate(request, update, cancellation);
        }

        var corrected =
            update.State != UpdateState.Withdrawn
                ? update
                : await grains
                    .Update(update.Id)
                    .Withdraw(request.CreateCommand(), ReadReason(request, update), cancellation);
        return corrected.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Update(update.Id).RemovedPage, UpdateMessages.ReasonSaved)
            : await RenderRemovedUpdate(request.WithError(corrected.Refusal), update, cancellation);
    }

    /// <summary>Shows the text of a withdrawn update or deleted draft.</summary>
    private async Task<DeskResponse> ShowRemoved(DeskRequest request, CancellationToken cancellation)
    {
        var update = await FindOwnUpdate(request, cancellation);
        return update is { State: UpdateState.Withdrawn or UpdateState.Deleted, ChangedOriginal: null }
            ? await RenderRemovedUpdate(request, update, cancellation)
            : DeskResponse.Redirect(
                update is null ? request.Context.Links.Updates : request.Context.Links.Update(update.Id)
            );
    }

    private async Task<DeskResponse> Restore(DeskRequest request, UpdateView update, CancellationToken cancellation)
    {
        var restored = await grains.Update(update.Id).RestoreDraft(request.CreateCommand(), cancellation);
        return restored.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Update(update.Id))
            : await RenderRemovedUpdate(request.WithError(restored.Refusal), update, cancellation);
    }

    /// <summary>
    /// Creates a draft with the content of a withdrawn update. It has an id of its own, because other programs have
    /// deleted their copies of the old one and would not accept it again.
    /// </summary>
    private async Task<DeskResponse> CopyToNewDraft(DeskRequest request, CancellationToken cancellation)
    {
        if (await FindOwnUpdate(request, cancellation) is not { State: UpdateState.Withdrawn } update)
        {
            return DeskResponse.Redirect(request.Context.Links.Updates);
        }

        UpdateDraft copy = new(
            request.Organisation,
            new UpdateContent(Texts: [], Topics: [], Tags: [], Networks: []),
            Invite: []
        )
        {
            CopyOf = update.Id,
        };
        var id = request.DeriveId<UpdateId>("upd");
        var drafted = await grains.Update(id).CreateDraft(request.CreateCommand(), copy, cancellation);
        return drafted.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Update(id), UpdateMessages.Copied)
            : await RenderRemovedUpdate(request.WithError(drafted.Refusal), update, cancellation);
    }

    private async Task<DeskResponse> RenderRemovedUpdate(
        DeskRequest request,
        UpdateView update,
        CancellationToken cancellation
    )
    {
        if (await FindAnnouncement(request, cancellation) is { } announcement)
        {
            return await renderer.RenderDeskPage<AnnouncementPage>(request.Context, announcement);
        }

        var deleted =
            update.State == UpdateState.Deleted
                ? (await grains.Update(update.Id).GetDeleted(request.By, cancellation)).Value
                : null;
        return await renderer.RenderDeskPage<RemovedUpdatePage>(
            request.Context,
            new RemovedUpdateModel(update, deleted?.ErasedAt)
        );
    }

    /// <summary>The organisation's own update, also if it is deleted; null if it is another one's, or merged.</summary>
    private async Task<UpdateView?> FindOwnUpdate(DeskRequest request, CancellationToken cancellation)
    {
        if (request.RouteId<UpdateId>() is not { } id)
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
