using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Feeds;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Proceedings;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>The state of an update. Holds the hashes of its texts, not the texts, so redacted texts are not in it.</summary>
internal sealed partial record Update
{
    public static Update None { get; } = new();

    public static ImmutableArray<string> Languages { get; } = ["nb", "nn", "se", "en", "nb-x-lettlest"];

    public UpdateState State { get; init; }
    public OrganisationId Owner { get; init; }
    public int Revision { get; init; }
    public ContentHashes Said { get; init; } = new([], [], [], []);

    /// <summary>The number of times that the content was written.</summary>
    public int Writings { get; init; }

    /// <summary>True if it has files, or had some.</summary>
    public bool HadFiles { get; init; }

    public ImmutableArray<CentreConsent> Others { get; init; } = [];

    /// <summary>The centres that accepted an earlier text, and have not answered since the content changed.</summary>
    public ImmutableArray<OutdatedConsent> Unconfirmed { get; init; } = [];

    public DateTimeOffset Created { get; init; }

    /// <summary>The source from which the text was copied. Kept when the text is edited.</summary>
    public Provenance? Source { get; init; }

    /// <summary>The feed or website that an imported update comes from; null for others.</summary>
    public ImportedFrom? Imported { get; init; }

    /// <summary>The update that this duplicate was merged into.</summary>
    public UpdateId? MergedInto { get; init; }

    public DateTimeOffset? FirstPublished { get; init; }
    public DateTimeOffset? PublishAt { get; init; }

    /// <summary>The code of the refusal that prevented the scheduled publication.</summary>
    public string? Missed { get; init; }

    public DateTimeOffset? Published { get; init; }
    public DateTimeOffset? Revised { get; init; }
    public DateTimeOffset? Withdrawn { get; init; }
    public string? ReasonHash { get; init; }
    public ImmutableArray<TextsRedacted> Redactions { get; init; } = [];

    /// <summary>The current texts that are not redacted.</summary>
    [JsonIgnore]
    public ImmutableArray<TextHash> Readable => [.. Said.Texts.Where(it => !IsRedacted(it.Hash))];

    /// <summary>The sort key of lists: the publication time, or the creation time until then.</summary>
    [JsonIgnore]
    public DateTimeOffset Dated => Published ?? Created;

    /// <summary>True for an update that had been published long before it entered its feeds.</summary>
    [JsonIgnore]
    public bool IsLate => (Entered ?? Created) - Published > Standing.Late;

    /// <summary>True if a change is published without anybody publishing it: at once, or at the scheduled time.</summary>
    [JsonIgnore]
    private bool IsPublicSoon => State == UpdateState.Published || PublishAt is not null;

    /// <summary>True if only members of its networks can read it.</summary>
    [JsonIgnore]
    public bool IsForMembers => Said.Audience == Audience.Members;

    /// <summary>
    /// The feeds that include this update. None if all its texts are redacted. Updates for members are only in feeds that members alone can read. The joint
    /// feed has what at least two centres publish.
    /// </summary>
    [JsonIgnore]
    public ImmutableHashSet<FeedId> Feeds => State != UpdateState.Published || Readable.IsEmpty ? []
        : IsForMembers ? [.. Said.Networks.Select(FeedId.OfMembers)]
        : PublicFeeds();

    /// <summary>True for callers who see more than the public: staff of the owner and of invited centres, and operators, within their scopes.</summary>
    public bool Concerns(Caller by) => State != UpdateState.Unknown && Concerns(by, Owner, Others, Imported is not null);

    /// <summary>The same for a row of a list.</summary>
    public static bool Concerns(Caller by, OrganisationId owner, ImmutableArray<CentreConsent> others, bool isImported)
    {
        var readsForOwner = by.MayReadFor(owner) && (by.MayReadUpdates() || (isImported && by.MayReadImports()));
        if (readsForOwner)
        {
            return true;
        }

        return by.MayReadInvitations() && others.Any(it => it.Id != owner && by.MayReadFor(it.Id));
    }

