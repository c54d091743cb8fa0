using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>The texts about links by e-mail.</summary>
internal static class MailedLinkWords
{
    extension(DeskWords words)
    {
        public string AnswerIsKept => words[
            "Svaret er ikke sendt ennå. Vi tar vare på det, så du kan sende det etterpå.",
            "Svaret er ikkje sendt enno. Vi tek vare på det, så du kan sende det etterpå.",
            "Your answer is not sent yet. We keep it, so that you can send it afterwards."];
        public string LinkGoesTo(string address) => words[
            $"Vi kan sende en lenke til {address}.",
            $"Vi kan sende ei lenke til {address}.",
            $"We can send a link to {address}."];
        public string MailMeALink => words[
            "Send meg en lenke",
            "Send meg ei lenke",
            "Send me a link"];
        public string NoMailComes => words[
            "Kommer det ingen e-post?",
            "Kjem det ingen e-post?",
            "Has no e-mail arrived?"];
        public string PressToAnswer => words[
            "Trykk på knappen, så kommer du tilbake til svaret ditt.",
            "Trykk på knappen, så kjem du tilbake til svaret ditt.",
            "Press the button to return to your answer."];
        public string PressToConfirmAddress => words[
            "Trykk på knappen for å bekrefte e-postadressen din.",
            "Trykk på knappen for å stadfeste e-postadressa di.",
            "Press the button to confirm your e-mail address."];
        public string ItIsMe => words[
            "Ja, det er meg",
            "Ja, det er meg",
            "Yes, it is me"];
        public string ConfirmMyAddress => words[
            "Bekreft adressen",
            "Stadfest adressa",
            "Confirm the address"];
        public string WhyConfirmAddress => words[
            "Med en bekreftet e-postadresse kan du signere felles tekster også uten passnøkkel. Den logger deg ikke inn.",
            "Med ei stadfesta e-postadresse kan du signere felles tekstar òg utan passnøkkel. Ho loggar deg ikkje inn.",
            "With a confirmed e-mail address, you can sign joint texts even without a passkey. It does not sign you in."];
        public string ConfirmAfterSignIn => words[
            "Du kan bekrefte den de første 12 timene etter at du har logget inn.",
            "Du kan stadfeste henne dei første 12 timane etter at du har logga inn.",
            "You can confirm it in the first 12 hours after you sign in."];
        public string AddressIsConfirmed => words[
            "Adressen er bekreftet. Endrer du den, må du bekrefte den nye.",
            "Adressa er stadfesta. Endrar du henne, må du stadfeste den nye.",
            "The address is confirmed. If you change it, you must confirm the new one."];
    }
}
