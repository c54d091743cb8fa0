using NetworkBackend.Imports;
using NetworkBackend.Sources.WordPress;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources;

/// <summary>The steps of a poll after reading a feed. Items and withdrawals pass the centre's import grain.</summary>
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

    /// <summary>Imports the poll's items, and withdraws the posts that have left their website.</summary>
    public async Task<List<(IncomingItem Item, TakenAs As)>> ImportAndWithdraw(
        OrganisationId centre,
        SourcePollResult poll
    )
    {
        var imports = grains.NewsImport(centre);
        List<(IncomingItem Item, TakenAs As)> outcomes = [];
        foreach (var item in poll.NewOrChangedItems)
        {
            var incoming = item with { SourceMoved = poll.NextPollRecord.Moved };
            outcomes.Add((item, await imports.ImportItem(incoming, CancellationToken.None)));
        }

        // Not as the server, whose withdrawals a restore does not repeat.
        Caller editor = new(Person: null, centre, Role.Editor, Scopes: [], Key: null);
        await Withdraw(editor, centre, poll.PostsToWithdraw, areComments: false, CancellationToken.None);
        await imports.MergeDuplicates(CancellationToken.None);
        return outcomes;
    }

    /// <summary>Withdraws those of some updates that the source's review lists.</summary>
    public Task WithdrawReviewed(
        Caller by,
        Source source,
        ImmutableArray<UpdateId> updates,
        CancellationToken cancellation
    )
    {
        var areComments = source.Reason == SourceView.CommentsCode;
        return Withdraw(by, source.Centre, source.ListedAmong(updates), areComments, cancellation);
    }

    private async Task Withdraw(
        Caller by,
        OrganisationId centre,
        ImmutableArray<UpdateId> updates,
        bool areComments,
        CancellationToken cancellation
    )
    {
        foreach (var update in updates)
        {
            // The id is new each time, because a post can leave, return and leave again.
            var command = Command.Internal(by, $"source:withdraw:{update}:{Guid.CreateVersion7()}");
            await grains.NewsImport(centre).WithdrawItem(command, update, areComments, cancellation);
        }
    }
}
