using NetworkBackend.Changes;
using NetworkBackend.Files;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Search;
using NetworkBackend.Shared.Audit;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Updates;

/// <summary>Maps an update's events to state and read-model rows.</summary>
internal sealed class UpdateDefinition : IAggregateDefinition<Update, UpdateEvent>
{
    public string GrainTypeName => "update";

    public char KeyPrefix => 'u';

    public Update InitialState => Update.None;

    public ImmutableArray<string> ReadModelTableNames { get; } =
    [
        ExternalUpdateQueries.Table,
        "update_row",
        "update_variant",
        "update_label",
        "change",
        "member_change",
        PictureUses.Table,
        FileUses.Table,
        DeadlineRows.Table,
        SearchDocument.Table,
        GalleryRows.Table,
        RemovedNetworks.Table,
    ];

    public ImmutableArray<string> EditEventTypes { get; } = ["update.drafted", "update.edited", "update.revised"];

    public EventTexts TextLocations { get; } = EventTexts.FromJsonPaths("said.tags");

    public int SnapshotFormatVersion => 19;

    public Update With(Update state, UpdateEvent change) => state.With(change);

    public string AuditSentence(string id, UpdateEvent change) =>
        change switch
        {
            UpdateDrafted { Imported: { } imported } drafted =>
                $"imported the update {id} from the source {imported.Source} for {drafted.Owner}",
            UpdateDrafted drafted => $"created the update {id} for {drafted.Owner}",
            UpdateEdited { AtSource: true } => $"edited the draft of the update {id}, as its source did",
            UpdateRevised { AtSource: true } revised =>
                $"revised the update {id}, now revision {revised.Revision}, as its source did",
            UpdateEdited => $"edited the draft of the update {id}",
            UpdateRevised revised => $"revised the update {id}, now revision {revised.Revision}",
            CentresInvited invited =>
                $"invited {AuditActorText.JoinWithAnd(invited.Centres)} to co-publish the update {id}",
            ConsentGiven { Consent: ConsentState.Accepted, Centre: var centre } =>
                $"accepted for {centre} to co-publish the update {id}",
            ConsentGiven { Consent: ConsentState.Declined, Centre: var centre } =>
                $"declined for {centre} to co-publish the update {id}",
            ConsentGiven { IsRemoval: true } removed => $"removed {removed.Centre} as co-publisher of the update {id}",
            ConsentGiven given => $"withdrew the consent of {given.Centre} to co-publish the update {id}",
            InvitationTakenBack takenBack =>
                $"took back the invitation of {takenBack.Centre} to co-publish the update {id}",
            AnswersRead read => $"read for {read.Centre} what others did with the update {id}",
            TextsRedacted { OfAnswers: true } => $"erased words that came with answers about the update {id}",
            UpdatePublished { AsScheduled: true } => $"published the update {id}, as scheduled",
            UpdatePublished => $"published the update {id}",
            PublicationScheduled scheduled =>
                $"scheduled the update {id} for {scheduled.PublishAt.ToUniversalTime():yyyy-MM-dd'T'HH:mm:ss'Z'}",
            PublicationUnscheduled => $"cancelled the schedule of the update {id}",
            PublicationMissed missed => $"could not publish the update {id} as scheduled ({missed.Code})",
            TextsRedacted { OfTags: not null } => $"erased tags of the update {id}",
            TextsRedacted { OfDrafts: true } => $"erased earlier drafts of the update {id}",
            TextsRedacted { Languages.IsEmpty: true, Pictures: not null } => $"erased pictures of the update {id}",
            TextsRedacted { Languages.IsEmpty: true } => $"erased replaced files of the update {id}",
            TextsRedacted redacted =>
                $"redacted the text of revision {redacted.Revision} in {AuditActorText.JoinWithAnd(redacted.Languages)} of the update {id}",
            UpdateNetworkRemoved removed => $"removed the update {id} from the network {removed.Network}",
            ExternalIdAssigned => $"gave the update {id} the id that it has on another website",
            WriterChanged { Writer: PostWriter.Mirror } => $"let the update {id} follow the mirror of its website",
            WriterChanged => $"let the update {id} follow the WordPress import",
            SourceAttached attached =>
                $"found the original of the update {id} at the source {attached.Imported.Source}",
            FollowingChanged { IsTakenOver: true } => $"took the update {id} over from its website",
            FollowingChanged => $"let the update {id} follow its original again",
            TranslationsDiscarded => $"discarded the outdated translations of the update {id}",
            OriginalChanged => $"recorded a change of the original of the update {id}",
            ComparisonEnded => $"ended the comparison of the update {id} with its original",
            OriginalPicturesCounted { HasMore: true } => $"noted that the update {id} lacks pictures of its original",
            OriginalPicturesCounted => $"noted that the update {id} has the pictures of its original",
            OriginalLinkErased => $"erased the link to the original of the update {id}",
            SimilarUpdatesFound found =>
                $"found possible copies of the update {id} in {AuditActorText.JoinWithAnd(found.Updates)}",
            SimilarUpdatesReviewed reviewed =>
                $"decided whether to erase {AuditActorText.JoinWithAnd(reviewed.Updates)} with the update {id}",
            UpdateWithdrawn { ForComparison: true } => $"hid the update {id} until it is compared with its original",
            UpdateReinstated { AfterComparison: true } => $"compared the update {id} with its original",
            UpdateReinstated => $"reinstated the update {id}, as its source did",
            UpdateWithdrawn { AtSource: true } => $"withdrew the update {id}, as its source did",
            UpdateMerged merged => $"merged the update {id} with the update {merged.Into}",
            UpdateWithdrawn => $"withdrew the update {id}",
            DraftDeleted => $"deleted the draft {id}",
            DraftRestored => $"restored the deleted draft {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>
    /// One event for each revision: the newest one that has the text. The rest are tags, and URLs of imported updates.
    /// </summary>
    public IEnumerable<UpdateEvent> RepeatedErasureEvents(RepeatedErasure<Update, UpdateEvent> erased)
    {
        Dictionary<string, (int Revision, string Language)> found = new(StringComparer.Ordinal);
        foreach (var (_, after) in erased.History)
        {
            foreach (var text in after.Hashes.Texts.Where(it => erased.ErasedTextHashes.Contains(it.Hash)))
            {
                found[text.Hash] = (after.Revision, text.Language);
            }
        }

        string[] comments =
        [
            .. erased
                .History.SelectMany(it => it.After.AnswerComments)
                .Select(it => it.Hash)
                .Where(it => erased.ErasedTextHashes.Contains(it))
                .Distinct(),
        ];
        var redactions = erased
            .ErasedTextHashes.Except(comments)
            .GroupBy(it => found.TryGetValue(it, out var place) ? place.Revision : erased.CurrentState.Revision)
            .OrderBy(it => it.Key)
            .Select(revision => new TextsRedacted(
                revision.Key,
                [.. revision.Where(found.ContainsKey).Select(hash => found[hash].Language).Distinct()],
                [.. revision],
                erased.Reason.Hash,
                erased.At
            ));
        UpdateEvent[] ofComments = comments.Length == 0 ? [] : [TextsRedacted.ForComments([.. comments], erased.At)];
        return [.. redactions, .. ofComments, .. RepeatedTagErasure(erased)];
    }

    /// <summary>The history does not say which hashes were those of tags, so the other events list them.</summary>
    private static UpdateEvent[] RepeatedTagErasure(RepeatedErasure<Update, UpdateEvent> erased)
    {
        var writings = erased
            .History.Where(it => it.After.Hashes.Tags.Contains(Update.ErasedTag))
            .Select(it => it.After.WriteCount)
            .Where(it => !erased.CurrentState.HasErasedTagsOf(it));
        TagErasure tags = new([.. writings.Distinct()], Writers: [], RefusesNewTags: true);
        return tags.Writings.IsEmpty ? [] : [TextsRedacted.ForTags(hashes: [], tags, erased.At)];
    }

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Update, UpdateEvent> applied) =>
        [applied.After.Owner, .. applied.After.CoPublisherConsents.Select(it => it.Id)];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Update, UpdateEvent> applied) =>
        [
            UpsertUpdateRowStatement(applied),
            .. LanguageVariantRows(applied),
            .. UpdateLabels.RowsFor(applied),
            .. ExternalUpdateQueries.ExternalUpdateRowStatements(applied),
            .. ChangeLogRows(applied),
            .. UpdateMedia.PictureUseStatements(applied),
            .. applied
                .After.RemovedNetworksWithReasons()
                .OwnerTaskRows($"update/u:{applied.Id}", applied.Id, applied.Before.Owner, applied.After.Owner),
            .. GalleryRows.StatementsFor(applied),
            .. UpdateMedia.FileUseStatements(applied),
            .. SearchDocument.IndexStatementsForChange(
                $"update/u:{applied.Id}",
                applied.Id,
                SearchDocumentOf(applied.Before),
                SearchDocumentOf(applied.After)
            ),
            .. DeadlineRows.RowsForChange(
                $"update/u:{applied.Id}",
                applied.Before.NextDeadline,
                applied.After.NextDeadline
            ),
        ];

    private static Statement UpsertUpdateRowStatement(AppliedEvent<Update, UpdateEvent> applied)
    {
        var after = applied.After;
        var id = applied.Id;
        var others = JournalJson.Write(after.CoPublisherConsents.WithOwnerIfMember(after.Owner, after.IsOwnedByMember));
        var topics = JournalJson.Write(after.Hashes.Topics);
        var tags = JournalJson.Write(after.Hashes.Tags);
        var networks = JournalJson.Write(after.Hashes.Networks);
        var audience = after.IsForMembers ? "members" : "public";
        var redactions = JournalJson.Write(
            after.Redactions.Select(it => new Redaction(it.Revision, it.Languages, it.At, null))
        );
        var material = after.Hashes.Material is null ? null : JournalJson.Write(after.Hashes.Material);

        // Only the command that creates the row counts.
        var source = AnnouncementSources.AnnouncedItemCausingEvent(applied);
        var upsert = Statement.Of(
            $"""
            INSERT INTO update_row (id, version, state, owner, revision, created, dated, published, revised, withdrawn, reason_hash, others, topics, tags, networks,
              audience, redactions, publish_at, imported_from, link_hash, merged_into, picture, attached, material,
              announced_activity, announced_text)
            VALUES ({id}, {applied.Version}, {after.State.LowerCaseName()}, {after.Owner.Value}, {after.Revision}, {after.Created}, {after.SortDate}, {after.Published},
              {after.Revised}, {after.Withdrawn}, {after.ReasonHash}, {others}, {topics},
              {tags}, {networks}, {audience},
              {redactions}, {after.PublishAt}, {after.ImportOrigin?.Source.Value}, {after.ImportOrigin?.LinkHash}, {after.MergedInto?.Value}, {after.Hashes.Picture?.Value},
              {after.Hashes.Attached}, {material},
              {source?.Activity?.Value}, {source?.Consultation?.Value})
            ON CONFLICT (id) DO UPDATE SET version = excluded.version, state = excluded.state, revision = excluded.revision, dated = excluded.dated, published = excluded.published,
              revised = excluded.revised, withdrawn = excluded.withdrawn, reason_hash = excluded.reason_hash, others = excluded.others,
              topics = excluded.topics, tags = excluded.tags, networks = excluded.networks, audience = excluded.audience,
              redactions = excluded.redactions, publish_at = excluded.publish_at, imported_from = excluded.imported_from, link_hash = excluded.link_hash,
              merged_into = excluded.merged_into, picture = excluded.picture, attached = excluded.attached, material = excluded.material
            """
        );
        return upsert with { OverwritesWholeRow = true };
    }

    /// <summary>Each revision has its own rows, even if only the URL of an imported post has changed.</summary>
    private static IEnumerable<Statement> LanguageVariantRows(AppliedEvent<Update, UpdateEvent> applied)
    {
        var isSameRevision = applied.Before.Revision == applied.After.Revision;
        if (isSameRevision && applied.Before.Hashes.Equals(applied.After.Hashes))
        {
            yield break;
        }

        if (isSameRevision)
        {
            yield return Statement.Of(
                $"DELETE FROM update_variant WHERE update_id = {applied.Id} AND revision = {applied.After.Revision}"
            );
        }

        foreach (var (place, text) in applied.After.Hashes.Texts.Index())
        {
            yield return Statement.Of(
                $"""
                INSERT INTO update_variant (update_id, revision, place, language, hash)
                VALUES ({applied.Id}, {applied.After.Revision}, {place}, {text.Language}, {text.Hash})
                """
            );
        }
    }

    /// <summary>
    /// The change events. Those of an update for members appear only in the change logs of its networks.
    /// </summary>
    private static IEnumerable<Statement> ChangeLogRows(AppliedEvent<Update, UpdateEvent> applied)
    {
        var type = (applied.Before.State == UpdateState.Published, applied.After.State == UpdateState.Published) switch
        {
            _ when applied.Change is TextsRedacted { OfAnswers: true } or TextsRedacted { OfDrafts: true } => null,
            _ when applied.Change is TextsRedacted && applied.After.Published is null => null,
            _ when applied.Change is TextsRedacted => "update.redacted",
            (false, true) => "update.published",
            (true, false) when applied.After.State == UpdateState.Merged => "update.merged",
            (true, false) => "update.withdrawn",
            (true, true) when applied.Change is OriginalLinkErased or SourceAttached => "update.revised",
            (true, true) when applied.Before.Revision != applied.After.Revision => "update.revised",
            (true, true)
                when !applied.Before.Feeds.SetEquals(applied.After.Feeds)
                    || !applied.Before.AcceptedCentres.SequenceEqual(applied.After.AcceptedCentres) =>
                "update.centres_changed",
            _ => null,
        };
        if (type is null)
        {
            return [];
        }

        var revision = applied.Change is TextsRedacted redacted ? redacted.Revision : applied.After.Revision;
        var isGone = type is "update.redacted" or "update.withdrawn" or "update.merged";
        if (!applied.After.IsForMembers)
        {
            return
            [
                PublicChanges.InsertPublicChangeStatement(type, "update", applied.Id, revision, applied.At, isGone),
            ];
        }

        // Networks that were removed get a deletion.
        var networks = applied.After.Hashes.Networks;
        var left = applied.Before.State == UpdateState.Published ? applied.Before.Hashes.Networks.Except(networks) : [];
        return
        [
            .. networks.Select(network =>
                PublicChanges.InsertMembersOnlyChangeStatement(
                    network.Value,
                    type,
                    "update",
                    applied.Id,
                    revision,
                    applied.At,
                    isGone
                )
            ),
            .. left.Select(network =>
                PublicChanges.InsertMembersOnlyChangeStatement(
                    network.Value,
                    type,
                    "update",
                    applied.Id,
                    revision,
                    applied.At,
                    deleted: true
                )
            ),
        ];
    }

    /// <summary>
    /// The searchable content of a published update. An update for members can be found by members of its networks, and
    /// by its owner and co-publishers.
    /// </summary>
    private static SearchDocument? SearchDocumentOf(Update update)
    {
        if (update.State != UpdateState.Published || update.UnredactedTexts.IsEmpty)
        {
            return null;
        }

        return new()
        {
            Kind = ThingKind.Update,
            Dated = update.SortDate,
            Texts =
            [
                .. update.UnredactedTexts.Select(it => new SearchDocumentText(
                    it.Language,
                    it.Hash,
                    Title: null,
                    Text: null
                )),
            ],
            Files = update.Hashes.AllFiles,
            Centres = [.. update.PublishingCentres],
            Members = [.. update.PublishingMembers],
            Networks = update.Hashes.Networks,
            Topics = update.Hashes.Topics,
            Tags = update.Hashes.Tags,
            Readers = update.IsForMembers ? MembersOnlySearchLabels(update) : [SearchLabelTerms.Public],
        };
    }

    private static ImmutableArray<string> MembersOnlySearchLabels(Update update) =>
        [
            .. update.Hashes.Networks.Select(SearchLabelTerms.NetworkMembersOnlyTerm),
            SearchLabelTerms.CentreStaffOnlyTerm(update.Owner),
            .. update.CoPublisherConsents.Select(it => SearchLabelTerms.CentreStaffOnlyTerm(it.Id)),
        ];
}
