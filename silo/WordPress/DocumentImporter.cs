using System.Collections.Concurrent;
using NetworkBackend.Callers;
using NetworkBackend.Files;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Imports the documents that texts link to, as files of their updates. Thread-safe.</summary>
internal sealed class DocumentImporter(IGrainFactory grains, FileIntake intake)
{
    /// <summary>The maximum number of files of an update.</summary>
    private const int MaxFilesPerPost = 20;

    private readonly ConcurrentDictionary<FileId, Lazy<Task<(AttachedFile? File, string? Why)>>> _stored = [];
    private int _added;

    /// <summary>The number of documents that were not here before.</summary>
    public int AddedCount => _added;

    /// <summary>True for documents of a type that updates can have.</summary>
    public static bool IsDocument(WordPressItem upload) =>
        FileKind.Of(Uploads.ComparablePath(upload.Upload!.Url)) is not null;

    /// <summary>Takes the documents that a text links to, and reports those that cannot be taken.</summary>
    /// <param name="text">The text, or an upload itself.</param>
    /// <param name="owner">Its centre.</param>
    /// <param name="uploads">Its files.</param>
    /// <param name="skipped">What stays behind.</param>
    /// <param name="current">Its update; null if it has none yet.</param>
    /// <param name="mayStore">False to find only what an earlier import has stored.</param>
    public async Task<ImmutableArray<AttachedFile>> ImportLinkedDocuments(
        ImportedText text,
        OrganisationId owner,
        ImportedSite site,
        Uploads uploads,
        SkippedItems skipped,
        UpdateView? current,
        bool mayStore,
        CancellationToken cancellation
    )
    {
        var taken = ImmutableArray.CreateBuilder<AttachedFile>();
        var linked = text.Item.Upload is null
            ? uploads.UploadsLinkedInText(text.RenderedText, text.BaseUrl)
            : [text.Item];
        foreach (var document in linked.Where(it => !Uploads.IsPicture(it)))
        {
            FileId id = new($"fil-{site.UniqueHashOf(document, owner.Value)}");
            var isInUpdate = current?.Content.Files.Any(it => it.Id == id) == true;
            var against = uploads.RestrictionReason(document, isInUpdate)
                ?? (taken.Count == MaxFilesPerPost ? "a post can have 20 files here" : null);
            if (!IsDocument(document) || against is not null)
            {
                skipped.AddSkippedUpload(document, text.Item, text.Title, against);
                continue;
            }

            if (current is { State: UpdateState.Published } && uploads.RestrictionReason(document) is { } sign)
            {
                skipped.AddWronglyPublicFile(text, current.Id, id, sign);
            }

            var (file, why) = mayStore
                ? await _stored
                    .GetOrAdd(id, _ => new(() => FindOrStore(id, document, owner, uploads, cancellation)))
                    .Value
                : ((await grains.FileQueries.ListByOwner(owner, [id], cancellation)).FirstOrDefault(), null);
            if (file is null)
            {
                skipped.AddSkippedUpload(document, text.Item, text.Title, why);
                continue;
            }

            uploads.MarkImported(
                document,
                $"/filer/{file.Address}/{Path.GetFileName(new Uri(document.Upload!.Url).AbsolutePath)}"
            );
            taken.Add(file);
        }

        return taken.ToImmutable();
    }

    private async Task<(AttachedFile? File, string? Why)> FindOrStore(
        FileId id,
        WordPressItem document,
        OrganisationId owner,
        Uploads uploads,
        CancellationToken cancellation
    )
    {
        if (await grains.FileQueries.ListByOwner(owner, [id], cancellation) is [var knownFile])
        {
            return (knownFile, null);
        }

        if (uploads.FindLocalFile(document.Upload!) is not { } path)
        {
            return (null, uploads.HasLocalFolder ? "the file is missing in the uploads folder" : null);
        }

        await using var content = File.OpenRead(path);
        var received = await intake.Receive(
            Path.GetFileName(path),
            (buffer, stop) => content.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, stop),
            cancellation
        );
        if (received.Fault is { } fault)
        {
            return (
                null,
                fault switch
                {
                    FileFault.Empty => "the file is empty",
                    FileFault.TooLarge => "the file is larger than 100 MiB",
                    FileFault.Busy => "the server was too busy for the file; import again",
                    _ => "the file is not what its name says",
                }
            );
        }

        var stored = await grains
            .File(id)
            .Store(
                new Command(Caller.System, $"{ImportHistory.Prefix}file:{id}", ""),
                received.ToDraft(owner, null),
                cancellation
            );
        await intake.Discard(received.Parts!); // unless the file has them
        Interlocked.Add(ref _added, stored.Succeeded ? 1 : 0);
        return stored.Succeeded
            ? (stored.Value.File, null)
            : (null, stored.Refusal.Kind == RefusalKind.NotFound ? "it was deleted here" : stored.Refusal.Detail);
    }
}
