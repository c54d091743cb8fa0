using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.SignUps;

/// <summary>The texts for people who sign up, and about what is stored about them.</summary>
internal static class SignUpWords
{
    extension(DeskWords words)
    {
        public string Wrong => words["Ikke sendt", "Ikkje sendt", "Not sent"];
        public string WriteAName => words[
            "Skriv hva vi skal kalle deg.", "Skriv kva vi skal kalle deg.", "Tell us what you would like to be called."];
        public string WriteHowToReachYou => words[
            "Skriv en e-postadresse eller et telefonnummer.",
            "Skriv ei e-postadresse eller eit telefonnummer.",
            "Enter an e-mail address or a phone number."];
        public string NotSignedUpYet => words["Du er ikke påmeldt ennå.", "Du er ikkje påmeld enno.", "You are not signed up yet."];
        public string CheckAndSendAgain => words[
            "Se over det du har skrevet, og trykk på knappen en gang til.",
            "Sjå over det du har skrive, og trykk på knappen ein gong til.",
            "Check your details, then press the button again."];
        public string LeaveEmpty => words["La dette stå tomt", "La dette stå tomt", "Leave this blank"];
        public string TooManyAtOnce => words[
            "Mange sender fra samme nett akkurat nå. Vent litt, og trykk på knappen igjen.",
            "Mange sender frå same nett akkurat no. Vent litt, og trykk på knappen igjen.",
            "We are getting a lot of requests from your network. Wait a moment, then try again."];
        public string DoorSeesNames => words[
            "De som tar imot i døra, ser bare navnet.",
            "Dei som tek imot i døra, ser berre namnet.",
            "The people welcoming you at the door will only see your name."];
        public string LeavingACourseMeans => words[
            "Dette gjelder alle dagene som er igjen. Dagene du var med, teller fortsatt. Trenger du bevis, så hent det innen sju dager.",
            "Dette gjeld alle dagane som er att. Dagane du var med, tel framleis. Treng du bevis, så hent det innan sju dagar.",
            "This cancels all your remaining sessions. Any you have already attended will still count. If you need a certificate, download it within seven days."];
        public string NoSignUpNow => words[
            "Det er ikke påmelding til denne aktiviteten nå.",
            "Det er ikkje påmelding til denne aktiviteten no.",
            "Sign-up for this activity is not open at the moment."];
        public string HowManyCome => words[
            "Hvor mange kommer? Tell med deg selv",
            "Kor mange kjem? Tel med deg sjølv",
            "How many people are coming, including you?"];
        public string DescribeCertificateRequirement(int needed, int there) => words[
            $"Du får bevis når du har vært med {needed} dager. Du har vært med {there}.",
            $"Du får bevis når du har vore med {needed} dagar. Du har vore med {there}.",
            $"You will receive a certificate once you have attended {needed} days. So far you have attended {there}."];
        public string Certificate => words[
            "Last ned bevis på at du var med",
            "Last ned bevis på at du var med",
            "Download your certificate of attendance"];
        public string OneEach => words[
            "Trenger dere ett bevis hver?", "Treng de eitt bevis kvar?", "Need a separate certificate for each person?"];
        public string OneEachMeans => words[
            "Skriv ett navn om gangen. Navnet står bare på beviset, og blir ikke lagret.",
            "Skriv eitt namn om gongen. Namnet står berre på beviset, og blir ikkje lagra.",
            "Enter one name at a time. Names are printed on the certificate but not stored."];
        public string DidYouMean => words["Mente du", "Meinte du", "Did you mean"];
        public string YesCorrectIt => words["Ja, rett adressen", "Ja, rett adressa", "Yes, use this address"];
        public string SigningOffIsFine => words[
            "Det går fint, og du trenger ikke si hvorfor.",
            "Det går fint, og du treng ikkje seie kvifor.",
            "That is fine, and you do not need to say why."];
        public string SigningOffMeans => words[
            "Da får noen andre plassen.",
            "Då får nokon andre plassen.",
            "Your place will be offered to someone else."];
        public string SignMeOff => words["Meld meg av", "Meld meg av", "Cancel my sign-up"];
        public string KeepThePlace => words["Behold plassen", "Behald plassen", "Keep my place"];
        public string MessageFromOrganisers => words["Beskjed til alle", "Beskjed til alle", "Message to everyone"];
        public string PeopleCountLabel(int number) =>
            number == 1 ? words["1 person", "1 person", "1 person"] : $"{number} {words["personer", "personar", "people"]}";

