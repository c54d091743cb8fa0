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
    internal static PictureId PlaceholderId { get; } = new("pic-new");

    /// <summary>The stored pictures that are not deleted.</summary>
    internal ImmutableArray<UpdatePicture> StoredPictures { get; private init; } = [];

    internal ImmutableArray<Field> Fields { get; private init; } = [];

    /// <summary>The stored picture that the inputs of <see cref="PictureUploads"/> began with.</summary>
    private PictureId? LeadPictureId { get; init; }

    private ImmutableArray<PictureId> OrderedPictureIds { get; init; } = [];

    private ImmutableArray<ShownPicture> ExistingPictures { get; init; } = [];

    internal static string CaptionFieldName(PictureId? id) => $"bildetekst-{id}";

    internal static Field RemovalCheckbox(DeskWords words, PictureId id) =>
        Field.Checkbox(words.RemovePicture, $"uten-{id}");

    internal static Field CaptionField(DeskWords words, UpdatePicture picture) =>
        Field.ForDeclaredText(
            UpdatePictureFields.Caption,
            words.Caption,
            CaptionFieldName(picture.Id),
            picture.Caption
        );

    internal static Field CreditField(DeskWords words, UpdatePicture picture) =>
        Field.ForDeclaredText(UpdatePictureFields.Credit, words.Credit, $"foto-{picture.Id}", picture.Credit);

    /// <param name="key">What the form's unsaved text is stored under.</param>
    /// <param name="update">The stored update; null for a new one.</param>
    internal static async Task<GalleryForm> Load(
        DeskRequest request,
        string key,
        UpdateView? update,
        CancellationToken cancellation
    )
    {
        var storedPictures = update?.Content.Pictures ?? [];

        // Only the first picture was asked about. An erasure since the last save can have put another in its place.
        var hasErasure = update?.Redactions.Any(it => it.Revision == update.Revision && it.Languages.IsEmpty) == true;
        var askedAbout = hasErasure ? null : storedPictures.FirstOrDefault();
        var unsaved = (await request.Context.UnsavedFormTexts.ReadUnsavedText(key))?.Fields ?? [];
        ImmutableArray<PictureId> storedIds = [.. storedPictures.Select(it => it.Id)];
        var before = Typed(PictureOrder.Before) ?? storedIds;
        var order = PictureOrder.MergeConcurrentChanges(before, Typed(PictureOrder.Name) ?? before, storedIds);
        ImmutableArray<PictureId> allPictures = [.. order.Union(storedIds).Union(Typed(PictureUploads.Id) ?? [])];
        var existing = await request.Context.Grains.PictureQueries.ListByIds(allPictures, cancellation);
        var lead = existing.FirstOrDefault(it => it.Id == before.FirstOrDefault() && storedIds.Contains(it.Id));

        var words = request.Context.Words;
        List<Field> fields = [PictureUploads.HiddenPictureIdField(words, lead?.Id), Description(lead, suffix: "")];
        foreach (var picture in existing)
        {
            var texts = storedPictures.FirstOrDefault(it => it.Id == picture.Id) ?? new(picture.Id);
            fields.AddRange([
                Description(picture, $"-{picture.Id}"),
                CaptionField(words, texts),
                CreditField(words, texts),
            ]);
        }

        return new()
        {
            StoredPictures = [.. storedPictures.IntersectBy(existing.Select(it => it.Id), it => it.Id)],
            Fields = [.. fields.Select(it => it with { FoldTitle = Form.Unplaced })],
            LeadPictureId = lead?.Id,
            OrderedPictureIds = order,
            ExistingPictures = existing,
        };

        ImmutableArray<PictureId>? Typed(string name)
        {
            var ids = request.HasField(name)
                ? request.ReadText(name)
                : unsaved.FirstOrDefault(it => it.Name == name)?.Values.FirstOrDefault();
            return ids is null ? null : PictureOrder.Parse(ids);
        }

        Field Description(ShownPicture? picture, string suffix)
        {
            var savedPicture = storedPictures.FirstOrDefault(it => it.Id == picture?.Id);
            var alt = savedPicture is null ? null : picture?.Caption.Alt;
            var isDecoration = alt is "" && savedPicture is { Caption: null } && savedPicture == askedAbout;
            return PictureUploads.AltTextFields(words, alt, isDecoration, suffix);
        }
    }

    /// <summary>
    /// The pictures in their order, given the one that the inputs of <see cref="PictureUploads"/> have now.
    /// </summary>
    internal ImmutableArray<ShownPicture> OrderedPicturesWithLead(PictureId? lead) =>
        [
            .. PictureOrder
                .ReplacePicture(OrderedPictureIds, LeadPictureId, lead)
                .Join(ExistingPictures, id => id, it => it.Id, (_, picture) => picture),
        ];

    internal ImmutableArray<UpdatePicture> ReadPictures(SubmittedEdit edit)
    {
        var words = edit.MergedRequest.Context.Words;
        return
        [
            .. from row in OrderedPicturesWithLead(edit.Picture)
            where !edit.MergedRequest.HasField(RemovalCheckbox(words, row.Id).Name)
            let picture = StoredPictures.FirstOrDefault(it => it.Id == row.Id) ?? new(row.Id)
            select picture with
            {
                Caption = Read(CaptionField(words, picture)),
                Credit = Read(CreditField(words, picture)),
            },
        ];

        string Read(Field field) =>
            field.IsChangedIn(edit.MergedRequest) ? field.ReadSubmittedText(edit.MergedRequest) : field.DisplayValue;
    }

    internal ImmutableArray<AltText> ReadAltTexts(SubmittedEdit edit) =>
        [.. ReadPictures(edit).Select(it => new AltText(it.Id, ReadAltText(edit, it.Id)))];

    /// <summary>Refuses a first picture that says nothing to people who cannot see it, unless that is meant.</summary>
    internal Refusal? CheckAltTexts(SubmittedEdit edit)
    {
        var request = edit.MergedRequest;
        if (ReadPictures(edit) is not [var first, ..])
        {
            return null;
        }

        var isDecoration = request.HasField(first.Id == edit.Picture ? "pynt" : $"pynt-{first.Id}");
        var isDescribed = first.Caption is not "" || ReadAltText(edit, first.Id) is not "" || isDecoration;
        var words = request.Context.Words;
        if (!isDescribed)
        {
            var number = OrderedPicturesWithLead(edit.Picture).TakeWhile(it => it.Id != first.Id).Count() + 1;
            return DeskWords.InvalidInputRefusal($"{words.Picture} {number}: {words.DescribePicture}");
        }

        return KeepsReplacedDescription(edit) ? DeskWords.InvalidInputRefusal(words.CheckOldDescription) : null;
    }

    /// <summary>Erases uploads that were removed before they were ever saved. No page would lead to them.</summary>
    internal async Task EraseDiscardedUploads(SubmittedEdit edit, CancellationToken cancellation)
    {
        foreach (var id in OrderedPictureIds.Except(StoredPictures.Concat(ReadPictures(edit)).Select(it => it.Id)))
        {
            await edit
                .MergedRequest.Context.Grains.Picture(id)
                .RemoveUnused(edit.MergedRequest.CreateCommand($":{id}"), cancellation);
        }
    }

    /// <summary>Without scripts, a file that replaces the first picture is sent with that picture's inputs.</summary>
    private bool KeepsReplacedDescription(SubmittedEdit edit)
    {
        var isReplaced = edit.MergedRequest.SubmittedFields.Files[PictureUploads.First] is { Length: > 0 };
        var oldDescription = ExistingPictures.FirstOrDefault(it => it.Id == LeadPictureId)?.Caption.Alt;
        return isReplaced
            && edit.Picture != LeadPictureId
            && oldDescription is not ""
            && oldDescription == edit.PictureAltText;
    }

    private static string ReadAltText(SubmittedEdit edit, PictureId id) =>
        id == edit.Picture ? edit.PictureAltText : edit.MergedRequest.ReadLine($"alt-{id}", int.MaxValue);
}
