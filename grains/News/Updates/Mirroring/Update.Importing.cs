using System.Text.Json.Serialization;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Updates that are read from a centre's own website.</summary>
/// <remarks>
/// When a website corrects a post, the earlier text stops being public on this server, because the correction may have
/// removed a person's name. The earlier text stays in the database until staff erase it, so that a broken or hijacked
/// feed cannot destroy any data.
/// </remarks>
internal sealed partial record Update
{
    private static readonly StoredText passwordReason = StoredTextFactory.FromBody(WithdrawalReasons.Password);

    /// <summary>True if its source has more pictures than were copied.</summary>
    public bool LacksPictures { get; init; }

    /// <summary>True if readers are sent to the original for more pictures. Not once staff have removed one.</summary>
    [JsonIgnore]
    public bool PointsToMorePictures =>
        LacksPictures && ImportOrigin?.LinkHash is not null && !ImportedPictures.IsDeclined;

    /// <summary>True while the update returns when its website removes the password.</summary>
    [JsonIgnore]
    public bool AwaitsPasswordRemoval => IsWithdrawnForPassword && !UnredactedTexts.IsEmpty;

    /// <summary>True while the update returns when its website shows the post again.</summary>
    [JsonIgnore]
    public bool AwaitsRepublication => IsWithdrawnForAbsence && !UnredactedTexts.IsEmpty;

    /// <summary>True if the last text that it took from its source is erased. It then takes no other.</summary>
    [JsonIgnore]
    public bool IsSourceTextErased => ImportOrigin is not null && IsRedacted(ImportOrigin.Said.Hash);

    /// <summary>True if it has a text from its source that is public, or can become so.</summary>
    [JsonIgnore]
    public bool HasUnerasedSourceText =>
        ImportOrigin is not null && !IsSourceTextErased && !HasEnded && State != UpdateState.Deleted;

    [JsonIgnore]
    private bool AwaitsItsOriginal => AwaitsPasswordRemoval || AwaitsRepublication;

    /// <summary>True if it is withdrawn only until its website or its staff show it again.</summary>
    [JsonIgnore]
    private bool MayReturn => AwaitsItsOriginal || AwaitsComparison;

    /// <summary>True if no import can bring it back.</summary>
    [JsonIgnore]
    private bool HasEnded => State == UpdateState.Merged || (State == UpdateState.Withdrawn && !MayReturn);

    /// <summary>A new picture or caption may show or name somebody whom staff have removed.</summary>
    [JsonIgnore]
    private bool TakesNewPictures => !ImportedPictures.IsDeclined && !IsTakenOver && !HasErasedWords;

    /// <inheritdoc cref="IUpdateMirroring.CanImportPictures"/>
    public bool TakesImportedPictures() =>
        State == UpdateState.Unknown || (ImportOrigin is not null && !HasEnded && TakesNewPictures);

    /// <summary>
    /// Imports an item, and stores only the texts that the update takes. Any other could never be erased.
    /// </summary>
    public Decision<UpdateEvent> ImportPost(HashedNews item, bool hasErasedPicture, DateTimeOffset now)
    {
        var decision = ImportPost(item.News, item.From, item.Hashes, now, hasErasedPicture);
        var after = With(decision.Events);
        string?[] taken =
        [
            after.ReasonHash,
            after.ImportOrigin?.LinkHash,
            after.Hashes.Attached,
            .. after.UnredactedTexts.Select(it => it.Hash),
            .. after.Hashes.CaptionHashes(),
        ];
        StoredText[] offered = [.. item.Texts, passwordReason, ComparisonReason];
        return decision.Storing(offered.Where(it => taken.Contains(it.Hash)));
    }

    /// <summary>
    /// Imports an item, or its new version. The first version is published unless it is held; later ones are revisions.
    /// Updates that staff have withdrawn, merged or erased are not changed, and one that they have taken over only loses
    /// pictures. If two sources have the same item, only the update's own counts, until that is no longer polled.
    /// </summary>
    /// <param name="hasErasedPicture">True if a picture that the source gave it has been erased.</param>
    public Decision<UpdateEvent> ImportPost(
        ImportedNews news,
        ImportedFrom reported,
        ContentHashes hashes,
        DateTimeOffset now,
        bool hasErasedPicture = false
    )
    {
        if (State == UpdateState.Unknown)
        {
            return news.IsProtected
                ? Decision.AlreadySo
                : CreateFromSource(news, reported, hashes, now).Then(_ => CountPictures(news.LacksPictures));
        }

        if (!Follows(news) || HasEnded || UnredactedTexts.IsEmpty)
        {
            return Decision.AlreadySo;
        }

        if (news.IsProtected)
        {
            return WithdrawForPassword(passwordReason.Hash, now);
        }

        var origin = IsLinkErased ? reported with { LinkHash = null } : reported;
        var lacksPictures = MayKnowPictures(news) ? news.LacksPictures : null;
        return ReturnWithOriginal(now)
            .Then(events => With(events).ReviseFromSource(news, origin, hashes, hasErasedPicture, now))
            .Then(events => With(events).ShowAgainIfUpToDate(news, reported, now))
            .Then(_ => CountPictures(hasErasedPicture || ImportedPictures.IsDeclined ? false : lacksPictures));
    }

