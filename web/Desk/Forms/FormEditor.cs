using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Callers;
using NetworkBackend.Files;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>A submitted form that is ready to be written.</summary>
/// <param name="Request">The request, merged with what others have saved.</param>
/// <param name="Expected">
/// The version that the command expects. With a conflict there is none, so the command is refused, unless the same form was
/// saved before: then it gets its first answer, and its sender does not see their own text as somebody else's.
/// </param>
/// <param name="Files">The attached files.</param>
internal sealed record Edit(DeskRequest Request, long Expected, ImmutableArray<AttachedFile> Files)
{
    public Command Command => Request.Command(expected: Expected);

    /// <summary>The chosen picture; null for none.</summary>
    public PictureId? Picture => PictureId.TryFrom(Request.Text(PictureUploads.Id), out var id) ? id : null;

    /// <summary>Its description, which is saved with the command.</summary>
    public string PictureAlt => Request.Line("alt", int.MaxValue);
}

/// <summary>Saves the forms of what several people edit. A form that is not saved is shown again with all its input.</summary>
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
    IEnumerable<IWrittenTogether> histories
) : ISingleton
{
    /// <summary>How often a form is merged again when others save between reading and writing.</summary>
    private const int Attempts = 5;

    /// <summary>How many versions are searched for the text that two people began with.</summary>
    private const int RecentVersions = 10;

    /// <summary>Returns the handler that reads, merges, asks about personal data and writes.</summary>
    /// <param name="load">Reads what is stored; null if the caller cannot edit it.</param>
    /// <param name="write">Sends the command, and returns where to go afterwards.</param>
    public DeskHandler Saves<TPage, TModel>(
        Finder<TModel> load,
        Func<Edit, TModel, CancellationToken, Task<Outcome<DeskResponse>>> write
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
                var hasConflicts = !merged.At.Conflicts.IsEmpty;
                var error = request.At.Error ?? FileUploads.Error(request) ?? form.TooLong(merged);
                if (error is not null || request.Has(PersonalDataQuestion.Correct))
                {
                    return await renderer.Desk<TPage>(merged.At.With(error), model) with
                    {
                        Status = StatusCodes.Status422UnprocessableEntity,
                    };
                }

                Edit edit = new(
                    merged,
                    hasConflicts ? -1 : form.Version,
                    await FileUploads.Chosen(merged.At, form.Files, cancellation)
                );
                if (
                    !hasConflicts
                    && (form.Publishes?.Invoke(merged) ?? form.IsPublic)
                    && await Ask(request, form, edit, cancellation) is { } question
                )
                {
                    return question;
                }

                var undescribed = hasConflicts ? null : PictureUploads.Undescribed(edit);
                var outcome = undescribed ?? await write(edit, model, cancellation);
                if (outcome.Succeeded)
                {
                    return outcome.Value;
                }

                if (hasConflicts || outcome.Refusal.Kind != RefusalKind.Stale || attempt == Attempts)
                {
                    var isConflict = hasConflicts && outcome.Refusal.Kind == RefusalKind.Stale;
                    var at = isConflict
                        ? merged.At.With(await WhoChanged(request, form, cancellation))
                        : merged.At.With(outcome.Refusal);
                    return await renderer.Desk<TPage>(at, model);
                }
            }

            return request.ToSection();
        };

    private async Task<DeskResponse?> Ask(DeskRequest sent, Form form, Edit edit, CancellationToken cancellation)
    {
        var texts = await files.In(
            form.PublicTexts(edit.Request),
            form.IsPublic ? form.Files : [],
            edit.Files,
            sent.At.Home,
            cancellation
        );
        return await gate.Ask(sent, texts, cancellation);
    }

    /// <summary>Merges word by word if the text that both began with is among the earlier versions. Otherwise the whole texts conflict.</summary>
    private async Task<MergedText> MergeText(
        DeskRequest request,
        Form form,
        Field field,
        string? digest,
        CancellationToken cancellation
    )
    {
        var mine = request.Text(field.Name).Trim('\n');
        var theirs = field.Shown.Trim('\n');
        if (digest is not null && await histories.Find(request, form.History, cancellation) is { } history)
        {
            var recent = (await history.Before(long.MaxValue, RecentVersions)).Select(it => it.Number);
            foreach (var number in recent.Prepend(request.Number(form.VersionName) ?? 0).Where(it => it > 0))
            {
                var version = await history.Read(number);
                var old = version?.Fields.FirstOrDefault(it => it.Digest.StartsWith(digest, StringComparison.Ordinal));
                if (old is not null)
                {
                    return MergedText.Of(
                        await grains.VersionQueries.Merge(old.Shown.Trim('\n'), mine, theirs, cancellation)
                    );
                }
            }
        }

        return MergedText.Of([new(DifferenceKind.Conflict, "", mine, theirs)]);
    }

    private async Task<string> WhoChanged(DeskRequest request, Form form, CancellationToken cancellation)
    {
        var author = form.Stream is var (kind, id)
            ? await grains.VersionQueries.LastAuthor(request.By, kind, id, cancellation)
            : null;
        if (author is null && await histories.Find(request, form.History, cancellation) is { } history)
        {
            author = (await history.Before(long.MaxValue, 1)).FirstOrDefault()?.By;
        }

        return request.At.Words.ChangedBy(author, await new Authors(grains).Of(request, cancellation), request.At);
    }
}
