namespace NetworkBackend.Web.Desk.Colleagues;

/// <summary>The values of the buttons that change a colleague.</summary>
internal static class ColleagueButtons
{
    public const string NewLink = "lenke";
    public const string Remove = "fjern";
    public const string RevokeAddress = "fjern-adresse";
}
