using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Colleagues;

/// <summary>The texts about colleagues and their roles.</summary>
internal static class ColleagueWords
{
    extension(DeskWords words)
    {
        public string RegisterAnew => words[
            "Jobber kollegaen også på et annet senter? Legg til kollegaen her likevel.",
            "Jobbar kollegaen òg på eit anna senter? Legg til kollegaen her likevel.",
            "Add your colleague here even if they already work at another centre."];
        public string OperatorRaises => words[
            "Skal denne kollegaen kunne gjøre mer? Be den driftsansvarlige om det, eller fjern kollegaen og legg til på nytt.",
            "Skal denne kollegaen kunne gjere meir? Be den driftsansvarlege om det, eller fjern kollegaen og legg til på nytt.",
            "To give this colleague more access, either contact the operator or remove the colleague and add them again."];
        public string RemovingMeans => words[
            "Da blir kollegaen logget ut med en gang og kommer ikke inn igjen. Det kollegaen har skrevet, blir stående.",
            "Då blir kollegaen logga ut med ein gong og kjem ikkje inn att. Det kollegaen har skrive, blir ståande.",
            "They will be signed out immediately and lose access. Anything they have written will be kept."];
        public string Colleagues => words["Kolleger", "Kollegaer", "Colleagues"];
        public string Change => words["Endre", "Endre", "Manage"];
        public string AddColleague => words["Ny kollega", "Ny kollega", "Add a colleague"];
        public string WhatMayTheyDo => words[
            "Hva skal kollegaen kunne gjøre?", "Kva skal kollegaen kunne gjere?", "What should they be able to do?"];
        public string MakeLink => words["Lag lenke", "Lag lenke", "Create link"];
        public string NewLink => words["Ny lenke", "Ny lenke", "New link"];
        public string OnlyOnThisMachine => words[
            "Lenken virker bare på denne maskinen, fordi du har åpnet nettstedet som localhost. Åpne det på adressen som andre bruker, og lag en ny lenke der.",
            "Lenka verkar berre på denne maskina, fordi du har opna nettstaden som localhost. Opne han på adressa som andre bruker, og lag ei ny lenke der.",
            "This link will only work on this computer, because you opened the site as localhost. Open the site "
            + "at its public address and create a new link there."];
        public string RemoveColleague => words["Fjern fra senteret", "Fjern frå senteret", "Remove colleague"];
        public string HandItOver => words[
            "Kollegaen åpner lenken på sin egen telefon eller datamaskin, eller skanner koden.",
            "Kollegaen opnar lenka på sin eigen telefon eller datamaskin, eller skannar koden.",
            "Ask your colleague to open the link on their own phone or computer, or to scan the QR code."];
        public string LinkLasts => words[
            "Lenken kan brukes én gang, og må brukes innen en uke. Den virker bare så lenge du har rollen din.",
            "Lenka kan brukast éin gong, og må brukast innan ei veke. Ho verkar berre så lenge du har rolla di.",
            "The link can be used once and expires after a week. It only works while you keep your own role."];
        public string TheirLinksEnd => words[
            "Ubrukte lenker som kollegaen har laget til andre, slutter å virke.",
            "Ubrukte lenker som kollegaen har laga til andre, sluttar å verke.",
            "Any unused sign-in links they created for others will stop working."];
        public string EarlierLinksEnd => words[
            "Lenker som dere har gitt kollegaen før, virker ikke lenger.",
            "Lenker som de har gitt kollegaen før, verkar ikkje lenger.",
            "Any link that you gave this colleague earlier no longer works."];
        public string LinkHasEnded => words[
            "Denne lenken virker ikke lenger. Lag en ny hvis kollegaen trenger det.",
            "Denne lenka verkar ikkje lenger. Lag ei ny dersom kollegaen treng det.",
            "This link no longer works. Create a new one if your colleague needs it."];
        public string QrCode => words["Koden til lenken", "Koden til lenka", "QR code for the link"];
        public string SendAsText => words["Send som SMS", "Send som SMS", "Send by text"];
        public string SendAsMail => words["Send på e-post", "Send på e-post", "Send by e-mail"];
        public string LinkLabel => words["Innloggingslenke", "Innloggingslenke", "Sign-in link"];

        public string RemoveQuestion(string name) => words[$"Fjern {name}?", $"Fjern {name}?", $"Remove {name}?"];

        /// <summary>The text for a refusal that only this page shows; null for all others.</summary>
        public string? RoleRefusalMessage(Refusal refusal) => refusal.Code is "staff.needs_operator" or "person.not_found" ? words.OperatorRaises : null;

        public string RoleLabel(Role role) => role switch
        {
            Role.Reader => words["Kan lese", "Kan lese", "Can read"],
            Role.Editor => words["Kan skrive og svare", "Kan skrive og svare", "Can write and reply"],
            Role.Leader => words[
                "Leder: kan også legge til kolleger",
                "Leiar: kan òg leggje til kollegaer",
                "Leader: can also add colleagues"],
            Role.Operator => words["Driftsansvarlig", "Driftsansvarleg", "Operator"],
            _ => "",
        };

        /// <summary>The label of the button that grants a role.</summary>
        public string GrantRoleLabel(Role role) => role switch
        {
            Role.Reader => words["Kan bare lese", "Kan berre lese", "Make read-only"],
            Role.Editor => words["Kan skrive", "Kan skrive", "Make editor"],
            Role.Leader => words["Gjør til leder", "Gjer til leiar", "Make leader"],
            _ => "",
        };

        public string SignInLinkTitle(string name) => $"{words["Lenke til", "Lenke til", "Link for"]} {name}";

        public string SignInToOrganisationText(string name) => $"{words["Logg inn hos", "Logg inn hos", "Sign in to"]} {name}:";
    }
}
