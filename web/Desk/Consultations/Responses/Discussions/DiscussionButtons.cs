namespace NetworkBackend.Web.Desk.Responses.Discussions;

/// <summary>The values of the buttons for comments and suggestions.</summary>
internal static class DiscussionButtons
{
    public const string Resolve = "ferdig";
    public const string Accept = "godta";
    public const string Reword = "omskriv";
    public const string Dismiss = "uten-svar";
    public const string WriteToAll = "til-alle";
    public const string Reject = "avvis";
    public const string Explain = "begrunn";
    public const string Withdraw = "trekk";
}
