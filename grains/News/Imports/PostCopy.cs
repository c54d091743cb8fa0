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

    /// <summary>True if it holds work of staff, which merging it away would lose.</summary>
    public bool IsEditedByStaff =>
        TextWrittenBy switch
        {
            PostWriter.Mirror => History.Update.IsLockedAgainstMirroring || History.Update.AcceptedCentres.Any(),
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
}
