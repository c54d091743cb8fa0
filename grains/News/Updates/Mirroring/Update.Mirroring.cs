using System.Text.Json.Serialization;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>An update that a program keeps like a post of another website. Staff have the last word.</summary>
/// <remarks>
/// <para>A mirror may send a post that the server has already imported, for example from a feed. The server recognises
/// the post by its URL, and makes the new id an alias of the existing update. If it created a second update, feed
/// readers would show the post twice, even if staff merged the two updates later. The alias is also written to the file
/// <c>erased.log</c>, which survives a restore, so that the mirror cannot republish a removed post after a
/// restore.</para>
/// <para>Changes by staff take precedence over the mirror's. When the server ignores a mirror's request for that
/// reason, it still responds with <c>200</c>, so that one edited post does not stop the mirror's nightly
/// synchronisation.</para>
/// </remarks>
internal sealed partial record Update
{
    private static readonly StoredText removedAtSourceReason = StoredTextFactory.FromBody(WithdrawalReasons.AtSource);

    /// <summary>True if no program can mirror a post into it.</summary>
    [JsonIgnore]
    public bool IsLockedAgainstMirroring => Mirror is not { IsLocked: false } || IsTakenOver;

    /// <summary>True from its program's deletion until that program reinstates it.</summary>
    [JsonIgnore]
    public bool IsWithdrawnAtSource => State == UpdateState.Withdrawn && !IsLockedAgainstMirroring && !AwaitsComparison;

    [JsonIgnore]
    public bool IsPermanentlyWithdrawn => State == UpdateState.Withdrawn && IsLockedAgainstMirroring && !MayReturn;

    /// <summary>The refusal does not depend on any update, so that others cannot try out an owner's ids.</summary>
    public static Refusal? CheckCanMirror(Caller by, OrganisationId owner)
    {
        if (by.MayEditFor(owner))
        {
            return null;
        }

        return by.Organisation == owner ? CommonRefusals.NotAnEditor : UpdateRefusals.NotFound;
    }

    /// <summary>Why an export may not change the update; null if it may. Also refuses a repeated command.</summary>
    public static Refusal? CheckExportMayOverwrite(PostHistory history) =>
        history.CanBeOverwrittenByExport ? null : UpdateRefusals.WrittenMeanwhile;

    /// <summary>Gives an existing update the id of the mirrored post that it was recognised as.</summary>
    /// <param name="externalId">The <see cref="StorableExternalId"/>, salted.</param>
    public Decision<UpdateEvent> AssignExternalId(PostHistory history, StoredText externalId, UpdateId alias)
    {
        if (history.Update.UnredactedTexts.IsEmpty)
        {
            // The id can contain the erased title.
            return Decision.AlreadySo;
        }

        if (history.IsOutdatedBy(this))
        {
            return UpdateRefusals.WrittenMeanwhile;
        }

        ExternalIdAssigned assigned = new(externalId.Hash)
        {
            Alias = alias,
            Locked = !history.CanBeOverwrittenByMirror,
        };
        return Decision.Of<UpdateEvent>(assigned).Storing(externalId);
    }

    /// <summary>Empty if an erased address would come back as the id. The alias still leads to the update.</summary>
    public string StorableExternalId(string externalId) =>
        IsLinkErased && OriginalLinks.IsAddress(externalId, links: []) ? "" : externalId;

    public static Decision<UpdateEvent> RecordExternalIdIfGiven(string? externalIdHash) =>
        externalIdHash is null ? Decision.AlreadySo : new ExternalIdAssigned(externalIdHash);

    public Refusal? CheckCanMirror(Caller by) => Mirror is null ? UpdateRefusals.NotFound : CheckCanMirror(by, Owner);

    /// <summary>The hashes of all URLs and ids that sources and mirrors have given it.</summary>
    public ImmutableArray<string> OriginHashes() => FormerOriginHashesPlus(ImportOrigin?.LinkHash, Mirror?.IdHash);

    /// <summary>A URL or an external id can contain the title, so they are erased with the last text.</summary>
    public ImmutableArray<string> OriginHashesErasedWith(ImmutableArray<TextHash> texts) =>
        UnredactedTexts.All(texts.Contains) ? OriginHashes() : [];

    public bool ShouldIgnoreMirroredPost(ExternalPost post) =>
        IsLockedAgainstMirroring || post.Draft.Content.Texts.ToTextHashes().Any(it => IsRedacted(it.Hash));

