namespace NetworkBackend.Updates;

/// <summary>An erasure of an update's texts, before it is recorded.</summary>
/// <param name="Before">The update before the command.</param>
/// <param name="After">The update after the command's correction and redactions.</param>
internal sealed record PendingErasure(UpdateId Id, Update Before, Update After, string ReasonHash)
{
    /// <summary>The texts that the command's correction is about to store.</summary>
    public ImmutableArray<StoredText> NewTexts { get; init; } = [];

    /// <summary>True if the correction is the website's own. A mirror sends its link with every post.</summary>
    public bool IsFromWebsite { get; init; }
}

/// <summary>
/// Adds to an erasure what the update knows of its original: its links, and the versions that it did not take. One
/// instance for each activation.
/// </summary>
internal sealed class OriginalErasure(UpdateHistory history, UpdateLookup lookup, TimeProvider clock) : IScoped
{
    public async Task<Decision<UpdateEvent>> Plan(PendingErasure erasure, CancellationToken cancellation)
    {
        var update = erasure.After;
        var shown = await history.ReadContent(
            update.Hashes with
            {
                Texts = update.UnredactedTexts,
            },
            cancellation,
            erasure.NewTexts
        );
        Steps steps = new();
        await AddLinkErasure(steps, erasure, shown, cancellation);
        await AddVersionErasure(steps, erasure, shown, cancellation);

        ImmutableArray<string> hashes = [.. steps.HashesToErase.Where(it => !update.IsRedacted(it))];
        if (!hashes.IsEmpty)
        {
            steps.Events.Add(
                new TextsRedacted(update.Revision, [], hashes, erasure.ReasonHash, clock.Now(), OfDrafts: true)
            );
        }

        return Decision
            .Of<UpdateEvent>([.. steps.Events])
            .Storing(steps.Texts)
            .Erasing(hashes)
            .Writing(steps.Statements);
    }

    private async Task AddLinkErasure(
        Steps steps,
        PendingErasure erasure,
        UpdateContent shown,
        CancellationToken cancellation
    )
    {
        var update = erasure.After;
        var linksByHash = await ReadLinks(erasure, cancellation);
        var mayGetLink = update.ComesFromWebsite && !update.IsLinkErased;
        var isNewLink = !erasure.IsFromWebsite && !linksByHash.ContainsValue(shown.OriginalUrl ?? "");
        var dropsShownLink = shown.OriginalUrl is not null && !isNewLink;
        if (linksByHash.Count == 0 && !mayGetLink && !dropsShownLink)
        {
            return;
        }

        var attached = update.Hashes.Attached;
        if (dropsShownLink)
        {
            var withoutLink = Attachments.Of(shown with { OriginalUrl = null });
            steps.HashesToErase.Add(attached!);
            steps.Texts.AddRange(withoutLink is null ? [] : [withoutLink]);
            attached = withoutLink?.Hash;
        }

        string[] links = [.. linksByHash.Values.Append(shown.OriginalUrl).OfType<string>().Distinct()];
        steps.Events.Add(new OriginalLinkErased(attached));
        steps.HashesToErase.UnionWith(linksByHash.Keys);
        steps.Statements.Add(OriginalLinks.DeleteRedirectsStatement(erasure.Id));
        steps.Statements.AddRange(links.Select(it => OriginalLinks.EraseFromPollsStatement(update.Owner, it)));
        if (update.Mirror is { } mirror && await MayHaveName(mirror.IdHash))
        {
            steps.HashesToErase.Add(mirror.IdHash);
        }

        async Task<bool> MayHaveName(string idHash) =>
            await history.ReadBodyText(idHash, cancellation) is { } id && OriginalLinks.IsAddress(id, links);
    }

    /// <summary>The links and former ids that are stored for the update, by the hashes of their texts.</summary>
    private async Task<Dictionary<string, string>> ReadLinks(PendingErasure erasure, CancellationToken cancellation)
    {
        var before = erasure.Before;
        Dictionary<string, string> links = [];
        foreach (var hash in before.FormerOriginHashes.Append(before.ImportOrigin?.LinkHash).OfType<string>())
        {
            if (await history.ReadBodyText(hash, cancellation) is { } link)
            {
                links[hash] = link;
            }
        }

        var writings = await history.ListWritings(cancellation);
        foreach (var hash in writings.Select(it => it.Said.Attached).OfType<string>().Distinct())
        {
            if (Attachments.Of(await history.ReadBodyText(hash, cancellation)).OriginalUrl is { } link)
            {
                links[hash] = link;
            }
        }

        return links;
    }

    /// <summary>
    /// The next change on the website is compared with the latest version, so the words that this shares with the
    /// update take its place.
    /// </summary>
    private async Task AddVersionErasure(
        Steps steps,
        PendingErasure erasure,
        UpdateContent shown,
        CancellationToken cancellation
    )
    {
        var update = erasure.After;
        steps.HashesToErase.UnionWith(update.Originals.SelectMany(it => it.Said.StoredTextHashes()));
        if (!update.ComesFromWebsite || erasure.IsFromWebsite || shown.Texts.IsEmpty)
        {
            return;
        }

        var postHistory = await lookup.LoadPostHistory(erasure.Id, cancellation);
        foreach (var version in postHistory.LatestOriginals)
        {
            var isErased = version.Said.Texts.Any(it =>
                steps.HashesToErase.Contains(it.Hash) || update.IsRedacted(it.Hash)
            );
            var content = await history.ReadContent(version.Said, cancellation);
            if (!isErased || content.Texts.IsEmpty)
            {
                continue;
            }

            var shared = OriginalComparison.AsStored(PostWords.KeepSharedWords(shown, content));
            var (hashes, texts) = UpdateTexts.ToHashesAndTexts(shared);
            steps.Events.Add(new OriginalChanged(version.Writer, hashes, version.IsSummary, WasSummary: null));
            steps.Texts.AddRange(texts);
        }

        // An earlier erasure can have left the same words.
        steps.HashesToErase.ExceptWith(steps.Texts.Select(it => it.Hash));
    }

    private sealed class Steps
    {
        public List<UpdateEvent> Events { get; } = [];

        public List<StoredText> Texts { get; } = [];

        public HashSet<string> HashesToErase { get; } = [];

        public List<Statement> Statements { get; } = [];
    }
}