    /// <summary>Why the caller cannot see the update; null if they can.</summary>
    public Refusal? Hidden(UpdateViewer who) => State switch
    {
        UpdateState.Unknown => UpdateRefusals.NotFound,
        UpdateState.Deleted => Concerns(who.By) ? UpdateRefusals.Deleted : UpdateRefusals.NotFound,
        _ when Concerns(who.By) => null,
        _ when IsForMembers && !who.IsMember => UpdateRefusals.NotFound,
        UpdateState.Published => null,
        UpdateState.Merged when Published is not null => null,
        UpdateState.Withdrawn when Published is not null => UpdateRefusals.Withdrawn,
        _ => UpdateRefusals.NotFound,
    };

    public Decision<UpdateEvent> Draft(
        UpdateViewer who, UpdateDraft draft, ContentHashes hashes, UpdateContext context, DateTimeOffset now, Provenance? source = null)
    {
        if (State != UpdateState.Unknown)
        {
            return Hidden(who) ?? UpdateRefusals.Exists;
        }

        var refusal = CheckAuthor(who.By, draft)
            ?? CheckPublishers(draft, context)
            ?? CheckNewContent(draft, hashes, now)
            ?? context.Check(who.By);
        if (refusal is not null)
        {
            return refusal;
        }

        var firstPublished = draft.FirstPublished?.ToUniversalTime();
        List<UpdateEvent> events =
        [
            new UpdateDrafted(draft.Owner, hashes, firstPublished, now, source, OfMember: context.IsOfMember ? true : null),
            .. Invitations(draft.Invite, draft.InviteMembers),
        ];

        if (draft.PublishAt is { } moment)
        {
            var scheduled = TimeOf(moment, now);
            if (scheduled.Refusal is not null)
            {
                return scheduled.Refusal;
            }

            events.Add(new PublicationScheduled(scheduled.Time));
        }
        else if (draft.Publish)
        {
            events.Add(PublicationOf(hashes, firstPublished, now));
        }

        return events.ToImmutableArray();
    }

    private static Refusal? CheckAuthor(Caller by, UpdateDraft draft)
    {
        if (!by.MayEditFor(draft.Owner))
        {
            return by.Organisation == draft.Owner ? CommonRefusals.NotAnEditor : UpdateRefusals.NotTheOwner;
        }

        var isBackdated = draft.FirstPublished is not null;
        return isBackdated && !by.IsOperator ? UpdateRefusals.BackdatingNotAllowed : null;
    }

    private static Refusal? CheckPublishers(UpdateDraft draft, UpdateContext context)
    {
        if (context.NotCentres.Contains(draft.Owner))
        {
            return UpdateRefusals.OwnerNotACentre;
        }

        // A member organisation publishes only within networks.
        if (context.IsOfMember && draft.Content.Networks.IsEmpty)
        {
            return UpdateRefusals.OwnerNotACentre;
        }

        var invitesOwner = draft.Invite.Contains(draft.Owner) || draft.InviteMembers.Contains(draft.Owner);
        return invitesOwner ? UpdateRefusals.OwnerInvited : null;
    }

    private Refusal? CheckNewContent(UpdateDraft draft, ContentHashes hashes, DateTimeOffset now) =>
        UpdateContentRules.Check(draft.Content, draft.RequiresBody)
        ?? UpdateContentFields.All.Check(draft.Content)
        ?? CheckOriginalDate(hashes, now)
        ?? CheckMembersOnlyHasNetwork(hashes);

