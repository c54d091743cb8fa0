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
            "A key lets your website or another program do a job here for you."];
        public string ConnectProgram => words["Koble til et program", "Kople til eit program", "Connect a program"];
        public string NameOfProgram => words[
            "Navn på programmet (ikke på en person)",
            "Namn på programmet (ikkje på ein person)",
            "Name of the program (not of a person)"];
        public string PurposeOfProgram => words["Hva skal det gjøre?", "Kva skal det gjere?", "What will it do?"];
        public string ChoosePurpose => words[
            "Velg hva programmet skal gjøre.",
            "Vel kva programmet skal gjere.",
            "Choose what the program will do."];
        public string ToSendPosts => words[
            "Publisere saker fra nettstedet vårt",
            "Publisere saker frå nettstaden vår",
            "Publish updates from our website"];
        public string ToHearOfChanges => words[
            "Få beskjed om endringer",
            "Få melding om endringar",
            "Be told of changes"];
        public string ToKeepActivities => words[
            "Legge inn og endre aktiviteter",
            "Leggje inn og endre aktivitetar",
            "Add and change activities"];
        public string AlsoCoversNews => words[
            "kan også lese utkast, og publisere og slette saker",
            "kan òg lese utkast, og publisere og slette saker",
            "can also read drafts, and publish and erase updates"];
        public string ToKeepOfferings => words[
            "Legge inn og endre faste tilbud",
            "Leggje inn og endre faste tilbod",
            "Add and change offerings"];
        public string ToRegisterPeople => words["Melde på folk", "Melde på folk", "Sign people up"];
        public string ToReadParticipants => words[
            "Melde på folk, og se hvem som deltar",
            "Melde på folk, og sjå kven som deltek",
            "Sign people up, and see who takes part"];
        public string MakeKey => words["Lag nøkkel", "Lag nøkkel", "Make a key"];
        public string ShowingNeedsNoKey => words[
            "Vis saker herfra på nettstedet deres, uten nøkkel",
            "Vis saker herifrå på nettstaden dykkar, utan nøkkel",
            "Show updates from here on your website, without a key"];
        public string NewKey => words["Ny nøkkel", "Ny nøkkel", "New key"];
        public string TheKey => words["Nøkkel", "Nøkkel", "Key"];
        public string KeyIsShownOnce => words[
            "Kopier nøkkelen nå. Du får ikke se den igjen.",
            "Kopier nøkkelen no. Du får ikkje sjå han att.",
            "Copy the key now. You will not see it again."];
        public string KeyIsAPassword => words[
            "Nøkkelen er som et passord. Gi den bare til den som setter opp programmet.",
            "Nøkkelen er som eit passord. Gi han berre til den som set opp programmet.",
            "The key is like a password. Give it only to the person who sets up the program."];
        public string ForTheDeveloper => words["Til utvikleren", "Til utviklaren", "For the developer"];
        public string ReadsParticipants => words[
            "Kan lese deltakerlister.",
            "Kan lese deltakarlister.",
            "Can read lists of participants."];
        public string ReadsNoParticipants => words[
            "Kan ikke lese deltakerlister.",
            "Kan ikkje lese deltakarlister.",
            "Cannot read lists of participants."];
        public string KeyMade => words["Laget", "Laga", "Made"];
        public string NeverUsed => words["aldri brukt", "aldri brukt", "never used"];
        public string KeyIsReplaced => words["Byttet ut.", "Bytt ut.", "Replaced."];
        public string KeyWorksUntil => words["Virker til", "Verkar til", "Works until"];
        public string RotateKey => words["Bytt nøkkel", "Byt nøkkel", "Replace the key"];
        public string RotatingMeans => words[
            "Bytter du nøkkel, virker den gamle i ett døgn til.",
            "Byter du nøkkel, verkar den gamle i eitt døgn til.",
            "If you replace the key, the old one works for another 24 hours."];
        public string RevokeKey => words["Sperr nøkkelen", "Sperr nøkkelen", "Revoke the key"];
        public string RevokingMeans => words[
            "Sperrer du nøkkelen, slutter den å virke med en gang. Det programmet har lagt inn, blir stående.",
            "Sperrar du nøkkelen, sluttar han å verke med ein gong. Det programmet har lagt inn, blir ståande.",
            "If you revoke the key, it stops working at once. What the program has added stays."];
        public string WebhookIsRetried => words[
            "Vi fortsetter å prøve.",
            "Vi held fram med å prøve.",
            "We will keep trying."];
        public string WebhookIsDisabled => words[
            "Vi har sluttet å prøve.",
            "Vi har slutta å prøve.",
            "We have stopped trying."];
        public string TellTheDeveloper => words[
            "Si fra til utvikleren:",
            "Sei frå til utviklaren:",
            "Tell the developer:"];

        public string WebhookFails(string host) => words[
            $"{host} får ikke beskjed om endringer.",
            $"{host} får ikkje melding om endringar.",
            $"{host} is not being told of changes."];

        public string PermissionsOf(KeyRequest key) => ProgramPurpose.Of(key) switch
        {
            { } purpose => purpose.Name(words),
            _ when key.Scopes.IsEmpty => words.MayDo(key.Role),
            _ => $"{words["Rettigheter", "Rettar", "Permissions"]}: {string.Join(", ", key.Scopes)}",
        };
    }
}
