using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Setup;

/// <summary>The texts about setting up a network and its centres.</summary>
internal static class SetupWords
{
    extension(DeskWords words)
    {
        public string SetupHeading => words["Fullfør oppsettet", "Fullfør oppsettet", "Finish setting up"];
        public string NameTheNetwork => words["Gi nettverket et navn", "Gi nettverket eit namn", "Name the network"];
        public string NameIsTheSites => words[
            "Nettstedet får det samme navnet.", "Nettstaden får det same namnet.", "This will also be the name of the site."];
        public string AddTheCentres => words["Legg til sentrene", "Legg til sentera", "Add the centres"];
        public string CentresArePublic => words[
            "Et senter vises på nettstedet med en gang.",
            "Eit senter blir vist på nettstaden med ein gong.",
            "Centres appear on the site straight away."];
        public string GiveLeadersLinks => words[
            "Gi hver leder en lenke", "Gi kvar leiar ei lenke", "Give each leader a link"];
        public string LeadersDoTheRest => words[
            "Lederen legger inn åpningstider og kolleger selv.",
            "Leiaren legg inn opningstider og kollegaer sjølv.",
            "Leaders can then add their own opening hours and colleagues."];
        public string CentresWithoutLeaderNotice(int count) => words[
            $"Sentre uten leder: {count}.", $"Senter utan leiar: {count}.", $"Centres without a leader: {count}."];
        public string ChooseCoordinator => words[
            "Velg hvem som koordinerer", "Vel kven som koordinerer", "Choose the coordinators"];
        public string CoordinatorsWritePages => words[
            "Koordinatorene skriver «Om oss» og de andre faste sidene.",
            "Koordinatorane skriv «Om oss» og dei andre faste sidene.",
            "The coordinators write ‘About us’ and the other standard pages."];
        public string BackupStepHint => words[
            "Tar dere kopier på en annen måte, slår du av varselet under «Sikkerhetskopier».",
            "Tek de kopiar på ein annan måte, slår du av varselet under «Tryggingskopiar».",
            "If you use another method, turn off the warning under ‘Backups’."];
        public string NameAContact => words[
            "Oppgi en kontakt for nettverket",
            "Oppgi ein kontakt for nettverket",
            "Add a contact for the network"];
        public string LeadersNeedContact => words[
            "Ledere som ikke kommer inn, trenger noen å spørre.",
            "Leiarar som ikkje kjem inn, treng nokon å spørje.",
            "Leaders need someone to ask if they are locked out."];
        public string StillMissing => words["Mangler", "Manglar", "Missing:"];
        public string CentreIsReady => words[
            "Senteret har alt det trenger for å komme i gang.",
            "Senteret har alt det treng for å kome i gang.",
            "This centre is ready to use."];
        public string OpenTheirDesk => words[
            "Arbeid som dette senteret", "Arbeid som dette senteret", "Open this centre’s desk"];
        public string LeadersAndLinks => words["Ledere og lenker", "Leiarar og lenker", "Leaders and sign-in links"];
        public string NewNetwork => words["Nytt nettverk", "Nytt nettverk", "New network"];
        public string LastDayOfNetwork => words[
            "Siste dag, hvis det er et læringsnettverk",
            "Siste dag, om det er eit læringsnettverk",
            "End date (learning networks only)"];
        public string WriteLastDay => words[
            "Velg en dato som siste dag, eller la feltet stå tomt.",
            "Vel ein dato som siste dag, eller lat feltet stå tomt.",
            "Choose an end date or leave it blank."];
        public string NetworkAlreadyNamed(string name) => words[
            $"Nettverket heter allerede {name}. Du kan endre navnet under «Nettverk».",
            $"Nettverket heiter alt {name}. Du kan endre namnet under «Nettverk».",
            $"The network is already called {name}. You can rename it under ‘Networks’."];
        public string InTheNetwork => words["Med i nettverket", "Med i nettverket", "Members"];
        public string AddOrChangeMembers => words[
            "Ta med noen, eller endre rollen deres",
            "Ta med nokon, eller endre rolla deira",
            "Add members or change roles"];
        public string MembersHaveAgreed => words[
            "De blir med uten å bli spurt her, så avtal det med dem først.",
            "Dei blir med utan å bli spurde her, så avtal det med dei først.",
            "They will be added without an invitation, so check with them first."];
        public string WhichMembers => words["Hvem?", "Kven?", "Organisations"];
        public string RoleInNetwork => words["Rolle", "Rolle", "Role"];
        public string ChooseMembers => words[
            "Kryss av for minst ett senter eller én organisasjon.",
            "Kryss av for minst eitt senter eller éin organisasjon.",
            "Tick at least one centre or organisation."];
        public string MembersNotChanged(string names) => words[
            $"Dette gikk ikke for {names}. Prøv en gang til.",
            $"Dette gjekk ikkje for {names}. Prøv ein gong til.",
            $"We could not update {names}. Please try again."];
        public string EndMembership => words["Meld ut", "Meld ut", "End membership"];
        public string WhoseMembershipEnds => words[
            "Hvem skal meldes ut?",
            "Kven skal meldast ut?",
            "Member to remove"];
        public string RenameNetwork => words["Endre navnet", "Endre namnet", "Rename network"];

        public string MissingStepLabel(MissingSetupStep step) => step switch
        {
            MissingSetupStep.Leader => words["leder", "leiar", "a leader"],
            MissingSetupStep.FirstSignIn => words["første innlogging", "første innlogging", "a first sign-in"],
            MissingSetupStep.Telephone => words["telefonnummer", "telefonnummer", "a phone number"],
            MissingSetupStep.Address => words["adresse", "adresse", "an address"],
            _ => words["åpningstider", "opningstider", "opening hours"],
        };
    }
}
