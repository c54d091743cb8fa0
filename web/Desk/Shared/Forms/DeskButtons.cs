namespace NetworkBackend.Web.Desk.Forms;

/// <summary>The values of the buttons that many forms share.</summary>
internal static class DeskButtons
{
    public const string Save = "lagre";
    public const string Erase = "slett";
}
