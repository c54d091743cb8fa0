using NetworkBackend.Centres;
using NetworkBackend.Files;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>Looks up what an update needs to know from other grains before a decision.</summary>
internal sealed class UpdateLookup(IGrainFactory grains, IReadModel readModel) : ISingleton
{
    private static readonly string eventsQuery = $"""
        SELECT command, type, payload, {EventTexts.StoredTextsSql("journal")} AS texts
        FROM journal WHERE stream = @p0 ORDER BY version
        """;

    /// <summary>Looks up its owner, the invited centres and its networks.</summary>
    public async Task<UpdateContext> LoadPublisherContext(
        OrganisationId owner,
        ImmutableArray<OrganisationId> centres,
        ImmutableArray<NetworkId> networks,
        CancellationToken cancellation
    )
    {
        var notCentres = centres.IsEmpty
            ? []
            : await grains.CentreQueries.ListUnknownIds([.. centres.Distinct()], cancellation);
        var standings = networks.IsEmpty
            ? []
            : await grains.NetworkQueries.ListStandings([.. networks.Distinct()], owner, cancellation);
        var mayBeMember = owner != default && (notCentres.Contains(owner) || !networks.IsEmpty);
        var members = mayBeMember ? await grains.MembersAmong([owner], cancellation) : [];
        var byPosting = standings.ToLookup(
            it => PostingRule.PermissionFor(it, isCentre: members.IsEmpty, isNews: true),
            it => it.Id
        );
        return new(notCentres.RemoveRange(members), [.. standings.Where(it => !it.Exists).Select(it => it.Id)])
        {
            IsOwnedByMember = !members.IsEmpty,
            HasCentresOnlyNetwork = byPosting.Contains(PostingPermission.CentresOnly),
            ClosedNetworks = [.. byPosting[PostingPermission.Closed]],
            NetworksOwnerHasNotJoined = [.. byPosting[PostingPermission.NotAMember]],
        };
    }

    /// <summary>Looks up everything that a draft names. Its content has those of its files that were found.</summary>
    public async Task<UpdateContext> LoadContext(Caller by, UpdateDraft draft, CancellationToken cancellation)
    {
        var content = draft.Content;
        ImmutableArray<OrganisationId> centres = [draft.Owner, .. draft.Invite];
        var pictures = content.Pictures.Select(it => it.Id);
        var altTexts = draft.AltTexts.AddRange(AltTextChange.RequestedAltTexts(content.Picture, draft.PictureAlt));
        return await LoadPublisherContext(draft.Owner, centres, content.Networks, cancellation) with
        {
            InvitesNonMember = await IncludesNonMemberOrganisation(draft.InviteMembers, cancellation),
            IsRequestedPictureMissing = await MissingPictures(draft.Owner, pictures, cancellation) is not [],
            IsRequestedFileMissing = content.Files.Length < draft.Files.Distinct().Count(),
            AltTextChanges = await AltTextChange.Prepare(grains, by, altTexts, cancellation),
            ClosedCentres = await grains.ClosedAmong(centres, by, cancellation),
        };
    }

    /// <summary>Looks up what a change adds. A publication checks all networks again.</summary>
    public async Task<UpdateContext> LoadContext(
        UpdateChange change,
        Update before,
        ImmutableArray<AttachedFile>? foundFiles,
        CancellationToken cancellation
    )
    {
        var publishes = change.Then is { IsNow: true } && before.State != UpdateState.Published;
        var networks = change.Networks ?? before.Hashes.Networks;
        var networksToCheck = publishes ? networks : [.. networks.Except(before.Hashes.Networks)];
        return await LoadPublisherContext(before.Owner, change.Invite ?? [], networksToCheck, cancellation) with
        {
            InvitesNonMember = await IncludesNonMemberOrganisation(change.InviteMembers, cancellation),
            IsRequestedPictureMissing =
                await MissingPictures(before.Owner, AddedPictureIds(change, before), cancellation) is not [],
            IsRequestedFileMissing = foundFiles?.Length < change.Files?.Distinct().Count(),
        };
    }

