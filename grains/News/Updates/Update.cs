using System.Text.Json.Serialization;
using NetworkBackend.Feeds;
using NetworkBackend.Minutes;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>
/// The state of an update. Holds the hashes of its texts, not the texts, so redacted texts are not in it.
/// </summary>
internal sealed partial record Update
{
    public static Update None { get; } = new();

    public static ImmutableArray<string> SupportedLanguages { get; } = ["nb", "nn", "se", "en", "nb-x-lettlest"];

    public UpdateState State { get; init; }
    public OrganisationId Owner { get; init; }
    public int Revision { get; init; }

    public ContentHashes Hashes { get; init; } = new(Texts: [], Topics: [], Tags: [], Networks: []);

    /// <summary>The number of times that the content was written.</summary>
    public int WriteCount { get; init; }

    /// <summary>True if it has files, or had some.</summary>
    public bool HadFiles { get; init; }

    public ImmutableArray<CentreConsent> CoPublisherConsents { get; init; } = [];

    /// <summary>The centres that accepted an earlier text, and have not answered since the content changed.</summary>
    public ImmutableArray<OutdatedConsent> OutdatedConsents { get; init; } = [];

    public DateTimeOffset Created { get; init; }

    /// <summary>The source from which the text was copied. Kept when the text is edited.</summary>
    public Provenance? CopiedFrom { get; init; }

    /// <summary>The feed or website that an imported update comes from; null for others.</summary>
    public ImportedFrom? ImportOrigin { get; init; }

    public ImportedPictures ImportedPictures { get; init; } = ImportedPictures.None;

    /// <summary>True if its source withdrew it for a password, and nobody has withdrawn it since.</summary>
    public bool IsWithdrawnForPassword { get; init; }

    /// <summary>The same for a post that has left its website.</summary>
    public bool IsWithdrawnForAbsence { get; init; }

    /// <inheritdoc cref="UpdateWithdrawn.ForErasedWords"/>
    public bool IsWithdrawnForErasedWords { get; init; }

    /// <summary>The update that this duplicate was merged into.</summary>
    public UpdateId? MergedInto { get; init; }

    public DateTimeOffset? FirstPublished { get; init; }
    public DateTimeOffset? PublishAt { get; init; }

    /// <summary>The code of the refusal that prevented the scheduled publication.</summary>
    public string? MissedPublicationCode { get; init; }

    public DateTimeOffset? Published { get; init; }
    public DateTimeOffset? Revised { get; init; }
    public DateTimeOffset? Withdrawn { get; init; }
    public string? ReasonHash { get; init; }
    public ImmutableArray<TextsRedacted> Redactions { get; init; } = [];

    /// <summary>The number of the text that changed last, apart from automatic changes.</summary>
    public int LastChangeNumber { get; init; }

    /// <summary>
    /// The number of the text that brought new content last. Who accepted an earlier one has not accepted this.
    /// </summary>
    public int LastNewContentNumber { get; init; }

    /// <summary>The centres whose answers the owner has not read.</summary>
    public ImmutableArray<OrganisationId> CentresWithUnreadAnswer { get; init; } = [];

    /// <summary>The number of each centre's latest answer among all answers, by the centre's id.</summary>
    public ImmutableSortedDictionary<string, int> AnswerNumbers { get; init; } =
        ImmutableSortedDictionary<string, int>.Empty;

    /// <summary>The centres that said no, or took their name away, before the text last changed.</summary>
    public ImmutableArray<OrganisationId> DeclinedEarlierText { get; init; } = [];

    /// <summary>What centres wrote with their last answer.</summary>
    public ImmutableArray<AnswerComment> AnswerComments { get; init; } = [];

    /// <summary>The co-publishers that have not yet read that the update was withdrawn.</summary>
    public ImmutableArray<OrganisationId> WithdrawalUnreadBy { get; init; } = [];

    /// <summary>The former co-publishers that have not yet read that the owner removed them.</summary>
    public ImmutableArray<OrganisationId> RemovalUnreadBy { get; init; } = [];

    public ErasureNotices ErasureNotices { get; init; } = ErasureNotices.None;

    /// <summary>The hashes of erased texts that no reader ever saw.</summary>
    public ImmutableArray<string> ErasedDraftHashes { get; init; } = [];

    /// <summary>When the texts of a deleted draft are erased. Stays after that.</summary>
    public DateTimeOffset? EraseAt { get; init; }

    /// <summary>Null unless it is mirrored.</summary>
    public MirrorState? Mirror { get; init; }

