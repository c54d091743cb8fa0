using NetworkBackend.Web.Desk.Activities.Attendance;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.CheckInLinks;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Activities.Evaluations;
using NetworkBackend.Web.Desk.Activities.Organisers;
using NetworkBackend.Web.Desk.Activities.Reports;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Tasks;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.SignUps;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The help about activities.</summary>
internal static class ActivityHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithActivities =>
        [
            new(words["Lage en aktivitet", "Lage ein aktivitet", "Create an activity"],
                words[
                    $"Velg **{words.Once}** eller **{words.SeveralTimes}**, svar, og trykk **{words.Publish}**.",
                    $"Vel **{words.Once}** eller **{words.SeveralTimes}**, svar, og trykk **{words.Publish}**.",
                    $"Choose **{words.Once}** or **{words.SeveralTimes}**, fill in the form, and press **{words.Publish}**."],
                words[
                    $"Pris, program og bilde står under **{words.MoreChoices}**.",
                    $"Pris, program og bilde står under **{words.MoreChoices}**.",
                    $"The price, programme and photo are under **{words.MoreChoices}**."],
                words[
                    $"Ingen dato ennå? Velg **{words.SaveActivity}**, og så **{words.FindADate}**.",
                    $"Ingen dato enno? Vel **{words.SaveActivity}**, og så **{words.FindADate}**.",
                    $"No date yet? Choose **{words.SaveActivity}**, then **{words.FindADate}**."]),
            new(words["Endre hvem som arrangerer", "Endre kven som arrangerer", "Change the organisers"],
                words[
                    $"Hovedarrangøren har **{words.TakeBackQuestion}**, **{words.InviteAgain}** eller **{words.RemoveOrganiser}** under hvert navn.",
                    $"Hovudarrangøren har **{words.TakeBackQuestion}**, **{words.InviteAgain}** eller **{words.RemoveOrganiser}** under kvart namn.",
                    $"The lead organiser has **{words.TakeBackQuestion}**, **{words.InviteAgain}** or **{words.RemoveOrganiser}** under each name."]),
            new(words["Endre dagene i et kurs", "Endre dagane i eit kurs", "Change the dates of a course"],
                words[
                    $"Hver dag står under **{words.ChangeShape}**. **{words.OneMoreDate}** legger til en dag.",
                    $"Kvar dag står under **{words.ChangeShape}**. **{words.OneMoreDate}** legg til ein dag.",
                    $"The dates are listed under **{words.ChangeShape}**. To add one, choose **{words.OneMoreDate}**."],
                words[
                    "Gjelder det resten av kurset? Endre neste dag, og kryss av over lista.",
                    "Gjeld det resten av kurset? Endre neste dag, og kryss av over lista.",
                    "To change the rest of the course, edit the next date and tick the box above the list."]),
            new(words["Flytte eller avlyse", "Flytte eller avlyse", "Reschedule or cancel"],
                words[
                    $"Åpne **{words.ChangeShape}**. Gjelder det påmeldte, ser du hvem, før noe skjer.",
                    $"Opne **{words.ChangeShape}**. Gjeld det påmelde, ser du kven, før noko skjer.",
                    $"Open **{words.ChangeShape}**. You will see which participants are affected before anything is saved."],
                words[
                    $"De som ikke får e-post, står øverst under **{words.WhoComes}**. Ring eller send SMS, og kryss av. Det siste krysset kan angres.",
                    $"Dei som ikkje får e-post, står øvst under **{words.WhoComes}**. Ring eller send SMS, og kryss av. Det siste krysset kan angrast.",
                    $"Anyone we cannot e-mail is listed first under **{words.WhoComes}**. Call or text them, then tick them off. You can undo the latest tick."],
                words[
                    $"Andre som arrangerer eller låner ut huset, ser endringen under **{words.Waiting}**.",
                    $"Andre som arrangerer eller låner ut huset, ser endringa under **{words.Waiting}**.",
                    $"The other organisers and the host centre will be notified of the change under **{words.Waiting}**."]),
            new(words[
                "Se hvem som kommer, og krysse av i døra",
                "Sjå kven som kjem, og krysse av i døra",
                "See who is coming and check people in"],
                words[
                    $"**{words.WhoComes}** har lista. Skriv den ut, eller trykk på **{words.TickOff}** når folk kommer.",
                    $"**{words.WhoComes}** har lista. Skriv ho ut, eller trykk på **{words.TickOff}** når folk kjem.",
                    $"The list is under **{words.AttendanceListButtonLabel(isOver: false)}**. Print it, or press **{words.TickOff}** as people arrive."],
                words[
                    $"Tar frivillige imot? **{words.MakeDoorLink}** viser dem bare navnene, uten innlogging.",
                    $"Tek frivillige imot? **{words.MakeDoorLink}** viser dei berre namna, utan innlogging.",
                    $"For volunteers at the door, press **{words.MakeDoorLink}**. They can only see names and do not need to sign in."],
                words[
                    $"Endrer noen en allergi eller en merknad, får dere en oppgave. Den står til dere trykker **{words.NeedsAreRead}**.",
                    $"Endrar nokon ein allergi eller ein merknad, får de ei oppgåve. Ho står til de trykkjer **{words.NeedsAreRead}**.",
                    $"If someone changes an allergy or a note, you get a task. It stays until you press **{words.NeedsAreRead}**."],
                words[
                    "Står noen der to ganger? Begge påmeldingene gjelder. Spør personen før du melder av den ene.",
                    "Står nokon der to gonger? Begge påmeldingane gjeld. Spør personen før du melder av den eine.",
                    "If someone is listed twice, both sign-ups are valid. Check with them before you cancel either one."],
                words[
                    $"Har noen mistet lenken sin? Trykk på navnet, og så **{words.PrivateLinkLabel}**.",
                    $"Har nokon mista lenka si? Trykk på namnet, og så **{words.PrivateLinkLabel}**.",
                    $"If someone has lost their link, press their name, then **{words.PrivateLinkLabel}**."],
                words[
                    $"Har andre fått lenken, for eksempel en som har sluttet? Trykk på **{words.MakeNewLink}** samme sted.",
                    $"Har andre fått lenka, til dømes ein som har slutta? Trykk på **{words.MakeNewLink}** same stad.",
                    $"If someone else has their link, such as a former colleague, press **{words.MakeNewLink}** in the same place."],
                words[
                    $"**{words.MessageToAll}** står på samme side.",
                    $"**{words.MessageToAll}** står på same side.",
                    $"**{words.MessageToAll}** is on the same page."]),
            new(words[
                "Vite hvor lenge navnene blir lagret",
                "Vite kor lenge namna blir lagra",
                "How long names are kept"],
                words[
                    "De som arrangerer, og de som drifter nettstedet, kan se hvem som kommer. De som har lenken til døra, ser navnene. En partner ser dem den selv har meldt på.",
                    "Dei som arrangerer, og dei som driftar nettstaden, kan sjå kven som kjem. Dei som har lenka til døra, ser namna. Ein partnar ser dei han sjølv har meldt på.",
                    "The organisers and the site’s operators can see who is coming. Anyone with the check-in link sees the names, and a partner sees the people it signed up."],
                words[
                    "Navnene slettes av seg selv, vanligvis 90 dager etter aktiviteten. Påmeldingen sier hvor mange dager det er.",
                    "Namna blir sletta av seg sjølve, vanlegvis 90 dagar etter aktiviteten. Påmeldinga seier kor mange dagar det er.",
                    "Names are erased automatically, usually 90 days after the activity. The exact period is shown on the sign-up page."]),
            new(words["Gjøre ferdig etterpå", "Gjere ferdig etterpå", "Report on an activity"],
                words[
                    $"Svar under **{words.AfterTheActivity}**, og trykk på **{words.PublishReport}**. Alle kan lese rapporten, så skriv ikke navn.",
                    $"Svar under **{words.AfterTheActivity}**, og trykk på **{words.PublishReport}**. Alle kan lese rapporten, så skriv ikkje namn.",
                    $"Fill in **{words.AfterTheActivity}** and press **{words.PublishReport}**. Anyone can read the report, so leave out names."],
                words[
                    "Gjester kan du legge til på lista etterpå. De som var med, kan hente bevis med lenken sin.",
                    "Gjester kan du leggje til på lista etterpå. Dei som var med, kan hente bevis med lenka si.",
                    "You can still add guests to the list. Participants can download a certificate using their personal link."],
                words[
                    $"Under **{words.EvaluationAndGroupWork}** lager du lapper, så folk kan si hva de syntes.",
                    $"Under **{words.EvaluationAndGroupWork}** lagar du lappar, så folk kan seie kva dei syntest.",
                    $"To collect feedback, print slips under **{words.EvaluationAndGroupWork}**."],
                words[
                    $"Skal dere holde det samme igjen? **{words.StartAgain}** tar med alt unntatt de påmeldte.",
                    $"Skal de halde det same igjen? **{words.StartAgain}** tek med alt utanom dei påmelde.",
                    $"To repeat the activity, use **{words.StartAgain}**. It copies everything except the participants."]),
            new(words[
                "La brukere si hva de mener om en tjeneste",
                "La brukarar seie kva dei meiner om ei teneste",
                "Ask service users for their views"],
                words[
                    $"Velg **{words.UsersEvaluate}** under **{words.WhatIsOn}**. Tjenesten får aldri vite hvem som er med.",
                    $"Vel **{words.UsersEvaluate}** under **{words.WhatIsOn}**. Tenesta får aldri vite kven som er med.",
                    $"Choose **{words.UsersEvaluate}** under **{words.WhatIsOn}**. The service is never told who takes part."],
                words[
                    "Publiser rapporten som en sak, og skriv anbefalinger der. Tjenesten kan svare på hver av dem.",
                    "Publiser rapporten som ei sak, og skriv tilrådingar der. Tenesta kan svare på kvar av dei.",
                    "Publish the report as an update and add your recommendations to it. The service can respond to each one."]),
            new(words[
                    "Holde et kurs over flere ganger",
                    "Halde eit kurs over fleire gonger",
                    "Run a course with several dates"],
                words[
                    "Trenger dere en dag til? Sett slutten senere, og skriv dagen i programmet.",
                    "Treng de ein dag til? Set slutten seinare, og skriv dagen i programmet.",
                    "To add a day, choose a later end date and add the day to the programme."],
                words[
                    $"Kommer noen uten å være påmeldt? Fra tre timer før start har lista **{words.AddAndCheckIn}**.",
                    $"Kjem nokon utan å vere påmeld? Frå tre timar før start har lista **{words.AddAndCheckIn}**.",
                    $"If someone arrives without signing up, press **{words.AddAndCheckIn}**. It appears three hours before the start."],
                words[
                    $"**{words.AllCertificates}** gir ett ark til hver.",
                    $"**{words.AllCertificates}** gjev eitt ark til kvar.",
                    $"**{words.AllCertificates}** prints one page per person."]),
        ];
    }
}