    /// <param name="who">The caller.</param>
    /// <param name="change">The requested change.</param>
    /// <param name="hashes">The content after it.</param>
    /// <param name="content">The same with its texts.</param>
    /// <param name="context">Facts from other grains.</param>
    /// <param name="now">The current time.</param>
    /// <param name="replaced">Files to erase, because only earlier versions have them; null for none.</param>
    public Decision<UpdateEvent> Revise(
        UpdateViewer who, UpdateChange change, ContentHashes hashes, UpdateContent content, UpdateContext context, DateTimeOffset now,
        ReplacedAttachments? replaced = null)
    {
        var refusal = ForOwner(who) ?? CheckRevisedContent(change, hashes, content, now) ?? context.Check(who.By);
        if (refusal is not null)
        {
            return refusal;
        }

        var centres = (change.Invite ?? []).Distinct().Where(it => Others.Of(it) is null).ToImmutableArray();
        var members = change.InviteMembers.RemoveAll(it => Others.Of(it) is not null);
        if (centres.Contains(Owner) || members.Contains(Owner))
        {
            return UpdateRefusals.OwnerInvited;
        }

        UpdateEvent[] invited = [.. Invitations(centres, members)];
        if (Imported is not null && invited.Length > 0)
        {
            return UpdateRefusals.ImportedNotJoint;
        }

        UpdateChangeKind? kind = change.Kind == UpdateChangeKind.Correction || Others.IsEmpty ? null : change.Kind;
        UpdateEvent[] written = hashes.Equals(Said) ? [] : [WritingOf(hashes, now, kind)];
        UpdateEvent[] erased = replaced is null || replaced.Attached.IsEmpty ? []
            : [new TextsRedacted(Revision, [], replaced.Attached, replaced.ReasonHash, now, Files: replaced.Files)];
        ImmutableArray<UpdateEvent> events = [.. written, .. invited, .. erased];
        var changesAcceptedText = Accepted.Any() && !hashes.SaysTheSame(Said);
        return State switch
        {
            UpdateState.Withdrawn => UpdateRefusals.IsWithdrawn,
            UpdateState.Merged => UpdateRefusals.IsMerged,
            _ when events.IsEmpty => Decision.AlreadySo,
            _ when IsPublicSoon && !who.By.MayPublishUpdates() => UpdateRefusals.PublishOutOfScope,
            _ when changesAcceptedText && change.IsKindUndecided => UpdateRefusals.KindUndecided,
            _ => events,
        };
    }

    private Refusal? CheckRevisedContent(UpdateChange change, ContentHashes hashes, UpdateContent content, DateTimeOffset now) =>
        UpdateContentRules.Check(content, change.RequiresBody)
        ?? CheckMembersOnlyHasNetwork(hashes)
        ?? CheckOriginalDate(hashes, now)
        ?? CheckNetworks(hashes)
        ?? CheckAudience(hashes)
        ?? CheckRedacted(change, hashes);

    /// <summary>The event that gives the update this content.</summary>
    public UpdateEvent WritingOf(ContentHashes said, DateTimeOffset now, UpdateChangeKind? kind = null)
    {
        bool? onlyLabels = External is not null && said.DiffersOnlyInLabels(Said) ? true : null;
        if (State == UpdateState.Published)
        {
            return new UpdateRevised(Revision + 1, said, now, Kind: kind) { OnlyLabels = onlyLabels };
        }

        return new UpdateEdited(said, Kind: kind) { OnlyLabels = onlyLabels };
    }

    /// <summary>The caller for scheduled changes: an editor of the owner, without a person.</summary>
    [JsonIgnore]
    public Caller SystemEditor => new(null, Owner, Role.Editor, [], null);

