using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Updates;

/// <summary>Validates the content of an update.</summary>
internal static class UpdateContentRules
{
    /// <summary>The first violation; null if the content is valid.</summary>
    public static Refusal? Check(UpdateContent content, bool requiresBody = false) =>
        content switch
        {
            { Texts.IsDefaultOrEmpty: true } => UpdateRefusals.NoText,
            _ when requiresBody && content.Texts.All(it => string.IsNullOrWhiteSpace(it.Body)) => UpdateRefusals.NoBody,
            _ when content.Texts.Any(it => string.IsNullOrWhiteSpace(it.Title)) => UpdateRefusals.NoTitle,
            _ when content.Texts.Any(it => it.Title.Any(char.IsControl)) => UpdateRefusals.TitleOfSeveralLines,
            _ when content.Texts.Any(it => !Update.SupportedLanguages.Contains(it.Language)) =>
                UpdateRefusals.UnknownLanguage,
            _ when HasDuplicates(content.Texts, it => it.Language) => UpdateRefusals.LanguageTwice,
            _ when HasDuplicates(content.Files, it => it.Address) => UpdateRefusals.FileTwice,
            { Gallery.Length: > UpdatePicture.Most } => UpdateRefusals.TooManyPictures,
            _ when HasDuplicates(content.Gallery, it => it.Id) => UpdateRefusals.PictureTwice,
            _ when content.Media.Any(it => !HttpUrl.IsValid(it.Url)) => UpdateRefusals.NoWebAddress,
            { OriginalUrl: { } url } when !HttpUrl.IsValid(url) => UpdateRefusals.OriginalUrlInvalid,
            _ when content.Topics.Any(it => !RecoveryTopic.Keys.Contains(it)) => UpdateRefusals.UnknownTopic,
            _ => null,
        };

    private static bool HasDuplicates<T, TKey>(ImmutableArray<T> items, Func<T, TKey> keyOf) =>
        items.DistinctBy(keyOf).Count() < items.Length;
}
