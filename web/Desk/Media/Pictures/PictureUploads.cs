using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Pictures;

/// <summary>
/// Pictures uploaded with a form. They are stored immediately, so that nobody has to choose them again after an error.
/// </summary>
internal sealed class PictureUploads(IGrainFactory grains, PictureEncoding encode) : ISingleton
{
    /// <summary>The input for the file of the only or first picture.</summary>
    public const string First = "bilde";

    /// <summary>The input for files that are added to a <see cref="GalleryForm"/>.</summary>
    public const string More = "flere-bilder";

    /// <summary>The hidden field with the id of the picture.</summary>
    public const string Id = "bilde-id";

    /// <summary>The checkbox that removes it.</summary>
    public const string Removed = "uten-bilde";

    /// <summary>The fields in which the pixels of uploads are noted that were erased everywhere.</summary>
    public const string ErasedPictures = "slettet-bilde",
        ErasedLogo = "slettet-logo";

    /// <summary>The checkbox that lets them in. Its value has their pixels, so that it covers no other photo.</summary>
    public const string Confirmed = "bruk-slettet";

    /// <summary>Returns a picture with its caption; null if there is none.</summary>
    public static async Task<ShownPicture?> FindPicture(
        DeskContext at,
        PictureId? id,
        CancellationToken cancellation = default
    ) =>
        id is { } picture ? (await at.Grains.PictureQueries.ListByIds([picture], cancellation)).FirstOrDefault() : null;

    /// <summary>Returns those pictures of an update that are not deleted, in their order.</summary>
    public static async Task<ImmutableArray<Figure>> LoadFigures(
        DeskContext at,
        UpdateContent content,
        CancellationToken cancellation = default
    )
    {
        var pictures = await at.Grains.PictureQueries.ListByIds(
            [.. content.Pictures.Select(it => it.Id)],
            cancellation
        );
        return
        [
            .. content.Pictures.Join(
                pictures,
                it => it.Id,
                it => it.Id,
                (texts, picture) => new Figure(picture, texts.Caption, texts.Credit)
            ),
        ];
    }

    /// <summary>The fields that <see cref="PictureFields"/> shows.</summary>
    public static async Task<Field[]> LoadFields(
        DeskContext at,
        PictureId? storedPicture,
        CancellationToken cancellation
    )
    {
        var picture = await FindPicture(at, storedPicture, cancellation);
        var alt = picture?.Caption.Alt;
        return
        [
            HiddenPictureIdField(at.Words, picture?.Id),
            AltTextFields(at.Words, alt, isDecoration: alt is "", suffix: ""),
        ];
    }

    public static Field HiddenPictureIdField(DeskWords words, PictureId? picture) =>
        Field.Hidden(Id, picture?.Value) with
        {
            Label = words.Picture,
            FoldTitle = Form.Unplaced,
        };

    /// <summary>The alternative text, and the box that says that none is needed. The suffix ends both names.</summary>
    public static Field AltTextFields(DeskWords words, string? alt, bool isDecoration, string suffix)
    {
        var text = Field.SingleLine(words.WhatItShows, $"alt{suffix}", alt) with
        {
            MaxLength = PictureCaptionLimits.Alt,
            IsPublic = true,
        };
        var box = Field.Checkbox(words.OnlyDecorates, $"pynt{suffix}", isDecoration, "ja");
        return Field.Group(words.WhatItShows, text, box) with { FoldTitle = Form.Unplaced };
    }

