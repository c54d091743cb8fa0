using NetworkBackend.Activities;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;
using NetworkBackend.Persons;
using NetworkBackend.Pictures;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Sources;
using Orleans.Concurrency;

namespace NetworkBackend.Updates;

/// <summary>Lists updates from the read model.</summary>
[GrainType("update-queries"), StatelessWorker, Reentrant]
internal sealed class UpdateQueries(IReadModel readModel, Selector selector, AnnouncementSources sources)
    : Grain,
        IUpdateQueries
{
    public async Task<ImmutableArray<UpdateSummary>> List(
        Caller by,
        UpdateFilter filter,
        UpdateCursor? before,
        int limit,
        CancellationToken cancellation
    )
    {
        var query = new UpdateListQuery(
            by,
            filter,
            before,
            limit,
            await selector.CriteriaFor(filter.Selection, cancellation)
        );
        if (query.HasNothingVisible)
        {
            return [];
        }

        var rows = await readModel.Query(
            query.Statement,
            row => (View: ReadUpdate(row, by), Text: ReadEntryText(row)),
            cancellation
        );
        return
        [
            .. rows.GroupBy(it => it.View.Id)
                .Select(it => new UpdateSummary(it.First().View, [.. it.Select(row => row.Text).OfType<EntryText>()])),
        ];
    }

    public Task<Announced?> GetAnnouncedItem(UpdateId update, CancellationToken cancellation) =>
        sources.FindAnnouncedItemIncludingUnlisted(update, cancellation);

    public async Task<Announced?> GetAnnouncedItemForStaff(
        Caller by,
        OrganisationId organisation,
        UpdateId update,
        CancellationToken cancellation
    ) =>
        by.MayReadFor(organisation)
            ? await sources.FindAnnouncedItemVisibleTo(organisation, update, cancellation)
            : null;

    public async Task<ImmutableArray<ActivityId?>> ListAnnouncedActivities(
        ImmutableArray<UpdateId> updates,
        CancellationToken cancellation
    )
    {
        var announced = await sources.PublicAnnouncedItemsByUpdate(updates, cancellation);
        return [.. updates.Select(it => announced.GetValueOrDefault(it)?.Activity)];
    }

    public async Task<ImmutableArray<OrganisationId>> ListCentresWithoutStaff(
        ImmutableArray<OrganisationId> centres,
        CancellationToken cancellation
    )
    {
        var attended = await readModel.Query(
            $"SELECT DISTINCT organisation FROM authority_row WHERE role IN ({RoleName.Of(Role.Editor)}, {RoleName.Of(Role.Leader)})",
            row => new OrganisationId(row.Text("organisation")),
            cancellation
        );
        return [.. centres.Except(attended)];
    }

    private static UpdateView ReadUpdate(IRow row, Caller by)
    {
        OrganisationId owner = new(row.Text("owner"));
        var others = JournalJson.Read<ImmutableArray<CentreConsent>>(row.Text("others"));
        var source = row.TextOrNull("imported_from");
        var isFull = Update.HasInsiderAccess(by, owner, others, source is not null);
        var (files, media) = Attachments.Of(row.TextOrNull("attached"));
        return new(
            Id: new UpdateId(row.Text("id")),
            Version: row.Long("version"),
            State: row.ReadEnum<UpdateState>("state"),
            Owner: owner,
            Revision: (int)row.Long("revision"),
            Content: new(
                [],
                ReadStringList(row, "topics"),
                ReadStringList(row, "tags"),
                JournalJson.Read<ImmutableArray<NetworkId>>(row.Text("networks")),
                row.ReadEnum<Audience>("audience"),
                row.IdOrNull<PictureId>("picture")
            )
            {
                Files = files,
                Media = media,
                Material = row.TextOrNull("material") is { } material ? JournalJson.Read<Material>(material) : null,
            },
            Redactions: JournalJson.Read<ImmutableArray<Redaction>>(row.Text("redactions")),
            Centres: others.VisibleConsentsIncludingOwner(owner, isFull),
            Created: row.Time("created"),
            PublishAt: row.TimeOrNull("publish_at"),
            Missed: null,
            Published: row.TimeOrNull("published"),
            Revised: row.TimeOrNull("revised"),
            Withdrawn: row.TimeOrNull("withdrawn"),
            Reason: null,
            Full: isFull,
            Source: null,
            Imported: source is null ? null : new(new SourceId(source), null),
            MergedInto: row.TextOrNull("merged_into") is { } into ? new(into) : null
        )
        {
            Announces = AnnouncementSources.ReadAnnouncedItem(row),
        };
    }

    private static ImmutableArray<string> ReadStringList(IRow row, string column) =>
        JournalJson.Read<ImmutableArray<string>>(row.Text(column));

    private static EntryText? ReadEntryText(IRow row) =>
        row.TextOrNull("language") is { } language && row.TextOrNull("title") is { } title
            ? new(language, title, row.Text("summary"))
            : null;
}
