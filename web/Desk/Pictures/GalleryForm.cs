using System.Collections.Immutable;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Pictures;

/// <summary>
/// The pictures in the form of an update. Their inputs are named after their ids, so a caption stays with its picture
/// when a colleague changes the order. The picture that was first when the form was opened has the inputs of
/// <see cref="PictureUploads"/>, as in all other forms.
/// </summary>
public sealed class GalleryForm
{
    /// <summary>Stands for the id in the row that the browser copies for each upload.</summary>
    internal static PictureId Placeholder { get; } = new("pic-new");

    /// <summary>The stored pictures that are not deleted.</summary>
    internal ImmutableArray<UpdatePicture> Stored { get; private init; } = [];

    internal ImmutableArray<Field> Fields { get; private init; } = [];

    /// <summary>The stored picture that the inputs of <see cref="PictureUploads"/> began with.</summary>
    private PictureId? Lead { get; init; }

    private ImmutableArray<PictureId> Order { get; init; } = [];

    private ImmutableArray<ShownPicture> Existing { get; init; } = [];

    internal static string CaptionName(PictureId? id) => $"bildetekst-{id}";

    internal static Field Removal(DeskWords words, PictureId id) => Field.Checkbox(words.RemovePicture, $"uten-{id}");

    internal static Field Caption(DeskWords words, UpdatePicture picture) =>
        Field.For(UpdatePictureFields.Caption, words.Caption, CaptionName(picture.Id), picture.Caption);

    internal static Field Credit(DeskWords words, UpdatePicture picture) =>
        Field.For(UpdatePictureFields.Credit, words.Credit, $"foto-{picture.Id}", picture.Credit);

    /// <param name="key">What the form's unsaved text is stored under.</param>
    /// <param name="stored">The update's pictures.</param>
    internal static async Task<GalleryForm> Load(
        DeskRequest request,
        string key,
        ImmutableArray<UpdatePicture> stored,
        CancellationToken cancellation
    )
    {
        var unsaved = (await request.At.Forms.TextOf(key))?.Fields ?? [];
        ImmutableArray<PictureId> storedIds = [.. stored.Select(it => it.Id)];
        var before = Typed(PictureOrder.Before) ?? storedIds;
        var order = PictureOrder.Merge(before, Typed(PictureOrder.Name) ?? before, storedIds);
        ImmutableArray<PictureId> all = [.. order.Union(storedIds).Union(Typed(PictureUploads.Id) ?? [])];
        var existing = await request.At.Grains.PictureQueries.Find(all, cancellation);
        var lead = existing.FirstOrDefault(it => it.Id == before.FirstOrDefault() && storedIds.Contains(it.Id));

        var words = request.At.Words;
        List<Field> fields = [PictureUploads.IdField(words, lead?.Id), Description(lead, suffix: "")];
        foreach (var picture in existing)
        {
            var texts = stored.FirstOrDefault(it => it.Id == picture.Id) ?? new(picture.Id);
            fields.AddRange([Description(picture, $"-{picture.Id}"), Caption(words, texts), Credit(words, texts)]);
        }

        return new()
        {
            Stored = [.. stored.IntersectBy(existing.Select(it => it.Id), it => it.Id)],
            Fields = [.. fields.Select(it => it with { Fold = Form.Unplaced })],
            Lead = lead?.Id,
            Order = order,
            Existing = existing,
        };

        ImmutableArray<PictureId>? Typed(string name)
        {
            var ids = request.Has(name)
                ? request.Text(name)
                : unsaved.FirstOrDefault(it => it.Name == name)?.Values.FirstOrDefault();
            return ids is null ? null : PictureOrder.Parse(ids);
        }

        Field Description(ShownPicture? picture, string suffix)
        {
            var saved = stored.FirstOrDefault(it => it.Id == picture?.Id);
            var alt = saved is null ? null : picture?.Caption.Alt;
            return PictureUploads.Description(words, alt, isDecoration: alt is "" && saved?.Caption is null, suffix);
        }
    }

    /// <summary>The pictures in their order, given the one that the inputs of <see cref="PictureUploads"/> have now.</summary>
    internal ImmutableArray<ShownPicture> Rows(PictureId? lead) =>
        [.. PictureOrder.Replace(Order, Lead, lead).Join(Existing, id => id, it => it.Id, (_, picture) => picture)];

    internal ImmutableArray<UpdatePicture> Pictures(Edit edit)
    {
        var words = edit.Request.At.Words;
        return
        [
            .. from row in Rows(edit.Picture)
            where !edit.Request.Has(Removal(words, row.Id).Name)
            let picture = Stored.FirstOrDefault(it => it.Id == row.Id) ?? new(row.Id)
            select picture with
            {
                Caption = Read(Caption(words, picture)),
                Credit = Read(Credit(words, picture)),
            },
        ];

        string Read(Field field) => field.IsChangedIn(edit.Request) ? field.Read(edit.Request) : field.Shown;
    }

    internal ImmutableArray<AltText> AltTexts(Edit edit) =>
        [.. Pictures(edit).Select(it => new AltText(it.Id, AltOf(edit, it.Id)))];

    /// <summary>Names the first picture that says nothing to people who cannot see it, unless that is meant.</summary>
    internal Refusal? Undescribed(Edit edit)
    {
        var words = edit.Request.At.Words;
        var undescribed = Pictures(edit)
            .FirstOrDefault(picture =>
                picture.Id != edit.Picture
                && picture.Caption is ""
                && AltOf(edit, picture.Id) is ""
                && !edit.Request.Has($"pynt-{picture.Id}")
            );
        var number = Rows(edit.Picture).TakeWhile(it => it.Id != undescribed?.Id).Count() + 1;
        return undescribed is null ? null : DeskWords.Unreadable($"{words.Picture} {number}: {words.DescribePicture}");
    }

    /// <summary>Erases uploads that were removed before they were ever saved. No page would lead to them.</summary>
    internal async Task EraseDiscarded(Edit edit, CancellationToken cancellation)
    {
        foreach (var id in Order.Except(Stored.Concat(Pictures(edit)).Select(it => it.Id)))
        {
            await edit.Request.At.Grains.Picture(id).RemoveUnused(edit.Request.Command($":{id}"), cancellation);
        }
    }

    private static string AltOf(Edit edit, PictureId id) =>
        id == edit.Picture ? edit.PictureAlt : edit.Request.Line($"alt-{id}", int.MaxValue);
}
