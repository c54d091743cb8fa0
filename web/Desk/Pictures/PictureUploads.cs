using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Pictures;

/// <summary>Pictures uploaded with a form. They are stored immediately, so that nobody has to choose them again after an error.</summary>
internal sealed class PictureUploads(IGrainFactory grains, PictureEncoding encode) : ISingleton
{
    /// <summary>The hidden field with the id of the picture.</summary>
    public const string Id = "bilde-id";

    /// <summary>The checkbox that removes it.</summary>
    public const string Removed = "uten-bilde";

    /// <summary>Returns a picture with its caption; null if there is none.</summary>
    public static async Task<ShownPicture?> Find(DeskContext at, PictureId? id, CancellationToken cancellation = default) =>
        id is { } picture ? (await at.Grains.PictureQueries.Find([picture], cancellation)).FirstOrDefault() : null;

    /// <summary>The fields that <see cref="PictureFields"/> shows.</summary>
    public static async Task<Field[]> Fields(DeskContext at, PictureId? stored, CancellationToken cancellation)
    {
        var (picture, words) = (await Find(at, stored, cancellation), at.Words);
        var description = Field.Group(
            words.WhatItShows,
            Field.Line(words.WhatItShows, "alt", picture?.Caption.Alt) with { MaxLength = PictureCaptionLimits.Alt, IsPublic = true },
            Field.Checkbox(words.OnlyDecorates, "pynt", picture is { Caption.Alt.Length: 0 }, "ja"));
        return [Field.Hidden(Id, picture?.Id.Value) with { Label = words.Picture, Fold = Form.Unplaced }, description with { Fold = Form.Unplaced }];
    }

    /// <summary>Stores the picture that a form was sent with. Returns the request with its id, or with an error message.</summary>
    public async Task<DeskRequest> Store(DeskRequest request, CancellationToken cancellation)
    {
        if (!request.At.MayEdit || await request.File("bilde", cancellation) is not { } file)
        {
            return request.Has(Removed) ? request.WithFields((Id, ""), (Removed, default)) : request;
        }

        if (await encode(file, cancellation) is not { IsEmpty: false } sizes)
        {
            return request.With($"{request.At.Words.Quote(request.Form.Files["bilde"]!.FileName)}: {request.At.Words.UnreadablePicture}");
        }

        var id = request.Made<PictureId>("pic", ":picture");
        PictureCaption caption = new(request.Line("alt", PictureCaptionLimits.Alt));
        var stored = await grains.Picture(id).Store(request.Command(":picture"), request.Organisation, caption, sizes, cancellation);
        return stored.Succeeded ? request.WithFields((Id, id.Value), (Removed, default)) : request.With(stored.Refusal);
    }

    /// <summary>An empty description means decoration, so the form has to say that it is meant.</summary>
    public static Refusal? Undescribed(Edit edit) => edit is { Picture: not null, PictureAlt: "" } && !edit.Request.Has("pynt")
        ? DeskWords.Unreadable(edit.Request.At.Words.DescribePicture) : null;
}
