using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.SignUps;

/// <summary>The texts for people who sign up, and about what is stored about them.</summary>
internal static class SignUpWords
{
    extension(DeskWords words)
    {
        public string Wrong => words["Ikke sendt", "Ikkje sendt"];
        public string WriteAName => words["Skriv hva vi skal kalle deg.", "Skriv kva vi skal kalle deg."];
        public string WriteHowToReachYou => words["Skriv en e-postadresse eller et telefonnummer.", "Skriv ei e-postadresse eller eit telefonnummer."];
        public string NoSignUpNow => words["Det er ikke påmelding til denne aktiviteten nå.", "Det er ikkje påmelding til denne aktiviteten no."];
        public string HowManyCome => words["Hvor mange kommer? Tell med deg selv", "Kor mange kjem? Tel med deg sjølv"];
        public string CertificateNeeds(int needed, int there) => words[
            $"Du får bevis når du har vært med {needed} dager. Du har vært med {there}.", $"Du får bevis når du har vore med {needed} dagar. Du har vore med {there}."];
        public string Certificate => words["Last ned bevis på at du var med", "Last ned bevis på at du var med"];
        public string OneEach => words["Trenger dere ett bevis hver?", "Treng de eitt bevis kvar?"];
        public string OneEachMeans => words[
            "Skriv ett navn om gangen. Navnet står bare på beviset, og blir ikke lagret.",
            "Skriv eitt namn om gongen. Namnet står berre på beviset, og blir ikkje lagra."];
        public string IsThisRight => words["Stemmer dette?", "Stemmer dette?"];
        public string CorrectIt => words["Rett det som er feil", "Rett det som er feil"];
        public string DidYouMean => words["Mente du", "Meinte du"];
        public string YesCorrectIt => words["Ja, rett adressen", "Ja, rett adressa"];
        public string MustSignOff => words["Må du melde deg av?", "Må du melde deg av?"];
        public string SigningOffMeans => words[
            "Da får noen andre plassen. Har du meldt deg på flere ganger, så ring oss heller.",
            "Då får nokon andre plassen. Har du meldt deg på fleire gonger, så ring oss heller."];
        public string People(int number) => number == 1 ? words["1 person", "1 person"] : $"{number} {words["personer", "personar"]}";

        public string HowDoYouCome => words["Hvordan vil du være med?", "Korleis vil du vere med?"];
        public string AnythingToKnow => words[
            "Er det noe vi bør vite? For eksempel at du bruker rullestol", "Er det noko vi bør vite? Til dømes at du bruker rullestol"];
        public string SayHowItWas => words["Si hva du synes om aktiviteten", "Sei kva du synest om aktiviteten"];
        public string ReadMinutes => words["Les referatet", "Les referatet"];
        public string Agree => words["Så mange er enige i referatet:", "Så mange er samde i referatet:"];
        public string IAgree => words["Jeg er enig i referatet", "Eg er samd i referatet"];
        public string SignMeUp => words["Meld meg på", "Meld meg på"];

        /// <summary>Comes before the names of the organisers, on the form.</summary>
        public string Only => words["Bare", "Berre"];

