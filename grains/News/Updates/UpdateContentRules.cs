using NetworkBackend.Outcomes;

namespace NetworkBackend.Updates;

/// <summary>Validates the content of an update.</summary>
internal static class UpdateContentRules
{
    /// <summary>The first violation; null if the content is valid.</summary>
    public static Refusal? Check(UpdateContent content, bool requiresBody = false) =>
        content.Texts.IsDefaultOrEmpty ? UpdateRefusals.NoText
        : requiresBody && content.Texts.All(it => string.IsNullOrWhiteSpace(it.Body)) ? UpdateRefusals.NoBody
        : content.Texts.Any(it => string.IsNullOrWhiteSpace(it.Title)) ? UpdateRefusals.NoTitle
        : content.Texts.Any(it => it.Title.Any(char.IsControl)) ? UpdateRefusals.TitleOfSeveralLines
        : content.Texts.Any(it => !Update.Languages.Contains(it.Language)) ? UpdateRefusals.UnknownLanguage
        : content.Texts.DistinctBy(it => it.Language).Count() != content.Texts.Length ? UpdateRefusals.LanguageTwice
        : content.Files.DistinctBy(it => it.Address).Count() != content.Files.Length ? UpdateRefusals.FileTwice
        : content.Gallery.Length > UpdatePicture.Most ? UpdateRefusals.TooManyPictures
        : content.Gallery.DistinctBy(it => it.Id).Count() != content.Gallery.Length ? UpdateRefusals.PictureTwice
        : content.Media.Any(it => !IsWebAddress(it.Url)) ? UpdateRefusals.NoWebAddress
        : content.OriginalUrl is { } original && !IsWebAddress(original) ? UpdateRefusals.OriginalUrlInvalid
        : content.Topics.Any(it => !RecoveryTopic.Keys.Contains(it)) ? UpdateRefusals.UnknownTopic
        : null;

    private static bool IsWebAddress(string url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var uri) && (uri.Scheme == Uri.UriSchemeHttps || uri.Scheme == Uri.UriSchemeHttp);
}
