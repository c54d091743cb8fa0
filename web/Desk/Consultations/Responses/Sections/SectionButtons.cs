namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The values of the buttons for a section of a joint text.</summary>
internal static class SectionButtons
{
    public const string MoveUp = "opp";
    public const string MoveDown = "ned";
    public const string Delete = "slett";
    public const string Restore = "hent";
    public const string Acknowledge = "sett";
    public const string Suggest = "foresla";
}