    /// <summary>
    /// Imports an item, or its new version. The first version is published unless it is held; later ones are revisions. Updates that were withdrawn, merged,
    /// redacted or edited by staff are not changed. If two sources have the same item with different texts, only the one that the update came from counts,
    /// until that is no longer polled.
    /// </summary>
    public Decision<UpdateEvent> Import(ImportedNews news, ImportedFrom from, ContentHashes said, DateTimeOffset now)
    {
        var published = news.Published ?? now;
        var isOtherSource = from.Source != Imported?.Source;

        // A URL is often made from the title, so it can have the name that the correction removes.
        var hasNewLink = from.LinkHash is not null && from.LinkHash != Imported?.LinkHash;
        var newOrigin = isOtherSource || hasNewLink ? from : null;
        return State switch
        {
            UpdateState.Unknown when news.IsHeld => new UpdateDrafted(news.Owner, said, published, now, Imported: from),
            UpdateState.Unknown =>
                ImmutableArray.Create<UpdateEvent>(new UpdateDrafted(news.Owner, said, published, now, Imported: from), new UpdatePublished(published)),
            UpdateState.Withdrawn or UpdateState.Merged or UpdateState.Deleted => Decision.AlreadySo,
            _ when Readable.IsEmpty => Decision.AlreadySo,
            _ when Imported is null || (isOtherSource && news.InPlaceOf != Imported.Source) => Decision.AlreadySo,
            UpdateState.Published when hasNewLink && MayFollowLinkAlone(from) => new UpdateRevised(Revision + 1, Said, now, AtSource: true, from),
            _ when from.Said == Imported.Said || !Said.Texts.SequenceEqual([Imported.Said]) || IsRedacted(from.Said.Hash) => Decision.AlreadySo,
            UpdateState.Published => new UpdateRevised(Revision + 1, Said with { Texts = said.Texts }, now, AtSource: true, newOrigin),
            _ => new UpdateEdited(Said with { Texts = said.Texts }, AtSource: true, newOrigin),
        };
    }

    /// <param name="who">The caller.</param>
    /// <param name="into">The update to merge into.</param>
    /// <param name="isOfTheCentre">True if that one is published, and this one's owner publishes or co-publishes it.</param>
    /// <param name="now">The current time.</param>
    public Decision<UpdateEvent> Merge(UpdateViewer who, UpdateId into, bool isOfTheCentre, DateTimeOffset now) => (ForOwner(who), State) switch
    {
        ({ } refusal, _) => refusal,
        (_, UpdateState.Merged) => MergedInto == into ? Decision.AlreadySo : UpdateRefusals.IsMerged,
        (_, UpdateState.Withdrawn) => UpdateRefusals.IsWithdrawn,
        _ when Imported is null => UpdateRefusals.NotImported,
        _ when !isOfTheCentre => UpdateRefusals.NoTwin,
        _ => new UpdateMerged(into, now),
    };

    /// <param name="who">The caller.</param>
    /// <param name="redaction">The requested redaction.</param>
    /// <param name="texts">All texts that the revision ever had in these languages.</param>
    /// <param name="reasonHash">The hash of the reason's text.</param>
    /// <param name="now">The current time.</param>
    /// <param name="pictures">The pictures that the revision ever had, except those that a later revision shows.</param>
    /// <param name="origins">The <see cref="OriginHashes"/>, if no text is left that they belong to.</param>
    /// <param name="attached">The files that the revision ever had, except those that a later revision shows.</param>
    public Decision<UpdateEvent> Redact(
        UpdateViewer who, RedactionRequest redaction, ImmutableArray<TextHash> texts, string reasonHash, DateTimeOffset now,
        ImmutableArray<PictureId> pictures = default, ImmutableArray<string>? origins = null,
        ReplacedAttachments? attached = null)
    {
        var refusal = ForOwner(who)
            ?? (string.IsNullOrWhiteSpace(redaction.Reason) ? UpdateRefusals.NoReason
                : redaction.Revision < 1 || redaction.Revision > Revision ? UpdateRefusals.NoRevision
                : texts.IsEmpty ? UpdateRefusals.NoSuchText
                : CommandTextFields.RedactionReason.Check(redaction.Reason));
        if (refusal is not null)
        {
            return refusal;
        }

        TextHash[] hit = [.. texts.Where(it => !IsRedacted(it.Hash))];
        var standing = redaction.Revision == Revision ? [] : Said.Texts.Where(it => hit.Any(text => text.Hash == it.Hash)).ToArray();
        return (hit, standing) switch
        {
            ([], _) => Decision.AlreadySo,
            (_, not []) => UpdateRefusals.TextStillStands(string.Join(", ", standing.Select(it => it.Language))),
            _ => new TextsRedacted(
                redaction.Revision, [.. hit.Select(it => it.Language).Distinct()],
                [.. hit.Select(it => it.Hash).Distinct(), .. origins ?? [], .. attached?.Attached ?? []],
                reasonHash, now, pictures.IsDefaultOrEmpty ? null : pictures, Files: attached is { Files.IsEmpty: false } ? attached.Files : null),
        };
    }

