using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Pictures;

/// <summary>
/// A picture's new alternative text, written in the transaction of the command that shows the picture. A message in the
/// picture's outbox is written with it, so that feeds and caches follow also after a crash.
/// </summary>
/// <remarks>
/// <para>One form can hold a text, files, a picture and the picture's description, which belong to different grains.
/// They must be published together or not at all, even if the writer only previews the form, the server rejects it, or
/// the server crashes.</para>
/// <para>Uploads are stored at once, so that nobody has to choose a file twice, but they stay private until the form is
/// saved. A picture's description is saved in the same transaction as the form.</para>
/// <para>If the server crashes just after saving a picture's new description, feeds can show the old one for up to a
/// minute. The audit log then attributes the change to the system instead of the writer.</para>
/// <para>Uploading a new version of a file uses up a version number, even if the form is never saved.</para>
/// <para>Rejected alternative: Saving the picture's description in a second transaction. A crash between the
/// transactions would save the form but lose the description.</para>
/// <para>Rejected alternative: Storing the description in the events of each item that shows the picture. Several items
/// can show one picture, and each would have a copy to correct and erase.</para>
/// </remarks>
internal sealed class AltTextChange
{
    private readonly List<RequestedChange> _requested = [];

    /// <summary>True if no text changes.</summary>
    public bool IsEmpty => _requested.Count == 0;

    /// <summary>The new text of a single picture; none without a picture or a text.</summary>
    public static IEnumerable<AltText> RequestedAltTexts(PictureId? picture, string? alt) =>
        alt is null ? [] : PictureUses.NonEmptyIds(picture).Select(it => new AltText(it, alt));

    public static Task<AltTextChange> Prepare(
        IGrainFactory grains,
        Caller by,
        PictureId? picture,
        string? alt,
        CancellationToken cancellation
    ) => Prepare(grains, by, RequestedAltTexts(picture, alt), cancellation);

    /// <summary>Looks up the pictures. One that has its text already does not change.</summary>
    public static async Task<AltTextChange> Prepare(
        IGrainFactory grains,
        Caller by,
        IEnumerable<AltText> texts,
        CancellationToken cancellation
    )
    {
        AltTextChange change = new();
        foreach (var (picture, alt) in texts)
        {
            var grain = grains.Picture(picture);
            var storedPicture = (await grain.Get(cancellation)).Value;
            if (storedPicture is not null && storedPicture.Picture.Caption.Alt != alt)
            {
                change._requested.Add(new RequestedChange(grain, storedPicture, by, alt));
            }
        }

        return change;
    }

    /// <summary>Adds the change to a decision. A refusal of either refuses both.</summary>
    public Decision<TEvent> ValidateAndAddToDecision<TEvent>(Decision<TEvent> decision, DateTimeOffset now)
    {
        foreach (var (_, storedPicture, by, alt) in _requested)
        {
            var refusal = by.MayEditFor(storedPicture.Owner)
                ? PictureCaptionFields.All.Check(new PictureCaption(alt))
                : PictureRefusals.NotAnEditor;
            decision = decision.WithFallbackRefusal(refusal);
        }

        return AddToDecisionUnchecked(decision, now);
    }

    /// <summary>Adds the change to a decision that has checked the caller and the texts itself.</summary>
    public Decision<TEvent> AddToDecisionUnchecked<TEvent>(Decision<TEvent> decision, DateTimeOffset now)
    {
        foreach (var (grain, storedPicture, _, alt) in _requested)
        {
            decision = decision with
            {
                Statements =
                [
                    .. decision.Statements,
                    StoredPictures.SetAltTextStatement(storedPicture.Picture.Id, alt),
                    .. PictureRemovals.LogStatements(
                        $"{grain.GetGrainId()}",
                        storedPicture.Picture.Caption.Alt,
                        alt,
                        now
                    ),
                    OutboxCall.EnqueueStatement(grain, now),
                ],
            };
        }

        return decision;
    }

    /// <summary>
    /// Follows the commit, so it cannot be cancelled. Returns when no gateway serves a feed with an old text.
    /// </summary>
    public Task InvalidateCachesIfSaved(bool isSaved) =>
        isSaved
            ? Task.WhenAll(_requested.Select(it => it.Grain.AnnounceCaption(it.By, CancellationToken.None)))
            : Task.CompletedTask;

    private sealed record RequestedChange(IPictureGrain Grain, PictureView StoredPicture, Caller By, string NewAltText);
}
