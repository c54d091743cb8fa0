namespace NetworkBackend.Shared.Removals;

/// <summary>
/// The keys of public parts that are no declared fields, or their beginnings. They are stored in <c>erased.log</c>
/// permanently.
/// </summary>
internal static class PartKeys
{
    public const string Picture = "picture";
    public const string Logo = "logo";
    public const string Caption = "caption";
    public const string Credit = "credit";
    public const string Description = "alt";
    public const string File = "file";
    public const string Byline = "byline";
    public const string OriginalUrl = "originalUrl";
    public const string Media = "media";
    public const string Welcome = "welcome";
    public const string SessionTitles = "programme.title";
    public const string Speakers = "programme.speakers";
    public const string Report = "report";
    public const string Recommendation = "recommendation";
    public const string Answer = "answer";
    public const string Outcome = "outcome";
}