    /// <summary>True if the text was redacted.</summary>
    public bool IsRedacted(string hash) => ErasedDrafts.Contains(hash) || Redactions.Any(it => it.Hashes.Contains(hash));

    /// <summary>The names of the fields that have changed, as the API has them.</summary>
    public ImmutableArray<string> ChangedSince(Update before)
    {
        var old = before.Said;
        var changedTexts = Said.Texts.Except(old.Texts).Concat(old.Texts.Except(Said.Texts));
        var changedConsents = Others.Except(before.Others);
        var hasOtherFiles = !Said.AllFiles.SequenceEqual(old.AllFiles);
        (string Name, bool HasChanged)[] fields =
        [
            .. changedTexts.Select(it => ($"texts.{it.Language}", true)).Distinct(),
            ("topics", !Said.Topics.SequenceEqual(old.Topics)),
            ("tags", !Said.Tags.SequenceEqual(old.Tags)),
            ("networks", !Said.Networks.SequenceEqual(old.Networks)),
            ("audience", Said.Audience != old.Audience),
            ("picture", Said.Picture != old.Picture),
            ("pictures", !(Said.Gallery ?? []).SequenceEqual(old.Gallery ?? [])),
            ("files", hasOtherFiles),
            ("media", !hasOtherFiles && Said.Attached != old.Attached),
            ("originalDate", Said.OriginalDate != old.OriginalDate),
            ("material", Said.Material != old.Material),
            .. changedConsents.Select(it => (it.IsMember ? $"members.{it.Id}" : $"centres.{it.Id}", true)),
            ("state", State != before.State),
            ("publishAt", PublishAt != before.PublishAt),
            ("redactions", Redactions.Length != before.Redactions.Length),
        ];
        return [.. fields.Where(it => it.HasChanged).Select(it => it.Name)];
    }

    public Update With(UpdateEvent change) => External is null ? Apply(change) : Apply(change) with { External = External.With(change) };

    private Update Apply(UpdateEvent change) => change switch
    {
        ExternalIdAssigned it => With(it),
        WriterChanged => this with { Imported = null, FormerOrigins = AndFormerOrigins(Imported?.LinkHash) },
        UpdateReinstated it => Reinstated(it.At),
        UpdateDrafted it =>
            this with { State = UpdateState.Draft, Owner = it.Owner, Said = it.Said, Writings = 1, Revision = 1, Created = it.At,
            FirstPublished = it.FirstPublished, Source = it.Source, Imported = it.Imported, HadFiles = !it.Said.AllFiles.IsEmpty,
            IsOfMember = it.OfMember is true },
        UpdateEdited it =>
            Saying(it.Said, it.Kind).WithOrigin(it.Imported ?? SaidAtSource(it.AtSource, it.Said)),
        UpdateRevised it =>
            Saying(it.Said, it.Kind).WithOrigin(it.Imported ?? SaidAtSource(it.AtSource, it.Said)) with { Revision = it.Revision, Revised = it.At },
        CentresInvited it => this with
        {
            State = State == UpdateState.Draft ? UpdateState.Inviting : State,
            Others = Others.Invite(it.Centres, it.AreMembers is true),
            DeclinedEarlierText = DeclinedEarlierText.RemoveRange(it.Centres),
            Answered = Answered.RemoveRange(it.Centres),
        },
        ConsentGiven it => With(it),
        InvitationTakenBack it => With(it),
        AnswersRead it => With(it),
        UpdateNetworkRemoved it => With(it),
        TextsRedacted { OfAnswers: true } it => this with { Comments = Comments.RemoveAll(other => it.Hashes.Contains(other.Hash)) },
        TextsRedacted { OfDrafts: true } it => this with { ErasedDrafts = ErasedDrafts.AddRange(it.Hashes) },
        UpdatePublished it => this with { State = UpdateState.Published, Published = it.Published, Entered = it.At, PublishAt = null, Missed = null },
        PublicationScheduled it => this with { PublishAt = it.PublishAt, Missed = null },
        PublicationUnscheduled => this with { PublishAt = null, Missed = null },
        PublicationMissed it => this with { PublishAt = null, Missed = it.Code },
        TextsRedacted it => this with
        {
            Redactions = Redactions.Add(it),
            Said = Said.Without(it),
        },
        UpdateMerged it => this with { PublishAt = null, State = UpdateState.Merged, MergedInto = it.Into },
        UpdateWithdrawn it when State == UpdateState.Withdrawn => this with
        {
            // Erasing an update gives its withdrawal and its redactions one reason.
            ReasonHash = it.ReasonHash,
            Redactions = [.. Redactions.Select(one => one.ReasonHash == ReasonHash ? one with { ReasonHash = it.ReasonHash } : one)],
        },
        UpdateWithdrawn it => this with { PublishAt = null, State = UpdateState.Withdrawn, Withdrawn = it.At, ReasonHash = it.ReasonHash },
        DraftDeleted it => this with { State = UpdateState.Deleted, PublishAt = null, Missed = null, EraseAt = it.EraseAt },
        DraftRestored => this with { State = Others.IsEmpty ? UpdateState.Draft : UpdateState.Inviting, EraseAt = null },
        _ => this,
    };