    /// <summary>True if an item may have a text that the update does not take.</summary>
    public bool MustBeComparedWith(ImportedNews news) =>
        Follows(news) && news is { IsProtected: false, HasSameText: false } && (IsTakenOver || KeepsBodyAgainst(news));

    /// <summary>
    /// An excerpt never replaces a whole text. One from before 0.16.0 counts as whole, unless it is known as a summary.
    /// </summary>
    public bool KeepsBodyAgainst(ImportedNews news) =>
        news.Reading.IsSummary && ImportOrigin is not null && (ImportOrigin.IsWhole ?? !news.Reading.WasSummary);

    public Decision<UpdateEvent> WithdrawForPassword(string reasonHash, DateTimeOffset now) =>
        State is UpdateState.Draft or UpdateState.Published || AwaitsComparison
            ? new UpdateWithdrawn(reasonHash, now, AtSource: true) { ForPassword = true }
            : Decision.AlreadySo;

    /// <summary>A mirror that has taken the update over deletes it itself.</summary>
    public Decision<UpdateEvent> WithdrawForAbsence(string reasonHash, DateTimeOffset now)
    {
        var isOnlyMirrored = ImportOrigin is null && Mirror is not null;
        return !isOnlyMirrored && (IsDraftOrPublished || AwaitsComparison)
            ? new UpdateWithdrawn(reasonHash, now, AtSource: true) { ForAbsence = true }
            : Decision.AlreadySo;
    }

    /// <summary>The pictures that its source gave it, and that it no longer shows.</summary>
    public IEnumerable<PictureId> HiddenImportedPictures() =>
        ImportedPictures.Copies.Select(it => it.Id).Except(Hashes.PictureIds());

    public Decision<UpdateEvent> HideImportedPicture(PictureId picture, DateTimeOffset now)
    {
        if (!Hashes.PictureIds().Contains(picture))
        {
            return Decision.AlreadySo;
        }

        var remaining = Hashes.Pictures().RemoveAll(it => it.Id == picture);
        return CreateSourceEdit(Hashes.WithPictures(remaining), ImportOrigin, now);
    }

    /// <summary>True if the other is published and not imported, and this one's owner publishes or co-publishes it.</summary>
    /// <param name="other">The update as the public sees it; null if they cannot.</param>
    public bool IsOwnUpdateOfCentre(UpdateView? other) =>
        other is { State: UpdateState.Published, Imported: null } && other.Centres.Any(it => it.Id == Owner);

