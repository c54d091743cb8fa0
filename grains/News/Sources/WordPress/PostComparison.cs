using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Formats.FeedParsing.Reading.Formats;
using NetworkBackend.Imports;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources.WordPress;

/// <summary>What a poll does about one post.</summary>
/// <param name="Record">Its record for the next poll.</param>
/// <param name="Item">What to import; null for nothing.</param>
/// <param name="Photos">Its photos; null if the feed decides about its picture.</param>
internal sealed record PostChange(
    FollowedPost Record,
    IncomingItem? Item = null,
    ImmutableArray<WantedPhoto>? Photos = null
);

/// <summary>Compares one post with its original: in the feed, and in the list of the site's posts. Pure.</summary>
/// <param name="Key">The stored key of its guid.</param>
/// <param name="Listed">Its entry in the list; null if that lacks it, or could not be read.</param>
/// <param name="Imported">Its update; null for a new post.</param>
internal sealed record PostComparison(
    PolledSource Source,
    SourcePollResult Poll,
    string Key,
    ListedPost? Listed,
    ImportedPost? Imported
)
{
    /// <summary>Its item, if the feed has a new text or picture for it.</summary>
    private readonly IncomingItem? _incoming = Poll.NewOrChangedItems.FirstOrDefault(it => it.Keys[0] == Key);

    /// <summary>True if the API must be asked for its text.</summary>
    public bool NeedsReading => Listed is not null && (HasChanged || !Known.IsScreened);

    /// <summary>True if the feed or the list has another version than the one that was last read.</summary>
    public bool HasChanged => HasChangedInFeed || Known.Stamp != Listed?.Stamp;

    /// <summary>With <see cref="IncomingItem.Words"/>, the item is only read again after an upgrade.</summary>
    public bool HasChangedInFeed =>
        _incoming is { HasSameText: false } && (_incoming.Words is null || Imported is null);

    private PollRecord Record => Poll.NextPollRecord;

    private bool IsInFeed => Record.Items?.ContainsKey(Key) == true;

    private FollowedPost Known => Record.WordPress!.Posts.GetValueOrDefault(Key) ?? FirstRecord();

    private bool IsSummary =>
        Record.GivesSummaries || (_incoming is null ? Known.IsSummary : Poll.CleanItemsByKey[Key].IsSummary);

    /// <summary>A post that is whole here stays so.</summary>
    private bool TakesWholePost =>
        !IsSummary || Source.Settings.TakesWholePosts || Known.Photos is not null || Imported is { IsFromExport: true };

    /// <param name="original">The post as the API gave it; null if it was not read.</param>
    public PostChange Decide(WordPressPost? original)
    {
        if (original is not null && !HasChanged && !NeedsCorrection(original))
        {
            // It was only read to be screened.
            var unchanged = Decide(original: null);
            return unchanged with { Record = unchanged.Record with { IsScreened = true } };
        }

        var change = ChooseChange(original);
        var isWholePost = original is { Item.ContentHtml: not null } && change.Photos is not null;
        var isCorrection = original is not null && NeedsCorrection(original);
        var isSavedSinceImport = Listed?.Modified > Imported?.Written;
        ItemReading reading = new(
            IsSummary: IsSummary && !isWholePost,
            WasSummary: Known is { IsSummary: true, Photos: null },
            IsRepeated: !HasChangedInFeed && Known.Stamp is null && !isSavedSinceImport && !isCorrection
        )
        {
            HasAllPhotos = change.Photos is not null,
        };
        return change.Item is null ? change : change with { Item = change.Item with { Reading = reading } };
    }

    /// <summary>True if an earlier release may have published more of the post than its website shows.</summary>
    private bool NeedsCorrection(WordPressPost original)
    {
        var mayHaveTextOfApi = Known.Photos is not null || Known.IsSummary;
        var taken = TakesWholePost ? original.Item : original.Item with { ContentHtml = null };
        var mayHaveRawCodes = original.HasReplacedText && mayHaveTextOfApi;
        var mayHaveHiddenWords = VisiblePost.HasHiddenParts(taken) || (original.HasReplacedSummary && IsSummary);
        return !Known.IsScreened && (mayHaveRawCodes || mayHaveHiddenWords);
    }

    private PostChange ChooseChange(WordPressPost? original)
    {
        if (original is null)
        {
            return FromFeedAlone();
        }

        var isProtectedInFeed = _incoming?.IsProtected ?? Known.IsProtectedInFeedOnly;
        var record = Known with
        {
            Id = original.Id,
            Stamp = Listed?.Stamp,
            IsSummary = IsSummary,
            IsScreened = true,
            IsProtectedInFeedOnly = isProtectedInFeed && !original.IsProtected,
        };
        if (original.IsProtected || isProtectedInFeed)
        {
            var notice = _incoming ?? ItemOf(new UpdateText(Source.Settings.Language, Title: "", Body: ""), link: null);
            return new(record, notice with { IsProtected = true, HasSameText = false });
        }

        return TakesWholePost ? FromWholePost(record, original) : FromSummary(record, original);
    }

    /// <summary>
    /// A post that was imported before the first list counts as unchanged, so that an upgrade revises nothing. The
    /// exception has left the feed, and was saved on its website after it was last imported.
    /// </summary>
    private FollowedPost FirstRecord()
    {
        if (Imported is { IsFromExport: true })
        {
            // A post that was last saved before the export is not read, so that a whole archive need not be.
            var isAsExported = Imported.IsLive && Listed?.Modified < Imported.Written;
            return new(Listed?.Id, isAsExported ? Listed?.Stamp : null) { IsScreened = true };
        }

        var isUnchanged = Imported is not null && (IsInFeed || Listed?.Modified <= Imported.Written);
        return new(Listed?.Id, isUnchanged ? Listed?.Stamp : null) { IsSummary = Record.GivesSummaries };
    }

    private PostChange FromFeedAlone()
    {
        // Also a post that the list lacks is read again when it returns.
        var isOutdated = HasChangedInFeed || Listed is null;
        var record = Known with { Id = Listed?.Id ?? Known.Id, Stamp = isOutdated ? null : Known.Stamp };
        if (_incoming is null || _incoming.IsProtected || record.Photos is null)
        {
            return new(record with { IsSummary = _incoming is null ? record.IsSummary : IsSummary }, _incoming);
        }

        var remaining = WantedPhoto.RemainingOf(record, Poll.CleanItemsByKey[Key].Figures);
        return new(record with { IsSummary = IsSummary }, _incoming, remaining);
    }

    private PostChange FromWholePost(FollowedPost record, WordPressPost original)
    {
        var featured = original.Featured;
        var post = original.Item with
        {
            SummaryHtml = original.Item.ContentHtml is null ? original.Item.SummaryHtml : null,
            Media = featured is null ? [] : [new(featured.Url, MediaType: null, Length: null, IsImage: true, null)],
        };
        if (Clean(post, isWholePost: true) is not { } clean)
        {
            return new(record, _incoming);
        }

        var featuredDigest = featured is null ? null : WantedPhoto.DigestOf(featured.Url);
        var photos = WantedPhoto.AllOf(featured, clean.Figures);
        return new(record with { FeaturedDigest = featuredDigest }, ItemOf(clean), photos);
    }

    private PostChange FromSummary(FollowedPost record, WordPressPost original)
    {
        if (_incoming is not null && !original.HasReplacedSummary)
        {
            return new(record, _incoming);
        }

        if (Clean(original.Item with { ContentHtml = null }, isWholePost: false) is not { } summary)
        {
            return new(record);
        }

        var item = ItemOf(summary);
        if (!HasChanged || original.HasReplacedSummary)
        {
            // A correction keeps the picture that the feed gave it.
            return new(record, item);
        }

        // The feed's own summary stays. The item only brings back a post that was withdrawn.
        var followsFeed = IsInFeed && Known.Stamp is not null;
        var withoutPictures = item with { Photos = [], LacksPictures = false };
        return new(record, followsFeed ? item with { HasSameText = true } : withoutPictures);
    }

    private CleanItem? Clean(FeedItem post, bool isWholePost) =>
        FeedCleaner.CleanPost(post, Source.CentreName, Source.Settings.Language, isWholePost);

    private IncomingItem ItemOf(CleanItem clean)
    {
        var language = _incoming?.Text.Language ?? Source.Settings.LanguageFor(Record.Language);
        UpdateText text = new(language, clean.Title, clean.MarkdownBody);
        return _incoming is null
            ? ItemOf(text, clean.Url)
            : _incoming with
            {
                Text = text,
                HasSameText = false,
                Words = null,
            };
    }

    /// <summary>Its only key leads to its update, so the API can never bring a post that the feed has not.</summary>
    private IncomingItem ItemOf(UpdateText text, string? link) =>
        new(Source.Id, [Key], text, link, Published: null, Source.Settings.IsHeld);
}