    /// <summary>Returns the owner's updates that were merged into one.</summary>
    public Task<ImmutableArray<(UpdateId Id, int Revision, bool IsMirrored)>> FindCopiesMergedInto(
        UpdateId update,
        OrganisationId owner,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT u.id AS id, u.revision AS revision, e.id AS mirrored
            FROM update_row u LEFT JOIN external_update e ON e.id = u.id
            WHERE u.owner = {owner.Value} AND u.merged_into = {update.Value}
            """,
            row => (new UpdateId(row.Text("id")), (int)row.Long("revision"), row.TextOrNull("mirrored") is not null),
            cancellation
        );

    /// <summary>Reads who wrote what in an update, without activating it. It need not exist.</summary>
    public async Task<PostHistory> LoadPostHistory(UpdateId update, CancellationToken cancellation)
    {
        var stream = $"update/u:{update}";
        var events = await readModel.Query(new Statement(eventsQuery, [stream]), ReadCommandAndEvent, cancellation);
        var history = PostHistory.FromEvents(events);

        // Deleting an only picture leaves no event in the update.
        if (history.Update.Hashes.Picture is not { } lead)
        {
            return history;
        }

        var stored = await FindStoredPictures([lead], cancellation);
        return stored.Any() ? history : history with { HasErasures = true };
    }

    public async Task<bool> WasPictureDeletedByStaff(PictureId picture, CancellationToken cancellation)
    {
        var stream = $"picture/b:{picture}";
        var events = await readModel.Query(
            $"SELECT type, payload FROM journal WHERE stream = {stream} ORDER BY version DESC LIMIT 1",
            row => EventJson<PictureEvent>.Read(row.Text("type"), row.Text("payload")),
            cancellation
        );
        return events is [PictureRemoved { ByStaff: true }];
    }

    public Task<ErasedPictureFilter> FindErasedPictures(UpdateDraft draft, CancellationToken cancellation) =>
        ErasedPictureFilter.Load(readModel, draft, cancellation);

    public Task<ErasedPictureFilter> FindErasedPictures(
        UpdateId update,
        OrganisationId owner,
        UpdateChange change,
        CancellationToken cancellation
    ) => ErasedPictureFilter.Load(readModel, update, owner, change, cancellation);

    /// <summary>Returns those of the pictures that the owner does not have.</summary>
    public async Task<ImmutableArray<PictureId>> MissingPictures(
        OrganisationId owner,
        IEnumerable<PictureId> pictures,
        CancellationToken cancellation
    )
    {
        // A longer list is refused anyway. A request can name a lead picture beside it.
        var ids = pictures.Take(UpdatePicture.Most + 1).ToArray();
        var found = await Task.WhenAll(ids.Select(it => grains.Picture(it).Get(cancellation)));
        return [.. ids.Where((_, index) => found[index].Value?.Owner != owner)];
    }

    /// <summary>Returns, for each of some pictures, its owner's other pictures with the same pixels.</summary>
    public async Task<ILookup<PictureId, PictureId>> FindPicturesWithSamePixels(
        IEnumerable<PictureId> pictures,
        CancellationToken cancellation
    )
    {
        const string Query = """
            SELECT a.id AS picture, b.id AS same
            FROM picture a JOIN picture b ON b.owner = a.owner AND b.pixels = a.pixels AND b.id <> a.id WHERE a.id IN
            """;
        ImmutableArray<string> ids = [.. pictures.Select(it => it.Value).Distinct()];
        var pairs = ids.IsEmpty
            ? []
            : await readModel.Query(
                Statements.WithInList(Query, ids),
                row => (Picture: new PictureId(row.Text("picture")), Same: new PictureId(row.Text("same"))),
                cancellation
            );
        return pairs.ToLookup(it => it.Picture, it => it.Same);
    }

    /// <summary>Looks up the owner's files with these ids, in their order. Missing ones are left out.</summary>
    public async Task<ImmutableArray<AttachedFile>> FindFiles(
        OrganisationId owner,
        ImmutableArray<FileId> ids,
        CancellationToken cancellation
    )
    {
        var files = ids.IsEmpty ? [] : await grains.FileQueries.ListByOwner(owner, ids, cancellation);
        return [.. ids.Distinct().Select(id => files.FirstOrDefault(it => it.Id == id)).OfType<AttachedFile>()];
    }

    /// <summary>Looks up the caller's membership, if it makes a difference.</summary>
    public async Task<UpdateViewer> LoadViewer(Update update, Caller by, CancellationToken cancellation) =>
        new(
            by,
            update.IsForMembers
                && !update.HasInsiderAccess(by)
                && by.MayReadUpdates()
                && by is { Organisation: { } organisation, Role: >= Role.Reader }
                && await grains.NetworkQueries.IsMember(update.Hashes.Networks, organisation, cancellation)
        );

    /// <summary>Those of the pictures that still exist, whoever owns them.</summary>
    public async Task<IEnumerable<PictureId>> FindStoredPictures(
        IEnumerable<PictureId> ids,
        CancellationToken cancellation
    )
    {
        var pictures = await grains.PictureQueries.ListByIds([.. ids.Distinct()], cancellation);
        return pictures.Select(it => it.Id);
    }

    /// <summary>True if one of the organisations is no member organisation.</summary>
    public async Task<bool> IncludesNonMemberOrganisation(
        ImmutableArray<OrganisationId> invited,
        CancellationToken cancellation
    ) => invited.Except(await grains.MembersAmong(invited, cancellation)).Any();

    private static (string Command, UpdateEvent Change) ReadCommandAndEvent(IRow row)
    {
        var payload = EventTexts.PayloadWithTextsInserted(row.Text("payload"), row.TextOrNull("texts"));
        return (row.TextOrNull("command") ?? "", EventJson<UpdateEvent>.Read(row.Text("type"), payload));
    }

    /// <summary>A client may send back the list that it has read, although one of these pictures was deleted.</summary>
    private static IEnumerable<PictureId> AddedPictureIds(UpdateChange change, Update before)
    {
        var added = (change.Pictures ?? []).Select(it => it.Id).Except(before.Hashes.PictureIds());
        return change.Picture is { } lead ? added.Prepend(lead).Distinct() : added;
    }
}
