namespace NetworkBackend.Sources;

/// <summary>The refusals of a source. Their codes are public and never change.</summary>
internal static class SourceRefusals
{
    /// <summary>The reason for a source that was stopped because its server returned 410.</summary>
    public const string GoneCode = "source.gone";

    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "source.not_found", "Your centre has no such source. `/v1/centres/{id}/sources` lists its sources.");
    public static Refusal Exists { get; } = new(RefusalKind.Conflict, "source.exists", "A source with this id exists already.");
    public static Refusal ListOfOthers { get; } = new(
        RefusalKind.Forbidden, "source.list_not_yours", "Only the centre's own staff can list its sources. Use a key of that centre.");
    public static Refusal NotYours { get; } = new(
        RefusalKind.Forbidden, "source.not_yours", "Only the centre itself can manage its sources. Use a key of that centre.");
    public static Refusal NotACentre { get; } = new(RefusalKind.Invalid, "source.not_a_centre", "No centre has this id. `/v1/centres` lists the centres.");
    public static Refusal NotHttp { get; } = new(RefusalKind.Invalid, "source.not_http", "Send the complete URL of a feed, with `https://` or `http://`.");
    public static Refusal WithPassword { get; } = new(
        RefusalKind.Invalid, "source.with_password", "The URL contains a user name or a password, which would be visible to others. Use a URL without them.");
    public static Refusal NoLabel { get; } = new(RefusalKind.Invalid, "source.no_label", "Give the source a label, to distinguish it from others.");
    public static Refusal UnknownLanguage { get; } = new(RefusalKind.Invalid, "source.unknown_language", "Use one of the languages `nb`, `nn`, `se` and `en`.");
    public static Refusal OnlyComments { get; } = new(
        RefusalKind.Invalid, SourceView.CommentsCode, "This is a feed of readers' comments, which are not imported. Use the feed of the website's posts.");
    public static Refusal NoFeed { get; } = new(RefusalKind.Invalid, "source.no_feed", "The page has no feed of news. Use the URL of a feed.");
    public static Refusal NoSuchPage { get; } = new(RefusalKind.Invalid, "source.no_such_page", "The website has no page at this URL. Check its spelling.");
    public static Refusal NoAnswer { get; } = new(RefusalKind.Invalid, "source.no_answer", "The website does not answer. Check the URL, or try again later.");
    public static Refusal Unreadable { get; } = new(RefusalKind.Invalid, "source.unreadable", "The website's response cannot be read. Check the URL.");
    public static Refusal ReviewChanged { get; } = new(
        RefusalKind.Conflict, "source.review_changed", "One of the posts has been withdrawn, or is back on its website. Read the list again.");
    public static Refusal IsStopped { get; } = new(
        RefusalKind.Conflict, "source.is_stopped",
        "The source is stopped, by the centre or because its server said that the feed is gone. Send `stopped: false` to resume it.");
}
