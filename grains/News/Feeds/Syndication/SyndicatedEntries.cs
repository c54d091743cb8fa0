using NetworkBackend.Centres;
using NetworkBackend.Minutes;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds.Syndication;

/// <summary>Gives entries, tombstones and feeds the names that documents show.</summary>
internal sealed class SyndicatedEntries(IReadModel readModel, FeedEntries storedEntries, AnnouncementSources sources)
    : ISingleton
{
    private const string Details = $"""
        SELECT u.networks AS networks, u.material AS material,
          EXISTS (SELECT 1 FROM update_label l
            WHERE l.update_id = u.id AND l.kind = '{UpdateLabels.MorePictures}') AS more_pictures,
          (SELECT c.profile FROM centre_row c WHERE c.id = u.owner) AS profile,
          (SELECT j.payload FROM journal j WHERE j.stream = 'update/u:' || u.id AND j.version = 1) AS drafted
        FROM update_row u WHERE u.id = @p0 AND u.audience = 'public'
        """;

    /// <summary>A published update for everybody. For most, it waits for the database only once.</summary>
    public async Task<PublicUpdate?> FindPublicUpdate(UpdateId update, CancellationToken cancellation)
    {
        var reading = readModel.Query(new Statement(Details, [update.Value]), UpdateDetails.From, cancellation);
        var rows = await storedEntries.ListByUpdates(FeedId.All, [update], withBodies: true, cancellation);
        if (rows.IsEmpty)
        {
            rows = await storedEntries.ListByUpdates(FeedId.OwnedByMembers, [update], withBodies: true, cancellation);
        }

        if (await reading is not [var details] || rows is not [{ Entry.Texts.IsEmpty: false } row])
        {
            return null;
        }

        var names =
            row.Entry.Centres is [var owner] && details.CentreName is { } name
                ? ImmutableDictionary<OrganisationId, string>.Empty.Add(owner, name)
                : await ReadOrganisationNames(row.Entry.Centres, cancellation);
        var isAnnouncement = row.Entry.Announces is not null;
        PublicUpdate foundUpdate = new(AddNames(row, names), details.Networks, details.IsMaterial, isAnnouncement)
        {
            HasMorePictures = details.HasMorePictures,
        };
        if (details.QuotedMinutesSource is { } source && await sources.IsActivityListed(source.Activity, cancellation))
        {
            return foundUpdate with { MadeFrom = source.Activity };
        }

        return foundUpdate;
    }

    /// <summary>Entries that were read with bodies, without those whose texts are all redacted.</summary>
    public async Task<ImmutableArray<SyndicatedEntry>> AddNames(
        ImmutableArray<EntryRow> rows,
        CancellationToken cancellation
    )
    {
        var names = await ReadOrganisationNames(rows.SelectMany(it => it.Entry.Centres), cancellation);
        return [.. rows.Where(it => !it.Entry.Texts.IsEmpty).Select(it => AddNames(it, names))];
    }

    /// <summary>Describes updates that were removed: the owner, and the update that each was merged into.</summary>
    public async Task<ImmutableArray<Tombstone>> BuildTombstones(
        IReadOnlyCollection<(UpdateId Update, DateTimeOffset When)> gone,
        CancellationToken cancellation
    )
    {
        if (gone.Count == 0)
        {
            return [];
        }

        var found = await readModel.Query(
            Statements.WithInList(
                "SELECT id, owner, merged_into, (SELECT m.id FROM member_row m WHERE m.id = owner) AS member FROM update_row WHERE id IN",
                gone.Select(it => it.Update.Value)
            ),
            row =>
                (
                    Id: new UpdateId(row.Text("id")),
                    Owner: new OrganisationId(row.Text("owner")),
                    Into: row.TextOrNull("merged_into"),
                    IsOfMember: row.TextOrNull("member") is not null
                ),
            cancellation
        );
        var rows = found.ToDictionary(it => it.Id);
        var names = await ReadOrganisationNames(rows.Values.Select(it => it.Owner), cancellation);
        return [.. gone.Select(it => TombstoneOf(it.Update, it.When))];

        Tombstone TombstoneOf(UpdateId update, DateTimeOffset removed)
        {
            if (!rows.TryGetValue(update, out var row))
            {
                return new(update, removed);
            }

            var name = names.GetValueOrDefault(row.Owner, row.Owner.Value);
            SyndicatedParty owner = new(row.Owner, name) { IsMember = row.IsOfMember };
            return new(update, removed, row.Into is { } into ? new(into) : null, owner);
        }
    }

    /// <summary>The names of organisations. An unknown organisation is represented by its id.</summary>
    public async Task<ImmutableDictionary<OrganisationId, string>> ReadOrganisationNames(
        IEnumerable<OrganisationId> ids,
        CancellationToken cancellation
    )
    {
        string[] wanted = [.. ids.Select(it => it.Value).Distinct()];
        if (wanted.Length == 0)
        {
            return ImmutableDictionary<OrganisationId, string>.Empty;
        }

        var names = await readModel.Query(
            Statements.WithInList(
                "SELECT id, profile FROM (SELECT id, profile FROM centre_row UNION ALL SELECT id, profile FROM member_row) party WHERE id IN",
                wanted
            ),
            row => (Id: row.Text("id"), JournalJson.Read<ProfileName>(row.Text("profile")).Name),
            cancellation
        );
        return names.ToImmutableDictionary(it => new OrganisationId(it.Id), it => it.Name);
    }

    /// <summary>Centres, followed by networks, with the ids of their feeds. Continues after a feed.</summary>
    public async Task<ImmutableArray<NamedFeed>> ReadFeedNames(FeedId? after, int limit, CancellationToken cancellation)
    {
        var centres = after?.Network is null
            ? await ListCentreFeeds(after?.Centre?.Value ?? "", limit, cancellation)
            : [];
        return centres.Length == limit
            ? centres
            :
            [
                .. centres,
                .. await ListNetworkFeeds(after?.Network?.Value ?? "", limit - centres.Length, cancellation),
            ];
    }

    /// <summary>When a centre or network was last created or changed. Uses the last change of each type.</summary>
    public async Task<DateTimeOffset?> FeedNamesChangedAt(CancellationToken cancellation)
    {
        var times = await readModel.Query(
            $"""
            SELECT at FROM change WHERE seq IN (
              SELECT MAX(seq) FROM change WHERE type = 'centre.created' UNION ALL SELECT MAX(seq) FROM change WHERE type = 'centre.changed'
              UNION ALL SELECT MAX(seq) FROM change WHERE type = 'network.created' UNION ALL SELECT MAX(seq) FROM change WHERE type = 'network.changed')
            ORDER BY seq DESC LIMIT 1
            """,
            row => (DateTimeOffset?)row.Time("at"),
            cancellation
        );
        return times.SingleOrDefault();
    }

    /// <summary>The name of a feed's centre or network.</summary>
    public async Task<NamedFeed> ReadFeedNames(FeedId feed, CancellationToken cancellation)
    {
        var namedFeeds = (feed.Centre, feed.Network) switch
        {
            ({ } centre, _) => await readModel.Query(
                $"SELECT profile FROM centre_row WHERE id = {centre.Value}",
                row => AddNames(feed, JournalJson.Read<CentreProfile>(row.Text("profile"))),
                cancellation
            ),
            (_, { } network) => await readModel.Query(
                $"SELECT profile FROM network_row WHERE id = {network.Value}",
                row => AddNames(feed, JournalJson.Read<NetworkProfile>(row.Text("profile"))),
                cancellation
            ),
            _ when feed.Member is { } member =>
            [
                new(feed, (await ReadOrganisationNames([member], cancellation)).GetValueOrDefault(member)),
            ],
            _ => [],
        };
        return namedFeeds.FirstOrDefault() ?? new(feed, null);
    }

    private Task<ImmutableArray<NamedFeed>> ListCentreFeeds(string after, long limit, CancellationToken cancellation) =>
        readModel.Query(
            $"SELECT id, profile FROM centre_row WHERE id > {after} ORDER BY id LIMIT {limit}",
            row =>
                AddNames(
                    FeedId.OfCentre(new OrganisationId(row.Text("id"))),
                    JournalJson.Read<CentreProfile>(row.Text("profile"))
                ),
            cancellation
        );

    private Task<ImmutableArray<NamedFeed>> ListNetworkFeeds(
        string after,
        long limit,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT id, profile FROM network_row WHERE id > {after} ORDER BY id LIMIT {limit}",
            row =>
                AddNames(FeedId.OfNetwork(new(row.Text("id"))), JournalJson.Read<NetworkProfile>(row.Text("profile"))),
            cancellation
        );

    private static NamedFeed AddNames(FeedId feed, CentreProfile profile) => new(feed, profile.Name);

    private static NamedFeed AddNames(FeedId feed, NetworkProfile profile) => new(feed, profile.Name);

    private static SyndicatedEntry AddNames(EntryRow row, ImmutableDictionary<OrganisationId, string> names)
    {
        var entry = row.Entry;
        var body = row.DocumentBody!;
        var texts = entry.Texts.Zip(body.MarkdownBodies, (text, whole) =>
            new SyndicatedText(text.Language, text.Title, text.Summary, whole)
        );
        return new(
            Place: entry.Place,
            Update: entry.Update,
            Revision: entry.Revision,
            Texts: [.. texts],
            Published: entry.Published,
            Revised: entry.Revised,
            Centres:
            [
                .. entry.Centres.Select(id => new SyndicatedParty(id, names.GetValueOrDefault(id, id.Value))
                {
                    IsMember = entry.Members.Contains(id),
                }),
            ],
            Topics: entry.Topics,
            Tags: entry.Tags,
            IsImported: entry.IsImported,
            Via: body.Attached.OriginalUrl ?? body.OriginalUrl,
            Stands: entry.Stands,
            Picture: entry.Picture,
            Returned: body.HasRejoinedFeed ? body.JoinedAt : null
        )
        {
            Joined = row.EnteredSelectionAt
                ?? (FeedSortKey.IsSortedByPublicationDate(entry.Stands, entry.Place) ? null : body.JoinedAt),
            Changed = body.ChangedAt,
            Announces = entry.Announces,
            Gallery = entry.Gallery,
            Byline = body.Attached.Byline,
            Files = body.Attached.Files,
            Media = body.Attached.Media,
        };
    }

    /// <summary>The part of a profile that centres and networks have in common.</summary>
    private sealed record ProfileName(string Name);

    /// <summary>The part of <see cref="UpdateDrafted"/> that names the quoted minutes.</summary>
    private sealed record DraftSource(Provenance? Source = null);

    private sealed record UpdateDetails(
        ImmutableArray<NetworkId> Networks,
        bool IsMaterial,
        bool HasMorePictures,
        Provenance? QuotedMinutesSource,
        string? CentreName
    )
    {
        public static UpdateDetails From(IRow row) =>
            new(
                Networks: JournalJson.Read<ImmutableArray<NetworkId>>(row.Text("networks")),
                IsMaterial: row.TextOrNull("material") is not null,
                HasMorePictures: row.Bool("more_pictures"),
                QuotedMinutesSource: JournalJson.Read<DraftSource>(row.TextOrNull("drafted") ?? "{}").Source,
                CentreName: row.TextOrNull("profile") is { } profile
                    ? JournalJson.Read<ProfileName>(profile).Name
                    : null
            );
    }
}
