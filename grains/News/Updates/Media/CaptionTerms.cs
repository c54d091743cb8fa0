using NetworkBackend.Shared.Search;

namespace NetworkBackend.Updates;

/// <summary>
/// The search terms of captions, credits and bylines, so that staff find a name that somebody wants erased. The public
/// search leaves them out.
/// </summary>
internal static class CaptionTerms
{
    public static string Of(UpdatePicture picture) =>
        SearchTerms.TermsOfTitleAndText("", $"{picture.Caption}\n{picture.Credit}");

    public static string Of(Attachments attachments) =>
        attachments.Byline is { } byline ? SearchTerms.TermsOfTitleAndText("", byline) : "";

    /// <summary>Those of a stored text; null if it is of another kind.</summary>
    public static string? FromStoredCaptionOrByline(string body)
    {
        if (Matches(GalleryTexts.Pattern))
        {
            return Of(JournalJson.Read<UpdatePicture>(body));
        }

        return Matches(Attachments.Pattern) ? Of(Attachments.Of(body)) : null;

        bool Matches(string pattern) => body.StartsWith(pattern.TrimEnd('%'), StringComparison.Ordinal);
    }
}