    /// <param name="into">The update to merge into.</param>
    /// <param name="isOfTheCentre">The result of <see cref="IsOwnUpdateOfCentre"/> for that one.</param>
    public Decision<UpdateEvent> MergeIntoOwnUpdate(
        UpdateViewer viewer,
        UpdateId into,
        bool isOfTheCentre,
        DateTimeOffset now
    ) =>
        (CheckEditorOfOwner(viewer), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, UpdateState.Merged) => MergedInto == into ? Decision.AlreadySo : UpdateRefusals.IsMerged,
            (_, UpdateState.Withdrawn) => UpdateRefusals.IsWithdrawn,
            _ when ImportOrigin is null => UpdateRefusals.NotImported,
            _ when !isOfTheCentre => UpdateRefusals.NoTwin,
            _ => new UpdateMerged(into, now),
        };

    private bool Follows(ImportedNews news) =>
        ImportOrigin is not null && (news.Source == ImportOrigin.Source || news.InPlaceOf == ImportOrigin.Source);

    /// <summary>An excerpt lacks the photos of the whole text, and a feed those that an export has brought.</summary>
    private bool MayKnowPictures(ImportedNews news) =>
        !KeepsBodyAgainst(news) && (!Following.IsFromExport || news.Reading.HasAllPhotos);

    private Decision<UpdateEvent> ShowAgainIfUpToDate(ImportedNews news, ImportedFrom reported, DateTimeOffset now)
    {
        var isUpToDate = !IsTakenOver && !KeepsBodyAgainst(news) && Hashes.Texts.Contains(reported.Said);
        return isUpToDate ? DropComparison(now) : Decision.AlreadySo;
    }

    private Decision<UpdateEvent> CountPictures(bool? lacksPictures) =>
        lacksPictures is { } hasMore && hasMore != LacksPictures
            ? new OriginalPicturesCounted(hasMore)
            : Decision.AlreadySo;

    /// <summary>An update that was hidden when its original left still has to be compared.</summary>
    private Decision<UpdateEvent> ReturnWithOriginal(DateTimeOffset now)
    {
        if (!AwaitsItsOriginal)
        {
            return Decision.AlreadySo;
        }

        return IsHiddenForComparison ? CreateHidingEvent(now) : new UpdateReinstated(now);
    }

    private static Decision<UpdateEvent> CreateFromSource(
        ImportedNews news,
        ImportedFrom reported,
        ContentHashes hashes,
        DateTimeOffset now
    )
    {
        var published = news.Published ?? now;
        UpdateDrafted drafted = new(news.Owner, hashes, published, now, Imported: reported);
        return news.IsHeld ? drafted : ImmutableArray.Create<UpdateEvent>(drafted, new UpdatePublished(published));
    }

    private Decision<UpdateEvent> ReviseFromSource(
        ImportedNews news,
        ImportedFrom reported,
        ContentHashes hashes,
        bool hasErasedPicture,
        DateTimeOffset now
    )
    {
        var pictures = hasErasedPicture ? ImportedPictures with { IsDeclined = true } : ImportedPictures;
        var namesPictures = news.Photos is not null || news.Picture is not null || news.HasLostPicture;
        var keepsAttachments = IsTakenOver || news.HasSameText;
        var content = keepsAttachments ? Hashes : Hashes with { Files = hashes.Files, Attached = hashes.Attached };
        if (namesPictures && MayKnowPictures(news))
        {
            content = pictures.Follow(content, hashes.Pictures(), takesNew: TakesNewPictures && !hasErasedPicture);
        }

        // A URL is often made from the title, so it can have the name that the correction removes.
        var hasNewLink =
            !news.HasSameText && reported.LinkHash is not null && reported.LinkHash != ImportOrigin!.LinkHash;
        if (TakesTextOf(news, reported))
        {
            var hasNewOrigin = hasNewLink || reported.Source != ImportOrigin!.Source;
            var newOrigin = hasNewOrigin ? reported : reported with { LinkHash = ImportOrigin!.LinkHash };

            // Translations leave with the text that they translate, and wait for staff.
            return CreateSourceEdit(content with { Texts = hashes.Texts }, newOrigin, now);
        }

        if (State == UpdateState.Published && hasNewLink && MayReplaceLinkOnly(reported))
        {
            return CreateSourceEdit(content, reported, now);
        }

        // Without an origin, the event would make a text that staff have edited the source's own.
        var origin = ImportOrigin! with { Source = reported.Source };
        return content.Equals(Hashes) ? Decision.AlreadySo : CreateSourceEdit(content, origin, now);
    }

    private bool TakesTextOf(ImportedNews news, ImportedFrom reported)
    {
        var isChanged = !Hashes.Texts.Contains(reported.Said) && !news.HasSameText;
        var unmarkedHash = StoredTextFactory.Hash(news.Text.Title, ExcerptMark.RemoveFrom(news.Text.Body));
        var wasErased = IsRedacted(reported.Said.Hash) || IsRedacted(unmarkedHash);
        return State != UpdateState.Deleted && isChanged && !IsTakenOver && !wasErased;
    }

    /// <summary>The event with which the website gives the update this content.</summary>
    public UpdateEvent CreateSourceEdit(ContentHashes content, ImportedFrom? origin, DateTimeOffset now) =>
        IsPublishedOrHidden
            ? new UpdateRevised(Revision + 1, content, now, AtSource: true, origin)
            : new UpdateEdited(content, AtSource: true, origin);

    /// <summary>
    /// A website keeps a post's URL when its title is corrected, so the name leaves the URL in a later step. Only the
    /// first URL is replaced in this way, because some feeds have new URLs at every poll.
    /// </summary>
    private bool MayReplaceLinkOnly(ImportedFrom reported)
    {
        var isSameAtSource = reported.Source == ImportOrigin?.Source && reported.Said == ImportOrigin.Said;
        return isSameAtSource && !IsTakenOver && Revision > 1 && FormerOriginHashes.IsEmpty;
    }

    /// <summary>Remembers a replaced URL, so that it is erased with the earlier texts.</summary>
    private Update WithImportOrigin(ImportedFrom? origin) =>
        this with
        {
            ImportOrigin = origin,
            FormerOriginHashes = FormerOriginHashesPlus(ImportOrigin?.LinkHash).RemoveAll(it => it == origin?.LinkHash),
        };

    private ImportedFrom? OriginAfterEdit(bool isAtSource, ContentHashes hashes) =>
        isAtSource && ImportOrigin is not null ? ImportOrigin with { Said = hashes.Texts[0] } : ImportOrigin;
}
