using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>The texts of an update and its revisions. One instance for each activation.</summary>
internal sealed class UpdateHistory(
    IJournal<Update, UpdateEvent> journal,
    UpdateTexts texts,
    AnnouncementLog log,
    AnnouncementSources sources
) : IScoped
{
    private const int MaxChanges = 50;

    /// <summary>The update as a caller may see it.</summary>
    public async Task<UpdateView> LoadViewForCaller(
        UpdateId id,
        Versioned<Update> versioned,
        Caller by,
        CancellationToken cancellation
    )
    {
        var view = await UpdateViews.Create(
            id,
            versioned with
            {
                State = WithoutErasedTags(versioned.State),
            },
            by,
            journal.Stream,
            TextReaderWithRedactedEvicted(),
            cancellation
        );
        return await sources.AddAnnouncedItemToView(view, by, cancellation);
    }

    /// <summary>The current texts.</summary>
    public Task<UpdateContent> CurrentContent(CancellationToken cancellation) =>
        TextReaderWithRedactedEvicted().ReadContent(journal.Stream, journal.LastCommit.State.Hashes, cancellation);

    /// <summary>Any content of this update with its texts, without erased ones.</summary>
    /// <param name="unstored">Texts of it that are not stored yet.</param>
    public Task<UpdateContent> ReadContent(
        ContentHashes hashes,
        CancellationToken cancellation,
        ImmutableArray<StoredText>? unstored = null
    ) => TextReaderWithRedactedEvicted().ReadContent(journal.Stream, hashes, cancellation, unstored);

    /// <summary>A text without a title, such as a link; null if it is erased.</summary>
    public Task<string?> ReadBodyText(string hash, CancellationToken cancellation) =>
        TextReaderWithRedactedEvicted().ReadBodyText(journal.Stream, hash, cancellation);

    /// <summary>Caches texts that will probably be needed next, except redacted ones.</summary>
    public void CacheTexts(ImmutableArray<StoredText> storedTexts) => texts.AddToCache(storedTexts);

    /// <summary>Revisions after a number, oldest first.</summary>
    public async Task<ImmutableArray<RevisionSummary>> ListRevisions(
        Caller by,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        var page = ImmutableArray.CreateBuilder<RevisionSummary>();
        foreach (var (recorded, state) in (await RevisionsAfter(after, cancellation)).Take(limit))
        {
            var beginnings = await TextReaderWithRedactedEvicted()
                .ReadTitlesAndSummaries(journal.Stream, state.Hashes, cancellation);
            var writer = recorded.ToAuthorship();
            page.Add(
                new RevisionSummary(
                    state.Revision,
                    writer.At,
                    state.HasInsiderAccess(by) ? writer.Person : null,
                    writer.Organisation,
                    beginnings,
                    RedactedLanguagesOf(state.Hashes)
                )
            );
        }

        return page.ToImmutable();
    }

    /// <summary>One revision with its texts; null if it does not exist.</summary>
    public async Task<UpdateRevision?> FindRevision(Caller by, int number, CancellationToken cancellation)
    {
        var found = (await RevisionsAfter(number - 1, cancellation)).FirstOrDefault();
        if (found is not { Event: { } recorded, State: var state } || state.Revision != number)
        {
            return null;
        }

        var writer = recorded.ToAuthorship();
        var redacted = RedactedLanguagesOf(state.Hashes);
        var content = await ReadContent(WithoutErasedTags(state).Hashes, cancellation);

        // Earlier releases erased a text without the tags, which can have the same name.
        var shownContent = redacted.IsEmpty ? content : content with { Tags = [] };
        return new UpdateRevision(
            number,
            writer.At,
            state.HasInsiderAccess(by) ? writer.Person : null,
            writer.Organisation,
            shownContent,
            redacted
        );
    }

    /// <summary>
    /// All texts that a revision ever had in these languages, or in all, including edits before its publication; its
    /// pictures and files, where no language is left and no later revision shows them; and the number of edits.
    /// </summary>
    public async Task<RedactionContext> LoadRedactionContext(
        int revision,
        ImmutableArray<string> languages,
        CancellationToken cancellation
    )
    {
        List<TextHash> texts = [];
        var keepsLanguage = false;
        HashSet<string> attached = [];
        HashSet<PictureId> pictures = [];
        HashSet<FileId> files = [];
        var writings = 0;
        await foreach (var (_, state) in journal.ReadHistory(cancellation))
        {
            writings = state.WriteCount;
            if (state.Revision == revision)
            {
                texts.AddRange(state.Hashes.Texts.Where(IsRequested));
                keepsLanguage |= state.Hashes.Texts.Any(IsKept);
                pictures.UnionWith(state.Hashes.PictureIds());
                attached.UnionWith(state.Hashes.CaptionHashes());
                attached.UnionWith(state.Hashes.Attached is { } names ? [names] : []);
                files.UnionWith(state.Hashes.AllFiles);
            }
            else if (state.Revision > revision)
            {
                pictures.ExceptWith(state.Hashes.PictureIds());
                attached.ExceptWith(state.Hashes.CaptionHashes());
                attached.ExceptWith(state.Hashes.Attached is { } names ? [names] : []);
                files.ExceptWith(state.Hashes.AllFiles);
            }
        }

        ImmutableArray<TextHash> requested = [.. texts.Distinct()];
        RedactionContext context = new(requested, writings)
        {
            OriginsToErase = journal.LastCommit.State.OriginHashesErasedWith(requested),
        };
        if (keepsLanguage)
        {
            return context;
        }

        return context with
        {
            PicturesToErase = [.. pictures],
            AttachmentHashesToErase = [.. attached],
            FilesToErase = [.. files],
        };

        bool IsRequested(TextHash text) => languages.IsEmpty || languages.Contains(text.Language);

        bool IsKept(TextHash text) => !IsRequested(text) && !journal.LastCommit.State.IsRedacted(text.Hash);
    }

    /// <summary>
    /// The files that the update ever had, with their names, except those of a content; and the number of edits.
    /// Without erased ones.
    /// </summary>
    public async Task<ReplacedFiles> FilesReplacedBy(UpdateId id, ContentHashes current, CancellationToken cancellation)
    {
        HashSet<string> attached = [];
        HashSet<FileId> files = [];
        var writings = 0;
        await foreach (var (_, state) in journal.ReadHistory(cancellation))
        {
            writings = state.WriteCount;
            attached.UnionWith(state.Hashes.Attached is { } names ? [names] : []);
            files.UnionWith(state.Hashes.AllFiles);
        }

        attached.RemoveWhere(it => it == current.Attached || journal.LastCommit.State.IsRedacted(it));
        files.ExceptWith(current.AllFiles.Concat(journal.LastCommit.State.Redactions.SelectMany(it => it.Files ?? [])));
        ReplacedAttachments replaced = new([.. attached], [.. files], RevisionDecision.FileReplacedReason.Hash);
        return new(id, replaced, writings);
    }

    /// <summary>What has changed since a centre accepted or said no; null for nothing.</summary>
    public async Task<ChangesSinceAnswer?> FindChangesSinceAnswer(
        Update update,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var accepted = update.OutdatedConsents.FirstOrDefault(it => it.Centre == centre);
        var writing = accepted?.Writing ?? await FindWritingDeclinedBy(centre, cancellation);
        if (writing is not { } answered || (accepted is null && answered >= update.LastChangeNumber))
        {
            return null;
        }

        var earlier = await ContentOfWriting(answered, cancellation);
        var changes = UpdateTexts.DiffByLanguage(earlier, await CurrentContent(cancellation));
        return new(earlier, changes, WasAccepted: accepted is not null);
    }

    /// <summary>The number of the text that the update had at a version; null without a version.</summary>
    public async Task<int?> WritingNumberAt(long? version, CancellationToken cancellation)
    {
        if (version is null)
        {
            return null;
        }

        var current = journal.LastCommit;
        var update =
            version >= current.Version ? current.State : await journal.ReadStateAtVersion(version.Value, cancellation);
        return update.WriteCount;
    }

    /// <summary>The writing that a centre last declined or withdrew from; null unless it is being asked again.</summary>
    private async Task<int?> FindWritingDeclinedBy(OrganisationId centre, CancellationToken cancellation)
    {
        var current = journal.LastCommit.State;
        if (current.WriteCount == 1 || current.CoPublisherConsents.ConsentOf(centre) != ConsentState.Invited)
        {
            return null;
        }

        int? declined = null;
        ConsentState? previous = null;
        await foreach (var (_, state) in journal.ReadHistory(cancellation))
        {
            var answer = state.CoPublisherConsents.FirstOrDefault(it => it.Id == centre);
            if (answer is { Consent: not ConsentState.Invited } && answer.Consent != previous)
            {
                var isOwnNo = answer is { Consent: not ConsentState.Accepted, IsRemoved: false };
                declined = isOwnNo ? state.WriteCount : null;
            }

            previous = answer?.Consent;
        }

        return declined;
    }

    /// <summary>The content of each writing with its revision, oldest first.</summary>
    public async Task<ImmutableArray<(int Revision, ContentHashes Said)>> ListWritings(
        CancellationToken cancellation
    ) =>
        [
            .. await journal
                .ReadHistory(cancellation)
                .Select(it => (it.After.Revision, it.After.Hashes))
                .Distinct()
                .ToListAsync(cancellation),
        ];

    /// <summary>Every content that readers have seen.</summary>
    public async Task<ImmutableArray<ContentHashes>> ListPublishedContents(CancellationToken cancellation)
    {
        var published = journal.ReadHistory(cancellation).Where(it => it.After.State == UpdateState.Published);
        return [.. await published.Select(it => it.After.Hashes).Distinct().ToListAsync(cancellation)];
    }

    /// <summary>The texts of an announcement that its source has written.</summary>
    public async Task<ImmutableArray<TextHash>> TextHashesWrittenByAnnouncedItem(
        UpdateId id,
        CancellationToken cancellation
    )
    {
        var versions = await log.VersionsWrittenByAnnouncedItem(id, cancellation);
        List<TextHash> writtenHashes = [];
        var before = Update.None;
        await foreach (var (recorded, after) in journal.ReadHistory(cancellation))
        {
            if (versions.Contains(recorded.Version))
            {
                writtenHashes.AddRange(after.Hashes.Texts.Except(before.Hashes.Texts));
            }

            before = after;
        }

        return [.. writtenHashes];
    }

    /// <summary>The content of a writing; the current one if there is none with that number.</summary>
    public async Task<UpdateContent> ContentOfWriting(int writing, CancellationToken cancellation)
    {
        await foreach (var (_, state) in journal.ReadHistory(cancellation))
        {
            if (state.WriteCount == writing)
            {
                var content = await ReadContent(WithoutErasedTags(state).Hashes, cancellation);
                if (content.Files.IsEmpty)
                {
                    return content with { Files = await FilesOfErasedAttachmentList(state.Hashes, cancellation) };
                }

                return content;
            }
        }

        return await CurrentContent(cancellation);
    }

    /// <summary>The hashes of all that a centre, or any, ever wrote with its answers. Without erased ones.</summary>
    public async Task<ImmutableArray<string>> CommentHashesOf(OrganisationId? centre, CancellationToken cancellation)
    {
        HashSet<string> found = [];
        await foreach (var (recorded, state) in journal.ReadHistory(cancellation))
        {
            found.UnionWith(
                state.AnswerComments.Where(it => centre is null || it.Centre == centre).Select(it => it.Hash)
            );
            if (
                EventJson<UpdateEvent>.Read(recorded.Type, recorded.Payload) is TextsRedacted { OfAnswers: true } erased
            )
            {
                found.ExceptWith(erased.Hashes);
            }
        }

        return [.. found];
    }

    /// <summary>Removes the comments that a command has erased from the cache. The state does not list them.</summary>
    public void EvictErasedComments(ImmutableArray<UpdateEvent> events)
    {
        foreach (var redaction in events.OfType<TextsRedacted>().Where(it => it.OfAnswers is true))
        {
            // A repeated command is decided anew, but erases nothing.
            var shown = journal.LastCommit.State.AnswerComments.Select(it => it.Hash);
            texts.EvictFromCache(redaction.Hashes.Except(shown));
        }
    }

    /// <summary>The changes after a version, for callers with an outdated one; the latest if there are many.</summary>
    public async Task<ImmutableArray<ChangeSince>> ChangesSince(long version, CancellationToken cancellation)
    {
        Queue<ChangeSince> changes = [];
        var before = Update.None;
        await foreach (var (recorded, after) in journal.ReadHistory(cancellation))
        {
            if (recorded.Version > version)
            {
                var by = recorded.ToAuthorship();
                changes.Enqueue(
                    new ChangeSince(recorded.Type, by.At, by.Person, by.Organisation, after.FieldsChangedSince(before))
                );
            }

            if (changes.Count > MaxChanges)
            {
                changes.Dequeue();
            }

            before = after;
        }

        return [.. changes];
    }

    /// <summary>
    /// The files of a writing whose list of names was erased. Those that are gone have only their ids.
    /// </summary>
    private async Task<ImmutableArray<AttachedFile>> FilesOfErasedAttachmentList(
        ContentHashes contentHashes,
        CancellationToken cancellation
    )
    {
        var current = (await CurrentContent(cancellation)).Files;
        return [.. contentHashes.AllFiles.Select(id => current.FirstOrDefault(it => it.Id == id) ?? Nameless(id))];

        static AttachedFile Nameless(FileId id) =>
            new(id, Address: id, Number: 0, Name: "", MediaType: "", Length: 0, Hash: "");
    }

    /// <summary>The latest texts of each revision after a number.</summary>
    private async Task<IEnumerable<(RecordedEvent Event, Update State)>> RevisionsAfter(
        int number,
        CancellationToken cancellation
    )
    {
        var revisions = new SortedDictionary<int, (RecordedEvent Event, Update State)>();
        await foreach (var (recorded, state) in journal.ReadHistory(cancellation))
        {
            if (state.Revision > number && recorded.Type is ("update.drafted" or "update.edited" or "update.revised"))
            {
                revisions[state.Revision] = (recorded, state);
            }
            else if (recorded.Type == "update.link_erased" && revisions.TryGetValue(state.Revision, out var written))
            {
                // The files and the byline are stored anew, without the link.
                revisions[state.Revision] = (written.Event, state);
            }
        }

        return revisions.Values;
    }

    /// <summary>
    /// The texts without those that were redacted, from the moment when that is recorded. The command itself returns
    /// later, when no gateway shows them any more.
    /// </summary>
    private UpdateTexts TextReaderWithRedactedEvicted()
    {
        texts.EvictFromCache(
            journal
                .LastCommit.State.Redactions.SelectMany(it => it.Hashes)
                .Concat(journal.LastCommit.State.ErasedDraftHashes)
        );
        return texts;
    }

    private Update WithoutErasedTags(Update earlier) => earlier.WithoutTagsHiddenBy(journal.LastCommit.State);

    private ImmutableArray<string> RedactedLanguagesOf(ContentHashes contentHashes) =>
        [.. contentHashes.Texts.Where(it => journal.LastCommit.State.IsRedacted(it.Hash)).Select(it => it.Language)];
}