    /// <summary>
    /// The hashes of the URLs and the external ids that it had before it was corrected or taken over.
    /// </summary>
    public ImmutableArray<string> FormerOriginHashes { get; init; } = [];

    /// <summary>When it was published with an original date, or reinstated.</summary>
    public DateTimeOffset? EnteredFeedsAt { get; init; }

    /// <summary>True if the owner is a member organisation.</summary>
    public bool IsOwnedByMember { get; init; }

    /// <summary>The networks that it can never name again.</summary>
    public ImmutableArray<NetworkId> RemovedFromNetworks { get; init; } = [];

    public bool HasUnreadNetworkRemoval { get; init; }

    /// <summary>The current texts that are not redacted.</summary>
    [JsonIgnore]
    public ImmutableArray<TextHash> UnredactedTexts => [.. Hashes.Texts.Where(it => !IsRedacted(it.Hash))];

    /// <summary>The sort key of lists: the publication time, or the creation time until then.</summary>
    [JsonIgnore]
    public DateTimeOffset SortDate => Published ?? Created;

    /// <summary>True for an update that had been published long before it entered its feeds.</summary>
    [JsonIgnore]
    public bool IsBackdated => (EnteredFeedsAt ?? Created) - Published > FeedSortKey.Late;

    /// <summary>
    /// True if a change is published without anybody publishing it: at once, or at the scheduled time.
    /// </summary>
    [JsonIgnore]
    private bool IsPublishedOrScheduled => IsPublishedOrHidden || PublishAt is not null;

    /// <summary>True if somebody has released its content, also if it was withdrawn later.</summary>
    [JsonIgnore]
    public bool WasPublishedOrIsScheduled => Published is not null || PublishAt is not null;

    /// <summary>True if only members of its networks can read it.</summary>
    [JsonIgnore]
    public bool IsForMembers => Hashes.Audience == Audience.Members;

    /// <summary>
    /// The feeds that include this update. None if all its texts are redacted. Updates for members are only in feeds
    /// that members alone can read. The joint feed has what at least two centres publish.
    /// </summary>
    [JsonIgnore]
    public ImmutableHashSet<FeedId> Feeds =>
        this switch
        {
            { State: not UpdateState.Published } or { UnredactedTexts.IsEmpty: true } => [],
            { IsForMembers: true } => [.. Hashes.Networks.Select(FeedId.OfMembers)],
            _ => PublicFeeds(),
        };

    /// <summary>
    /// True for callers who see more than the public: staff of the owner and of invited centres, and operators, within
    /// their scopes.
    /// </summary>
    public bool HasInsiderAccess(Caller by) =>
        State != UpdateState.Unknown && HasInsiderAccess(by, Owner, CoPublisherConsents, ImportOrigin is not null);

    /// <summary>The same for a row of a list.</summary>
    public static bool HasInsiderAccess(
        Caller by,
        OrganisationId owner,
        ImmutableArray<CentreConsent> others,
        bool isImported
    )
    {
        var readsForOwner = by.MayReadFor(owner) && (by.MayReadUpdates() || (isImported && by.MayReadImports()));
        if (readsForOwner)
        {
            return true;
        }

        return by.MayReadInvitations() && others.Any(it => it.Id != owner && by.MayReadFor(it.Id));
    }

    /// <summary>Why the caller cannot see the update; null if they can.</summary>
    public Refusal? CheckVisible(UpdateViewer viewer) =>
        State switch
        {
            UpdateState.Unknown => UpdateRefusals.NotFound,
            UpdateState.Deleted => HasInsiderAccess(viewer.By) ? UpdateRefusals.Deleted : UpdateRefusals.NotFound,
            _ when HasInsiderAccess(viewer.By) => null,
            _ when IsForMembers && !viewer.IsNetworkMember => UpdateRefusals.NotFound,
            UpdateState.Published => null,
            UpdateState.Merged when Published is not null => null,
            UpdateState.Withdrawn when Published is not null => UpdateRefusals.Withdrawn,
            _ => UpdateRefusals.NotFound,
        };

    /// <summary>The caller for scheduled changes: an editor of the owner, without a person.</summary>
    [JsonIgnore]
    public Caller SystemEditor => new(Person: null, Owner, Role.Editor, Scopes: [], Key: null);

    /// <summary>True for a merged update, whose texts only its own centre still sees.</summary>
    public bool HidesTextsFrom(Caller by) => State == UpdateState.Merged && !HasInsiderAccess(by);

    /// <summary>The oldest revision that a caller who sees the update may read. Only staff have its history.</summary>
    public int OldestRevisionReadableBy(Caller by) => HasInsiderAccess(by) ? 1 : Revision;

