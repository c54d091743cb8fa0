using NetworkBackend.Sources.WordPress;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources;

/// <summary>The steps of a poll between reading a feed and importing its items, and its withdrawals.</summary>
internal sealed class PostFollowing(
    WordPressFollower wordPress,
    SourcePictures pictures,
    ImportedPosts posts,
    IGrainFactory grains
) : ISingleton
{
    private static readonly TimeSpan pauseWhileUnfinished = TimeSpan.FromMinutes(5);

    /// <summary>Adds what the feed does not have: changes of older posts, pictures, and posts to review.</summary>
    public async Task<SourcePollResult> Complete(PolledSource source, SourcePollResult poll, DateTimeOffset now)
    {
        if (poll.Attempt.FailureCode == SourceView.CommentsCode)
        {
            var comments = await posts.ListComments(source.Centre, source.Id, CancellationToken.None);
            return poll with { Attempt = poll.Attempt with { PostsToReview = comments } };
        }

        var followed = await wordPress.Follow(source, poll, now);
        var completed = await pictures.Add(source, followed);
        if (!completed.IsUnfinished)
        {
            return completed;
        }

        var record = completed.NextPollRecord.WithListingDue() with { Next = now + pauseWhileUnfinished };
        return completed with { NextPollRecord = record };
    }

    /// <summary>The website still has the links that were erased here, and each poll would list them again.</summary>
    public async Task<PollRecord> WithoutErasedLinks(OrganisationId centre, PollRecord record) =>
        record with
        {
            Dropped = await posts.WithoutErasedLinks(centre, record.Dropped, CancellationToken.None),
        };

    /// <summary>Those of some updates that are still published or waiting.</summary>
    public async Task<ImmutableArray<UpdateId>> ListLive(
        ImmutableArray<UpdateId> updates,
        CancellationToken cancellation
    )
    {
        var live = await posts.ReadLive(updates, cancellation);
        return [.. live.Select(it => it.Update)];
    }

    /// <summary>Withdraws posts that have left their website, until they are back.</summary>
    public async Task WithdrawMissing(Caller by, ImmutableArray<UpdateId> updates, CancellationToken cancellation)
    {
        foreach (var update in updates)
        {
            await grains.Update(update).WithdrawMissingPost(NewCommand(by, update), cancellation);
        }
    }

    public async Task WithdrawComments(Caller by, ImmutableArray<UpdateId> updates, CancellationToken cancellation)
    {
        foreach (var update in updates)
        {
            await grains.Update(update).Withdraw(NewCommand(by, update), WithdrawalReasons.Comment, cancellation);
        }
    }

    /// <summary>The id is new each time, because a post can leave, return and leave again.</summary>
    private static Command NewCommand(Caller by, UpdateId update) =>
        new(by, $"source:withdraw:{update}:{Guid.CreateVersion7()}", Fingerprint: "");
}
