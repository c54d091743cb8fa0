using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Versions;

/// <summary>Lists earlier versions of texts and profiles from the event log.</summary>
[GrainType("version-queries"), StatelessWorker, Reentrant]
internal sealed class VersionQueries(IReadModel readModel, IEventStore store, IEnumerable<IConcept> concepts)
    : Grain,
        IVersionQueries
{
    private static readonly string[] updateTexts = ["update.drafted", "update.edited", "update.revised"];

    public Task<ImmutableArray<DifferencePart>> PreviewMerge(
        string before,
        string mine,
        string theirs,
        CancellationToken cancellation
    ) =>
        Task.FromResult(
            SectionHistory.DifferencePartsOf(ThreeWayComparison.Of(before, mine, theirs).WithSentenceConflicts())
        );

    public Task<ImmutableArray<DifferenceRun>> ListDifferences(
        string before,
        string after,
        CancellationToken cancellation
    ) => Task.FromResult(Difference.RunsBetween(before, after));

    public async Task<Authorship?> GetLastAuthor(Caller by, string concept, string id, CancellationToken cancellation)
    {
        if (!by.IsOperator && !(by.Organisation is { } ownOrganisation && by.MayEditFor(ownOrganisation)))
        {
            return null;
        }

        var written = concepts.Single(it => it.ResourceType == concept);
        var last = TextHistory.SelectEventsStatement(
            "at, person, organisation",
            written.StreamOf(id),
            [.. written.EventTypesOfEdits],
            long.MaxValue,
            1
        );
        return (await readModel.Query(last, RowExtensions.ReadAuthorship, cancellation)).SingleOrDefault();
    }

    public async Task<Outcome<ImmutableArray<ActivityVersion>>> ListActivityVersions(
        Caller by,
        ActivityId activity,
        long before,
        int limit,
        CancellationToken cancellation
    )
    {
        var standing = await GrainFactory.Activity(activity).GetAccess(by, cancellation);
        var refusal = standing.Refusal ?? standing.Value!.NotArranging;
        if (refusal is not null)
        {
            return refusal;
        }

        return await ReadVersions(
            $"activity/a:{activity}",
            ["activity.proposed", "activity.changed"],
            before,
            limit,
            (number, author, type, payload) =>
            {
                var facts = EventJson<ActivityEvent>.Read(type, payload) is ActivityChanged changed
                    ? changed.Facts
                    : JournalJson.Read<ActivityProposed>(payload).Facts;
                return new ActivityVersion(number, author, facts.Profile, facts.Times.Starts, facts.Programme);
            },
            cancellation
        );
    }

    public async Task<Outcome<ImmutableArray<CentreVersion>>> ListCentreVersions(
        Caller by,
        OrganisationId centre,
        long before,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!by.MayEditFor(centre))
        {
            return CentreRefusals.NotAnEditor;
        }

        return await ReadVersions(
            $"centre/o:{centre}",
            ["centre.created", "centre.changed"],
            before,
            limit,
            (number, author, type, payload) =>
            {
                var profile = EventJson<CentreEvent>.Read(type, payload) is CentreChanged changed
                    ? changed.Profile
                    : JournalJson.Read<CentreCreated>(payload).Profile;
                return new CentreVersion(number, author, string.IsNullOrEmpty(profile?.Name) ? null : profile);
            },
            cancellation
        );
    }

    public async Task<Outcome<ImmutableArray<TextVersion>>> ListUpdateVersions(
        Caller by,
        UpdateId update,
        long before,
        int limit,
        CancellationToken cancellation
    )
    {
        var found = await GrainFactory.Update(update).Get(by, cancellation);
        if (!found.Succeeded)
        {
            return found.Refusal;
        }

        if (!by.MayEditFor(found.Value.Owner))
        {
            return UpdateRefusals.NotFound;
        }

        return await new TextHistory(readModel, store).ReadVersionsBefore(
            $"update/u:{update}",
            updateTexts,
            (type, payload) =>
                EventJson<UpdateEvent>.Read(type, payload) switch
                {
                    UpdateDrafted drafted => drafted.Said.Texts,
                    UpdateEdited edited => edited.Said.Texts,
                    UpdateRevised revised => revised.Said.Texts,
                    _ => [],
                },
            before,
            limit,
            cancellation
        );
    }

    /// <summary>Reads the versions in a stream, newest first, with the texts that stand beside their events.</summary>
    private Task<ImmutableArray<TVersion>> ReadVersions<TVersion>(
        string stream,
        string[] types,
        long before,
        int limit,
        Func<long, Authorship, string, string, TVersion> read,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            TextHistory.SelectEventsStatement(
                $"type, version, payload, {EventTexts.StoredTextsSql("journal")} AS texts, at, person, organisation",
                stream,
                types,
                before,
                limit
            ),
            row =>
                read(
                    row.Long("version"),
                    row.ReadAuthorship(),
                    row.Text("type"),
                    EventTexts.PayloadWithTextsInserted(row.Text("payload"), row.TextOrNull("texts"))
                ),
            cancellation
        );
}