    /// <summary>True if a caller who sees the update may also read this revision.</summary>
    public bool IsRevisionVisibleTo(Caller by, int number) =>
        !HidesTextsFrom(by) && number >= OldestRevisionReadableBy(by);

    /// <summary>True if the text was redacted.</summary>
    public bool IsRedacted(string hash) =>
        ErasedDraftHashes.Contains(hash) || Redactions.Any(it => it.Hashes.Contains(hash));

    /// <summary>The names of the fields that have changed, as the API has them.</summary>
    public ImmutableArray<string> FieldsChangedSince(Update before)
    {
        var old = before.Hashes;
        var changedTexts = Hashes.Texts.Except(old.Texts).Concat(old.Texts.Except(Hashes.Texts));
        var changedConsents = CoPublisherConsents.Except(before.CoPublisherConsents);
        var hasOtherFiles = !Hashes.AllFiles.SequenceEqual(old.AllFiles);
        (string Name, bool HasChanged)[] fields =
        [
            .. changedTexts.Select(it => ($"texts.{it.Language}", true)).Distinct(),
            ("topics", !Hashes.Topics.SequenceEqual(old.Topics)),
            ("tags", !Hashes.Tags.SequenceEqual(old.Tags)),
            ("networks", !Hashes.Networks.SequenceEqual(old.Networks)),
            ("audience", Hashes.Audience != old.Audience),
            ("picture", Hashes.Picture != old.Picture),
            ("pictures", !(Hashes.Gallery ?? []).SequenceEqual(old.Gallery ?? [])),
            ("files", hasOtherFiles),
            ("media", !hasOtherFiles && Hashes.Attached != old.Attached),
            ("originalDate", Hashes.OriginalDate != old.OriginalDate),
            ("material", Hashes.Material != old.Material),
            .. changedConsents.Select(it => (it.IsMember ? $"members.{it.Id}" : $"centres.{it.Id}", true)),
            ("state", State != before.State),
            ("publishAt", PublishAt != before.PublishAt),
            ("redactions", Redactions.Length != before.Redactions.Length),
        ];
        return [.. fields.Where(it => it.HasChanged).Select(it => it.Name)];
    }

    public Update With(UpdateEvent change)
    {
        var changed = WithOwnFields(change);
        var after = changed.WithoutTagsHiddenBy(changed);
        var isImported = after.ImportOrigin is not null;
        return after with
        {
            Mirror = Mirror?.With(change) ?? after.Mirror,
            Following = Following.With(change, this),
            ImportedPictures = isImported ? ImportedPictures.With(change, Hashes, after.Hashes) : ImportedPictures,
            ErasureNotices = ErasureNotices.With(change, this),
        };
    }

