using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.SignInByMail;

/// <summary>The addresses of signing in by e-mail.</summary>
internal static class SignInMailPaths
{
    public const string RequestLink = $"{DeskLinks.SignIn}/epost";

    extension(DeskLinks links)
    {
        public SignInAddressLinks SignInAddress => new($"{links.HomePath}/innlogging");
    }
}

/// <summary>The page of a person's sign-in address, and its forms.</summary>
internal sealed record SignInAddressLinks(string Path) : DeskAddress(Path)
{
    public string Confirm => $"{Path}/bekreft";

    public string Revoke => $"{Path}/fjern";

    public string SendLink => $"{Path}/send";
}
