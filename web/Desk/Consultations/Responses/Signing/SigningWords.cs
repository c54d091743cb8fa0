using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Signing;

/// <summary>The texts for answering whether a party signs a joint text.</summary>
internal static class SigningWords
{
    extension(DeskWords words)
    {
        public string ReadVersionIsUnknown => words[
            "Vi vet ikke hvilken versjon dere har lest, og kan ikke vise alt som er endret. Les hele teksten før dere svarer.",
            "Vi veit ikkje kva versjon de har lese, og kan ikkje vise alt som er endra. Les heile teksten før de svarer.",
            "We do not know which version you have read, so we cannot show every change. Read the whole text before you answer."];
        public string ReadVersionIsErased => words[
            "Teksten er endret, men versjonen dere leste, er slettet. Les teksten på nytt før dere svarer.",
            "Teksten er endra, men versjonen de las, er sletta. Les teksten på nytt før de svarer.",
            "The text has changed, but the version you read has been erased. Read it again before you answer."];
        public string SectionsAreReordered => words[
            "Delene står i en annen rekkefølge.",
            "Delane står i ei anna rekkjefølgje.",
            "The sections are in a different order."];
        public string AskOneOfTheseLeaders => words[
            "Spør en av disse:",
            "Spør ein av desse:",
            "Ask one of these colleagues:"];
        public string CentreHasNoLeader => words[
            "Ingen hos dere har rollen leder. Be den som drifter nettstedet, om hjelp.",
            "Ingen hos dykk har rolla leiar. Be den som driftar nettstaden, om hjelp.",
            "Nobody at your centre has that role. Ask the site’s operator for help."];
        public string LeaderWithoutName => words["Leder uten navn", "Leiar utan namn", "Unnamed leader"];
        public string LeaderGetsMail => words[
            "Får varsler på e-post",
            "Får varsel på e-post",
            "Gets e-mail notifications"];
        public string LeaderGetsNoMail => words[
            "Ikke varslet på e-post",
            "Ikkje varsla på e-post",
            "Not notified by e-mail"];
        public string CallTheirLeaders => words[
            "Hos disse får ingen leder e-post, eller ingen har logget inn. Ring dem, eller send en SMS.",
            "Hos desse får ingen leiar e-post, eller ingen har logga inn. Ring dei, eller send ein SMS.",
            "At these centres, no leader gets e-mail notifications, or nobody has signed in. Call or text them."];
        public string GoToAnswer => words["Gå til svaret deres", "Gå til svaret dykkar", "Go to your answer"];
        public string ChangedSinceYouTyped => words[
            "Teksten er endret siden du fylte ut svaret. Les den igjen før du svarer.",
            "Teksten er endra sidan du fylte ut svaret. Les han att før du svarer.",
            "The text has changed since you filled in this answer. Review it before you submit."];
        public string ShowAllChanges(int count) => words[
            $"Vis alle {count} endringene",
            $"Vis alle {count} endringane",
            $"Show all {count} changes"];
        public string ChangedSinceYouAnswered => words[
            "Dette er endret siden dere svarte",
            "Dette er endra sidan de svara",
            "Changes since you replied"];
        public string WillPartySignQuestion(string party) => words[
            $"Står {party} bak teksten?",
            $"Står {party} bak teksten?",
            $"Will {party} sign?"];
        public string AnswerYes => words["Ja", "Ja", "Yes"];
        public string AnswerWithReservation => words[
            "Ja, med et forbehold",
            "Ja, med eit atterhald",
            "Yes, with reservations"];
        public string AnswerNo => words["Nei", "Nei", "No"];
        public string ReservationOrReason => words[
            "Forbeholdet, eller hvorfor dere sier nei",
            "Atterhaldet, eller kvifor de seier nei",
            "Your reservations or reasons"];
        public string YesDropsEarlierStatement => words[
            "Velger du «Ja», blir ikke det dere skrev sist, med.",
            "Vel du «Ja», blir ikkje det de skreiv sist, med.",
            "If you choose ‘Yes’, what you wrote last time is left out."];
        public string ReasonIsNoReservation => words[
            "I feltet står grunnen til at dere sa nei. Skriv forbeholdet slik det skal stå i teksten, eller velg «Ja».",
            "I feltet står grunnen til at de sa nei. Skriv atterhaldet slik det skal stå i teksten, eller vel «Ja».",
            "The box still has your reason for declining. Write your reservations as they should appear, or choose ‘Yes’."];
        public string WhatALetterShows => words[
            "Navnet på organisasjonen, svaret og det dere skriver her, blir offentlig sammen med teksten.",
            "Namnet på organisasjonen, svaret og det de skriv her, blir offentleg saman med teksten.",
            "Your organisation’s name, answer and any statement will be published with the text."];
        public string SilentPartyIsNotNamed => words[
            "Svarer dere ikke, blir dere ikke nevnt.",
            "Svarer de ikkje, blir de ikkje nemnde.",
            "If you do not reply, you will not be named."];
        public string EarlierAnswerStands => words[
            "Svaret dere har gitt, står til dere endrer det.",
            "Svaret de har gitt, står til de endrar det.",
            "Your earlier answer stands until you change it."];
        public string WordlessNoIsPrinted => words[
            "Et nei uten ord står som «Signerer ikke».",
            "Eit nei utan ord står som «Signerer ikkje».",
            "If you decline without giving a reason, the letter will say ‘Did not sign’."];
        public string WhatAnOpEdShows => words[
            "Sier dere ja, blir navnet på organisasjonen og forbeholdet offentlig sammen med kronikken. Et nei "
            + "ser bare de som er med, og de som drifter nettstedet.",
            "Seier de ja, blir namnet på organisasjonen og atterhaldet offentleg saman med kronikken. Eit nei ser"
            + " berre dei som er med, og dei som driftar nettstaden.",
            "If you sign, your organisation’s name and any reservations will be published with the op-ed. If you decline, only the invited organisations and the site’s operators can see that."];
        public string ExceptWholeSections => words[
            "Forbehold om hele deler",
            "Atterhald om heile delar",
            "Exclude whole sections"];
        public string NotBehind => words["Vi står ikke bak:", "Vi står ikkje bak:", "Exclude:"];
        public string GiveAnswer => words["Gi svar", "Gi svar", "Submit answer"];
    }
}
