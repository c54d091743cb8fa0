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

/// <summary>The facts that the grain loads for a change of a stored picture.</summary>
internal sealed record PictureContext(
    PictureId Id,
    string Stream,
    Caller By,
    PictureChangeAudience Audience,
    DateTimeOffset Now
);

/// <summary>All pictures that a centre has stored of one photo.</summary>
/// <param name="InUse">Those that the current version of an item has, published or not.</param>
internal sealed record CopiesOfPhoto(Photo Photo, ImmutableArray<PictureId> Ids, ImmutableArray<PictureId> InUse);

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
    public Decision<PictureEvent> Store(PictureId id, Caller by, NewPicture upload, bool mayOwn) =>
        Owner switch
        {
            _ when !by.MayEditFor(upload.Owner) => PictureRefusals.NotAnEditor,
            _ when !mayOwn => PictureRefusals.OwnerNotACentre,
            not null => PictureRefusals.Exists,
            _ when PictureCaptionFields.All.Check(upload.Caption) is { } tooLong => tooLong,
            _ => Decision
                .Of<PictureEvent>(new PictureStored(upload.Owner, upload.Hash))
                .Writing(StoredPictures.StoreStatements(id, upload.Photo, upload.Caption, upload.Files)),
        };

    /// <summary>Replaces the caption, and logs that words were removed from it.</summary>
    /// <param name="storedCaption">The current caption, of which the state has only the hash.</param>
    public Decision<PictureEvent> SetCaption(
        PictureContext context,
        PictureCaption caption,
        PictureCaption? storedCaption
    ) =>
        Describe(context, caption, storedCaption)
            .Writing(StoredPictures.SetCaptionStatement(context.Id, caption))
            .Writing(PictureRemovals.LogStatements(context.Stream, storedCaption?.Alt ?? "", caption.Alt, context.Now));

    /// <summary>Records a caption without storing it, which the command of an item may have done.</summary>
    public Decision<PictureEvent> Describe(
        PictureContext context,
        PictureCaption caption,
        PictureCaption? storedCaption
    )
    {
        var refusal = CheckEditor(context.By) ?? PictureCaptionFields.All.Check(caption, storedCaption);
        if (refusal is not null)
        {
            return refusal;
        }

        var hash = HashOfCaption(caption);
        return hash == Caption ? Decision.AlreadySo : new PictureDescribed(hash, context.Audience);
    }

    /// <summary>Erases this copy alone.</summary>
    public Decision<PictureEvent> Remove(PictureContext context)
    {
        if (CheckEditor(context.By) is { } refusal)
        {
            return refusal;
        }

        // Captions can name the people in the picture. The outbox has them erased also after a crash.
        bool? byStaff = context.By == Caller.System ? null : true;
        return Decision
            .Of<PictureEvent>(new PictureRemoved(context.Audience, byStaff))
            .Writing(StoredPictures.EraseStatements(context.Id))
            .Writing(OutboxCall.EnqueueStatement(context.Stream, context.Now));
    }

    /// <summary>Erases all copies of the photo, and keeps it from being stored again.</summary>
    /// <param name="isConfirmed">True if the caller has said that it means all copies.</param>
    public Decision<PictureEvent> RemoveEverywhere(PictureContext context, CopiesOfPhoto copies, bool isConfirmed)
    {
        if (CheckEditor(context.By) is { } refusal)
        {
            return refusal;
        }

        var isSpareCopy = !copies.InUse.IsEmpty && !copies.InUse.Contains(context.Id);
        if (isSpareCopy && !isConfirmed)
        {
            return PictureRefusals.CopyInUse;
        }

        return Remove(context).Writing(ErasedPhotos.EraseStatements(copies.Photo, copies.Ids, context.Now));
    }

    /// <summary>Records that the picture's files were erased with something else.</summary>
    /// <param name="isCopyOfErasedPhoto">True if staff erased another copy everywhere, and thereby this one.</param>
    public Decision<PictureEvent> RemoveAfterErasure(PictureContext context, bool isCopyOfErasedPhoto)
    {
        bool? byStaff = isCopyOfErasedPhoto ? true : null;
        return CheckEditor(context.By) is { } refusal ? refusal : new PictureRemoved(context.Audience, byStaff);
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
