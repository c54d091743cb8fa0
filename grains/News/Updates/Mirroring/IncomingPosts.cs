using NetworkBackend.Html;

namespace NetworkBackend.Updates;

/// <summary>Puts what a source or a mirror sends into the form that an update takes or compares.</summary>
internal static class IncomingPosts
{
    public static ReadOriginal ToOriginal(this ImportedNews news)
    {
        // Words that have become a caption are still on the website.
        var photos = (news.Photos ?? []).Select(it => new UpdatePicture(it.Id, it.Caption));
        var reading = news.InPlaceOf is null ? news.Reading : news.Reading with { IsRepeated = true };
        var content = PostWords.ContentOf([news.Text]).WithPictures(photos) with { Media = news.Media ?? [] };
        return new(PostWriter.Source, content) { Reading = reading, KnowsMedia = news.Media is not null };
    }

    public static ExternalPost WithAbsoluteLinks(this ExternalPost post)
    {
        var content = post.Draft.Content;
        var texts = content.Texts.Select(it =>
            it with
            {
                Body = RelativeLinks.MakeAbsolute(it.Body, content.OriginalUrl),
            }
        );
        return post with { Draft = post.Draft with { Content = content with { Texts = [.. texts] } } };
    }

    /// <summary>Without its original's URL, which can also be its external id.</summary>
    public static ExternalPost WithoutOriginalLink(this ExternalPost post)
    {
        var content = post.Draft.Content;
        var isIdTheLink = OriginalLinks.IsAddress(post.ExternalId, [content.OriginalUrl ?? ""]);
        return post with
        {
            ExternalId = isIdTheLink ? "" : post.ExternalId,
            Draft = post.Draft with { Content = content with { OriginalUrl = null } },
        };
    }
}
