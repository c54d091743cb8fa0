using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>The texts, pictures, captions, files, byline and links of an update.</summary>
internal sealed class UpdateParts : IPublicParts<Update, UpdateEvent>
{
    public bool IsPublic(Update state) => (state.Published ?? state.PublishAt) is not null && MayBecomePublic(state);

    public bool MayBecomePublic(Update state) =>
        state.State is not (UpdateState.Unknown or UpdateState.Deleted or UpdateState.Merged)
        && !state.IsPermanentlyWithdrawn;

    public bool IsPublicEdit(UpdateEvent change) => change is UpdateEdited or UpdateRevised;

    public bool IsAtSource(UpdateEvent change) =>
        change is UpdateEdited { AtSource: true } or UpdateRevised { AtSource: true };

    public IEnumerable<string> TextHashesOf(Update state) => state.Hashes.StoredTextHashes();

    public IEnumerable<PublicPart<Update, UpdateEvent>> PartsOf(
        Update state,
        ImmutableDictionary<string, StoredText> texts
    ) =>
        [
            .. PublicParts.ForLanguages(state, texts, it => it.Hashes.Texts, TextsEvent),
            .. state.Hashes.Pictures().Index().SelectMany(it => PartsOfPicture(it.Index, it.Item, texts)),
            .. PartsOfAttachments(AttachmentsOf(state, texts)),
        ];

    public IEnumerable<Statement> TaskStatements(Update state, string stream, HiddenPartKey part) =>
        [part.TaskStatement(state.Owner, stream)];

    private static IEnumerable<PublicPart<Update, UpdateEvent>> PartsOfPicture(
        int place,
        PictureHash picture,
        ImmutableDictionary<string, StoredText> texts
    )
    {
        var shown = GalleryTexts.ReadPicture(picture.Id, texts.GetValueOrDefault(picture.Hash ?? "")?.Body);
        var uncaptioned = picture with { Hash = null };

        // The texts come first, so that they are hidden on their own, and never return unread with their picture.
        return
        [
            new($"{PartKeys.Caption},{picture.Id}", shown.Caption ?? "", WriteCaption)
            {
                EditableAs = UpdatePictureFields.Caption,
            },
            new($"{PartKeys.Credit},{picture.Id}", shown.Credit ?? "", WriteCredit)
            {
                EditableAs = UpdatePictureFields.Credit,
            },
            new($"{PartKeys.Picture},{picture.Id}", picture.Id.Value, WritePicture) { Picture = picture.Id },
        ];

        PartChange<UpdateEvent>? WritePicture(PartWrite<Update> write)
        {
            var current = write.State.Hashes.Pictures();
            var pictures = PublicParts.WithOrWithout(current, write.IsHiding, place, uncaptioned, it =>
                it.Id == picture.Id
            );
            return pictures.Length > UpdatePicture.Most ? null : PicturesChange(write, pictures);
        }

        PartChange<UpdateEvent>? WriteCaption(PartWrite<Update> write) =>
            PictureTextChange(write, picture.Id, it => it with { Caption = write.Text });

        PartChange<UpdateEvent>? WriteCredit(PartWrite<Update> write) =>
            PictureTextChange(write, picture.Id, it => it with { Credit = write.Text });
    }

    /// <summary>Null while the update lacks the picture.</summary>
    private static PartChange<UpdateEvent>? PictureTextChange(
        PartWrite<Update> write,
        PictureId id,
        Func<UpdatePicture, UpdatePicture> change
    )
    {
        var pictures = write.State.Hashes.Pictures();
        if (pictures.FirstOrDefault(it => it.Id == id) is not { } current)
        {
            return null;
        }

        var shown = GalleryTexts.ReadPicture(id, write.Texts.GetValueOrDefault(current.Hash ?? "")?.Body);
        var (written, texts) = GalleryTexts.ToHashesAndTexts([change(shown)], stored: []);
        return PicturesChange(write, pictures.Replace(current, written!.Value[0])) with { Texts = texts };
    }

