using NetworkBackend.Formats.FeedParsing.Cleaning;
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
    /// <summary>What is unchanged, or not known to the source, keeps its hash.</summary>
    /// <param name="shown">The update's current content.</param>
    public static HashedNews Of(ImportedNews news, Update update, UpdateContent shown)
    {
        var photos = news.Photos ?? (news.Picture is { } only ? [new ImportedPhoto(only, Caption: null)] : []);
        var pictures = photos.Select(photo => new UpdatePicture(
            photo.Id,
            photo.Caption ?? shown.Gallery.FirstOrDefault(it => it.Id == photo.Id)?.Caption
        ));
        var originals = update.Following.WithoutTranslations(shown.Texts);
        if (originals.Any(it => IsSummary(it, news)))
        {
            news = news with { Reading = news.Reading with { WasSummary = true } };
        }

        var text = TextToTake(news, update, originals.FirstOrDefault());
        var content = shown.WithPictures(pictures) with
        {
            Texts = [text],
            Files = shown.Files.RemoveRange(PostLinks.FindUnlinked(shown.Files, originals, [text])),
            Media = news.Media ?? shown.Media,
        };
        var (hashes, texts) = UpdateTexts.ToHashesAndTexts(content, shown.Gallery.Zip(update.Hashes.Gallery ?? []));
        if (content.Files.SequenceEqual(shown.Files) && content.Media.SequenceEqual(shown.Media))
        {
            hashes = hashes with { Files = update.Hashes.Files, Attached = update.Hashes.Attached };
        }

        var link = news.Link is null ? null : StoredTextFactory.FromBody(news.Link);
        ImportedFrom from = new(news.Source, link?.Hash, hashes.Texts[0])
        {
            IsWhole = !news.Reading.IsSummary || update.KeepsBodyAgainst(news),
        };
        return new(news, from, hashes, link is null ? texts : texts.Add(link));
    }

    /// <summary>True if the import has marked a text as an excerpt, or it equals the source's summary.</summary>
    private static bool IsSummary(UpdateText shown, ImportedNews news) =>
        ExcerptMark.RemoveFrom(shown.Body) != shown.Body || (news.Reading.IsSummary && shown.Body == news.Text.Body);

    /// <summary>An export knows the language of each post, and a feed only that of its website.</summary>
    private static UpdateText TextToTake(ImportedNews news, Update update, UpdateText? shown) =>
        shown switch
        {
            null => news.Text,
            _ when update.KeepsBodyAgainst(news) => shown with { Title = news.Text.Title },
            _ when update.Following.IsFromExport => news.Text with { Language = shown.Language },
            _ => news.Text,
        };
}
