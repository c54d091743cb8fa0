using System.Text.Json.Serialization;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>
/// Staff compare an update with an original that has lost something that it shows. One that is taken over is hidden
/// meanwhile.
/// </summary>
/// <remarks>
/// <para>Words usually leave a website because somebody has asked for that. Hiding is a withdrawal that staff can undo,
/// so it reaches everything that a withdrawal reaches.</para>
/// <para>Rejected alternative: Taking the website's new text. It could bring back a name that staff removed
/// here.</para>
/// </remarks>
internal sealed partial record Update
{
    public static readonly StoredText ComparisonReason = StoredTextFactory.FromBody(WithdrawalReasons.Comparison);

    /// <summary>The versions of its original that it did not take, oldest first.</summary>
    public ImmutableArray<OriginalChanged> Originals { get; init; } = [];

    /// <summary>True from the loss until staff have decided, also while the original has left its website.</summary>
    public bool IsHiddenForComparison { get; init; }

    /// <summary>The same for a loss that does not hide it.</summary>
    public bool IsShownDespiteLoss { get; init; }

    /// <summary>How often it has been hidden. A restore repeats each time.</summary>
    public int ComparisonNumber { get; init; }

    /// <inheritdoc cref="ChangedOriginal.Number"/>
    [JsonIgnore]
    public int LossCount => ComparisonNumber + Originals.Count(it => it.AsksStaff is true);

    /// <summary>The version that staff must compare it with; null if a restore has lost that.</summary>
    public OriginalChanged? OriginalToCompare { get; init; }

    /// <inheritdoc cref="OriginalLinkErased"/>
    public bool IsLinkErased { get; init; }

    /// <summary>True while staff can correct it and show it again.</summary>
    [JsonIgnore]
    public bool AwaitsComparison => IsHiddenForComparison && !AwaitsItsOriginal && !UnredactedTexts.IsEmpty;

    /// <summary>True while staff have the task to compare it, whether it is hidden or not.</summary>
    [JsonIgnore]
    public bool NeedsComparison => AwaitsComparison || (IsShownDespiteLoss && MayShowText);

    /// <summary>True if words were erased from it, which its original may still have.</summary>
    [JsonIgnore]
    public bool HasErasedWords => Redactions.Any(it => !it.Hashes.IsEmpty) || !ErasedDraftHashes.IsEmpty;

    /// <summary>True if it has a text that is public, or can become so.</summary>
    [JsonIgnore]
    public bool MayShowText => !UnredactedTexts.IsEmpty && (IsDraftOrPublished || AwaitsComparison);

    [JsonIgnore]
    private bool IsDraftOrPublished => State is UpdateState.Draft or UpdateState.Inviting or UpdateState.Published;

    /// <summary>True if a change is a new revision for those who have read it.</summary>
    [JsonIgnore]
    private bool IsPublishedOrHidden => State == UpdateState.Published || (AwaitsComparison && Published is not null);

    /// <summary>A draft is hidden too, so that neither a schedule nor a program publishes it unread.</summary>
    public Decision<UpdateEvent> HideForComparison(DateTimeOffset now) =>
        MayShowText ? CreateHidingEvent(now) : Decision.AlreadySo;

    /// <summary>For an update that has just taken its original's text, so that nothing is left to compare.</summary>
    public Decision<UpdateEvent> DropComparison(DateTimeOffset now) => EndComparisonWith(new UpdateReinstated(now));

    /// <param name="compared">The number of the original that staff have read; null if they do not say so.</param>
    public Decision<UpdateEvent> EndComparison(UpdateViewer viewer, int? compared, DateTimeOffset now)
    {
        if (compared is null || !NeedsComparison)
        {
            return Decision.AlreadySo;
        }

        if (Published is not null && !viewer.By.MayPublishUpdates())
        {
            return UpdateRefusals.PublishOutOfScope;
        }

        return compared == LossCount
            ? EndComparisonWith(new UpdateReinstated(now) { AfterComparison = true })
            : UpdateRefusals.OriginalChangedAgain;
    }

    private Decision<UpdateEvent> EndComparisonWith(UpdateReinstated reinstated)
    {
        Decision<UpdateEvent> shown = AwaitsComparison ? reinstated : Decision.AlreadySo;
        Decision<UpdateEvent> ended = IsShownDespiteLoss ? new ComparisonEnded() : Decision.AlreadySo;
        return shown.Then(_ => ended);
    }

    private static UpdateWithdrawn CreateHidingEvent(DateTimeOffset now) =>
        new(ComparisonReason.Hash, now, AtSource: true) { ForComparison = true };

    private Update WithComparisonAfter(UpdateWithdrawn withdrawn)
    {
        if (withdrawn.ForComparison is true)
        {
            return this with
            {
                IsHiddenForComparison = true,
                ComparisonNumber = ComparisonNumber + 1,
                OriginalToCompare = Originals.LastOrDefault(),
            };
        }

        var mayReturn = withdrawn.ForPassword is true || withdrawn.ForAbsence is true;
        return this with { IsHiddenForComparison = IsHiddenForComparison && mayReturn };
    }

    private Update With(OriginalChanged changed)
    {
        // A source remembers the form of its feed only until the next poll.
        var learnsForm = changed.Writer == PostWriter.Source && ImportOrigin is { IsWhole: null };
        var asksStaff = changed.AsksStaff is true;
        return this with
        {
            ImportOrigin = learnsForm ? ImportOrigin! with { IsWhole = !changed.WasSummary } : ImportOrigin,
            Originals = Originals.Add(changed),
            OriginalToCompare = asksStaff || changed.Writer == OriginalToCompare?.Writer ? changed : OriginalToCompare,
            IsShownDespiteLoss = IsShownDespiteLoss || asksStaff,
        };
    }

    private Update With(OriginalLinkErased erased) =>
        WithImportOrigin(ImportOrigin is null ? null : ImportOrigin with { LinkHash = null }) with
        {
            IsLinkErased = true,
            Hashes = Hashes with { Attached = erased.Attached },
        };
}