    public Update With(ImmutableArray<UpdateEvent> events) => events.Aggregate(this, (state, change) => state.With(change));

    /// <summary>
    /// A website keeps a post's URL when its title is corrected, so the name leaves the URL in a later step. Only the first URL is replaced in this way,
    /// because some feeds have new URLs at every poll.
    /// </summary>
    private bool MayFollowLinkAlone(ImportedFrom from)
    {
        var isSameAtSource = from.Source == Imported?.Source && from.Said == Imported.Said;
        var isUnedited = Said.Texts.SequenceEqual([from.Said]);
        return isSameAtSource && isUnedited && Revision > 1 && FormerOrigins.IsEmpty;
    }

    /// <summary>Remembers a replaced URL, so that it is erased with the earlier texts.</summary>
    private Update WithOrigin(ImportedFrom? origin) =>
        this with { Imported = origin, FormerOrigins = AndFormerOrigins(Imported?.LinkHash).RemoveAll(it => it == origin?.LinkHash) };

    private ImportedFrom? SaidAtSource(bool isIt, ContentHashes said) => isIt && Imported is not null ? Imported with { Said = said.Texts[0] } : Imported;

    private Refusal? ForOwner(UpdateViewer who) => Hidden(who) switch
    {
        { } hidden => hidden,
        _ when who.By.MayEditFor(Owner) => null,
        _ when who.By.Organisation == Owner => CommonRefusals.NotAnEditor,
        _ => UpdateRefusals.NotTheOwner,
    };

    /// <summary>Checks the resulting content, because another change may have come first.</summary>
    private static Refusal? CheckMembersOnlyHasNetwork(ContentHashes said) =>
        said is { Audience: Audience.Members, Networks.IsEmpty: true } ? UpdateRefusals.MembersOfNothing : null;

    /// <summary>
    /// Checks that the audience does not grow once others have agreed or read: an update for members may then keep or drop its networks, but not add any.
    /// </summary>
    private Refusal? CheckAudience(ContentHashes said)
    {
        var isWider = said.Audience != Said.Audience || (IsForMembers && said.Networks.Except(Said.Networks).Any());
        return isWider && (State == UpdateState.Published || IsJoint) ? UpdateRefusals.AudienceFixed : null;
    }

    private Refusal? CheckRedacted(UpdateChange change, ContentHashes said) =>
        change.Texts is not null && said.Texts.Any(it => IsRedacted(it.Hash)) ? UpdateRefusals.TextRedacted : null;
}
