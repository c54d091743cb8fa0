namespace NetworkBackend.Web.SignUps;

/// <summary>The values of the buttons of a participant's own page.</summary>
internal static class SignUpButtons
{
    public const string Certificate = "bevis";
    public const string Correct = "rett";
    public const string ReplaceLink = "ny-lenke";
    public const string Erase = "slett";
    public const string AcceptOffer = "ja";
    public const string Cancel = "avmeld";

    /// <summary>The button that ends the link on a borrowed machine.</summary>
    public const string Leave = "forlat";

    public static ImmutableArray<string> All { get; } =
    [Certificate, Correct, ReplaceLink, Erase, AcceptOffer, Cancel, Leave];
}
