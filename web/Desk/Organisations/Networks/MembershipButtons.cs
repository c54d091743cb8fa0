namespace NetworkBackend.Web.Desk.Networks;

/// <summary>The values of the buttons that change a membership.</summary>
internal static class MembershipButtons
{
    public const string Accept = "ja";
    public const string End = "nei";
    public const string Apply = "sok";
    public const string RecordYes = "har-sagt-ja";
    public const string TakeBackYes = "angre-ja";
}
