using NetworkBackend.Formats.FeedParsing.Reading.Formats;
using NetworkBackend.Updates;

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
        var changes = posts.ToDictionary(
            post => post.Key,
            post => post.Decide(originals.FirstOrDefault(it => it.Id == post.Listed?.Id))
        );
        var result = Apply(poll, site with { Checked = now, IsOpen = isOpen }, changes);
        if (listed is null)
        {
            return result;
        }

        var exported = await CompareExported(source.Centre, result.NextPollRecord.WordPress!, listed.Values);
        result = await ReadExported(source, result, exported, now, deadline.Token);
        var absent = FindMissing(poll.NextPollRecord, listed, imported)
            .AddRange(exported.Select(it => it.Missing).OfType<MissingPost>());
        var missing = await MissingPosts.Sort(absent, source.Review, id => api.IsGone(site.Api, id, deadline.Token));
        return result with
        {
            Attempt = result.Attempt with { PostsToReview = missing.ToReview },
            PostsToWithdraw = missing.ToWithdraw,
            IsUnfinished = result.IsUnfinished || (isOpen && outdated.Count > MaxReadPerPoll),
        };
    }

    private async Task<List<ExportComparison>> CompareExported(
        OrganisationId centre,
        WordPressRecord site,
        IEnumerable<ListedPost> listed
    )
    {
        var byNumber = listed.ToDictionary(it => it.Id);
        return
        [
            .. from post in await exportedPosts.List(centre, site.Api, CancellationToken.None)
            let entry = post.Numbers.Select(byNumber.GetValueOrDefault).FirstOrDefault(it => it is not null)
            select new ExportComparison(post, entry, site),
        ];
    }

    /// <summary>Adds the exported posts that their website has changed.</summary>
    private async Task<SourcePollResult> ReadExported(
        PolledSource source,
        SourcePollResult poll,
        List<ExportComparison> exported,
        DateTimeOffset now,
        CancellationToken deadline
    )
    {
        var site = poll.NextPollRecord.WordPress!;
        var outdated = exported.FindAll(it => it.NeedsReading);
        var stored = await api.Read(site.Api, outdated.Take(MaxReadPerPoll).Select(it => it.Listed!.Id), deadline);
        Dictionary<UpdateId, LiveOriginal> read = [];
        foreach (var original in await ReplaceDoubtfulTexts(stored, poll, now, deadline))
        {
            var post = outdated.First(it => it.Listed!.Id == original.Id);
            var isProtectedInFeed = site.Posts.GetValueOrDefault(post.Listed!.Key)?.IsProtectedInFeedOnly == true;
            var content = await exportedPosts.ReadContent(source, original, CancellationToken.None);
            read[post.Post.Update] = new(content, original.IsProtected || isProtectedInFeed);
        }

        var records = exported.Select(it =>
            KeyValuePair.Create(it.Key, it.NextRecord(read.ContainsKey(it.Post.Update)))
        );
        return poll with
        {
            NextPollRecord = poll.NextPollRecord with
            {
                WordPress = site with { Posts = site.Posts.SetItems(records) },
            },
            OriginalsOfExported = read.ToImmutableDictionary(),
            IsUnfinished = read.Count > 0 && outdated.Count > MaxReadPerPoll,
        };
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
