using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.SignIn;
using NetworkBackend.Web.Desk.SignInByMail;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Account;

/// <summary>The help about one's own sign-in.</summary>
internal static class AccountHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithAccount =>
        [
            new(words["Slippe å be om en ny lenke", "Sleppe å be om ei ny lenke", "Sign in without a link"],
                words[
                    $"Velg **{words.MakePasskey}**. Neste gang logger du inn med fingeravtrykk, ansikt eller skjermlås.",
                    $"Vel **{words.MakePasskey}**. Neste gong loggar du inn med fingeravtrykk, ansikt eller skjermlås.",
                    $"Choose **{words.MakePasskey}**. From then on, you can sign in with your fingerprint, face or screen lock."],
                words[
                    "Adressen til skrivebordet er nettstedets adresse med **/desk** bak.",
                    "Adressa til skrivebordet er adressa til nettstaden med **/desk** bak.",
                    "To open the desk, add **/desk** to the end of the site’s address."]),
            new(words.SignInWithMail,
                words[
                    $"Sender nettstedet e-post, trykker du på **{words.SetSignInAddress}** innen 12 timer etter at du logget inn.",
                    $"Sender nettstaden e-post, trykkjer du på **{words.SetSignInAddress}** innan 12 timar etter at du logga inn.",
                    $"If e-mail is set up on this site, press **{words.SetSignInAddress}** within 12 hours of signing in."],
                words.MailboxSignsIn,
                words[
                    $"Senere velger du **{words.MailMeALink}** når du skal logge inn, også på en annen enhet.",
                    $"Seinare vel du **{words.MailMeALink}** når du skal logge inn, òg på ei anna eining.",
                    $"You can then choose **{words.MailMeALink}** to sign in on any device."]),
            new(words[
                "Logge ut en telefon du har mistet",
                "Logge ut ein telefon du har mista",
                "Sign out of a lost phone"],
                words[
                    $"Finn den i lista, og trykk på **{words.SignOutThere}**.",
                    $"Finn han i lista, og trykk på **{words.SignOutThere}**.",
                    $"Find it in the list and press **{words.SignOutThere}**."],
                words[
                    "Får telefonen innloggingslenkene dine på e-post? Bytt da passordet til e-posten først.",
                    "Får telefonen innloggingslenkene dine på e-post? Byt då passordet til e-posten først.",
                    "If your sign-in e-mails go to that phone, change your e-mail password first."]),
            new(words.SomebodyElseInside,
                words[
                    $"Velg **{words.SignOutEverywhere}**. En leder kan også gjøre det for deg, under **{words.Colleagues}**.",
                    $"Vel **{words.SignOutEverywhere}**. Ein leiar kan òg gjere det for deg, under **{words.Colleagues}**.",
                    $"Choose **{words.SignOutEverywhere}**. A leader can also do it for you, under **{words.Colleagues}**."],
                words.ChangeMailPassword),
        ];
    }
}
