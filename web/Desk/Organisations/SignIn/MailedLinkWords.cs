using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>The texts about links by e-mail.</summary>
internal static class MailedLinkWords
{
    extension(DeskWords words)
    {
        public string CanSendLinkToNotice(string address) => words[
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
            "E-mail not received?"];
        public string ConfirmMyAddress => words[
            "Bekreft adressen",
            "Stadfest adressa",
            "Confirm address"];
    }
}
