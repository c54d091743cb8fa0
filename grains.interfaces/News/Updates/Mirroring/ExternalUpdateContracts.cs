using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Updates;

/// <summary>A post as another website has it now.</summary>
/// <param name="ExternalId">Its id there.</param>
/// <param name="Draft">Its whole content.</param>
/// <param name="Kind">What a difference means for co-publishers.</param>
/// <param name="ErasesEarlier">True to erase what only earlier revisions have.</param>
[GenerateSerializer, Immutable, Alias("external-post")]
public sealed partial record ExternalPost(
    [field: Verbatim] string ExternalId,
    UpdateDraft Draft,
    UpdateChangeKind Kind,
    bool ErasesEarlier
)
{
    /// <inheritdoc cref="UpdateChange.Conflicting"/>
    [Id(0)]
    public ConflictingPictures? Conflicting { get; init; }

    /// <summary>True if the post does not say who may read it. An existing update then keeps its audience.</summary>
    [Id(1)]
    public bool KeepsAudience { get; init; }

    /// <summary>True if the post lists its tags. The update then loses the others that an import has brought.</summary>
    [Id(2)]
    public bool HasAllTags { get; init; }

    /// <summary>The same for its pictures. A lead picture alone is no list.</summary>
    [Id(3)]
    public bool HasAllPictures { get; init; }
}

/// <summary>
/// What sending a post did. It is ignored if staff have taken the update over, or if its text was erased.
/// </summary>
public enum MirrorResult
{
    /// <summary>The update is new.</summary>
    Created,

    /// <summary>It was corrected, published or reinstated.</summary>
    Changed,

    /// <summary>It was the same already.</summary>
    Unchanged,

    /// <summary>It was not taken: the update is locked, or the post has an erased text or is a published one's draft.</summary>
    Ignored,
}

/// <summary>An update that a program mirrors.</summary>
/// <param name="IsLocked">True once it is taken over, withdrawn or erased.</param>
/// <param name="Result">What a command did; null for a query.</param>
[GenerateSerializer, Immutable, Alias("external-update")]
public sealed partial record ExternalUpdate(UpdateView Update, bool IsLocked, MirrorResult? Result);

/// <summary>The same in a list.</summary>
/// <param name="ExternalId">Its id on the other website.</param>
/// <param name="Id">Its id here.</param>
/// <param name="IsLocked">True once it is taken over, withdrawn or erased.</param>
[GenerateSerializer, Immutable, Alias("external-update-summary")]
public sealed partial record ExternalUpdateSummary(string ExternalId, UpdateId Id, UpdateState State, bool IsLocked);