        public string HowDoYouCome => words[
            "Hvordan vil du være med?", "Korleis vil du vere med?", "How would you like to take part?"];
        public string AnythingToKnow => words[
            "Er det noe vi bør vite? For eksempel at du bruker rullestol",
            "Er det noko vi bør vite? Til dømes at du bruker rullestol",
            "Is there anything we should know (for example, if you use a wheelchair)?"];
        public string SayHowItWas => words[
            "Si hva du synes om aktiviteten",
            "Sei kva du synest om aktiviteten",
            "Tell us what you thought"];
        public string ReadMinutes => words["Les referatet", "Les referatet", "Read the minutes"];
        public string Agree => words[
            "Så mange er enige i referatet:", "Så mange er samde i referatet:", "Approved by:"];
        public string IAgree => words["Jeg er enig i referatet", "Eg er samd i referatet", "Approve the minutes"];
        public string SignMeUp => words["Meld meg på", "Meld meg på", "Sign me up"];

        public string CertificateFile => words["kursbevis.docx", "kursbevis.docx", "certificate.docx"];
        public string WhoCanRead(string organisers) => words[
            $"{organisers} og de som drifter nettstedet, kan lese hvem du er og hva du skriver.",
            $"{organisers} og dei som driftar nettstaden, kan lese kven du er og kva du skriv.",
            $"{organisers} and the people who run this site can see who you are and what you write."];
        public string OrganisersAtSignUp => words[
            "De som arrangerte da du ble påmeldt,",
            "Dei som arrangerte då du vart påmeld,",
            "Those who were organisers when you signed up"];
        public string ErasedAfter(int days) => words[
            $"Det slettes {days} dager etter aktiviteten.",
            $"Det blir sletta {days} dagar etter aktiviteten.",
            $"Your details are erased {days} days after the activity."];
        public string PrivacyInNewTab => words["Personvern (ny fane)", "Personvern (ny fane)", "Privacy (new tab)"];
        public string NewOrganisersWarning(string names) => words[
            $"{names} er nå med og arrangerer, og vil også se det du skriver. Send på nytt hvis det er greit.",
            $"{names} er no med og arrangerer, og vil òg sjå det du skriv. Send på nytt om det er greitt.",
            $"The organisers now include {names}, who will also see what you write. Send the form again if that is OK."];
        public string AnswerChangedMeanwhile(string stored) => stored.Length == 0
            ? words[
                "Ingenting er lagret ennå. Noen har i mellomtiden tømt et felt som du har endret. Ta bort det gamle, og lagre på nytt.",
                "Ingenting er lagra enno. Nokon har i mellomtida tømt eit felt som du har endra. Ta bort det gamle, og lagre på nytt.",
                "Nothing has been saved yet. Someone has just cleared a field you edited. Remove the old text, and save again."]
            : words[
                $"Ingenting er lagret ennå. Noen har i mellomtiden skrevet «{stored}» i samme felt. Ta med det som skal stå, og lagre på nytt.",
                $"Ingenting er lagra enno. Nokon har i mellomtida skrive «{stored}» i same felt. Ta med det som skal stå, og lagre på nytt.",
                $"Nothing has been saved yet. Someone has just written ‘{stored}’ in the same field. Include what should stay, and save again."];
        public string WasPlannedFor => words["Tid og sted som ikke gjelder lenger:", "Tid og stad som ikkje gjeld lenger:", "Originally planned for:"];
        public string FullSoWaitingList => words[
            "fullt, du kommer på venteliste", "fullt, du kjem på venteliste", "full, so you will join the waiting list"];
        public string OrganisersAddress => words["Adressen til arrangøren:", "Adressa til arrangøren:", "The organiser’s address:"];
        public string YouWillWait => words[
            "Det er fullt nå. Du kommer på venteliste, og får plassen hvis noen melder seg av.",
            "Det er fullt no. Du kjem på venteliste, og får plassen om nokon melder seg av.",
            "This activity is full. You will be added to the waiting list and may be offered a place if someone cancels."];
        public string JoinHere => words["Bli med på møtet", "Bli med på møtet", "Join the meeting"];
        public string AskForTheLink => words[
            "Lenken til møtet får du av:", "Lenka til møtet får du av:", "For the meeting link, contact:"];
        public string PlaceInQueue => words["Du er nummer", "Du er nummer", "Your position on the list is"];
        public string IWantTheSeat => words[
            "Ja, jeg vil ha plassen", "Ja, eg vil ha plassen", "Yes, I would like the place"];
        public string ChooseAgain => words[
            "Noe er endret. Velg innen", "Noko er endra. Vel innan", "The details have changed. Please confirm your choice by"];
        public string RatherOverTheNet => words[
            "Jeg vil heller være med på nett", "Eg vil heller vere med på nett", "I would rather join online"];
        public string RatherInTheRoom => words[
            "Jeg vil heller komme til lokalet", "Eg vil heller kome til lokalet", "I would rather come in person"];
        public string KeepMySeat => words[
            "Behold plassen som den er", "Behald plassen som han er", "Keep my current place"];
        public string KeepWaiting => words[
            "Jeg vil fortsatt stå på venteliste", "Eg vil framleis stå på venteliste", "Keep me on the waiting list"];
        public string LeavingTheQueueMeans => words[
            "Da står du ikke lenger på ventelista.",
            "Då står du ikkje lenger på ventelista.",
            "You will be taken off the waiting list."];
        public string OtherwiseNothingChanges => words[
            "Svarer du ikke, er du fortsatt påmeldt.",
            "Svarar du ikkje, er du framleis påmeld.",
            "If you do not reply, you will remain signed up."];
        public string OtherwiseStillWaiting => words[
            "Svarer du ikke, står du fortsatt på venteliste.",
            "Svarar du ikkje, står du framleis på venteliste.",
            "If you do not reply, you will stay on the waiting list."];
        public string OtherwiseSignedOff => words[
            "Svarer du ikke, blir du meldt av.",
            "Svarar du ikkje, blir du meld av.",
            "If you do not reply, your sign-up will be cancelled."];
        public string ActivityIsOver => words["Aktiviteten er over", "Aktiviteten er over", "This activity has ended"];
        public string NotTickedOff => words[
            "Var du med, og trenger et bevis? Si fra til dem som arrangerte.",
            "Var du med, og treng eit bevis? Sei frå til dei som arrangerte.",
            "If you attended and need a certificate, contact the organisers."];
        public string ICannotCome => words["Jeg kan ikke komme", "Eg kan ikkje kome", "I cannot come"];
        public string KeepThisLink => words["Ta vare på denne lenken", "Ta vare på denne lenka", "Keep this link"];
        public string LinkLeadsBack => words[
            "Med den finner du tilbake hit. Ikke del den.",
            "Med ho finn du tilbake hit. Ikkje del ho.",
            "It brings you back to this page. Do not share it."];
        public string LinkIsMailedTo => words[
            "Den står også i e-postene vi sender til",
            "Ho står òg i e-postane vi sender til",
            "It is also in the e-mails we send to"];
        public string YourLink => words["Lenken din", "Lenka di", "Your link"];
        public string TextItTo(string telephone) => words[
            $"Send som SMS til {telephone}", $"Send som SMS til {telephone}", $"Text it to {telephone}"];
        public string AddToOwnCalendar => words["Legg i kalenderen", "Legg i kalenderen", "Add to your calendar"];
        public string SeatLinkMeans => words[
            "Kursbeviset har navnet ditt, og alle med denne lenken kan hente det. Lenken viser ikke telefon, e-post eller det du har skrevet. Vil du se eller rette det, så si fra til dem som arrangerer.",
            "Kursbeviset har namnet ditt, og alle med denne lenka kan hente det. Lenka viser ikkje telefon, e-post eller det du har skrive. Vil du sjå eller rette det, så sei frå til dei som arrangerer.",
            "Anyone with this link can download the certificate, which shows your name. The link does not show your phone number, e-mail address or anything you wrote. To see or change these details, contact the organisers."];
        public string OrganisersAreNotified => words[
            "Endrer du dette før aktiviteten er over, får de som arrangerer, varsel. Ring hvis det haster, eller hvis du trenger svar.",
            "Endrar du dette før aktiviteten er over, får dei som arrangerer, varsel. Ring om det hastar, eller om du treng svar.",
            "The organisers are notified if you change this before the activity ends. Please call if it is urgent or you need an answer."];
        public string MakeNewLink => words["Lag ny lenke", "Lag ny lenke", "Create a new link"];
        public string Appointment => words["Avtale", "Avtale", "Appointment"];
        public string NoThanks => words["Nei takk", "Nei takk", "No, thank you"];
        public string WithOrganisers(string names) => words[$"med {names}", $"med {names}", $"with {names}"];
        public string AnyQuestions => words["Lurer du på noe?", "Lurer du på noko?", "Any questions?"];
        public string CallOn(string? organiser, string telephone) => words[
            $"Ring {organiser ?? "oss"} på {telephone}",
            $"Ring {organiser ?? "oss"} på {telephone}",
            $"Call {organiser ?? "us"} on {telephone}"];
        public string CorrectOrErase => words["Rett eller slett", "Rett eller slett", "Edit or erase"];
        public string SigningOffErases => words[
            "Melder du deg av, sletter vi det du skrev til oss med en gang og resten etter sju dager.",
            "Melder du deg av, slettar vi det du skreiv til oss med ein gong og resten etter sju dagar.",
            "If you cancel, we will erase any notes you sent us straight away, and everything else after seven days."];
        public string NameOfAccount => words[
            "Navnet er hentet fra brukeren din. Der retter du det.",
            "Namnet er henta frå brukaren din. Der rettar du det.",
            "This name comes from your account. You can change it there."];
        public string ComesFrom => words["Du er påmeldt fra", "Du er påmeld frå", "You signed up through"];
        public string NumberElsewhere => words[
            "Nummeret ditt hos dem som meldte deg på:",
            "Nummeret ditt hos dei som melde deg på:",
            "Your reference with the organisation that signed you up:"];
        public string SaveDetails => words["Lagre det jeg har rettet", "Lagre det eg har retta", "Save changes"];
        public string EraseMe => words["Slett meg", "Slett meg", "Erase my details"];
        public string ErasingMeMeans => words[
            "Vi sletter alt i denne påmeldingen, med en gang. Er det dager igjen, mister du også plassen.",
            "Vi slettar alt i denne påmeldinga, med ein gong. Er det dagar att, mistar du òg plassen.",
            "We will erase everything in this sign-up straight away. If there are any sessions still to come, you will also lose your place."];
        public string YouAreErased => words["Du er slettet", "Du er sletta", "Your details have been erased"];
        public string YouAreErasedLead => words[
            "Navnet ditt og alt du skrev i denne påmeldingen, er borte. Lenken du hadde, virker ikke mer.",
            "Namnet ditt og alt du skreiv i denne påmeldinga, er borte. Lenka du hadde, verkar ikkje meir.",
            "We have erased your name and everything you wrote in this sign-up. Your link no longer works."];
        public string EraseEachSignUp => words[
            "Har du meldt deg på flere ganger? Slett hver påmelding med sin egen lenke, eller be dem som arrangerer om å slette alle.",
            "Har du meldt deg på fleire gonger? Slett kvar påmelding med si eiga lenke, eller be dei som arrangerer om å slette alle.",
            "If you have other sign-ups, erase each one using its own link, or ask the organisers to erase them all."];
        public string OpenFormAgain => words[
            "Det gikk ikke. Prøv en gang til.",
            "Det gjekk ikkje. Prøv ein gong til.",
            "Something went wrong. Please try again."];

