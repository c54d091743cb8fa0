using System.Globalization;
using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Networks;

namespace NetworkBackend.Pictures;

/// <summary>
/// The events of a picture. Their names are stored in the journal permanently. Image and caption are stored elsewhere
/// and can be erased.
/// </summary>
[JsonDerivedType(typeof(PictureStored), "picture.stored")]
[JsonDerivedType(typeof(PictureDescribed), "picture.described")]
[JsonDerivedType(typeof(PictureRemoved), "picture.removed")]
internal abstract record PictureEvent;

/// <param name="Owner">The centre that owns it.</param>
/// <param name="Hash">SHA-256 of its files and its caption.</param>
internal sealed record PictureStored(OrganisationId Owner, string Hash) : PictureEvent;

/// <param name="Hash">SHA-256 of its caption.</param>
/// <param name="Followers">
/// Who is notified of it; null in events before release 0.4.0, of which everybody was notified.
/// </param>
internal sealed record PictureDescribed(string Hash, PictureChangeAudience? Followers = null) : PictureEvent;

/// <param name="Followers">
/// Who is notified of it; null in events before release 0.4.0, of which everybody was notified.
/// </param>
/// <param name="ByStaff">Null if the server only recorded or repeated an erasure, and in earlier releases.</param>
internal sealed record PictureRemoved(PictureChangeAudience? Followers = null, bool? ByStaff = null) : PictureEvent;

/// <summary>
/// Those who are notified of a change of a picture: nobody, unless something that they may see shows it.
/// </summary>
/// <param name="Networks">Otherwise the networks whose members do.</param>
internal sealed record PictureChangeAudience(bool IsEverybody, ImmutableArray<NetworkId> Networks);

/// <summary>The state of a picture.</summary>
internal sealed record Picture
{
    public static Picture None { get; } = new();

    /// <summary>The centre that owns it; null before it is stored.</summary>
    public OrganisationId? Owner { get; init; }

    public string? Caption { get; init; }

    public bool IsRemoved { get; init; }

    public static string HashOfCaption(PictureCaption caption) =>
        Digest.Of(string.Create(CultureInfo.InvariantCulture, $"{caption.FocusX} {caption.FocusY} {caption.Alt}"));

    /// <summary>An upload or a photo that was erased stays erased, also after a restore.</summary>
    public static Refusal? CheckNotErased(bool isErased) => isErased ? PictureRefusals.Erased : null;

    /// <summary>Only the owner's editors get the stored picture when they upload with its external id again.</summary>
    public Refusal? CheckRepeatedUpload(Caller by) => by.MayEditFor(Owner!.Value) ? null : PictureRefusals.NotAnEditor;

    /// <summary>Stores a new picture.</summary>
    /// <remarks>
    /// <see cref="CheckRepeatedUpload"/> and <see cref="CheckNotErased"/> come first, before the journal looks for a
    /// repeated command.
    /// </remarks>
    public Decision<PictureEvent> Store(
        Caller by,
        OrganisationId owner,
        PictureCaption caption,
        bool mayOwn,
        string hash
    ) =>
        Owner switch
        {
            _ when !by.MayEditFor(owner) => PictureRefusals.NotAnEditor,
            _ when !mayOwn => PictureRefusals.OwnerNotACentre,
            not null => PictureRefusals.Exists,
            _ when PictureCaptionFields.All.Check(caption) is { } tooLong => tooLong,
            _ => new PictureStored(owner, hash),
        };

    /// <summary>Replaces the caption.</summary>
    /// <param name="storedCaption">The current caption, of which the state has only the hash.</param>
    public Decision<PictureEvent> Describe(
        Caller by,
        PictureCaption caption,
        PictureCaption? storedCaption,
        PictureChangeAudience audience
    )
    {
        var refusal = CheckEditor(by) ?? PictureCaptionFields.All.Check(caption, storedCaption);
        if (refusal is not null)
        {
            return refusal;
        }

        var hash = HashOfCaption(caption);
        return hash == Caption ? Decision.AlreadySo : new PictureDescribed(hash, audience);
    }

    public Decision<PictureEvent> Remove(Caller by, PictureChangeAudience audience)
    {
        bool? byStaff = by == Caller.System ? null : true;
        return CheckEditor(by) is { } refusal ? refusal : new PictureRemoved(audience, byStaff);
    }

    /// <summary>Records that the picture's files were erased with something else.</summary>
    /// <param name="isCopyOfErasedPhoto">True if staff erased another copy everywhere, and thereby this one.</param>
    public Decision<PictureEvent> RecordErasure(PictureChangeAudience audience, bool isCopyOfErasedPhoto)
    {
        bool? byStaff = isCopyOfErasedPhoto ? true : null;
        return CheckEditor(Caller.System) is { } refusal ? refusal : new PictureRemoved(audience, byStaff);
    }

    public Picture With(PictureEvent change) =>
        change switch
        {
            PictureStored stored => this with { Owner = stored.Owner },
            PictureDescribed described => this with { Caption = described.Hash },
            PictureRemoved => this with { IsRemoved = true },
            _ => this,
        };

    public Refusal? CheckEditor(Caller by)
    {
        if (Owner is not { } owner || IsRemoved)
        {
            return PictureRefusals.NotFound;
        }

        return by.MayEditFor(owner) ? null : PictureRefusals.NotAnEditor;
    }
}
