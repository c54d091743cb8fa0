using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Parties;

/// <summary>The texts about who takes part in a joint text.</summary>
internal static class PartyWords
{
    extension(DeskWords words)
    {
        public string AskMore => words["Spør flere", "Spør fleire", "Invite more organisations"];
        public string OnlyAddedAreTold => words[
            "De nye får lese teksten og alle kommentarene. Bare de får beskjed.",
            "Dei nye får lese teksten og alle kommentarane. Berre dei får beskjed.",
            "They will be able to read the text and all comments. No one else will be notified."];
        public string LeadsTheWork => words["leder arbeidet", "leier arbeidet", "is the lead"];
        public string LeadAfterName => words["leder arbeidet", "leier arbeidet", "lead"];
        public string DescribeLead(string centre, bool hasGivenUp) => hasGivenUp
            ? words[
                $"{centre} begynte på et felles svar, men arbeidet er gitt opp",
                $"{centre} byrja på eit felles svar, men arbeidet er gitt opp",
                $"{centre} started a joint response, but it was abandoned"]
            : words[
                $"{centre} leder arbeidet med et felles svar",
                $"{centre} leier arbeidet med eit felles svar",
                $"{centre} is leading a joint response"];
        public string AskToJoin => words[
            "Vil dere være med? Ring eller skriv til dem, så kan de ta dere med. Da får dere lese teksten.",
            "Vil de vere med? Ring eller skriv til dei, så kan dei ta dykk med. Då får de lese teksten.",
            "To read the text and take part, call or e-mail them to ask for an invitation."];
        public string AskToResume => words[
            "Vil dere svare likevel? Spør om de kan ta opp arbeidet igjen, og ta dere med.",
            "Vil de svare likevel? Spør om dei kan ta opp att arbeidet, og ta dykk med.",
            "If you would still like to respond, ask them to reopen the text and invite you."];
        public string YouHaveNoPart => words[
            "Dere er ikke med på noe svar på denne høringen.",
            "De er ikkje med på noko svar på denne høyringa.",
            "You have not been invited to join a response to this consultation."];
        public string AskOneOfThese => words[
            "Vil dere være med? Spør et av disse sentrene:",
            "Vil de vere med? Spør eitt av desse sentera:",
            "To join, contact one of these centres:"];
        public string OthersBeganFirst => words[
            "Et annet senter har allerede begynt på et svar, så ingen er spurt om utkastet deres.",
            "Eit anna senter har alt byrja på eit svar, så ingen er spurde om utkastet dykkar.",
            "Another centre has already started a response, so your draft was not sent to anyone."];
        public string WholeNetworkMeans => words[
            "Da spør dere også sentrene som ikke er krysset av nedenfor.",
            "Då spør de òg sentera som ikkje er kryssa av nedanfor.",
            "This includes centres that are not ticked below."];
        public string InviteWholeNetworkLabel(string network, int others) => words[
            $"Spør alle de andre sentrene i {network} ({others})",
            $"Spør alle dei andre sentera i {network} ({others})",
            $"Invite all other centres in {network} ({others})"];
        public string WhoElseTakesPart => words[
            "Hvem skal også være med?",
            "Kven skal òg vere med?",
            "Who else would you like to invite?"];
        public string ChooseParty => words["Velg en organisasjon", "Vel ein organisasjon", "Choose an organisation"];
        public string AddParty => words["Ta med", "Ta med", "Invite"];
        public string CanAddLater => words[
            "Dere kan ta med flere senere.",
            "De kan ta med fleire seinare.",
            "You can invite others later."];
        public string AskedByMistake => words["Spurte dere noen ved en feil?", "Spurde de nokon ved ein feil?", "Remove an organisation"];
        public string TakingOffMeans => words[
            "Dere kan ta ut dem som ikke har svart eller skrevet noe. Da ser de ikke teksten lenger.",
            "De kan ta ut dei som ikkje har svart eller skrive noko. Då ser dei ikkje teksten lenger.",
            "You can remove an organisation that has not replied or contributed. It will lose access to the text."];
        public string RemovalMissesQuorum(int count) => words[
            $"Dere har avtalt minst {count} signaturer. Tar dere ut noen, blir dere for få til det.",
            $"De har avtalt minst {count} signaturar. Tek de ut nokon, blir de for få til det.",
            $"You agreed on at least {count} signatures. If you remove anyone, there will not be enough organisations left."];
        public string TheseMustSign(string names) => words[
            $"Dere har avtalt at {names} må signere. Det gjelder også om dere tar dem ut.",
            $"De har avtalt at {names} må signere. Det gjeld òg om de tek dei ut.",
            $"You agreed that {names} must sign. This will still apply if you remove them."];
        public string WhomToTakeOff => words["Hvem skal ikke være med?", "Kven skal ikkje vere med?", "Organisation to remove"];
        public string TakeOff => words["Ta dem ut", "Ta dei ut", "Remove"];
        public string WhoLeadsInstead => words[
            "Skal et annet senter lede arbeidet?",
            "Skal eit anna senter leie arbeidet?",
            "New lead"];
        public string HandOverLead => words["Gi fra oss ledelsen", "Gi frå oss leiinga", "Hand over the lead"];
        public string WantToLeaveText => words["Vil dere trekke dere?", "Vil de trekkje dykk?", "Withdraw from this joint text"];
        public string LeavingTextMeans => words[
            "Svaret deres blir tatt ut, enten det er en signatur, et forbehold eller et nei med begrunnelse. Dere ser ikke teksten lenger. "
                + "Kommentarer, forslag og det dere har skrevet i selve teksten, blir stående.",
            "Svaret dykkar blir teke ut, anten det er ein signatur, eit atterhald eller eit nei med grunngjeving. De ser ikkje teksten lenger. "
                + "Kommentarar, forslag og det de har skrive i sjølve teksten, blir ståande.",
            "Your answer will be removed, whether it is a signature, a reservation or a no with your reasons. You will lose access to the text. "
                + "Your comments, suggestions and contributions to the text itself will be kept."];
        public string LeaveText => words["Vi trekker oss", "Vi trekkjer oss", "Leave this joint text"];
        public string WeHaveSeenIt => words["Vi har sett det", "Vi har sett det", "Dismiss"];
        public string WhoSpeaks => words["Hvem har ordet?", "Kven har ordet?", "Speakers"];
        public string OnlySignersSpeak => words[
            "Notatet nevner bare dem som har signert.",
            "Notatet nemner berre dei som har signert.",
            "Speakers are only named in the submission if they have signed."];
        public string SaveSpeakers => words["Lagre hvem som har ordet", "Lagre kven som har ordet", "Save speakers"];
        public string RequiredSignaturesNotice(int count) => words[
            $"Dere har avtalt minst {count} signaturer. Tallet er det samme om noen kommer til eller trekker seg.",
            $"De har avtalt minst {count} signaturar. Talet er det same om nokon kjem til eller trekkjer seg.",
            $"You agreed on at least {count} signatures. That number does not change when an organisation joins or withdraws."];
        public string QuorumIsOutOfReach => words[
            "Noen er ikke med lenger, så dere kan ikke få alle signaturene dere ble enige om. De som leder arbeidet, kan ta med flere.",
            "Nokon er ikkje med lenger, så de kan ikkje få alle signaturane de vart samde om. Dei som leier arbeidet, kan ta med fleire.",
            "An organisation has withdrawn, so you can no longer reach the agreed number of signatures. The lead can invite more organisations."];

