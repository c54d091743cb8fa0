using Microsoft.AspNetCore.Http;
using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>A submitted form that is ready to be written.</summary>
/// <param name="MergedRequest">The request, merged with what others have saved.</param>
/// <param name="ExpectedVersion">
/// The version that the command expects. With a conflict there is none, so the command is refused, unless the same form
/// was saved before: then it gets its first answer, and its sender does not see their own text as somebody else's.
/// </param>
internal sealed record SubmittedEdit(
    DeskRequest MergedRequest,
    long ExpectedVersion,
    ImmutableArray<AttachedFile> Files
)
{
    public Command Command => MergedRequest.CreateCommand(expected: ExpectedVersion);

    /// <summary>The chosen picture; null for none.</summary>
    public PictureId? Picture => PictureId.TryFrom(MergedRequest.ReadText(PictureUploads.Id), out var id) ? id : null;

    /// <summary>Its description, which is saved with the command.</summary>
    public string PictureAltText => MergedRequest.ReadLine("alt", int.MaxValue);
}

/// <summary>
/// Saves the forms of what several people edit. A form that is not saved is shown again with all its input.
/// </summary>
/// <remarks>
/// <para>Each form includes the version of the item that the writer began to edit, so the server needs no session state
/// to detect a conflict. The form can therefore be submitted after a server restart, to another gateway, and without
/// JavaScript.</para>
/// <para>The desk validates and saves only the fields that the person changed, so a stored value that is no longer
/// valid does not prevent them from saving other fields. If a request does not say which submit button was pressed, as
/// can happen with the Enter key, the desk saves a draft but never publishes it. A request that names an unknown button
/// gets <c>422</c>.</para>
/// </remarks>
internal sealed class FormEditor(
    IGrainFactory grains,
    PageRenderer renderer,
    PersonalDataGate gate,
    FileUploads files,
    IEnumerable<IVersionedTextKind> histories
) : ISingleton
{
    /// <summary>The hidden field of a form that was opened while its text was not public.</summary>
    public const string ShownAsDraft = "vist-utkast";

    /// <summary>How many versions are searched for the text that two people began with.</summary>
    private const int RecentVersions = 10;

    /// <summary>Returns the handler that reads, merges, asks about personal data and writes.</summary>
    /// <param name="load">Reads what is stored; null if the caller cannot edit it.</param>
    /// <param name="write">Sends the command, and returns where to go afterwards.</param>
    public DeskHandler CreateMergeAndSaveHandler<TPage, TModel>(
        RouteItemFinder<TModel> load,
        Func<SubmittedEdit, TModel, CancellationToken, Task<Outcome<DeskResponse>>> write
    )
        where TPage : DeskPageOf<TModel>
        where TModel : class, IFormModel =>
        async (request, cancellation) =>
        {
            for (var attempt = 1; await load(request, cancellation) is { Form: var form } model; attempt++)
            {
                var merged = await FormMerge.Merge(request, form, (field, digest) =>
                    MergeText(request, form, field, digest, cancellation)
                );
                var hasConflicts = merged.HasConflicts;

                // Also with conflicts: a form that is sent twice conflicts with itself, and gets its first answer.
                var isHeld = HeldPublication.IsNeeded(request, form);
                if (isHeld)
                {
                    merged = merged.WithFields(("knapp", DeskButtons.Save));
                }

                var error = request.Context.ErrorMessage
                    ?? DescribeUnexpectedPublication(request, form)
                    ?? FileUploads.DescribeUploadError(request)
                    ?? form.TooLongError(merged);
                var wouldLoseInput = isHeld && form.HasInputThatDraftsLack?.Invoke(merged) == true;
                if (error is not null || wouldLoseInput || request.HasField(PersonalDataQuestion.Correct))
                {
                    return await RenderUnsaved(merged.Context.WithError(error)) with
                    {
                        StatusCode = StatusCodes.Status422UnprocessableEntity,
                    };
                }

                SubmittedEdit edit = new(
                    merged,
                    hasConflicts ? -1 : form.StoredVersion,
                    await FileUploads.ResolveAttachedFiles(merged.Context, form.Files, cancellation)
                );
                if (
                    !hasConflicts
                    && !isHeld
                    && (form.IsPublicAfterRequest?.Invoke(merged) ?? form.IsPublic)
                    && await AskAboutPersonalData(request, form, edit, cancellation) is { } question
                )
                {
                    return question;
                }

                var undescribed = hasConflicts ? null : PictureUploads.CheckAltText(edit);
                var outcome = undescribed ?? await write(edit, model, cancellation);
                if (outcome.Succeeded)
                {
                    return isHeld ? HeldPublication.WithNotice(outcome.Value) : outcome.Value;
                }

                if (hasConflicts || outcome.Refusal.Kind != RefusalKind.Stale || attempt == StaleWrites.MaxAttempts)
                {
                    var isConflict = hasConflicts && outcome.Refusal.Kind == RefusalKind.Stale;
                    var at = isConflict
                        ? merged.Context.WithError(await LastEditorName(merged, form, cancellation))
                        : merged.Context.WithError(outcome.Refusal);
                    return await RenderUnsaved(at);
                }

                async Task<DeskResponse> RenderUnsaved(DeskContext context) =>
                    await renderer.RenderDeskPage<TPage>(
                        isHeld && !hasConflicts ? HeldPublication.WithNotice(context) : context,
                        model
                    );
            }

            return request.RedirectToSectionList();
        };

    /// <summary>Null unless somebody means to save a draft that has been published since they opened it.</summary>
    private static string? DescribeUnexpectedPublication(DeskRequest request, Form form)
    {
        var expectsDraft = request.HasField(ShownAsDraft) && form.IsPublishRequest?.Invoke(request) != true;
        var hasMovedOn = form.IsPublic && request.ReadText(ShownAsDraft) != form.UnpublishedState;
        return expectsDraft && hasMovedOn ? request.Context.Words.NoLongerADraft : null;
    }

    private async Task<DeskResponse?> AskAboutPersonalData(
        DeskRequest sentRequest,
        Form form,
        SubmittedEdit edit,
        CancellationToken cancellation
    )
    {
        var texts = await files.WithTextsOfNewFiles(
            form.ReadTextsToPublish(edit.MergedRequest),
            form.IsPublic ? form.Files : [],
            edit.Files,
            sentRequest.Context.HomePath,
            cancellation
        );
        texts = texts with
        {
            Texts = [.. texts.Texts, .. form.AlsoPublishedTexts],
            AsksAboutPersonNames = form.AsksAboutPersonNames,
            ReportedActivity = form.ReportedActivity,
        };
        return await gate.AskAboutFindings(sentRequest, texts, cancellation);
    }

    /// <summary>
    /// Merges word by word if the text that both began with is among the earlier versions. Otherwise the whole texts
    /// conflict.
    /// </summary>
    private async Task<MergedText> MergeText(
        DeskRequest request,
        Form form,
        Field field,
        string? digest,
        CancellationToken cancellation
    )
    {
        var mine = request.ReadText(field.Name).Trim('\n');
        var theirs = field.DisplayValue.Trim('\n');
        if (
            digest is not null
            && await histories.FindVersionedText(request, form.VersionHistoryKey, cancellation) is { } history
        )
        {
            var recent = (await history.ListVersionsBefore(long.MaxValue, RecentVersions)).Select(it => it.Number);
            foreach (var number in recent.Prepend(request.ReadNumber(form.VersionFieldName) ?? 0).Where(it => it > 0))
            {
                var version = await history.ReadVersion(number);
                var old = version?.Fields.FirstOrDefault(it =>
                    it.ValueDigest.StartsWith(digest, StringComparison.Ordinal)
                );
                if (old is not null)
                {
                    return MergedText.FromDifferences(
                        await grains.VersionQueries.PreviewMerge(
                            old.DisplayValue.Trim('\n'),
                            mine,
                            theirs,
                            cancellation
                        )
                    );
                }
            }
        }

        return MergedText.FromDifferences([new(DifferenceKind.Conflict, "", mine, theirs)]);
    }

    private async Task<string> LastEditorName(DeskRequest request, Form form, CancellationToken cancellation)
    {
        var author = form.EventStreamKey is var (kind, id)
            ? await grains.VersionQueries.GetLastAuthor(request.By, kind, id, cancellation)
            : null;

        // A text's history does not say who changed a number beside it.
        if (author is null && request.Context.MergeConflicts.All(it => it.Field.Type == InputType.Number))
        {
            return request.Context.Words.NumberChangedMeanwhile;
        }

        if (
            author is null
            && await histories.FindVersionedText(request, form.VersionHistoryKey, cancellation) is { } history
        )
        {
            author = (await history.ListVersionsBefore(long.MaxValue, 1)).FirstOrDefault()?.By;
        }

        return request.Context.Words.ConcurrentChangeNotice(
            author,
            await new AuthorNameLookup(grains).LoadColleagueNames(request, cancellation),
            request.Context
        );
    }
}
