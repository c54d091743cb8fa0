using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>What the desk says about signing in.</summary>
internal sealed class SignInMessages : IDeskMessages
{
    public static DeskMessage SignedIn { get; } =
        new("innlogget", "Du er logget inn.", "Du er logga inn.", "You are signed in.");

    public static DeskMessage SignedInOnSharedDevice { get; } =
        new("innlogget-delt", "Du er logget inn.", "Du er logga inn.", "You are signed in.");

    public static DeskMessage SignedOut { get; } =
        new("ute", "Du er logget ut.", "Du er logga ut.", "You have signed out.");

    public static DeskMessage SignInAddressSet { get; } = new(
        "innloggingsadresse",
        "Nå kan du logge inn med e-post, også på andre enheter.",
        "No kan du logge inn med e-post, òg på andre einingar.",
        "You can now sign in by e-mail on any device.");

    public static DeskMessage SignInAddressRemoved { get; } = new(
        "innloggingsadresse-fjernet",
        "Innloggingsadressen er fjernet.",
        "Innloggingsadressa er fjerna.",
        "Sign-in address removed.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "mail.address_public",
            "Denne adressen står på den åpne siden deres, eller hos et annet senter. Bruk en annen, som bare du leser.",
            "Denne adressa står på den opne sida dykkar, eller hos eit anna senter. Bruk ei anna, som berre du les.",
            "This address appears on your public page or another centre’s. Use a private address that only you can access."),
        new(
            "mail.address_taken",
            "En kollega logger inn med denne adressen. Bruk en som bare du leser.",
            "Ein kollega loggar inn med denne adressa. Bruk ei som berre du les.",
            "A colleague already signs in with this address. Use one that only you can access."),
        new(
            "mail.address_shared",
            "En kollega får varsler til denne adressen. Bruk en som bare du leser.",
            "Ein kollega får varsel til denne adressa. Bruk ei som berre du les.",
            "A colleague receives notifications at this address. Use one that only you can access."),
        new(
            "mail.address_signs_in",
            "En av dere logger inn med denne e-postadressen, og vi sender ikke innloggingslenker til offentlige adresser. Bruk en annen adresse her, eller bytt innloggingsadressen først.",
            "Ein av dykk loggar inn med denne e-postadressa, og vi sender ikkje innloggingslenker til offentlege adresser. Bruk ei anna adresse her, eller byt innloggingsadressa først.",
            "Someone on your team signs in with this e-mail address, and we never send sign-in links to public addresses. Use a different address here, or change the sign-in address first."),
        new(
            "mail.address_unchanged",
            "Du logger allerede inn med denne adressen.",
            "Du loggar allereie inn med denne adressa.",
            "You already sign in with this address."),
        new(
            "mail.daily_limit",
            "Du har bedt om ti lenker det siste døgnet, så vi sender ikke flere nå.",
            "Du har bede om ti lenker det siste døgnet, så vi sender ikkje fleire no.",
            "You have reached the limit of ten links in 24 hours. Please try again later."),
        new(
            "mail.link_unavailable",
            "Du kan ikke få lenke på e-post her. Logg inn på nytt i stedet.",
            "Du kan ikkje få lenke på e-post her. Logg inn på nytt i staden.",
            "We cannot e-mail you a link from here. Sign in again instead."),
        new(
            "mail.sign_in_again",
            "Logg inn på nytt med passnøkkel eller lenke før du bekrefter adressen.",
            "Logg inn på nytt med passnøkkel eller lenke før du stadfestar adressa.",
            "To confirm this address, first sign in again with a passkey or a link."),
        new(
            "mail.link_ended",
            "Lenken er brukt eller for gammel. Bruk den nyeste e-posten, eller be om en ny lenke.",
            "Lenka er brukt eller for gammal. Bruk den nyaste e-posten, eller be om ei ny lenke.",
            "This link has expired or has already been used. Use the latest e-mail or request a new link."),
        new(
            "mail.link_of_other_session",
            "Lenken virker bare i nettleseren der du ba om den. Kopier den, og åpne den der.",
            "Lenka verkar berre i nettlesaren der du bad om henne. Kopier henne, og opne henne der.",
            "This link only works in the browser you requested it from. Copy the link and paste it into that browser."),
    ];
}
