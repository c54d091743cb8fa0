using System.Text.Json.Serialization;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources;

namespace NetworkBackend.Updates;

/// <summary>A website's post follows its original, or the centre has taken it over.</summary>
/// <remarks>
/// Rejected alternative: Merging the website's changes with those of staff. The merge could bring back a name that
/// staff had removed.
/// </remarks>
internal sealed partial record Update
{
    public FollowingState Following { get; init; } = FollowingState.None;

    /// <summary>True if a source or a mirror reports the changes of its original.</summary>
    [JsonIgnore]
    public bool HasSender => ImportOrigin is not null || Mirror is not null;

    /// <summary>True if no website writes it any more.</summary>
    [JsonIgnore]
    public bool IsTakenOver =>
        Following.IsEditedByStaff
        || UnredactedTexts.Length < Hashes.Texts.Length
        || (ImportOrigin is null && Mirror is { IsLocked: true });

    [JsonIgnore]
    public bool FollowsOriginal => HasSender && !IsTakenOver;

    [JsonIgnore]
    public bool CanFollowAgain => HasSender && IsTakenOver && MayShowText && !HasErasedWords;

    /// <summary>The translations that are not shown until staff have corrected them.</summary>
    [JsonIgnore]
    public ImmutableArray<TextHash> WaitingTranslations =>
        ComesFromWebsite && IsDraftOrPublished
            ? Following.OutdatedTranslations.RemoveAll(it => IsRedacted(it.Hash))
            : [];

    /// <summary>Also true for an exported post that has no sender.</summary>
    [JsonIgnore]
    public bool ComesFromWebsite => FirstPublished is not null || Mirror is not null;

    /// <summary>A program's edit takes the update over. At the desk, staff must also ask for that.</summary>
    /// <param name="edits">The events of the change.</param>
    public Decision<UpdateEvent> TakeOver(ImmutableArray<UpdateEvent> edits, bool isAskedFor, bool isAtDesk)
    {
        if (!FollowsOriginal)
        {
            return Decision.AlreadySo;
        }

        if (isAskedFor)
        {
            return new FollowingChanged(IsTakenOver: true);
        }

        return isAtDesk && With(edits).IsTakenOver ? UpdateRefusals.FollowsOriginal : Decision.AlreadySo;
    }

    /// <summary>The original's content follows in the same transaction.</summary>
    public Decision<UpdateEvent> FollowAgain(UpdateViewer viewer) =>
        this switch
        {
            _ when CheckEditorOfOwner(viewer) is { } refusal => refusal,
            { State: UpdateState.Merged } => UpdateRefusals.IsMerged,
            { HasSender: false } => UpdateRefusals.NoOriginal,
            { IsTakenOver: false } => Decision.AlreadySo,
            { HasErasedWords: true } => UpdateRefusals.WordsErased,
            { MayShowText: false } => UpdateRefusals.IsWithdrawn,
            _ => new FollowingChanged(IsTakenOver: false),
        };

    public Decision<UpdateEvent> DiscardTranslations(bool isAskedFor) =>
        isAskedFor && !WaitingTranslations.IsEmpty ? new TranslationsDiscarded() : Decision.AlreadySo;

    /// <inheritdoc cref="IUpdateMirroring.AttachSource"/>
    public Decision<UpdateEvent> AttachSource(PostHistory history, SourceId source, string? link)
    {
        var isFromExport = history.TextWrittenBy == PostWriter.Export || Following.IsFromExport;
        var hasThisOrBetterSender = ImportOrigin?.Source == source || Mirror is not null;
        if (!isFromExport || hasThisOrBetterSender || !(MayShowText || AwaitsItsOriginal))
        {
            return Decision.AlreadySo;
        }

        if (history.IsOutdatedBy(this))
        {
            return UpdateRefusals.WrittenMeanwhile;
        }

        var storedLink = link is null || IsLinkErased || HasErasedWords ? null : StoredTextFactory.FromBody(link);
        ImportedFrom origin = new(source, storedLink?.Hash, Hashes.Texts[0]) { IsWhole = true };
        var isTakenOver = history.Update.IsTakenOver || HasErasedWords;
        SourceAttached attached = new(origin, history.ExportedPicturesShownOrDeclined(), isTakenOver);
        return Decision.Of<UpdateEvent>(attached).Storing(storedLink);
    }
}
