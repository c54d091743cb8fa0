using NetworkBackend.Formats.FeedParsing.Reading.Formats;

namespace NetworkBackend.Sources.WordPress;

/// <summary>Completes the posts of a WordPress feed, and follows them after they have left it.</summary>
/// <remarks>
/// <para>A feed has only the newest posts, and no featured images. It does not say that a post was made private, which
/// is the natural answer when somebody regrets her story. WordPress's public REST API has all that.</para>
/// <para>Rejected alternative: Importing from the API alone. It would bring a site's whole past, and texts that a feed
/// leaves out on purpose.</para>
/// </remarks>
internal sealed class WordPressFollower(WordPressApi api, ImportedPosts importedPosts, ExportedPosts exportedPosts)
    : ISingleton
{
    /// <summary>The others are read at the next poll, which then follows soon.</summary>
    private const int MaxReadPerPoll = 30;

    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(60);

    /// <summary>Lists the site's posts if that is due, or if its feed has changed, and adds what follows.</summary>
    public async Task<SourcePollResult> Follow(PolledSource source, SourcePollResult poll, DateTimeOffset now)
    {
        if (poll is not { Attempt.FailureCode: null, NextPollRecord.WordPress: { } site })
        {
            return poll;
        }

        if (!site.IsDue(now) && poll.NewOrChangedItems.IsEmpty)
        {
            return poll;
        }

        using CancellationTokenSource deadline = new(timeout);
        var listed = await ListByKey(source.Id, poll.NextPollRecord, deadline.Token);
        var unlisted = listed is null ? [] : await exportedPosts.AttachSource(source, site.Api, listed.Values);
        var imported = await importedPosts.List(source.Centre, source.Id, CancellationToken.None);
        var posts = Compare(source, poll, listed, imported);
        var outdated = posts
            .Where(it => it.NeedsReading)
            .OrderByDescending(it => it.HasChangedInFeed)
            .ThenByDescending(it => it.HasChanged)
            .ToList();
        var ids = outdated.Take(MaxReadPerPoll).Select(it => it.Listed!.Id).ToList();
        var stored = await api.Read(site.Api, ids, deadline.Token);
        var originals = await ReplaceDoubtfulTexts(stored, poll, now, deadline.Token);
        var isOpen = listed is not null && (ids.Count == 0 || originals.Count > 0);
        var changes = await DecideEach(source.Centre, posts, originals);
        var result = Apply(poll, site with { Checked = now, IsOpen = isOpen }, changes);
        if (listed is null)
        {
            return result;
        }

        var absent = FindMissing(poll.NextPollRecord, listed, imported).AddRange(unlisted);
        var missing = await MissingPosts.Sort(absent, source.Review, id => api.IsGone(site.Api, id, deadline.Token));
        return result with
        {
            Attempt = result.Attempt with { PostsToReview = missing.ToReview },
            PostsToWithdraw = missing.ToWithdraw,
            IsUnfinished = isOpen && outdated.Count > MaxReadPerPoll,
        };
    }

    private async Task<Dictionary<string, PostChange>> DecideEach(
        OrganisationId centre,
        List<PostComparison> posts,
        List<WordPressPost> originals
    )
    {
        Dictionary<string, PostChange> changes = [];
        foreach (var post in posts)
        {
            var change = post.Decide(originals.FirstOrDefault(it => it.Id == post.Listed?.Id));
            changes[post.Key] = post.Imported is { IsFromExport: true }
                ? await exportedPosts.WithExportedPictures(centre, change)
                : change;
        }

        return changes;
    }

    /// <summary>Gives posts with raw shortcodes the text of a feed. One whose feed fails counts as unread.</summary>
    private async Task<List<WordPressPost>> ReplaceDoubtfulTexts(
        ImmutableArray<WordPressPost> stored,
        SourcePollResult poll,
        DateTimeOffset now,
        CancellationToken deadline
    )
    {
        List<WordPressPost> posts = [];
        foreach (var post in stored)
        {
            if (await ChooseText(post) is { } chosen)
            {
                posts.Add(RenderedPosts.WithVisibleSummary(chosen, stored: post));
            }
        }

        return posts;

        async Task<WordPressPost?> ChooseText(WordPressPost post)
        {
            if (poll.FeedItems.FirstOrDefault(it => it.Id == post.FeedId) is { } inFeed)
            {
                return RenderedPosts.TakeTextFromFeed(post, inFeed);
            }

            if (!RenderedPosts.IsTextInDoubt(post))
            {
                return post;
            }

            var feed = await api.ReadFeedOfPost(poll.NextPollRecord.WordPress!.Api, post.Id, now, deadline);
            var inOwnFeed = feed?.Items.FirstOrDefault(it => it.Id == post.FeedId);
            return feed is null ? null : RenderedPosts.TakeTextFromFeed(post, inOwnFeed);
        }
    }

    /// <summary>Null also if the list has none of the feed's items: then it is filtered, or is about others.</summary>
    private async Task<Dictionary<string, ListedPost>?> ListByKey(
        SourceId source,
        PollRecord record,
        CancellationToken deadline
    )
    {
        if (await api.ListAll(record.WordPress!.Api, source, deadline) is not { } all)
        {
            return null;
        }

        // Plugins that copy posts can copy a guid too, and that identifies neither.
        var listed = all.GroupBy(it => it.Key)
            .Where(same => same.Count() == 1)
            .ToDictionary(same => same.Key, same => same.Single());
        var feedKeys = record.Items?.Keys.ToList() ?? [];
        return feedKeys.Count == 0 || feedKeys.Exists(listed.ContainsKey) ? listed : null;
    }

    /// <summary>The feed's changed items, and the imported posts that are listed or were so before.</summary>
    private static List<PostComparison> Compare(
        PolledSource source,
        SourcePollResult poll,
        Dictionary<string, ListedPost>? listed,
        ImmutableArray<ImportedPost> imported
    )
    {
        var recorded = poll.NextPollRecord.WordPress!.Posts;
        var byKey = imported.SelectMany(post => post.GuidKeys, (post, key) => (key, post)).ToDictionary();
        var followedKeys = listed is null
            ? []
            : byKey.Keys.Where(key => listed.ContainsKey(key) || recorded.ContainsKey(key));
        return
        [
            .. from key in poll.NewOrChangedItems.Select(it => it.Keys[0]).Union(followedKeys)
            select new PostComparison(source, poll, key, listed?.GetValueOrDefault(key), byKey.GetValueOrDefault(key)),
        ];
    }

    private static SourcePollResult Apply(
        SourcePollResult poll,
        WordPressRecord site,
        Dictionary<string, PostChange> changes
    )
    {
        var records = changes.Select(it => KeyValuePair.Create(it.Key, it.Value.Record));
        var photos = changes.Where(it => it.Value.Photos is not null).ToList();
        var withoutFeedPicture = changes.Where(it => it.Value is { Photos: not null } or { Item.IsProtected: true });
        var fromFeed = poll.NewOrChangedItems.Select(it => it.Keys[0]);
        return poll with
        {
            NewOrChangedItems =
            [
                .. from key in fromFeed.Union(changes.Keys)
                where changes[key].Item is not null
                select changes[key].Item!,
            ],
            NextPollRecord = poll.NextPollRecord with
            {
                WordPress = site with { Posts = site.Posts.SetItems(records) },
            },
            PictureUrlsByKey = poll.PictureUrlsByKey.RemoveRange(withoutFeedPicture.Select(it => it.Key)),
            PhotosByKey = photos.ToImmutableDictionary(it => it.Key, it => it.Value.Photos!.Value),
        };
    }

    /// <summary>An item that only the feed has is of another type than posts, such as an event.</summary>
    private static ImmutableArray<MissingPost> FindMissing(
        PollRecord record,
        Dictionary<string, ListedPost> listed,
        ImmutableArray<ImportedPost> imported
    ) =>
        [
            .. from post in imported
            where post.IsLive && !post.GuidKeys.Any(listed.ContainsKey)
            let id = post.GuidKeys.Max(key => record.WordPress!.Posts.GetValueOrDefault(key)?.Id)
            where id is not null || !post.GuidKeys.Any(key => record.Items?.ContainsKey(key) == true)
            select new MissingPost(post.Update, id),
        ];
}
