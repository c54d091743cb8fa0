using NetworkBackend.Updates;

namespace NetworkBackend.Feeds.Syndication;

/// <summary>
/// Shows updates as they were when they changed in a feed, computed from their own events. Entries that have left the
/// feed since, redacted texts, and revisions that were replaced are not shown.
/// </summary>
/// <remarks>
/// <para>A feed reader that has been offline needs the entries that it missed. RFC 5005 defines archive documents for
/// that purpose, and expects them never to change. Updates, however, can be revised or withdrawn.</para>
/// <para>An archive covers a hundred consecutive changes to a feed, and shows each update as it was at the end of those
/// changes. A later revision appears in a newer document.</para>
/// <para>When an update is withdrawn, the archive in which it first appeared and all later archives get new URLs. The
/// documents at the new URLs omit that update. The old URLs return <c>410</c>.</para>
/// <para>Rendering an uncached archive takes a few hundred small queries.</para>
/// <para>A text disappears from an archive whose URL stays the same when the update is revised. A feed reader that has
/// already fetched the archive may keep the old text forever.</para>
/// <para>Rejected alternative: Archives that cover a fixed range of entries, and show their current texts. Every
/// revision of an old update would change an archive.</para>
/// <para>Rejected alternative: Rewrite an archive when an entry changes. Clients never fetch an archive twice, so they
/// would miss the change.</para>
/// </remarks>
internal sealed class ArchivedEntries(
    IEventStore store,
    IReadModel readModel,
    IAggregateDefinition<Update, UpdateEvent> definition,
    SyndicatedEntries entries
) : ISingleton
{
    private const int Page = 200;

    public async Task<(
        ImmutableArray<SyndicatedEntry> Entries,
        ImmutableArray<Tombstone> Gone
    )> ReadEntriesAndTombstones(FeedId feed, ImmutableArray<EntryChange> changes, CancellationToken cancellation)
    {
        var currentRows = await ReadCurrentEntries(feed, changes, cancellation);
        var shown = ImmutableArray.CreateBuilder<SyndicatedEntry>();
        List<(UpdateId Update, DateTimeOffset When)> gone = [];
        foreach (var change in changes)
        {
            var row = currentRows.GetValueOrDefault(change.Update);
            if (change.HasLeftFeed || !row.IsPublishedInFeed)
            {
                gone.Add(
                    (change.Update, !change.HasLeftFeed && row.HasLeftFeed ? row.LeftOrJoinedAt!.Value : change.At)
                );
            }
            else if (await EntryAsOfChange(change, row, cancellation) is { } entry)
            {
                var joined = row.LeftOrJoinedAt <= change.At ? row.LeftOrJoinedAt : null;
                shown.Add(
                    entry with
                    {
                        Changed = change.ChangedWithinRevision,
                        Returned = row.HasRejoinedFeed ? joined : null,
                        Joined = row.IsSortedByPublicationDate ? null : joined,
                    }
                );
            }
        }

        return (shown.ToImmutable(), await entries.BuildTombstones(gone, cancellation));
    }

    /// <summary>The current state of each changed update in the feed.</summary>
    private async Task<Dictionary<UpdateId, CurrentEntry>> ReadCurrentEntries(
        FeedId feed,
        ImmutableArray<EntryChange> changes,
        CancellationToken cancellation
    )
    {
        var rows = await readModel.Query(
            Statements.WithInList(
                """
                SELECT f.update_id AS update_id, f.returned AS returned, f.gone AS gone, u.state AS state, j.at AS at, f.stands AS stands, f.place AS place,
                  u.version AS version, u.revision AS revision
                FROM feed_entry f JOIN update_row u ON u.id = f.update_id JOIN journal j ON j.stream = @p1 AND j.version = CASE WHEN f.gone THEN f.seq ELSE f.place END
                WHERE f.feed = @p0 AND f.update_id IN
                """,
                changes.Select(it => it.Update.Value),
                feed.Value,
                FeedEntries.StreamNameOf(feed)
            ),
            row => KeyValuePair.Create(new UpdateId(row.Text("update_id")), CurrentEntry.Of(row)),
            cancellation
        );
        return rows.ToDictionary();
    }

    /// <summary>The update at the time of the change; null if none of its texts of that time is public.</summary>
    private async Task<SyndicatedEntry?> EntryAsOfChange(
        EntryChange change,
        CurrentEntry current,
        CancellationToken cancellation
    )
    {
        var stream = $"update/{GrainAccess.Key(definition.KeyPrefix, change.Update.Value)}";
        var state = await UpdateStateAt(stream, change.UpdateVersion, cancellation);
        if (state.Revision < current.Revision)
        {
            return null; // a newer document has the correction
        }

        // An organisation can take its name off without a new revision.
        var latest =
            change.UpdateVersion == current.Version
                ? state
                : await UpdateStateAt(stream, current.Version, cancellation);
        OrganisationId[] publishers = [state.Owner, .. state.AcceptedCentres.Intersect(latest.AcceptedCentres)];

        var texts = await store.ReadTexts(
            stream,
            [.. state.Hashes.Texts.Select(it => it.Hash), .. new[] { state.ImportOrigin?.LinkHash }.OfType<string>()],
            cancellation
        );
        ImmutableArray<SyndicatedText> readable =
        [
            .. from variant in state.Hashes.Texts
            where texts.ContainsKey(variant.Hash)
            let text = texts[variant.Hash]
            select new SyndicatedText(variant.Language, text.Title, text.Summary, text.Body),
        ];
        if (readable.IsEmpty || state.Published is not { } published)
        {
            return null;
        }

        var names = await entries.ReadOrganisationNames([.. publishers], cancellation);
        return new(
            Place: 0,
            Update: change.Update,
            Revision: state.Revision,
            Texts: readable,
            Published: published,
            Revised: state.Revised,
            Centres: [.. publishers.Select(it => new SyndicatedParty(it, names.GetValueOrDefault(it, it.Value)))],
            Topics: state.Hashes.Topics,
            Tags: state.Hashes.Tags,
            IsImported: state.ImportOrigin is not null,
            Via: state.ImportOrigin?.LinkHash is { } link ? texts.GetValueOrDefault(link)?.Body : null
        );
    }

    private async Task<Update> UpdateStateAt(string stream, long version, CancellationToken cancellation)
    {
        var state = definition.InitialState;
        var known = 0L;
        while (known < version)
        {
            var events = await store.Read(stream, known, (int)Math.Min(Page, version - known), cancellation);
            if (events.IsEmpty)
            {
                break;
            }

            state = events.Aggregate(state, (it, recorded) =>
                definition.With(it, EventJson<UpdateEvent>.Read(recorded.Type, recorded.Payload))
            );
            known = events[^1].Version;
        }

        return state;
    }

    /// <summary>An entry as it is now. <c>At</c> is when it left, or else when it last joined.</summary>
    private readonly record struct CurrentEntry(
        bool IsPublishedInFeed,
        bool HasLeftFeed,
        bool HasRejoinedFeed,
        bool IsSortedByPublicationDate,
        DateTimeOffset? LeftOrJoinedAt,
        long Version,
        long Revision
    )
    {
        public static CurrentEntry Of(IRow row) =>
            new(
                IsPublishedInFeed: !row.Bool("gone") && row.Text("state") == "published",
                HasLeftFeed: row.Bool("gone"),
                HasRejoinedFeed: row.Bool("returned"),
                IsSortedByPublicationDate: FeedSortKey.IsSortedByPublicationDate(row.Long("stands"), row.Long("place")),
                LeftOrJoinedAt: row.Time("at"),
                Version: row.Long("version"),
                Revision: row.Long("revision")
            );
    }
}
