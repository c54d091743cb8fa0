using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.SignUps;

/// <summary>The texts for people who leave their private page on a borrowed machine.</summary>
internal static class LeavingWords
{
    extension(DeskWords words)
    {
        public string IsMachineBorrowed => words[
            "Lånt maskin, eller har andre lenken?",
            "Lånt maskin, eller har andre lenka?",
            "Shared device, or does someone have your link?"];
        public string LinkOpensSignUp => words[
            "Alle som har lenken, kan se og endre påmeldingen din. Lager du en ny, virker ingen av de gamle mer.",
            "Alle som har lenka, kan sjå og endre påmeldinga di. Lagar du ei ny, verkar ingen av dei gamle meir.",
            "Anyone with this link can see and change your sign-up. If you create a new one, all the old ones will stop working."];
        public string LeavingABorrowedMachine => words[
            "Jeg går fra en lånt maskin", "Eg går frå ei lånt maskin", "I am leaving a shared device"];
        public string LeavingEndsLink => words[
            "Vil du stenge lenken? Da slutter alle lenker til denne påmeldingen å virke, på alle enheter.",
            "Vil du stengje lenka? Då sluttar alle lenker til denne påmeldinga å verke, på alle einingar.",
            "Do you want to deactivate this link? All links to this sign-up will stop working, on every device."];
        public string YouStaySignedUp => words[
            "Du blir ikke meldt av.", "Du blir ikkje meld av.", "Your sign-up will not be cancelled."];
        public string NewLinkGoesTo(string address) => words[
            $"Vi sender en ny lenke til {address}.",
            $"Vi sender ei ny lenke til {address}.",
            $"We will send a new link to {address}."];
        public string CalendarAddressEnds => words[
            "Abonnerer du på avtalen i kalenderen, må du slette abonnementet og legge det inn på nytt.",
            "Abonnerer du på avtala i kalenderen, må du slette abonnementet og leggje det inn på nytt.",
            "If your calendar subscribes to this appointment, you will need to delete the subscription and add it again."];
        public string NewLinkGoesByMail => words[
            "Vi sender en ny lenke til e-postadressen i påmeldingen.",
            "Vi sender ei ny lenke til e-postadressa i påmeldinga.",
            "We will send a new link to the e-mail address you signed up with."];
        public string NoLinkByMail => words[
            "Du får ingen ny lenke på e-post.", "Du får inga ny lenke på e-post.", "You will not receive a new link by e-mail."];
        public string CallForNewLink(string organiser) => words[
            $"Ring {organiser} hvis du trenger en ny.",
            $"Ring {organiser} om du treng ei ny.",
            $"Call {organiser} if you need a new one."];
        public string LeaveSafely => words["Steng lenken og gå ut", "Steng lenka og gå ut", "Deactivate link and leave"];
        public string LinkIsEnded => words["Lenken er stengt", "Lenka er stengd", "Your link has been deactivated"];
        public string SignUpIsUnchanged => words[
            "Påmeldingen din er som før. Lukk vinduet før du går.",
            "Påmeldinga di er som før. Lukk vindauget før du går.",
            "Your sign-up has not changed. Close this window before you leave."];
        public string RingWithoutNewLink => words[
            "Mangler du en ny lenke? Ring, så får du den.",
            "Manglar du ei ny lenke? Ring, så får du ho.",
            "If you do not receive a new link, give us a call."];
        public string LinkMayStillWork => words[
            "Vi fikk ikke stengt lenken", "Vi fekk ikkje stengt lenka", "We could not deactivate your link"];
    }
}