        /// <summary>Comes after the names of the organisers, and before a number of days.</summary>
        public string WhoSeesNames => words["ser hvem du er og hva du skriver. Det slettes", "ser kven du er og kva du skriv. Det blir sletta"];
        public string DaysAfter => words["dager etter aktiviteten.", "dagar etter aktiviteten."];
        public string LaterOrganisers => words[
            "Blir et annet senter med og arrangerer senere, ser det bare navnet ditt, og først den dagen aktiviteten er.",
            "Blir eit anna senter med og arrangerer seinare, ser det berre namnet ditt, og først den dagen aktiviteten er."];
        public string YouWillWait => words[
            "Det er fullt nå. Du kommer på venteliste, og får plassen hvis noen melder seg av.",
            "Det er fullt no. Du kjem på venteliste, og får plassen om nokon melder seg av."];
        public string JoinHere => words["Bli med på møtet", "Bli med på møtet"];
        public string AskForTheLink => words["Lenken til møtet får du av:", "Lenka til møtet får du av:"];
        public string PlaceInQueue => words["Du er nummer", "Du er nummer"];
        public string IWantTheSeat => words["Ja, jeg vil ha plassen", "Ja, eg vil ha plassen"];
        public string ChooseAgain => words["Noe er endret. Velg innen", "Noko er endra. Vel innan"];
        public string RatherOverTheNet => words["Jeg vil heller være med på nett", "Eg vil heller vere med på nett"];
        public string RatherInTheRoom => words["Jeg vil heller komme til lokalet", "Eg vil heller kome til lokalet"];
        public string KeepMySeat => words["Behold plassen som den er", "Behald plassen som han er"];
        public string KeepWaiting => words["Jeg vil fortsatt stå på venteliste", "Eg vil framleis stå på venteliste"];
        public string LeavingTheQueueMeans => words["Da står du ikke lenger på ventelista.", "Då står du ikkje lenger på ventelista."];
        public string OtherwiseNothingChanges => words["Svarer du ikke, er du fortsatt påmeldt.", "Svarar du ikkje, er du framleis påmeld."];
        public string OtherwiseStillWaiting => words["Svarer du ikke, står du fortsatt på venteliste.", "Svarar du ikkje, står du framleis på venteliste."];
        public string OtherwiseSignedOff => words["Svarer du ikke, blir du meldt av.", "Svarar du ikkje, blir du meld av."];
        public string ActivityIsOver => words["Aktiviteten er over.", "Aktiviteten er over."];
        public string NotTickedOff => words[
            "Var du med, og trenger et bevis? Si fra til dem som arrangerte.", "Var du med, og treng eit bevis? Sei frå til dei som arrangerte."];
        public string ICannotCome => words["Jeg kan ikke komme", "Eg kan ikkje kome"];
        public string KeepThisPage => words[
            "Ta vare på denne lenken. Med den kan du endre, melde deg av eller slette det vi har om deg.",
            "Ta vare på denne lenka. Med ho kan du endre, melde deg av eller slette det vi har om deg."];
        public string KeepSeatPage => words[
            "Ta vare på denne lenken. Med den kan du svare, melde deg av eller slette det vi har om deg.",
            "Ta vare på denne lenka. Med ho kan du svare, melde deg av eller slette det vi har om deg."];
        public string SeatLinkMeans => words[
            "Denne lenken viser ikke navn, telefon, e-post eller det du har skrevet. Vil du se eller rette det, så si fra til dem som arrangerer.",
            "Denne lenka viser ikkje namn, telefon, e-post eller det du har skrive. Vil du sjå eller rette det, så sei frå til dei som arrangerer."];
        public string OthersHaveLink => words["Har andre fått lenken din?", "Har andre fått lenka di?"];
        public string NewLinkMeans => words[
            "Lag en ny. Da virker ikke den gamle mer. Ingenting annet blir endret.", "Lag ei ny. Då verkar ikkje den gamle meir. Ikkje noko anna blir endra."];
        public string MakeNewLink => words["Lag ny lenke", "Lag ny lenke"];
        public string Appointment => words["Avtale", "Avtale"];
        public string NoThanks => words["Nei takk", "Nei takk"];
        public string Questions => words["Lurer du på noe? Ring oss", "Lurer du på noko? Ring oss"];
        public string WhatIsStored => words["Dette har vi lagret om deg", "Dette har vi lagra om deg"];
        public string SigningOffErases => words[
            "Melder du deg av, sletter vi det du skrev til oss med en gang og resten etter sju dager.",
            "Melder du deg av, slettar vi det du skreiv til oss med ein gong og resten etter sju dagar."];
        public string NameOfAccount => words["Navnet er hentet fra brukeren din. Der retter du det.", "Namnet er henta frå brukaren din. Der rettar du det."];
        public string ComesFrom => words["Du er påmeldt fra", "Du er påmeld frå"];
        public string NumberElsewhere => words["Nummeret ditt hos dem som meldte deg på:", "Nummeret ditt hos dei som melde deg på:"];
        public string SaveDetails => words["Lagre det jeg har rettet", "Lagre det eg har retta"];
        public string EraseMe => words["Slett meg", "Slett meg"];
        public string ErasingMeMeans => words[
            "Vi sletter alt i denne påmeldingen, med en gang. Har ikke aktiviteten begynt, mister du også plassen.",
            "Vi slettar alt i denne påmeldinga, med ein gong. Har ikkje aktiviteten byrja, mistar du òg plassen."];
        public string YouAreErased => words["Du er slettet", "Du er sletta"];
        public string YouAreErasedLead => words[
            "Navnet ditt og alt du skrev i denne påmeldingen, er borte. Lenken du hadde, virker ikke mer.",
            "Namnet ditt og alt du skreiv i denne påmeldinga, er borte. Lenka du hadde, verkar ikkje meir."];
        public string EraseEachSignUp => words[
            "Har du meldt deg på flere ganger? Slett hver påmelding med sin egen lenke, eller be dem som arrangerer om å slette alle.",
            "Har du meldt deg på fleire gonger? Slett kvar påmelding med si eiga lenke, eller be dei som arrangerer om å slette alle."];
        public string OpenFormAgain => words["Det gikk ikke. Prøv en gang til.", "Det gjekk ikkje. Prøv ein gong til."];

        /// <summary>What participants read about their own registration.</summary>
        public string StateOf(RegistrationState state) => state switch
        {
            RegistrationState.Registered => words["Du har plass.", "Du har plass."],
            RegistrationState.Waitlisted => words["Du står på venteliste.", "Du står på venteliste."],
            RegistrationState.Offered => words["Det er en ledig plass til deg. Vil du ha den?", "Det er ein ledig plass til deg. Vil du ha han?"],
            RegistrationState.Attended => words["Du var med.", "Du var med."],
            _ => words["Du er ikke påmeldt lenger.", "Du er ikkje påmeld lenger."],
        };

        /// <summary>Why somebody lost the seat without doing anything; null if they signed off themselves.</summary>
        public string? WhyLeft(SeatCause cause) => cause switch
        {
            SeatCause.OfferExpired => words[
                "Vi hørte ikke fra deg i tide, så plassen gikk til en annen.", "Vi høyrde ikkje frå deg i tide, så plassen gjekk til ein annan."],
            SeatCause.NotChosen => words["Du valgte ikke i tide, så plassen gikk til en annen.", "Du valde ikkje i tide, så plassen gjekk til ein annan."],
            SeatCause.Removal => words["De som arrangerer, har meldt deg av.", "Dei som arrangerer, har meldt deg av."],
            _ => null,
        };
    }
}
