using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Files;
using NetworkBackend.Journals;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Materials;

namespace NetworkBackend.Web.Desk.Materials;

/// <summary>A file as it arrives in a form.</summary>
/// <param name="FieldName">The field with the file.</param>
internal sealed record UploadedFormFile(string FieldName, string Name, Stream Content);

/// <summary>
/// Files sent with a form. They are stored as they arrive, so that none is whole in memory and nobody has to choose
/// them again after an error. The form then has their ids.
/// </summary>
internal sealed class FileUploads(IGrainFactory grains, FileIntake intake) : ISingleton
{
    /// <summary>The field for new files.</summary>
    public const string New = "fil";

    /// <summary>The beginning of the field for a new version of a file. Its id follows.</summary>
    public const string NewVersion = "fil-ny-";

    /// <summary>The hidden fields with the ids of the files.</summary>
    public const string Ids = "fil-id";

    /// <summary>The checkboxes that remove files. Their values are the ids.</summary>
    public const string Removed = "uten-fil";

    /// <summary>The hidden field with the files that editing started from.</summary>
    public const string Before = "var-filer";

    /// <summary>The hidden field that says why a file was not stored.</summary>
    public const string Wrong = "fil-feil";

    /// <summary>The hidden fields with the ids of files whose properties the form has shown.</summary>
    public const string Shown = "fil-vist";

    private const string InPlaceOf = "fil-for-";

    /// <summary>The id of the new version that a form was sent with; <paramref name="id"/> if it has none.</summary>
    public static string NewestVersionId(IFormCollection form, string id) =>
        form[$"{InPlaceOf}{id}"].FirstOrDefault() is { Length: > 0 } newer ? newer : id;

    /// <summary>True for the fields of a form that send files to be stored as they arrive.</summary>
    public static bool IsUploadField(string field) =>
        field == New || field.StartsWith(NewVersion, StringComparison.Ordinal);

    /// <summary>Receives a file and stores it. Returns the field that the form has instead.</summary>
    /// <param name="by">The caller, an editor of the organisation.</param>
    /// <param name="time">Shared by the files of the form.</param>
    /// <param name="cancellation">Stops receiving.</param>
    public async Task<KeyValuePair<string, StringValues>> StoreFileAsFormField(
        Caller by,
        OrganisationId organisation,
        UploadedFormFile sentFile,
        ReadingTime time,
        CancellationToken cancellation
    )
    {
        try
        {
            return await StoreFile(by, organisation, sentFile, time, cancellation);
        }
        catch (StorageException e) when (e.IsFull)
        {
            return new(Wrong, $"{e.Code} {sentFile.Name}"); // the rest of the form must not be lost
        }
    }

    /// <summary>Returns the files after a form. What others added or removed since it was opened stays so.</summary>
    public static async Task<ImmutableArray<AttachedFile>> ResolveAttachedFiles(
        DeskContext at,
        ImmutableArray<AttachedFile> currentFiles,
        CancellationToken cancellation
    )
    {
        ImmutableArray<FileId> ids =
        [
            .. from text in at.SubmittedFields[Ids]
            where !at.SubmittedFields[Removed].Contains(text)
            let id = FileId.TryFrom(NewestVersionId(at.SubmittedFields, text ?? ""), out var knownFile)
                ? knownFile
                : (FileId?)null
            where id is not null
            select id.Value,
        ];
        var before = at.SubmittedFields[Before].ToString().Split(' ');
        ImmutableArray<FileId> added =
        [
            .. ids.Except(currentFiles.Select(file => file.Id)).Where(id => !before.Contains(id.Value)),
        ];
        var files = currentFiles.AddRange(
            added.IsEmpty ? [] : await at.Grains.FileQueries.ListByOwner(at.Organisation!.Value, added, cancellation)
        );
        var chosenFiles = ids.Concat(currentFiles.Select(file => file.Id).Where(id => !before.Contains(id.Value)))
            .Distinct()
            .Select(id => files.FirstOrDefault(file => file.Id == id))
            .OfType<AttachedFile>();
        return [.. chosenFiles.GroupBy(file => file.Address).Select(versions => versions.MaxBy(file => file.Number)!)];
    }

