using NetworkBackend.Shared.Removals;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Imports;

/// <summary>An update that stands for a website's post. Releases before 0.8.0 could store several for one.</summary>
internal sealed record PostCopy(UpdateView View, PostHistory History)
{
    public UpdateId Id => View.Id;

    public PostWriter TextWrittenBy => History.TextWrittenBy;

    public bool IsMirrored => History.Update.Mirror is not null;

    public bool IsLockedAgainstMirroring => History.Update.IsLockedAgainstMirroring;

    /// <summary>True if it holds work of staff, which merging it away would lose.</summary>
    public bool IsEditedByStaff =>
        TextWrittenBy switch
        {
            _ when !History.Update.Following.Translations.IsEmpty => true,
            PostWriter.Mirror => IsLockedAgainstMirroring || History.Update.AcceptedCentres.Any(),
            _ => History.IsEditedByStaff || History.HasErasures || View.Centres.Length > 1,
        };

    public bool IsErased => View.Content.Texts.IsEmpty;

    public bool IsDraftInvitingOrPublished => History.IsDraftInvitingOrPublished;

    public bool IsPubliclyListed =>
        View is { State: UpdateState.Published, Content.Audience: Audience.Public } && !IsErased;

    public bool IsDeletedAtSource =>
        History.IsDeletedAtSource || View is { State: UpdateState.Withdrawn, Reason: WithdrawalReasons.AtSource };

    /// <summary>What happens to a merged copy says nothing about the post.</summary>
    public bool IsRemovedByStaff =>
        View.MergedInto is null && (IsErased || (!IsDraftInvitingOrPublished && !IsDeletedAtSource));

    /// <summary>Staff may have discarded a draft only because another copy is published.</summary>
    public bool RemovalAppliesToAllCopies =>
        IsRemovedByStaff && (View.Published is not null || IsRemovalRepeatedByRestore);

    private bool IsRemovalRepeatedByRestore =>
        History.Update.IsWithdrawnForErasedWords || View.Reason == RemovalContext.PlaceholderReason.Body;

    /// <summary>True if a mirror knows it by the external id from which this id is derived.</summary>
    public bool IsMirroredAs(UpdateId derived) => IsMirrored && (History.Update.Mirror!.Alias ?? Id) == derived;

    /// <summary>True if a mirror knew it by that external id, until another id took it over.</summary>
    public bool WasFormerlyMirroredAs(UpdateId derived) =>
        IsMirrored && !IsMirroredAs(derived) && (Id == derived || History.LaterExternalIdAliases.Contains(derived));

    /// <summary>True if that id was only an alias of it, and it is in use under the id that took over.</summary>
    public bool LivesOnAfterAlias(UpdateId derived) =>
        IsDraftInvitingOrPublished && Id != derived && WasFormerlyMirroredAs(derived);

    /// <summary>True if it has another external id, and keeps a post with this one from its address.</summary>
    public bool BlocksMirroredPost(UpdateId derived) =>
        IsMirroredUnderOtherId(derived) && BlocksNewPostAtAddress(isPostListed: false);

    /// <summary>True if a mirror's deletion of this id reaches it: it has the id, or has kept that post out.</summary>
    public bool IsDeletedWith(UpdateId derived) =>
        IsMirroredAs(derived) || (BlocksMirroredPost(derived) && !WasFormerlyMirroredAs(derived));

    /// <summary>True if the id of a post at its address must not even become an alias of it.</summary>
    /// <param name="isPublished">False if the mirror sends the post as a draft.</param>
    public bool RejectsAliasOf(OriginalPost post, bool isPublished)
    {
        var isPublishedByOtherId =
            IsMirroredUnderOtherId(post.Update) && History.IsPublishedOrScheduled && TextWrittenBy == PostWriter.Mirror;
        if (isPublishedByOtherId && !isPublished)
        {
            // With the id, the draft could hide the published post, and its deletion would withdraw it.
            return true;
        }

        // It may be another post. An alias would block it at every address, and let its deletion hit this one.
        return BlocksMirroredPost(post.Update) && !MayHaveSameDateAs(post);
    }

    /// <summary>True if no new post may come in at its address: that could bring back what staff took away.</summary>
    public bool BlocksNewPostAtAddress(bool isPostListed) =>
        RemovalAppliesToAllCopies
        || (IsRemovedByStaff && !isPostListed)
        || (History.IsEditedByStaff && (History.HasErasures || IsDeletedAtSource));

    public bool MayHaveSameDateAs(OriginalPost post) =>
        DuplicateRules.MayHaveSameDate(post.Published, View.Content.OriginalDate ?? History.Update.SortDate);

    /// <summary>True if the address is a page that has shown one post after the other.</summary>
    public bool IsDifferentPostFrom(OriginalPost post) =>
        IsPubliclyListed
        && !IsEditedByStaff
        && View.Content.Texts.All(it =>
            DuplicateRules.IsNewItemOnSamePage(post.Title, post.Published, it.Title, View.Published!.Value)
        );

    private bool IsMirroredUnderOtherId(UpdateId derived) => IsMirrored && !IsMirroredAs(derived);
}
