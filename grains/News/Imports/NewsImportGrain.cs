using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Sources;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Imports;

/// <summary>
/// Matches a centre's imported items and mirrored posts with its updates, and holds the proposals to merge duplicates.
/// </summary>
/// <remarks>
/// <para>Not reentrant, so that an item is looked up and recorded before the next one is handled. Sources
/// call it and it calls updates, never the other way round, so no calls wait for each other.</para>
/// <para>The server imports news from the feeds of the centres' own websites. Those feeds are unreliable: one post can
/// change its URL and id, appear in several feeds, or lack a title. Yet no post may be imported twice, and a post that
/// staff have withdrawn must not be imported again.</para>
/// <para>Each imported post becomes an ordinary update. One grain for each centre imports the posts one at a time, so
/// it recognises a duplicate even when two feeds deliver the same post at once. The event log records permanently which
/// update each post became.</para>
/// <para>A post without an id that gets a new URL, time and text at once is imported as a new update.</para>
/// <para>Rejected alternative: Recording an event each time a feed is polled. Most polls find nothing new.</para>
/// <para>Rejected alternative: Imported items in lists of their own. Every feed, page and permission check would have
/// to handle a second kind of news.</para>
/// <para>Rejected alternative: Detecting duplicates by a similarity score. A notice with "open" and the same with
/// "closed" would count as duplicates.</para>
/// </remarks>
[GrainType("intake")]
internal sealed partial class NewsImportGrain(
    IJournal<CentreNewsImports, NewsImportEvent> journal,
    KnownItems knownItems,
    PostMatcher posts,
    PostCopies copies,
    TimeProvider clock
) : EventSourcedGrain<CentreNewsImports, NewsImportEvent>(journal), INewsImportGrain
{
    /// <summary>The overlap of two searches for duplicates, for updates that are published during a search.</summary>
    private static readonly TimeSpan overlap = TimeSpan.FromMinutes(1);

    private readonly ItemMatcher _matcher = new(knownItems);
    private DateTimeOffset? _readUntil;

    private OrganisationId Centre => new(IdText);

    private Caller SystemEditor => new(Person: null, Centre, Role.Editor, Scopes: [], Key: null);

    /// <summary>Also without events, because it remembers how far it has searched for duplicates.</summary>
    protected override bool Exists => true;

    public async Task<TakenAs> ImportItem(IncomingItem item, CancellationToken cancellation)
    {
        var at = item.Published ?? clock.Now();
        var match = await _matcher.FindMatchingUpdate(Centre, item, at, cancellation);
        if (match.MatchedUpdateId is { } update)
        {
            return await ImportIntoKnownUpdate(update, item, match.NewKeys, cancellation);
        }

        // An earlier poll has imported this text, so a changed picture must not make a second update of it.
        if (item.HasSameText)
        {
            return TakenAs.Known;
        }

        if (item.IsProtected)
        {
            return TakenAs.Protected;
        }

        // If the first key belongs to another item, the id is derived from all keys.
        var id = DeriveUpdateId(
            match.HasUniqueFirstKey ? item.Keys[0] : $"{string.Join('\n', item.Keys)}\n{item.Published:O}"
        );

        // First, because the item is no longer new after a crash.
        await AskIfLikeRemovedPost(id, item.Text, at, cancellation);
        await Execute(
            $"take:{id}",
            _ => CentreNewsImports.RecordImportedItem(id, item.Source, match.NewKeys, item.IsHeld),
            cancellation
        );
        FailurePoint.TriggerIfSelected("before-import");
        await ImportIntoUpdate(id, item, cancellation);
        await ProposeMergeIfSimilar(
            id,
            item.Source,
            KnownItems.ToComparableText(item.Text.Title, item.Text.Body).TitleAndText,
            await knownItems.ListAroundTime(Centre, at, cancellation),
            cancellation
        );
        return TakenAs.New;
    }

    public Task WithdrawItem(Command command, UpdateId update, bool isComment, CancellationToken cancellation) =>
        isComment
            ? GrainFactory.Update(update).Withdraw(command, WithdrawalReasons.Comment, cancellation)
            : GrainFactory.Update(update).WithdrawRemovedPost(command, PostRemoval.MissingFromSource, cancellation);

    public async Task MergeDuplicates(CancellationToken cancellation)
    {
        var now = clock.Now();
        var ownItems = await knownItems.ListOwnPublishedSince(
            Centre,
            _readUntil ?? now - KnownItems.Window,
            cancellation
        );
        var recentItems = ownItems.IsEmpty ? [] : await knownItems.ListAroundTime(Centre, now, cancellation);
        var imported = recentItems.Where(it =>
            it is { IsWrittenByStaff: false, State: UpdateState.Draft or UpdateState.Published }
        );
        foreach (var item in imported)
        {
            await MergeOrProposeMerge(item, ownItems, cancellation);
        }

        _readUntil = now - overlap;
    }

    public Task<Outcome<MergeProposal>> DismissMergeProposal(
        Command command,
        UpdateId imported,
        UpdateId into,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            it => it.Dismiss(command.By, Centre, new MergePair(imported, into)),
            _ => new MergeProposal(0, imported, into, clock.Now()),
            cancellation
        );

    /// <summary>Adds the item's new keys to a known update, and imports its changes.</summary>
    private async Task<TakenAs> ImportIntoKnownUpdate(
        UpdateId update,
        IncomingItem item,
        ImmutableArray<string> keys,
        CancellationToken cancellation
    )
    {
        if (!keys.IsEmpty)
        {
            await Execute(
                $"know:{update}",
                _ => CentreNewsImports.RecordRecognisedItem(update, item.Source, keys),
                cancellation
            );
        }

        var abandoned = await knownItems.FindFormerSourceNoLongerPolled(update, item.Source, cancellation);
        if (abandoned is null && item.Words is { } words)
        {
            var texts = await knownItems.CurrentTextsOf(update, cancellation);
            if (texts.Any(it => it.ImportedFromSource == item.Source && ItemMatcher.HasSameWords(it, words)))
            {
                item = item with { HasSameText = true };
            }
        }

        var takenAs = await ImportIntoUpdate(update, item, cancellation, abandoned);
        if (takenAs == TakenAs.Twin && await AttachSourceIfExported(update, item, cancellation))
        {
            return await ImportIntoUpdate(update, item, cancellation);
        }

        return takenAs;
    }

    /// <summary>
    /// Passes the item to the update, which decides whether to create a draft, add a revision, or change nothing.
    /// </summary>
    private async Task<TakenAs> ImportIntoUpdate(
        UpdateId update,
        IncomingItem item,
        CancellationToken cancellation,
        SourceId? abandoned = null
    )
    {
        var outcome = await GrainFactory
            .Update(update)
            .ImportPost(
                CommandWithNewId($"import:{update}", SystemEditor),
                new ImportedNews(
                    Centre,
                    item.Source,
                    item.Text,
                    item.Link,
                    item.Published,
                    item.IsHeld,
                    abandoned,
                    item.Picture
                )
                {
                    Media = item.Media,
                    IsProtected = item.IsProtected,
                    HasSameText = item.HasSameText,
                    HasLostPicture = item.HasLostPicture,
                    Photos = item.Photos,
                    Reading = item.Reading,
                    LacksPictures = item.LacksPictures,
                },
                cancellation
            );
        return outcome switch
        {
            { Value: { Imported: null } } => TakenAs.Twin,
            { Value: not null, Position: > 0 } => TakenAs.Revision,
            { Value: { } view } => view.Imported.Source != item.Source ? TakenAs.Elsewhere : TakenAs.Known,
            _ => throw new InvalidOperationException($"an item could not be taken in: {outcome.Refusal?.Code}"),
        };
    }

    private async Task MergeOrProposeMerge(
        KnownItem imported,
        ImmutableArray<KnownItem> ownItems,
        CancellationToken cancellation
    )
    {
        if (await FindOwnDuplicate(imported, ownItems, cancellation) is { } twin)
        {
            var command = CommandWithNewId($"merge:{imported.Update}", SystemEditor);
            await GrainFactory.Update(imported.Update).MergeIntoOwnUpdate(command, twin.Update, cancellation);
            return;
        }

        var source = imported.ImportedFromSource!.Value;
        await ProposeMergeIfSimilar(imported.Update, source, imported.TitleAndText, ownItems, cancellation);
    }

    /// <summary>
    /// Proposes to merge an imported update into the centre's most similar own update, if it is similar enough. A
    /// person decides.
    /// </summary>
    private async Task ProposeMergeIfSimilar(
        UpdateId imported,
        SourceId source,
        string text,
        ImmutableArray<KnownItem> among,
        CancellationToken cancellation
    )
    {
        var likeliest = among
            .Where(it => it is { IsWrittenByStaff: true, State: UpdateState.Published })
            .Select(it => (it.Update, Likeness: TextSimilarity.RareWordOverlap(it.TitleAndText, text)))
            .OrderByDescending(it => it.Likeness)
            .FirstOrDefault();
        if (likeliest.Likeness >= TextSimilarity.Asked)
        {
            MergePair pair = new(imported, likeliest.Update);
            await Execute($"propose:{imported}", it => it.ProposeMerge(pair, source), cancellation);
        }
    }

    /// <summary>Asks staff about a new post that resembles a removed one. An erased one has only a date.</summary>
    private async Task AskIfLikeRemovedPost(
        UpdateId post,
        UpdateText text,
        DateTimeOffset at,
        CancellationToken cancellation
    )
    {
        var words = KnownItems.ToComparableText(text.Title, text.Body).TitleAndText;
        var removed = await knownItems.ListRemovedAroundTime(Centre, at, cancellation);
        foreach (var update in removed.Where(MayBeSame).Select(it => it.Update).Except([post]))
        {
            await GrainFactory.Update(update).AskAboutPossibleCopy(post, cancellation);
        }

        bool MayBeSame(KnownItem known) =>
            known.TitleAndText.Length == 0
                ? DuplicateRules.MayHaveSameDate(at, known.PublishedAt)
                : TextSimilarity.RareWordOverlap(known.TitleAndText, words) >= TextSimilarity.Asked;
    }

    /// <summary>The centre's own update with the same text as an imported one; null if there is none.</summary>
    private async Task<KnownItem?> FindOwnDuplicate(
        KnownItem imported,
        ImmutableArray<KnownItem> ownItems,
        CancellationToken cancellation
    )
    {
        var candidates = ownItems.Where(knownItem =>
            DuplicateRules.AreCloseInTime(
                knownItem.ComparableText,
                imported.PublishedAt,
                knownItem.PublishedAt,
                isOfOneSource: false
            ) && DuplicateRules.Repeats(imported.ComparableText, knownItem.ComparableText)
        );
        foreach (var item in candidates)
        {
            var importedKeys = await knownItems.KeysOf(Centre, imported.Update, cancellation);
            var ownKeys = await knownItems.KeysOf(Centre, item.Update, cancellation);
            if (!DuplicateRules.AreDistinctByKeys(imported.ImportedFromSource!.Value, importedKeys, null, ownKeys))
            {
                return item;
            }
        }

        return null;
    }

    /// <summary>Carries out a command of the server itself.</summary>
    private Task<Outcome<Versioned<CentreNewsImports>>> Execute(
        string operation,
        Func<CentreNewsImports, Decision<NewsImportEvent>> decide,
        CancellationToken cancellation
    ) => Execute(CommandWithNewId(operation, Caller.System), decide, cancellation, CommandOptions.SkipsEmptyCommand);

    /// <summary>
    /// A command with a new id each time, because the state decides what it does. The same text can appear, disappear
    /// and appear again.
    /// </summary>
    private Command CommandWithNewId(string operation, Caller by) =>
        new(by, $"{PostCopies.IntakeCommands}{Centre}:{operation}:{Guid.CreateVersion7()}", "");

    /// <summary>
    /// Derives the update's id from the key, so that a repetition after a crash does not create a second update.
    /// </summary>
    private UpdateId DeriveUpdateId(string key)
    {
        const string letters = "abcdefghijklmnopqrstuvwxyz234567";
        var digest = SHA256.HashData(Encoding.UTF8.GetBytes($"imported\n{Centre}\n{key}"));
        var suffix = string.Concat(digest.Take(24).Select(it => letters[it % letters.Length]));
        return new($"upd-{suffix}");
    }
}
