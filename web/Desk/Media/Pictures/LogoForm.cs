using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Pictures;

/// <summary>
/// The logo in the form of a profile. It needs no description, because the name always stands beside it.
/// </summary>
internal static class LogoForm
{
    /// <summary>
    /// The names of the file's input, of the hidden field with the picture's id, and of the box that removes it.
    /// </summary>
    public const string File = "logo",
        Id = "logo-id",
        Removed = "uten-logo";

    /// <summary>Adds the field that <see cref="LogoFields"/> shows. A removed logo has an empty id.</summary>
    public static Form<T> AddLogoField<T>(
        this Form<T> form,
        DeskWords words,
        PictureId? storedPicture,
        Func<T, PictureId, T> with
    )
        where T : class =>
        form.Add(
            Field.Hidden(Id, storedPicture?.Value) with
            {
                Label = words.Logo,
                FoldTitle = Form.Unplaced,
            },
            (profile, request) => with(profile, PictureId.TryFrom(request.ReadText(Id), out var id) ? id : new(""))
        );
}
