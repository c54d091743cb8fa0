using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The texts of the operators' page.</summary>
internal static class OperationWords
{
    extension(DeskWords words)
    {
        public string RegionalCentre => words[
            "Regionalt brukerstyrt senter", "Regionalt brukarstyrt senter", "Regional user-run centre"];
        public string TheInstallation => words["Drift av nettstedet", "Drift av nettstaden", "Site administration"];
        public string HowTheOperatorSignsIn => words[
            "Hvordan vil du logge inn neste gang?", "Korleis vil du logge inn neste gong?", "How will you sign in next time?"];
        public string OpenCentreToWork => words[
            "Åpne et senter for å gjøre det som folkene der kan gjøre.",
            "Opne eit senter for å gjere det som folka der kan gjere.",
            "Open a centre to work on its behalf."];
        public string NewMemberOrganisation => words["Ny organisasjon", "Ny organisasjon", "New organisation"];
        public string KeysMenuLabel => words["API-nøkler", "API-nøklar", "API keys"];
        public string DevicesMenuLabel => words["Enhetene dine", "Einingane dine", "Your devices"];
        public string LeadBy => words["Ledes av", "Blir leidd av", "Led by"];
        public string SourcesInTrouble => words[
            "Kilder som ikke virker", "Kjelder som ikkje verkar", "Failing sources"];
        public string NewCentre => words["Nytt senter", "Nytt senter", "New centre"];
        public string PermanentAddress => words[
            "Adressen på nettstedet. Den kan ikke endres senere",
            "Adressa på nettstaden. Ho kan ikkje endrast seinare",
            "Web address (cannot be changed later)"];
        public string CheckTheAddress => words[
            "Se over adressen, og trykk på «Legg til» en gang til.",
            "Sjå over adressa, og trykk på «Legg til» ein gong til.",
            "Check the address, then press ‘Add’ again."];
        public string CloseCentre => words["Legg ned senteret", "Legg ned senteret", "Close down centre"];
        public string ClosingMeans => words[
            "Senteret blir borte fra alle lister, og går ut av andres kommende aktiviteter. Det som er publisert, blir stående, og adressen "
                + "forklarer hvor folk kan gå i stedet. Du kan angre, men da må senteret inviteres til aktivitetene på nytt.",
            "Senteret blir borte frå alle lister, og går ut av komande aktivitetar hos andre. Det som er publisert, blir ståande, og adressa "
                + "forklarer kvar folk kan gå i staden. Du kan angre, men då må senteret inviterast til aktivitetane på nytt.",
            "The centre will be removed from all listings, and from other centres’ upcoming activities. Anything it published will remain "
                + "on the site, and its page will tell people where to go instead. You can undo this, but it will need new invitations to those activities."];
        public string TakesOver => words["Hvem tar over?", "Kven tek over?", "Which centre is taking over?"];
        public string NoSuccessor => words["Ingen", "Ingen", "None"];
        public string ClosedCentres => words["Nedlagte sentre", "Nedlagde senter", "Closed centres"];
        public string ClosedSince => words["Lagt ned", "Lagt ned", "Closed down"];
        public string ReopenCentre => words["Ta med igjen", "Ta med att", "Reopen centre"];
        public string Keys => words["Programmer med nøkkel", "Program med nøkkel", "Apps with API keys"];
        public string NeverUsed => words["aldri brukt", "aldri brukt", "never used"];
        public string Revoke => words["Trekk tilbake", "Trekk tilbake", "Revoke"];
        public string RevokingMeans => words[
            "Programmet som bruker nøkkelen, slipper ikke inn lenger.",
            "Programmet som bruker nøkkelen, slepp ikkje inn lenger.",
            "The app that uses this key will lose access."];
        public string RevokingOperator => words[
            "Programmer som bruker denne nøkkelen til drift, slipper ikke inn lenger. Er det den eneste, lager serveren en ny når den starter igjen.",
            "Program som bruker denne nøkkelen til drift, slepp ikkje inn lenger. Er det den einaste, lagar tenaren ein ny når han startar att.",
            "Apps that use this operator key will lose access. If it is the only one, the server will create a new one when it restarts."];
        public string OperatorSignsOut => words[
            "Uten passnøkkel trenger du en ny lenke for å logge inn igjen. Kjør «network-backend-admin --sign-in-link» på serveren. "
                + "Bruker du ikke Debian-pakken, starter du serveren med --sign-in-link.",
            "Utan passnøkkel treng du ei ny lenke for å logge inn att. Køyr «network-backend-admin --sign-in-link» på tenaren. "
                + "Bruker du ikkje Debian-pakken, startar du tenaren med --sign-in-link.",
            "Without a passkey, you need a new link to sign in again. Run “network-backend-admin --sign-in-link” on the server. "
                + "If you do not use the Debian package, start the server with --sign-in-link."];
        public string OtherOrganisationsLead => words[
            "Kommuner, foreninger og andre som er med i nettverk sammen med sentrene.",
            "Kommunar, foreiningar og andre som er med i nettverk saman med sentera.",
            "Municipalities, associations and other organisations in the centres’ networks."];
        public string WhatKindOfOrganisation => words[
            "Hva slags organisasjon?", "Kva slags organisasjon?", "Type of organisation"];
        public string OrganisationNumber => words[
            "Organisasjonsnummer, hvis dere har det",
            "Organisasjonsnummer, om de har det",
            "Organisation number (optional)"];
        public string HasMail => words[
            "De som vil, får e-post når noe venter på dem.",
            "Dei som vil, får e-post når noko ventar på dei.",
            "Staff can choose to receive e-mail notifications about new tasks."];
        public string NoMailSince => words[
            "E-postserveren har ikke tatt imot noe siden",
            "E-posttenaren har ikkje teke imot noko sidan",
            "The mail server has not accepted any e-mail since"];
        public string HasNoMail => words[
            "Serveren sender ikke e-post ennå. Innstillingen NETWORK_SMTP slår det på.",
            "Tenaren sender ikkje e-post enno. Innstillinga NETWORK_SMTP slår det på.",
            "E-mail is not set up yet. Enable it with the NETWORK_SMTP setting."];

        /// <summary>The kinds of member organisations, with their display names.</summary>
        public ImmutableArray<(string Kind, string Name)> OrganisationKinds =>
        [
            ("municipality", words["Kommune", "Kommune", "Municipality"]),
            ("health-trust", words["Helseforetak", "Helseføretak", "Health trust"]),
            ("user-organisation", words["Brukerorganisasjon", "Brukarorganisasjon", "Service users’ organisation"]),
            ("carer-organisation", words["Pårørendeorganisasjon", "Pårørandeorganisasjon", "Carers’ organisation"]),
            ("competence-centre", words["Kompetansesenter", "Kompetansesenter", "Centre of expertise"]),
            ("education", words["Utdanning og forskning", "Utdanning og forskning", "Education and research"]),
            ("state-administrator", words["Statsforvalter", "Statsforvaltar", "County governor"]),
            ("ngo", words["Frivillig organisasjon", "Frivillig organisasjon", "Voluntary organisation"]),
        ];
    }
}
