using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>The addresses of signing in and out.</summary>
internal static class SignInPaths
{
    public const string Passkey = $"{DeskLinks.SignIn}/passnokkel";

    public const string PasskeyChallenge = $"{Passkey}/start";

    extension(DeskLinks links)
    {
        public string SignOut => $"{links.HomePath}/logg-ut";
    }
}
