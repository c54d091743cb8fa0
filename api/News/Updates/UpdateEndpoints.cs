using System.Globalization;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Selections;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

internal sealed class UpdateEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Updates", "News that a centre or member owns. Others can accept an invitation to co-publish it.");

    public static ExportedKind ExportDefinition { get; } =
        ExportedKind.Of<UpdateView>(5, UpdateView.Changes, UpdateResponse.From);

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/updates").InChapter(Chapter);
        group.MapPost("", CreateDraftOrPublish).WithOperation(UpdateOperations.DraftUpdate);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(UpdateOperations.ListUpdates);
        group.MapMethods("/{id}", Endpoints.GetAndHeadMethods, Get).WithOperation(UpdateOperations.GetUpdate);
        group.MapPatch("/{id}", Revise).WithOperation(UpdateOperations.ReviseUpdate);
        group.MapPut("/{id}/texts/{language}", PutText).WithOperation(UpdateOperations.PutUpdateText);
        group.MapDelete("/{id}", DeleteDraft).WithOperation(UpdateOperations.DeleteDraft);
        group.MapMethods("/{id}/revisions", Endpoints.GetAndHeadMethods, ListRevisions).WithOperation(UpdateOperations.ListRevisions);
        group.MapMethods("/{id}/revisions/{number:int:min(1)}", Endpoints.GetAndHeadMethods, GetRevision).WithOperation(UpdateOperations.GetRevision);
        group.MapPost("/{id}/publish", Publish).WithOperation(UpdateOperations.PublishUpdate);
        group.MapPut("/{id}/schedule", Schedule).WithOperation(UpdateOperations.ScheduleUpdate);
        group.MapDelete("/{id}/schedule", Unschedule).WithOperation(UpdateOperations.UnscheduleUpdate);
        group.MapPost("/{id}/withdraw", Withdraw).WithOperation(UpdateOperations.WithdrawUpdate);
        group.MapPost("/{id}/merge", MergeIntoOtherUpdate).WithOperation(UpdateOperations.MergeUpdate);
        group.MapPost("/{id}/follow", FollowOriginal).WithOperation(UpdateOperations.FollowOriginal);
        group.MapPost("/{id}/redactions", Redact).WithOperation(UpdateOperations.RedactUpdate);
        group.MapPost("/{id}/similar", ReviewSimilar).WithOperation(UpdateOperations.ReviewSimilarUpdates);
        group.MapPost("/{id}/consents/{centre}", AnswerInvitation).WithOperation(UpdateOperations.AnswerInvitation);
        group.MapDelete("/{id}/consents/{centre}", TakeBackInvitation).WithOperation(UpdateOperations.TakeBackInvitation);
        group.MapPost("/{id}/consents/{centre}/reinvite", ReinviteCoPublisher).WithOperation(UpdateOperations.ReinviteCoPublisher);
        group.MapPost("/{id}/consents/{centre}/remove", RemoveCoPublisher).WithOperation(UpdateOperations.RemoveCoPublisher);
        group.MapDelete("/{id}/consents/{centre}/comment", RedactInvitationComments).WithOperation(UpdateOperations.RedactAnswer);
        group.MapPost("/{id}/consents/{centre}/read", MarkAnswersAsRead).WithOperation(UpdateOperations.ReadAnswers);
    }

    private static async Task<ApiResult<UpdateResponse>> CreateDraftOrPublish(
        Write<UpdateRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (PictureFieldConflicts.HasFirstPictureMismatch(write.Body))
        {
            return PictureFieldConflicts.FirstPictureMismatchProblem;
        }

        if (write.Body is { Publish: true, PublishAt: not null })
        {
            return UpdateRequest.PublishAndScheduleConflict;
        }

        if (write.Body.PublishAt is not null && !UpdateOperations.ScheduleUpdate.IsWithinScopesOf(write.Command.By))
        {
            return UpdateRequest.ScheduleOutOfScope;
        }

        if (write.Body.Publish && !UpdateOperations.PublishUpdate.IsWithinScopesOf(write.Command.By))
        {
            return UpdateRequest.PublishOutOfScope;
        }

        var id = write.DeriveId<UpdateId>("upd");
        return ToUpdateResult(
            await grains.Update(id).CreateDraft(write.Command, write.Body.ToDraft(), cancellation),
            StatusCodes.Status201Created
        ) with
        {
            Location = $"/v1/updates/{id}",
        };
    }

    private static async Task<ApiResult<ListResponse<UpdateSummaryResponse>>> List(
        UpdateListFilter filter,
        Caller caller,
        SelectionContexts contexts,
        IGrainFactory grains,
        HttpContext http
    )
    {
        if (await contexts.CheckLocationExists(filter.Filter.Selection, http) is { } problem)
        {
            return problem;
        }

        var summaries = await grains.UpdateQueries.List(
            caller,
            filter.Filter,
            filter.Before,
            filter.Page.Fetch,
            http.RequestAborted
        );
        return filter.Page.ToListResponse(summaries, UpdateListFilter.CursorKeyOf, it =>
            UpdateSummaryResponse.From(filter.WithRequestedLanguageFirst(it))
        );
    }

    private static async Task<ApiResult<UpdateResponse>> Get(
        UpdateId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Update(id).Get(caller, cancellation)).ToResult(UpdateResponse.From);

    private static async Task<ApiResult<UpdateResponse>> Revise(
        UpdateId id,
        Write<UpdatePatch> write,
        IGrainFactory grains,
        HttpContext http,
        CancellationToken cancellation
    )
    {
        var change = write.Body.ToChange();
        change = change with { Conflicting = PictureFieldConflicts.FindConflictInRequest(change, http) };
        return ToUpdateResult(await grains.Update(id).Revise(write.Command, change, cancellation));
    }

    /// <summary>
    /// Replaces the text in one language. The other languages come from the version that the edit is based on; a
    /// concurrent edit is refused.
    /// </summary>
    private static async Task<ApiResult<UpdateResponse>> PutText(
        UpdateId id,
        string language,
        Write<UpdateTextRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var found = await grains.Update(id).Get(write.Command.By, cancellation);
        if (!found.Succeeded)
        {
            return found.Refusal.ToProblem();
        }

        UpdateText text = new(language, write.Body.Title, write.Body.Body);
        ImmutableArray<UpdateText> texts = found.Value.Content.Texts.Any(it => it.Language == language)
            ? [.. found.Value.Content.Texts.Select(it => it.Language == language ? text : it)]
            : [.. found.Value.Content.Texts, text];
        var command = write.Command with { Expected = write.Command.Expected ?? found.Value.Version };
        UpdateChange change = new(texts, Topics: null, Tags: null, Networks: null, Invite: null)
        {
            Kind = UpdatePatch.ChangeKindOf(write.Body.NewContent),
        };
        return ToUpdateResult(await grains.Update(id).Revise(command, change, cancellation));
    }

    /// <summary>Erases an update that was never published.</summary>
    private static async Task<ApiResult<NoContent>> DeleteDraft(
        UpdateId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var update = grains.Update(id);
        var found = await update.Get(write.Command.By, cancellation);
        if (
            found is { Succeeded: false, Refusal.Kind: RefusalKind.Gone }
            && (await update.GetDeleted(write.Command.By, cancellation)).Value is { } deleted
        )
        {
            found = deleted.Update;
        }

        if (!found.Succeeded)
        {
            return found.Refusal.ToProblem();
        }

        if (found.Value.Published is not null)
        {
            return PublishedUpdateNotDeletable;
        }

        var command = write.Command with { Expected = write.Command.Expected ?? found.Value.Version };
        var outcome = await update.Erase(command, "Deleted before it was published.", cancellation);
        return outcome.ToResult(_ => NoContent.Instance);
    }

    private static Problem PublishedUpdateNotDeletable { get; } =
        new(
            409,
            "update.was_published",
            "Only updates that were never published can be deleted. Withdraw this one instead, so that copies elsewhere are removed too."
        );

    private static async Task<ApiResult<ListResponse<RevisionSummaryResponse>>> ListRevisions(
        UpdateId id,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (page.AfterNumber is not { } after)
        {
            return GatewayProblems.CursorInvalid;
        }

        var outcome = await grains.Update(id).ListRevisions(caller, after, page.Fetch, cancellation);
        if (!outcome.Succeeded)
        {
            return outcome.Refusal.ToProblem();
        }

        return page.ToListResponse(
            outcome.Value,
            revision => revision.Number.ToString(CultureInfo.InvariantCulture),
            RevisionSummaryResponse.From
        );
    }

    private static async Task<ApiResult<RevisionResponse>> GetRevision(
        UpdateId id,
        int number,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Update(id).GetRevision(caller, number, cancellation)).ToResult(RevisionResponse.From);

    private static async Task<ApiResult<UpdateResponse>> Publish(
        UpdateId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).Publish(write.Command, cancellation));

    private static async Task<ApiResult<UpdateResponse>> Schedule(
        UpdateId id,
        Write<ScheduleRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).Schedule(write.Command, write.Body.ParsePublishTime(), cancellation));

    private static async Task<ApiResult<UpdateResponse>> Unschedule(
        UpdateId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).Unschedule(write.Command, cancellation));

    private static async Task<ApiResult<UpdateResponse>> Withdraw(
        UpdateId id,
        Write<WithdrawRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).Withdraw(write.Command, write.Body.Reason, cancellation));

    private static async Task<ApiResult<UpdateResponse>> MergeIntoOtherUpdate(
        UpdateId id,
        Write<MergeRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).MergeIntoOwnUpdate(write.Command, write.Body.Into, cancellation));

    private static async Task<ApiResult<UpdateResponse>> FollowOriginal(
        UpdateId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).FollowOriginal(write.Command, cancellation));

    private static async Task<ApiResult<UpdateResponse>> Redact(
        UpdateId id,
        Write<RedactRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).RedactRevision(write.Command, write.Body.ToRedaction(), cancellation));

    private static async Task<ApiResult<UpdateResponse>> ReviewSimilar(
        UpdateId id,
        Write<SimilarUpdatesRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        ToUpdateResult(
            await grains.Update(id).ReviewSimilarUpdates(write.Command, write.Body.ToReview(), cancellation)
        );

    private static async Task<ApiResult<UpdateResponse>> AnswerInvitation(
        UpdateId id,
        OrganisationId centre,
        Write<ConsentRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        ToUpdateResult(
            await grains
                .Update(id)
                .AnswerInvitation(write.Command, new(centre, write.Body.Answer, write.Body.Comment), cancellation)
        );

    private static async Task<ApiResult<UpdateResponse>> TakeBackInvitation(
        UpdateId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).RevokeInvitation(write.Command, centre, cancellation));

    private static async Task<ApiResult<UpdateResponse>> ReinviteCoPublisher(
        UpdateId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).ReinviteCoPublisher(write.Command, centre, cancellation));

    private static async Task<ApiResult<UpdateResponse>> RemoveCoPublisher(
        UpdateId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).RemoveCoPublisher(write.Command, centre, cancellation));

    private static async Task<ApiResult<UpdateResponse>> RedactInvitationComments(
        UpdateId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).RedactComments(write.Command, centre, cancellation));

    private static async Task<ApiResult<UpdateResponse>> MarkAnswersAsRead(
        UpdateId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ToUpdateResult(await grains.Update(id).MarkNoticesAsRead(write.Command, centre, cancellation));

    private static ApiResult<UpdateResponse> ToUpdateResult(
        Outcome<UpdateView> outcome,
        int status = StatusCodes.Status200OK
    ) => outcome.ToResult(UpdateResponse.From, UpdateResponse.Full) with { Status = status };
}
