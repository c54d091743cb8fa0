using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Programs;

/// <summary>The texts about programs and their keys.</summary>
internal static class ProgramWords
{
    extension(DeskWords words)
    {
        public string ConnectedPrograms => words["API-nøkler", "API-nøklar", "API keys"];
        public string ProgramsLead => words[
            "Med en nøkkel kan nettstedet deres eller et annet program gjøre en jobb her for dere.",
            "Med ein nøkkel kan nettstaden dykkar eller eit anna program gjere ein jobb her for dykk.",
            "An API key lets your website or another app act on your behalf."];
        public string ConnectProgram => words["Koble til et program", "Kople til eit program", "Connect an app"];
        public string NameOfProgram => words[
            "Navn på programmet (ikke på en person)",
            "Namn på programmet (ikkje på ein person)",
            "App name (not a person’s name)"];
        public string PurposeOfProgram => words[
            "Hva skal det gjøre? Du kan velge flere.",
            "Kva skal det gjere? Du kan velje fleire.",
            "What can it do? Tick all that apply."];
        public string ChoosePurpose => words[
            "Velg hva programmet skal gjøre.",
            "Vel kva programmet skal gjere.",
            "Choose what the app can do."];
        public string ToSendPosts => words[
            "Publisere saker fra nettstedet vårt",
            "Publisere saker frå nettstaden vår",
            "Publish updates from your website"];
        public string ToHearOfChanges => words[
            "Få beskjed om endringer",
            "Få melding om endringar",
            "Receive webhooks"];
        public string ToKeepActivities => words[
            "Legge inn og endre aktiviteter",
            "Leggje inn og endre aktivitetar",
            "Add and edit activities"];
        public string ToAnswerInvitations => words[
            "Svare på invitasjoner til felles saker",
            "Svare på invitasjonar til felles saker",
            "Respond to invitations to co-publish"];
        public string ToWorkOnResponses => words[
            "Skrive og sende høringssvar",
            "Skrive og sende høyringssvar",
            "Write and send consultation responses"];
        public string ToKeepOfferings => words[
            "Legge inn og endre faste tilbud",
            "Leggje inn og endre faste tilbod",
            "Add and edit offerings"];
        public string ToSetHours => words["Endre åpningstider", "Endre opningstider", "Set opening hours"];
        public string ToRegisterPeople => words["Melde på folk", "Melde på folk", "Sign people up"];
        public string ToReadParticipants => words[
            "Melde på folk, og se hvem som deltar",
            "Melde på folk, og sjå kven som deltek",
            "Sign people up and see participants"];
        public string RightsToPosts => words[
            "Kan lese utkast, invitere andre, og publisere, rette og slette saker, bilder og filer.",
            "Kan lese utkast, invitere andre, og publisere, rette og slette saker, bilete og filer.",
            "Can read drafts, invite co-publishers, and publish, edit and erase updates, photos and files."];
        public string RightsToInvitations => words[
            "Kan se oppgavene deres, og si ja eller nei til at dere står bak saker fra andre.",
            "Kan sjå oppgåvene dykkar, og seie ja eller nei til at de står bak saker frå andre.",
            "Can see your tasks, and accept or decline invitations to co-publish."];
        public string RightsToResponses => words[
            "Kan legge inn høringer, se oppgavene deres, og lese, skrive, publisere og slette felles tekster. Kan ikke signere. Det gjør en leder her.",
            "Kan leggje inn høyringar, sjå oppgåvene dykkar, og lese, skrive, publisere og slette felles tekstar. Kan ikkje signere. Det gjer ein leiar her.",
            "Can add consultations, see your tasks, and read, write, publish and erase joint texts. Cannot sign, as only a leader can do that from the desk."];
        public string RightsToActivities => words[
            "Kan publisere og avlyse aktiviteter, og si ja til å arrangere med andre. Kan også lese utkast, og publisere og slette saker.",
            "Kan publisere og avlyse aktivitetar, og seie ja til å arrangere med andre. Kan òg lese utkast, og publisere og slette saker.",
            "Can publish and cancel activities, and agree to co-organise. Can also read drafts, and publish and erase updates."];
        public string RightsToOfferings => words[
            "Kan publisere og avslutte tilbud, avlyse enkelte dager, og føre og lese besøkstall.",
            "Kan publisere og avslutte tilbod, avlyse enkelte dagar, og føre og lese besøkstal.",
            "Can publish and end offerings, cancel single dates, and enter and read numbers of visits."];
        public string RightsToHours => words[
            "Kan endre åpningstidene, og stenge senteret enkelte dager.",
            "Kan endre opningstidene, og stengje senteret enkelte dagar.",
            "Can change the opening hours, and close the centre on single days."];
        public string RightsToOwnRegistrations => words[
            "Kan rette og slette påmeldingene det selv har lagt inn. Ser ingen andre deltakere.",
            "Kan rette og slette påmeldingane det sjølv har lagt inn. Ser ingen andre deltakarar.",
            "Can edit and erase the sign-ups it created. Cannot see other participants."];
        public string RightsToParticipants => words[
            "Kan se, rette og slette alle påmeldinger hos dere. Hvem som deltar, er helseopplysninger.",
            "Kan sjå, rette og slette alle påmeldingar hos dykk. Kven som deltek, er helseopplysningar.",
            "Can see, edit and erase all your sign-ups. Attendance is classed as health information."];
        public string RightsToWebhooks => words[
            "Kan få beskjed når noe blir publisert, rettet eller fjernet her, og velge hvor beskjedene skal gå.",
            "Kan få melding når noko blir publisert, retta eller fjerna her, og velje kvar meldingane skal gå.",
            "Can be notified when something is published, edited or removed, and choose where notifications are sent."];
        public string MakeKey => words["Lag nøkkel", "Lag nøkkel", "Create key"];
        public string ShowingNeedsNoKey => words[
            "Vis saker herfra på nettstedet deres, uten nøkkel",
            "Vis saker herifrå på nettstaden dykkar, utan nøkkel",
            "Embed updates on your website without a key"];
        public string NewKey => words["Ny nøkkel", "Ny nøkkel", "New key"];
        public string TheKey => words["Nøkkel", "Nøkkel", "Key"];
        public string KeyIsShownOnce => words[
            "Kopier nøkkelen nå. Du får ikke se den igjen.",
            "Kopier nøkkelen no. Du får ikkje sjå han att.",
            "Copy this key now. It will not be shown again."];
        public string KeyIsAPassword => words[
            "Nøkkelen er som et passord. Gi den bare til den som setter opp programmet.",
            "Nøkkelen er som eit passord. Gi han berre til den som set opp programmet.",
            "Treat the key like a password. Only share it with the person setting up the app."];
        public string ForTheDeveloper => words["Til utvikleren", "Til utviklaren", "For the developer"];
        public string ReadsParticipants => words[
            "Kan lese deltakerlister.",
            "Kan lese deltakarlister.",
            "Can see participant lists."];
        public string ReadsNoParticipants => words[
            "Kan ikke lese deltakerlister.",
            "Kan ikkje lese deltakarlister.",
            "Cannot see participant lists."];
        public string KeyWasMadeFor => words["Ble laget for:", "Vart laga for:", "Originally created for:"];
        public string MadeByFormerLeader => words[
            "En tidligere leder har laget nøkkelen, og kan ha en kopi.",
            "Ein tidlegare leiar har laga nøkkelen, og kan ha ein kopi.",
            "A former leader created this key, and may have a copy."];
        public string ReplaceOrRevoke => words[
            "Bytt den, eller sperr den hvis ingen bruker den.",
            "Byt han, eller sperr han dersom ingen bruker han.",
            "Replace it, or revoke it if it is no longer used."];
        public string ReplaceToReadParticipants => words[
            "Bytt den, og gi programmet den nye. Da kan det lese deltakerlister igjen.",
            "Byt han, og gi programmet den nye. Då kan det lese deltakarlister igjen.",
            "Replace it and give the app the new key, so that it can see participant lists again."];
        public string KeyMade => words["Laget", "Laga", "Created"];
        public string NeverUsed => words["aldri brukt", "aldri brukt", "never used"];
        public string KeyIsReplaced => words["Byttet ut.", "Bytt ut.", "Replaced."];
        public string KeyWorksUntil => words["Virker til", "Verkar til", "Valid until"];
        public string RotateKey => words["Bytt nøkkel", "Byt nøkkel", "Replace key"];
        public string RotatingMeans => words[
            "Bytter du nøkkel, virker den gamle i ett døgn til.",
            "Byter du nøkkel, verkar den gamle i eitt døgn til.",
            "If you replace the key, the old one keeps working for 24 hours."];
        public string RevokeKey => words["Sperr nøkkelen", "Sperr nøkkelen", "Revoke key"];
        public string RevokingMeans => words[
            "Sperrer du nøkkelen, slutter den å virke med en gang. Det programmet har lagt inn, blir stående.",
            "Sperrar du nøkkelen, sluttar han å verke med ein gong. Det programmet har lagt inn, blir ståande.",
            "If you revoke the key, it stops working immediately. Anything the app has added is kept."];
        public string StepsForLeakedKey => words[
            "Har andre fått tak i nøkkelen? Bytt den først, og sperr så bare den gamle.",
            "Har andre fått tak i nøkkelen? Byt han først, og sperr så berre den gamle.",
            "If the key has been compromised, replace it first, then revoke only the old one."];
        public string NewKeyForgets => words[
            "Lager du en helt ny nøkkel i stedet for å bytte, husker den ikke hva programmet har sendt før. "
                + "Da kan saker og påmeldinger komme dobbelt, og slettede navn kan komme tilbake.",
            "Lagar du ein heilt ny nøkkel i staden for å byte, hugsar han ikkje kva programmet har sendt før. "
                + "Då kan saker og påmeldingar kome dobbelt, og sletta namn kan kome tilbake.",
            "Unlike a replacement, a brand-new key does not remember what the app has already sent. "
                + "Updates and sign-ups may then be duplicated, and erased names may come back."];
        public string WebhookIsRetried => words[
            "Vi fortsetter å prøve.",
            "Vi held fram med å prøve.",
            "We will keep retrying."];
        public string WebhookIsDisabled => words[
            "Vi har sluttet å prøve.",
            "Vi har slutta å prøve.",
            "We have stopped retrying."];
        public string TellTheDeveloper => words[
            "Si fra til utvikleren:",
            "Sei frå til utviklaren:",
            "Tell the developer:"];

        public string WebhookFailureWarning(string host) => words[
            $"{host} får ikke beskjed om endringer.",
            $"{host} får ikkje melding om endringar.",
            $"{host} is not receiving webhooks."];

        public string DescribePermissions(KeyRequest key) => ProgramPurpose.PurposesOfKey(key) switch
        {
            { IsEmpty: false } purposes => string.Join(". ", purposes.Select(it => it.Label(words))),
            _ when key.Scopes.IsEmpty => words.RoleLabel(key.Role),
            _ => $"{words["Rettigheter", "Rettar", "Permissions"]}: {string.Join(", ", key.Scopes)}",
        };
    }
}