    private static IEnumerable<PublicPart<Update, UpdateEvent>> PartsOfAttachments(Attachments attachments)
    {
        foreach (var (place, file) in attachments.Files.Index())
        {
            yield return new($"{PartKeys.File},{file.Id}", file.Id.Value, it => WriteFile(it, place, file))
            {
                File = file.Id,
            };
        }

        yield return new(PartKeys.Byline, attachments.Byline ?? "", WriteByline)
        {
            EditableAs = UpdateContentFields.Byline,
        };
        yield return new(PartKeys.OriginalUrl, attachments.OriginalUrl ?? "", WriteOriginalUrl);
        yield return new(PartKeys.Media, string.Join('\n', attachments.Media.Select(it => it.Url)), WriteMedia);

        PartChange<UpdateEvent> WriteMedia(PartWrite<Update> write) =>
            AttachmentsChange(write, it => it with { Media = write.IsHiding ? [] : attachments.Media });
    }

    private static PartChange<UpdateEvent> WriteByline(PartWrite<Update> write) =>
        AttachmentsChange(write, it => it with { Byline = write.Text });

    private static PartChange<UpdateEvent>? WriteOriginalUrl(PartWrite<Update> write) =>
        write is { IsHiding: false, State.IsLinkErased: true }
            ? null
            : AttachmentsChange(write, it => it with { OriginalUrl = write.Text });

    /// <summary>A file cannot return beside another version of itself.</summary>
    private static PartChange<UpdateEvent>? WriteFile(PartWrite<Update> write, int place, AttachedFile file)
    {
        var current = AttachmentsOf(write.State, write.Texts).Files;
        if (!write.IsHiding && current.Any(it => it.Address == file.Address))
        {
            return null;
        }

        var files = PublicParts.WithOrWithout(current, write.IsHiding, place, file, it => it.Id == file.Id);
        return AttachmentsChange(write, it => it with { Files = files });
    }

    private static Attachments AttachmentsOf(Update update, ImmutableDictionary<string, StoredText> texts) =>
        Attachments.Of(texts.GetValueOrDefault(update.Hashes.Attached ?? "")?.Body);

    private static PartChange<UpdateEvent> AttachmentsChange(
        PartWrite<Update> write,
        Func<Attachments, Attachments> change
    )
    {
        var attachments = change(AttachmentsOf(write.State, write.Texts));
        UpdateContent content = new(Texts: [], Topics: [], Tags: [], Networks: [])
        {
            Files = attachments.Files,
            Media = attachments.Media,
            OriginalUrl = attachments.OriginalUrl,
            Byline = attachments.Byline,
        };
        var (attached, texts) = UpdateTexts.ToHashesAndTexts(content);
        var hashes = write.State.Hashes with { Files = attached.Files, Attached = attached.Attached };
        return new(ContentEvent(write, hashes), texts);
    }

    private static PartChange<UpdateEvent> PicturesChange(
        PartWrite<Update> write,
        ImmutableArray<PictureHash> pictures
    ) => new(ContentEvent(write, write.State.Hashes.WithPictures(pictures)));

    private static UpdateEvent TextsEvent(PartWrite<Update> write, ImmutableArray<TextHash> texts) =>
        ContentEvent(write, write.State.Hashes with { Texts = texts });

    /// <summary>
    /// Like the lost edit: after one by staff the website no longer writes the update, and after its own it still does.
    /// </summary>
    private static UpdateEvent ContentEvent(PartWrite<Update> write, ContentHashes hashes)
    {
        var update = write.State;

        // Without an origin, the event would make a text that staff have edited the source's own.
        var origin = update.IsTakenOver ? update.ImportOrigin : null;
        return write.IsAtSource
            ? update.CreateSourceEdit(hashes, origin, write.Now)
            : update.CreateContentEvent(hashes, write.Now);
    }
}