        /// <summary>The heading of a participant's own page.</summary>
        public string DescribeRegistrationState(RegistrationState state) => state switch
        {
            RegistrationState.Registered => words["Du har plass", "Du har plass", "You have a place"],
            RegistrationState.Waitlisted => words[
                "Du står på venteliste", "Du står på venteliste", "You are on the waiting list"],
            RegistrationState.Offered => words[
                "Det er en ledig plass til deg. Vil du ha den?",
                "Det er ein ledig plass til deg. Vil du ha han?",
                "A place has become available. Would you like it?"],
            RegistrationState.Attended => words["Du var med", "Du var med", "You attended"],
            _ => words["Du er ikke påmeldt lenger", "Du er ikkje påmeld lenger", "You are no longer signed up"],
        };

        /// <summary>Why somebody lost the seat without doing anything; null if they signed off themselves.</summary>
        public string? ReasonForLostSeat(SeatCause cause) => cause switch
        {
            SeatCause.OfferExpired => words[
                "Det ble en ledig plass til deg, men vi fikk ikke avtalt det med deg i tide.",
                "Det vart ein ledig plass til deg, men vi fekk ikkje avtalt det med deg i tide.",
                "A place became available for you, but we could not confirm it with you in time."],
            SeatCause.NotChosen => words[
                "Du valgte ikke i tide, så plassen gikk til en annen.",
                "Du valde ikkje i tide, så plassen gjekk til ein annan.",
                "You did not confirm your choice in time, so the place was given to someone else."],
            SeatCause.Removal => words[
                "De som arrangerer, har meldt deg av.",
                "Dei som arrangerer, har meldt deg av.",
                "The organisers have cancelled your sign-up."],
            _ => null,
        };
    }
}
