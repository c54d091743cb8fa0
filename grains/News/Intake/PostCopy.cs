using NetworkBackend.Shared.Removals;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Intake;

/// <summary>
/// How a post came in. Of two unedited copies the later in this list stays, as it follows more closely.
/// </summary>
internal enum PostOrigin
{
    Source,
    Export,
    Mirror,

    /// <summary>Staff wrote the same news here, and an imported copy was merged into it or recognised as it.</summary>
    WrittenHere,
}

/// <summary>One of the updates that a website's post has become.</summary>
/// <param name="View">The update.</param>
/// <param name="Origin">How it came in.</param>
/// <param name="IsEdited">True if it holds work of staff, which merging it away would lose.</param>
internal sealed record PostCopy(UpdateView View, PostOrigin Origin, bool IsEdited)
{
    public UpdateId Id => View.Id;

    public bool IsErased => View.Content.Texts.IsEmpty;

    public bool IsLive => View.State is UpdateState.Draft or UpdateState.Inviting or UpdateState.Published;

    public bool IsListed => View is { State: UpdateState.Published, Content.Audience: Audience.Public } && !IsErased;

    public bool IsDeletedAtSource => View is { State: UpdateState.Withdrawn, Reason: WithdrawalReasons.AtSource };

    /// <summary>What happens to a merged copy says nothing about the post.</summary>
    public bool IsRemovedByStaff => View.MergedInto is null && (IsErased || (!IsLive && !IsDeletedAtSource));

    /// <summary>Staff may have discarded a draft only because another copy is published.</summary>
    public bool TakesOthersAlong =>
        IsRemovedByStaff && (View.Published is not null || View.Reason == RemovalContext.Reason.Body);

    /// <summary>True if no further copy of this origin should be made.</summary>
    public bool Suppresses(PostOrigin origin, bool isPostListed) =>
        TakesOthersAlong
        || (IsRemovedByStaff && !isPostListed)
        || (IsListed && IsEdited)
        || (Origin == PostOrigin.Mirror && origin != Origin);

    /// <summary>True if the address is a page that has shown one post after the other.</summary>
    public bool IsOtherThan(OriginalPost post) => IsListed && !IsEdited && View.Content.Texts.All(
        it => DuplicateRules.IsNextOnPage(post.Title, post.Published, it.Title, View.Published!.Value));
}
