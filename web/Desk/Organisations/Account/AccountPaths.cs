using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Account;

/// <summary>The addresses of a person's own settings.</summary>
internal static class AccountPaths
{
    extension(DeskLinks links)
    {
        public AccountLinks Account => new($"{links.HomePath}/meg");
    }
}

/// <summary>The page of a person's settings, and its forms.</summary>
internal sealed record AccountLinks(string Path) : DeskAddress(Path)
{
    public string MailPreferencesFormPath => $"{Path}/epost";

    public string AddPasskeyFormPath => $"{Path}/passnokkel";

    public string PasskeyChallengePath => $"{AddPasskeyFormPath}/start";
}