    /// <summary>
    /// The change that makes the update like a post. It leaves out what would be refused night after night.
    /// </summary>
    public UpdateChange ChangeNeededToMatchPost(ExternalPost post)
    {
        var draft = post.Draft;
        var content = draft.Content;
        var date = Published is null ? content.OriginalDate : Hashes.OriginalDate;
        return new(
            content.Texts,
            content.Topics,
            content.Tags,
            content.Networks.RemoveRange(RemovedFromNetworks),
            Invite: null
        )
        {
            Invite = draft.Invite.RemoveRange(Mirror!.Invited),
            InviteMembers = draft.InviteMembers.RemoveRange(Mirror.Invited),
            Audience = post.KeepsAudience ? null : content.Audience,
            Pictures = content.Pictures,
            Conflicting = post.Conflicting,
            Byline = content.Byline ?? "",
            Files = draft.Files,
            Media = content.Media,
            Material = content.Material,
            IsNoMaterial = content.Material is null,
            OriginalUrl = IsLinkErased ? null : content.OriginalUrl ?? "",
            OriginalDate = date,
            HasNoOriginalDate = date is null,
            Kind = post.Kind,
            ErasesEarlier = post.ErasesEarlier,
            Then = draft.Publish ? Publication.Now : null,
        };
    }

    /// <summary>Undoes the website's own withdrawal, and makes an ordinary revision that does not lock.</summary>
    public Decision<UpdateEvent> ReviseFromPost(
        UpdateViewer viewer,
        WriterChanged? takeover,
        Func<Update, Decision<UpdateEvent>> revise,
        DateTimeOffset now
    )
    {
        var needsPublishing = State == UpdateState.Withdrawn || (takeover is not null && IsPublishedOrScheduled);
        if (needsPublishing && !viewer.By.MayPublishUpdates())
        {
            return UpdateRefusals.PublishOutOfScope;
        }

        ImmutableArray<UpdateEvent> events = takeover is null ? [] : [takeover];
        if (State == UpdateState.Withdrawn)
        {
            events = events.Add(new UpdateReinstated(now));
        }

        var decision = revise(With(events));
        if (decision.Refusal is not null)
        {
            return decision;
        }

        events = events.AddRange(decision.Events);
        if (events is [WriterChanged])
        {
            // Its origin is public, and copies learn of changes by revisions.
            events = events.Add(CreateContentEvent(Hashes, now));
        }

        return decision with
        {
            Events = ImmutableArray.CreateRange(events, MarkEditAsFromSource),
        };
    }

    /// <summary>
    /// Also withdraws what staff have edited: a post is often deleted because somebody in it has asked for that.
    /// </summary>
    public Decision<UpdateEvent> WithdrawRemovedPost(Caller by, PostRemoval removal, DateTimeOffset now)
    {
        var withdrawal =
            removal == PostRemoval.MissingFromSource
                ? WithdrawForAbsence(removedAtSourceReason.Hash, now)
                : WithdrawAtSource(by, removedAtSourceReason.Hash, now);
        return withdrawal.Storing(removedAtSourceReason);
    }

    /// <summary>No later export undoes this, because it may be an older file.</summary>
    public Decision<UpdateEvent> WithdrawPrivatePost(PostHistory history, DateTimeOffset now)
    {
        if (history.TextWrittenBy == PostWriter.Staff || !MayShowText)
        {
            return Decision.AlreadySo;
        }

        UpdateWithdrawn withdrawn = new(removedAtSourceReason.Hash, now, AtSource: true);
        return Decision.Of<UpdateEvent>(withdrawn).Storing(removedAtSourceReason);
    }

    public Decision<UpdateEvent> MergeCopy(UpdateViewer viewer, UpdateId into, DateTimeOffset now) =>
        State switch
        {
            _ when CheckEditorOfOwner(viewer) is { } refusal => refusal,
            UpdateState.Withdrawn or UpdateState.Merged => Decision.AlreadySo,
            _ => new UpdateMerged(into, now),
        };

    private Decision<UpdateEvent> WithdrawAtSource(Caller by, string reasonHash, DateTimeOffset now) =>
        State switch
        {
            _ when CheckCanMirror(by) is { } refusal => refusal,
            UpdateState.Withdrawn or UpdateState.Deleted when !AwaitsComparison => Decision.AlreadySo,
            _ => new UpdateWithdrawn(reasonHash, now, AtSource: true),
        };

    public static UpdateEvent MarkEditAsFromSource(UpdateEvent change) =>
        change switch
        {
            UpdateEdited edited => edited with { AtSource = true },
            UpdateRevised revised => revised with { AtSource = true },
            _ => change,
        };

    private ImmutableArray<string> FormerOriginHashesPlus(params string?[] hashes) =>
        FormerOriginHashes.AddRange(hashes.OfType<string>());

    private Update With(ExternalIdAssigned assigned)
    {
        MirrorState external = new(
            assigned.IdHash,
            [.. CoPublisherConsents.Select(it => it.Id)],
            assigned.Locked is true
        )
        {
            Alias = assigned.Alias,
        };
        return this with { Mirror = external, FormerOriginHashes = FormerOriginHashesPlus(Mirror?.IdHash) };
    }

    private Update WithReinstatement(DateTimeOffset at)
    {
        var unpublished = CoPublisherConsents.IsEmpty ? UpdateState.Draft : UpdateState.Inviting;
        return this with
        {
            State = Published is null ? unpublished : UpdateState.Published,
            Withdrawn = null,
            IsWithdrawnForPassword = false,
            IsWithdrawnForAbsence = false,
            IsHiddenForComparison = false,
            ReasonHash = null,
            EnteredFeedsAt = at,
        };
    }
}
