using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The texts about seats that are offered to people on the waiting list.</summary>
internal static class SeatOfferWords
{
    extension(DeskWords words)
    {
        public string OfferedAPlace => words["Tilbudt plass", "Tilboden plass", "Offered a place"];
        public string SaidYes => words["Har takket ja", "Har takka ja", "Takes the place"];
        public string SaidNoToOffer => words["Har takket nei", "Har takka nei", "Says no"];
        public string HasNotBeenTold => words["Ikke varslet", "Ikkje varsla", "Has not been told"];
        public string ToldByEmail => words["Varslet på e-post", "Varsla på e-post", "Told by e-mail"];
        public string OfferReplyDue(string deadline) => words[
            $"Må svare innen {deadline}",
            $"Må svare innan {deadline}",
            $"Reply due by {deadline}"];
        public string NotToldOfOffer => words[
            "Personen har ikke fått beskjed.",
            "Personen har ikkje fått beskjed.",
            "They have not been told."];
        public string HasNoEmailAddress => words[
            "Vi har ingen e-postadresse.",
            "Vi har inga e-postadresse.",
            "We have no e-mail address for them."];
        public string HasNoContactDetails => words[
            "Vi har verken telefonnummer eller e-postadresse.",
            "Vi har verken telefonnummer eller e-postadresse.",
            "We have no phone number or e-mail address for them."];
        public string OfferMailNotDelivered(string address) => words[
            $"E-posten til {address} har ikke kommet fram.",
            $"E-posten til {address} har ikkje kome fram.",
            $"The e-mail to {address} has not been delivered."];
        public string CannotBeReached => words[
            "Får dere ikke svar? Meld av",
            "Får de ikkje svar? Meld av",
            "Cannot reach them? Cancel sign-up"];
        public string OthersAreWaiting(int people) => words[
            $"{people} til står på venteliste.",
            $"{people} til står på venteliste.",
            $"{people} more on the waiting list."];
        public string CallToOffer(string name, bool hasPhone) => hasPhone
            ? words[
                $"Ring {name} om en ledig plass",
                $"Ring {name} om ein ledig plass",
                $"Call {name} to offer a place"]
            : words[
                $"Kontakt {name} om en ledig plass",
                $"Kontakt {name} om ein ledig plass",
                $"Contact {name} to offer a place"];

        /// <summary>An offer is renewed while its e-mail is still being tried.</summary>
        public string OfferHeldUntil(string deadline, bool isRenewed) => isRenewed
            ? words[
                $"Plassen er holdt av minst til {deadline}.",
                $"Plassen er halden av minst til {deadline}.",
                $"The place is held until at least {deadline}."]
            : words[
                $"Plassen er holdt av til {deadline}. Uten svar blir personen meldt av da.",
                $"Plassen er halden av til {deadline}. Utan svar blir personen meld av då.",
                $"The place is held until {deadline}. If there is no answer by then, the sign-up is cancelled."];
    }
}
