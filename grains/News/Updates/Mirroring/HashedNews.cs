using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>An item of a source, with the hashes that events name and the texts that they stand for.</summary>
internal sealed record HashedNews(
    ImportedNews News,
    ImportedFrom From,
    ContentHashes Hashes,
    ImmutableArray<StoredText> Texts
)
{
    /// <summary>A caption that is unchanged, or not known to the source, keeps its hash.</summary>
    /// <param name="shown">The update's current gallery.</param>
    /// <param name="current">The update's current hashes.</param>
    public static HashedNews Of(ImportedNews news, ImmutableArray<UpdatePicture> shown, ContentHashes current)
    {
        var photos = news.Photos ?? (news.Picture is { } only ? [new ImportedPhoto(only, Caption: null)] : []);
        var pictures = photos.Select(photo => new UpdatePicture(
            photo.Id,
            photo.Caption ?? shown.FirstOrDefault(it => it.Id == photo.Id)?.Caption
        ));
        UpdateContent content = new([news.Text], Topics: [], Tags: [], Networks: []) { Media = news.Media };
        var storedGallery = shown.Zip(current.Gallery ?? []);
        var (hashes, texts) = UpdateTexts.ToHashesAndTexts(content.WithPictures(pictures), storedGallery);

        var link = news.Link is null ? null : StoredTextFactory.FromBody(news.Link);
        ImportedFrom from = new(news.Source, link?.Hash, hashes.Texts[0]);
        return new(news, from, hashes, link is null ? texts : texts.Add(link));
    }
}