    private Update WithOwnFields(UpdateEvent change) =>
        change switch
        {
            ExternalIdAssigned assigned => With(assigned),
            WriterChanged => this with
            {
                ImportOrigin = null,
                FormerOriginHashes = FormerOriginHashesPlus(ImportOrigin?.LinkHash),
            },
            SourceAttached attached => WithImportOrigin(attached.Imported),
            UpdateReinstated reinstated => WithReinstatement(reinstated.At),
            OriginalChanged changed => With(changed),
            ComparisonEnded => this with { IsShownDespiteLoss = false },
            OriginalPicturesCounted counted => this with { LacksPictures = counted.HasMore },
            OriginalLinkErased erased => With(erased),
            SimilarUpdatesFound found => this with { SimilarToReview = SimilarToReview.AddRange(found.Updates) },
            SimilarUpdatesReviewed reviewed => this with
            {
                SimilarToReview = SimilarToReview.RemoveRange(reviewed.Updates),
            },
            UpdateDrafted drafted => this with
            {
                State = UpdateState.Draft,
                Owner = drafted.Owner,
                Hashes = drafted.Said,
                WriteCount = 1,
                Revision = 1,
                Created = drafted.At,
                FirstPublished = drafted.FirstPublished,
                CopiedFrom = drafted.Source,
                ImportOrigin = drafted.Imported,
                HadFiles = !drafted.Said.AllFiles.IsEmpty,
                IsOwnedByMember = drafted.OfMember is true,
            },
            UpdateEdited edited => WithContent(edited.Said, edited.Kind)
                .WithImportOrigin(edited.Imported ?? OriginAfterEdit(edited.AtSource, edited.Said)),
            UpdateRevised revised => WithContent(revised.Said, revised.Kind)
                .WithImportOrigin(revised.Imported ?? OriginAfterEdit(revised.AtSource, revised.Said)) with
            {
                Revision = revised.Revision,
                Revised = revised.At,
            },
            CentresInvited invited => this with
            {
                State = State == UpdateState.Draft ? UpdateState.Inviting : State,
                CoPublisherConsents = CoPublisherConsents.WithInvited(invited.Centres, invited.AreMembers is true),
                DeclinedEarlierText = DeclinedEarlierText.RemoveRange(invited.Centres),
                CentresWithUnreadAnswer = CentresWithUnreadAnswer.RemoveRange(invited.Centres),
                RemovalUnreadBy = RemovalUnreadBy.RemoveRange(invited.Centres),
            },
            ConsentGiven { IsRemoval: true } removed => With(removed).WithRemovalOf(removed.Centre),
            ConsentGiven given => With(given),
            InvitationTakenBack takenBack => With(takenBack),
            AnswersRead read => With(read),
            UpdateNetworkRemoved removed => With(removed),
            TextsRedacted { OfAnswers: true } redacted => this with
            {
                AnswerComments = AnswerComments.RemoveAll(other => redacted.Hashes.Contains(other.Hash)),
            },
            TextsRedacted { OfTags: { } tags } => this with { TagErasures = TagErasures.Add(tags) },
            TextsRedacted { OfDrafts: true } redacted => this with
            {
                ErasedDraftHashes = ErasedDraftHashes.AddRange(redacted.Hashes),
            },
            UpdatePublished published => this with
            {
                State = UpdateState.Published,
                Published = published.Published,
                EnteredFeedsAt = published.At,
                PublishAt = null,
                MissedPublicationCode = null,
            },
            PublicationScheduled scheduled => this with
            {
                PublishAt = scheduled.PublishAt,
                MissedPublicationCode = null,
            },
            PublicationUnscheduled => this with { PublishAt = null, MissedPublicationCode = null },
            PublicationMissed missed => this with { PublishAt = null, MissedPublicationCode = missed.Code },
            TextsRedacted redacted => this with
            {
                Redactions = Redactions.Add(redacted),
                Hashes = Hashes.WithoutRedacted(redacted),
            },
            UpdateMerged merged => this with { PublishAt = null, State = UpdateState.Merged, MergedInto = merged.Into },
            UpdateWithdrawn withdrawn when State == UpdateState.Withdrawn => WithComparisonAfter(withdrawn) with
            {
                IsWithdrawnForPassword = withdrawn.ForPassword is true,
                IsWithdrawnForAbsence = withdrawn.ForAbsence is true,
                IsWithdrawnForErasedWords = IsWithdrawnForErasedWords || withdrawn.ForErasedWords is true,

                // Erasing an update gives its withdrawal and its redactions one reason.
                ReasonHash = withdrawn.ReasonHash,
                Redactions =
                [
                    .. Redactions.Select(one =>
                        one.ReasonHash == ReasonHash ? one with { ReasonHash = withdrawn.ReasonHash } : one
                    ),
                ],
            },
            UpdateWithdrawn withdrawn => WithComparisonAfter(withdrawn) with
            {
                PublishAt = null,
                State = UpdateState.Withdrawn,
                Withdrawn = withdrawn.At,
                IsWithdrawnForPassword = withdrawn.ForPassword is true,
                IsWithdrawnForAbsence = withdrawn.ForAbsence is true,
                IsWithdrawnForErasedWords = withdrawn.ForErasedWords is true,
                ReasonHash = withdrawn.ReasonHash,
                WithdrawalUnreadBy = withdrawn.IsNews is true ? [.. ConsentingCentres] : [],
            },
            DraftDeleted deleted => this with
            {
                State = UpdateState.Deleted,
                PublishAt = null,
                MissedPublicationCode = null,
                EraseAt = deleted.EraseAt,
            },
            DraftRestored => this with
            {
                State = CoPublisherConsents.IsEmpty ? UpdateState.Draft : UpdateState.Inviting,
                EraseAt = null,
            },
            _ => this,
        };

    public Update With(ImmutableArray<UpdateEvent> events) =>
        events.Aggregate(this, (state, change) => state.With(change));

    private Refusal? CheckEditorOfOwner(UpdateViewer viewer) =>
        CheckVisible(viewer) switch
        {
            { } refusal => refusal,
            _ when viewer.By.MayEditFor(Owner) => null,
            _ when viewer.By.Organisation == Owner => CommonRefusals.NotAnEditor,
            _ => UpdateRefusals.NotTheOwner,
        };
}