    /// <summary>Adds to the texts that become public with a form those in its new files.</summary>
    /// <param name="form">The other texts.</param>
    /// <param name="published">The files that are public already.</param>
    /// <param name="chosenFiles">The files after the form.</param>
    /// <param name="desk">The start page of the organisation's desk.</param>
    public async Task<TextsToPublish> WithTextsOfNewFiles(
        TextsToPublish form,
        ImmutableArray<AttachedFile> published,
        ImmutableArray<AttachedFile> chosenFiles,
        string desk,
        CancellationToken cancellation
    ) =>
        new(
            [
                .. form.Texts,
                // The name of a file can say something about somebody, too.
                .. (await ReadFileTexts([.. chosenFiles.Except(published)], cancellation)).Select(
                    extracted => new PublicText(
                        $"{extracted.File.Name}\n{extracted.Text}",
                        extracted.File.Name,
                        FileUrls.ExactVersionPath(extracted.File, desk)
                    )
                ),
            ],
            [.. form.AlreadyPublicTexts, .. (await ReadFileTexts(published, cancellation)).Select(it => it.Text)]
        )
        {
            FilesNeedingReview = await FindFilesToReview([.. chosenFiles.Except(published)], cancellation),
        };

    /// <summary>The files that were not checked whole, or whose properties say what their pages do not.</summary>
    private async Task<ImmutableArray<FileNeedingReview>> FindFilesToReview(
        ImmutableArray<AttachedFile> files,
        CancellationToken cancellation
    )
    {
        var allProperties = files.IsEmpty
            ? []
            : await grains.FileQueries.ListProperties([.. files.Select(it => it.Id)], cancellation);
        List<FileNeedingReview> notable = [];
        foreach (var properties in allProperties)
        {
            var file = files.First(it => it.Id == properties.Id);
            if (
                properties is not { Authors: "", Reading: FileReading.Everything }
                || await HasHiddenTitle(file, properties.Title)
            )
            {
                notable.Add(new FileNeedingReview(file.Name, properties));
            }
        }

        return [.. notable];

        // The text has the title once as a property, and again if it is on a page. There it can run over several lines.
        async Task<bool> HasHiddenTitle(AttachedFile file, string title) =>
            title.Length > 0
            && Letters((await ReadFileTexts([file], cancellation))[0].Text).AsSpan().Count(Letters(title)) < 2;

        static string Letters(string text) => string.Concat(text.Where(char.IsLetterOrDigit)).ToUpperInvariant();
    }

    /// <summary>Says what is wrong with the files of a form; null if nothing is.</summary>
    public static string? DescribeUploadError(DeskRequest request) =>
        request.ReadText(Wrong).Split(' ', 2) switch
        {
            [""] => null,
            [StorageException.Full, _] =>
                $"{request.Context.Words.ServerIsFull}. {request.Context.Words.TellTheOperator} {request.Context.Words.ChooseFilesAgain(RefusedFileNames(request))}",
            [var fault, var name] when Enum.TryParse<FileFault>(fault, out var knownFault) =>
                request.Context.Words.DescribeFileFault(knownFault, name),
            _ => request.Context.Words.ChooseFilesAgain(RefusedFileNames(request)),
        };

    /// <summary>The names of the pictures and files that are lost if a form is not handled.</summary>
    public static string UnstoredFileNames(DeskRequest request) =>
        string.Join(
            ", ",
            request
                .SubmittedFields.Files.Select(it => it.FileName)
                .Append(RefusedFileNames(request))
                .Where(it => it.Length > 0)
        );

    private static string RefusedFileNames(DeskRequest request) =>
        string.Join(", ", request.SubmittedFields[Wrong].Select(it => it?.Split(' ', 2)[^1]));

    private async Task<KeyValuePair<string, StringValues>> StoreFile(
        Caller by,
        OrganisationId organisation,
        UploadedFormFile sentFile,
        ReadingTime time,
        CancellationToken cancellation
    )
    {
        var (field, name, content) = sentFile;
        var file = await intake.Receive(
            name,
            (buffer, stop) => content.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, stop),
            time,
            cancellation
        );
        if (file.Fault is { } fault)
        {
            return new(Wrong, $"{fault} {file.Name}");
        }

        FileId? replaces =
            field.StartsWith(NewVersion, StringComparison.Ordinal)
            && FileId.TryFrom(field[NewVersion.Length..], out var old)
                ? old
                : null;
        var stored = await grains.FileQueries.CompleteUpload(by, file.ToDraft(organisation, replaces), cancellation);
        if (!stored.Succeeded)
        {
            return new(Wrong, $"{stored.Refusal.Code} {name}");
        }

        return replaces is { } before
            ? new($"{InPlaceOf}{before}", stored.Value.File.Id.Value)
            : new(Ids, stored.Value.File.Id.Value);
    }

    private async Task<ImmutableArray<(AttachedFile File, string Text)>> ReadFileTexts(
        ImmutableArray<AttachedFile> files,
        CancellationToken cancellation
    ) =>
        files.IsEmpty
            ? []
            : [.. files.Zip(await grains.FileQueries.ListTexts([.. files.Select(it => it.Id)], cancellation))];
}