    /// <summary>
    /// Stores the pictures that a form was sent with. Returns the request with their ids, and names those that failed.
    /// </summary>
    public async Task<DeskRequest> StoreUploads(DeskRequest request, CancellationToken cancellation)
    {
        request = request.HasField(Removed) ? request.WithFields((Id, ""), (Removed, default)) : request;
        request = request.HasField(LogoForm.Removed)
            ? request.WithFields((LogoForm.Id, ""), (LogoForm.Removed, default))
            : request;
        var order = PictureOrder.ApplyMoveButton(
            PictureOrder.Parse(request.ReadText(PictureOrder.Name)),
            request.ReadText(PictureOrder.Move)
        );
        var files = request.SubmittedFields.Files.Where(it =>
            it is { Name: First or More or LogoForm.File, Length: > 0 } && request.Context.MayEdit
        );
        List<string> unreadable = [];
        List<string> erased = [];
        foreach (var (index, file) in files.Index())
        {
            var isFirst = file == request.SubmittedFields.Files[First];
            var alt = isFirst ? request.ReadLine("alt", PictureCaptionLimits.Alt) : "";
            var sizes = await Encode(file, cancellation);
            if (sizes.IsEmpty)
            {
                unreadable.Add(request.Context.Words.InQuotationMarks(file.FileName));
                continue;
            }

            switch (await Store(request, sizes, $":picture-{index}", alt, cancellation))
            {
                case { Refusal.Kind: RefusalKind.Gone }:
                    erased.Add(request.Context.Words.InQuotationMarks(file.FileName));
                    request = NoteErasedPhoto(request, file, Photo.Of(request.Organisation, sizes));
                    break;
                case { Refusal: { } refusal }:
                    request = request.WithError(refusal);
                    break;
                case { Value: { } storedPicture } when isFirst || file.Name == LogoForm.File:
                    request = request.WithFields((isFirst ? Id : LogoForm.Id, storedPicture.Picture.Id.Value));
                    break;
                case { Value: { } storedPicture }:
                    order = order.Add(storedPicture.Picture.Id);
                    break;
            }
        }

        request = order.IsEmpty ? request : request.WithFields((PictureOrder.Name, string.Join(' ', order)));
        var words = request.Context.Words;
        List<string> errors = [];
        if (unreadable.Count > 0)
        {
            errors.Add($"{string.Join(", ", unreadable)}: {words.UnreadablePicture}");
        }

        if (erased.Count > 0)
        {
            errors.Add($"{string.Join(", ", erased)}: {words.PhotoWasErased} {words.TickAndChooseAgain}");
        }

        return errors.Count == 0 ? request : request.WithError(string.Join(' ', errors));
    }

    /// <summary>
    /// An empty description means decoration, so the form has to say that it is meant, or have a caption.
    /// A gallery checks the picture that is first now, which can be another.
    /// </summary>
    public static Refusal? CheckAltText(SubmittedEdit edit)
    {
        if (edit.MergedRequest.HasField(PictureOrder.Before))
        {
            return null;
        }

        var isMeant =
            edit.MergedRequest.HasField("pynt")
            || edit.MergedRequest.ReadTextOrNull(GalleryForm.CaptionFieldName(edit.Picture)) is not null;
        return edit is { Picture: not null, PictureAltText: "" } && !isMeant
            ? DeskWords.InvalidInputRefusal(edit.MergedRequest.Context.Words.DescribePicture)
            : null;
    }

    private static DeskRequest NoteErasedPhoto(DeskRequest request, IFormFile file, Photo photo)
    {
        var field = file.Name == LogoForm.File ? ErasedLogo : ErasedPictures;
        return request.WithFields((field, StringValues.Concat(request.SubmittedFields[field], photo.Pixels)));
    }

    /// <summary>Empty if the file is no picture.</summary>
    private async Task<ImmutableArray<PictureFile>> Encode(IFormFile file, CancellationToken cancellation)
    {
        var content = new byte[file.Length];
        await using var stream = file.OpenReadStream();
        await stream.ReadExactlyAsync(content, cancellation);
        return await encode(content, cancellation);
    }

    private Task<Outcome<PictureView>> Store(
        DeskRequest request,
        ImmutableArray<PictureFile> sizes,
        string step,
        string alt,
        CancellationToken cancellation
    )
    {
        var picture = grains.Picture(request.DeriveId<PictureId>("pic", step));
        var command = request.CreateCommand(step);
        var pixels = Photo.Of(request.Organisation, sizes).Pixels;
        var isConfirmed = request.SubmittedFields[Confirmed].ToString().Contains(pixels, StringComparison.Ordinal);
        return isConfirmed
            ? picture.StoreDespiteErasure(command, request.Organisation, new(alt), sizes, cancellation)
            : picture.Store(command, request.Organisation, new(alt), sizes, cancellation);
    }
}