        public string DescribePartyChange(PartyChangeKind change, string name) => change switch
        {
            PartyChangeKind.Added => words[$"{name} er med nå.", $"{name} er med no.", $"{name} has joined."],
            PartyChangeKind.Declined => words[$"{name} har sagt nei.", $"{name} har sagt nei.", $"{name} has declined to sign."],
            PartyChangeKind.SignedWithReservation => words[
                $"{name} har signert med forbehold.",
                $"{name} har signert med atterhald.",
                $"{name} has signed with reservations."],
            PartyChangeKind.Left => words[$"{name} har trukket seg.", $"{name} har trekt seg.", $"{name} has withdrawn."],
            PartyChangeKind.Resumed => words[
                $"{name} har tatt opp arbeidet igjen.",
                $"{name} har teke opp att arbeidet.",
                $"{name} has reopened the text."],
            PartyChangeKind.Sent => words[$"{name} har sendt teksten.", $"{name} har sendt teksten.", $"{name} has sent the text."],
            PartyChangeKind.GivenUp => words["Teksten blir ikke sendt.", "Teksten blir ikkje send.", "The text will not be sent."],
            PartyChangeKind.HearingMoved => words[
                "Høringen har fått ny tid.",
                "Høyringa har fått ny tid.",
                "The hearing has been rescheduled."],
            PartyChangeKind.HearingCancelled => words[
                "Høringen er avlyst. Teksten deres er tatt vare på.",
                "Høyringa er avlyst. Teksten dykkar er teken vare på.",
                "The hearing has been cancelled. Your text is still here."],
            PartyChangeKind.HearingReinstated => words[
                "Høringen blir likevel noe av.",
                "Høyringa blir likevel noko av.",
                "The hearing will now go ahead."],
            PartyChangeKind.AmendmentAccepted => words[
                $"{name} har godtatt et forslag fra dere.",
                $"{name} har godteke eit forslag frå dykk.",
                $"{name} has accepted one of your suggestions."],
            PartyChangeKind.AmendmentRejected => words[
                $"{name} har avvist et forslag fra dere.",
                $"{name} har avvist eit forslag frå dykk.",
                $"{name} has rejected one of your suggestions."],
            PartyChangeKind.ThreadResolved => words[
                $"{name} har avsluttet samtalen dere var med i.",
                $"{name} har avslutta samtalen de var med i.",
                $"{name} has resolved a thread that involved you."],
            PartyChangeKind.StatementErased => words[
                $"Forbeholdet eller begrunnelsen deres er slettet for godt. Spør {name} hvis dere vil vite hvorfor.",
                $"Atterhaldet eller grunngjevinga dykkar er sletta for godt. Spør {name} om de vil vite kvifor.",
                $"Your reservation or reasons have been erased permanently. Ask {name} if you want to know why."],
            _ => words[
                $"{name} leder arbeidet nå.",
                $"{name} leier arbeidet no.",
                $"{name} is now the lead."],
        };
    }
}
