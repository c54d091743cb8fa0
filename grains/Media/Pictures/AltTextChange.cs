using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Pictures;

/// <summary>
/// A picture's new alternative text, written in the transaction of the command that shows the picture. A message in the
/// picture's outbox is written with it, so that feeds and caches follow also after a crash (ADR 64).
/// </summary>
internal sealed class AltTextChange
{
    private static readonly AltTextChange none = new(requested: null);

    private readonly Request? _requested;

    private AltTextChange(Request? requested) => _requested = requested;

    /// <summary>Looks up the picture. Nothing changes without a picture or a text, or if it has that text already.</summary>
    public static async Task<AltTextChange> Find(
        IGrainFactory grains, Caller by, PictureId? picture, string? alt, CancellationToken cancellation)
    {
        if (alt is null || picture is not { Value.Length: > 0 } id)
        {
            return none;
        }

        var grain = grains.Picture(id);
        var stored = (await grain.Get(cancellation)).Value;
        return stored is null || stored.Picture.Caption.Alt == alt ? none : new(new(grain, stored, by, alt));
    }

    /// <summary>Adds the change to a decision. A refusal of either refuses both.</summary>
    public Decision<TEvent> AddTo<TEvent>(Decision<TEvent> decision, DateTimeOffset now)
    {
        if (_requested is not var (grain, stored, by, alt))
        {
            return decision;
        }

        var refusal = by.MayEditFor(stored.Owner)
            ? PictureCaptionFields.All.Check(new PictureCaption(alt)) : PictureRefusals.NotAnEditor;

        // The message belongs to no event of the picture, so the time takes the place of a version.
        var message = Statement.Of($"""
            INSERT INTO untold (stream, version, message, at)
            VALUES ({grain.GetGrainId().ToString()}, {now.UtcTicks}, {"{}"}, {now}) ON CONFLICT DO NOTHING
            """);
        return decision.Unless(refusal) with { Personal = [StoredPictures.SetAlt(stored.Picture.Id, alt), message] };
    }

    /// <summary>Follows the commit, so it cannot be cancelled. Returns when no gateway serves a feed with the old text.</summary>
    public Task Announce(bool isSaved) =>
        isSaved && _requested is { } request ? request.Grain.AnnounceCaption(request.By, CancellationToken.None) : Task.CompletedTask;

    private sealed record Request(IPictureGrain Grain, PictureView Stored, Caller By, string Alt);
}
