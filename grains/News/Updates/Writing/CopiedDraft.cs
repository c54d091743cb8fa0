namespace NetworkBackend.Updates;

/// <summary>A draft that begins as a copy of another update. Pure.</summary>
internal static class CopiedDraft
{
    /// <summary>Fills what the draft leaves empty. Where and when the original was first published is not copied.</summary>
    public static UpdateDraft FillFrom(UpdateContent original, UpdateDraft draft)
    {
        var own = draft.Content;
        var content = original.WithPictures(own.Pictures.IsEmpty ? original.Pictures : own.Pictures) with
        {
            Texts = own.Texts.IsEmpty ? original.Texts : own.Texts,
            Topics = own.Topics.IsEmpty ? original.Topics : own.Topics,
            Tags = own.Tags.IsEmpty ? original.Tags : own.Tags,
            Networks = own.Networks.IsEmpty ? original.Networks : own.Networks,
            Audience = own.Audience == Audience.Public ? original.Audience : own.Audience,
            Byline = own.Byline ?? original.Byline,
            Media = own.Media.IsEmpty ? original.Media : own.Media,
            OriginalUrl = own.OriginalUrl,
            OriginalDate = own.OriginalDate,
            Material = own.Material ?? original.Material,
        };
        return draft with
        {
            Content = content,
            Files = draft.Files.IsEmpty ? [.. original.Files.Select(it => it.Id)] : draft.Files,
        };
    }
}
