using NetworkBackend.Updates;

namespace NetworkBackend.Sources.WordPress;

/// <summary>An imported post that a complete list of its website's posts lacks.</summary>
/// <param name="Id">Its number in WordPress; null if it had left before the first list.</param>
internal sealed record MissingPost(UpdateId Update, long? Id);

/// <summary>What happens to the posts that their website no longer lists.</summary>
/// <param name="ToWithdraw">Those for which the website answers 404.</param>
/// <param name="ToReview">Those about which staff decide, or have decided.</param>
internal sealed record MissingPosts(ImmutableArray<UpdateId> ToWithdraw, ImmutableArray<UpdateId> ToReview)
{
    /// <summary>More at once are as likely a broken or rebuilt website.</summary>
    private const int MaxWithdrawnAtOnce = 5;

    /// <param name="missing">All missing posts.</param>
    /// <param name="review">The posts that a task has listed. They are left to staff.</param>
    /// <param name="isGone">True if the website answers 404 for a post's number.</param>
    public static async Task<MissingPosts> Sort(
        ImmutableArray<MissingPost> missing,
        PostReview review,
        Func<long, Task<bool>> isGone
    )
    {
        var vanished = missing.RemoveAll(it => review.Listed.Contains(it.Update));
        var withoutId = vanished.Count(it => it.Id is null);
        List<UpdateId> gone = [];
        foreach (var post in vanished)
        {
            if (post.Id is { } id && !AreTooMany() && await isGone(id))
            {
                gone.Add(post.Update);
            }
        }

        ImmutableArray<UpdateId> toWithdraw = AreTooMany() ? [] : [.. gone];
        return new(toWithdraw, [.. missing.Select(it => it.Update).Except(toWithdraw)]);

        bool AreTooMany() => gone.Count + withoutId > MaxWithdrawnAtOnce;
    }
}
