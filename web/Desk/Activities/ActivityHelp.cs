using NetworkBackend.Web.Desk.Activities.Attendance;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.DoorLinks;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Activities.Evaluations;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.SignUps;
using NetworkBackend.Web.Desk.Tasks;
using NetworkBackend.Web.Desk.Words;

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
                    $"Choose **{words.Once}** or **{words.SeveralTimes}**, answer, and press **{words.Publish}**."],
                words[
                    $"Pris, program og bilde står under **{words.MoreChoices}**.",
                    $"Pris, program og bilde står under **{words.MoreChoices}**.",
                    $"The price, programme and picture are under **{words.MoreChoices}**."],
                words[
                    $"Ingen dato ennå? Velg **{words.SaveActivity}**, og så **{words.FindADate}**.",
                    $"Ingen dato enno? Vel **{words.SaveActivity}**, og så **{words.FindADate}**.",
                    $"No date yet? Choose **{words.SaveActivity}**, and then **{words.FindADate}**."]),
            new(words["Endre dagene i et kurs", "Endre dagane i eit kurs", "Change the days of a course"],
                words[
                    $"Hver dag står under **{words.ChangeShape}**. **{words.OneMoreDate}** legger til en dag.",
                    $"Kvar dag står under **{words.ChangeShape}**. **{words.OneMoreDate}** legg til ein dag.",
                    $"Each day is under **{words.ChangeShape}**. **{words.OneMoreDate}** adds a day."],
                words[
                    "Gjelder det resten av kurset? Endre neste dag, og kryss av over lista.",
                    "Gjeld det resten av kurset? Endre neste dag, og kryss av over lista.",
                    "Is it for the rest of the course? Change the next day, and tick the box above the list."]),
            new(words["Flytte eller avlyse", "Flytte eller avlyse", "Move or cancel"],
                words[
                    $"Åpne **{words.ChangeShape}**. Gjelder det påmeldte, ser du hvem, før noe skjer.",
                    $"Opne **{words.ChangeShape}**. Gjeld det påmelde, ser du kven, før noko skjer.",
                    $"Open **{words.ChangeShape}**. If it affects participants, you first see whom."],
                words[
                    $"De som ikke får e-post, står under **{words.ContactThese}**. Ring, og trykk på **{words.HasBeenTold}**.",
                    $"Dei som ikkje får e-post, står under **{words.ContactThese}**. Ring, og trykk på **{words.HasBeenTold}**.",
                    $"Those who get no e-mail are under **{words.ContactThese}**. Ring them, and press **{words.HasBeenTold}**."],
                words[
                    $"Andre som arrangerer eller låner ut huset, ser endringen under **{words.Waiting}**.",
                    $"Andre som arrangerer eller låner ut huset, ser endringa under **{words.Waiting}**.",
                    $"The other organisers and the host centre see the change under **{words.Waiting}**."]),
            new(words[
                "Se hvem som kommer, og krysse av i døra",
                "Sjå kven som kjem, og krysse av i døra",
                "See who is coming, and tick people off at the door"],
                words[
                    $"**{words.WhoComes}** har lista. Skriv den ut, eller trykk på **{words.TickOff}** når folk kommer.",
                    $"**{words.WhoComes}** har lista. Skriv ho ut, eller trykk på **{words.TickOff}** når folk kjem.",
                    $"**{words.WhoComes}** has the list. Print it, or press **{words.TickOff}** as people arrive."],
                words[
                    $"Tar frivillige imot? **{words.MakeDoorLink}** viser dem bare navnene, uten innlogging.",
                    $"Tek frivillige imot? **{words.MakeDoorLink}** viser dei berre namna, utan innlogging.",
                    $"Are volunteers at the door? **{words.MakeDoorLink}** shows them only the names, without signing in."],
                words[
                    "Står noen der to ganger? Begge påmeldingene gjelder. Spør personen før du melder av den ene.",
                    "Står nokon der to gonger? Begge påmeldingane gjeld. Spør personen før du melder av den eine.",
                    "Is someone there twice? Both sign-ups count. Ask the person before you cancel either."],
                words[
                    $"Har noen mistet lenken sin? Velg **{words.More}** ved navnet, og så **{words.ShowPrivateLink}**.",
                    $"Har nokon mista lenka si? Vel **{words.More}** ved namnet, og så **{words.ShowPrivateLink}**.",
                    $"Has someone lost their link? Choose **{words.More}** by their name, and then **{words.ShowPrivateLink}**."],
                words[
                    $"Har andre fått lenken, for eksempel en som har sluttet? Trykk på **{words.MakeNewLink}** samme sted.",
                    $"Har andre fått lenka, til dømes ein som har slutta? Trykk på **{words.MakeNewLink}** same stad.",
                    $"Do others have the link, such as someone who has left? Press **{words.MakeNewLink}** in the same place."],
                words[
                    $"**{words.MessageToAll}** står lenger nede på samme side.",
                    $"**{words.MessageToAll}** står lenger nede på same side.",
                    $"**{words.MessageToAll}** is further down the same page."]),
            new(words[
                "Vite hvor lenge navnene blir lagret",
                "Vite kor lenge namna blir lagra",
                "Know how long names are kept"],
                words[
                    "Bare de som arrangerer, ser hvem som kommer.",
                    "Berre dei som arrangerer, ser kven som kjem.",
                    "Only the organisers see who is coming."],
                words[
                    "Navnene slettes av seg selv, vanligvis 90 dager etter aktiviteten. Påmeldingen sier hvor mange dager det er.",
                    "Namna blir sletta av seg sjølve, vanlegvis 90 dagar etter aktiviteten. Påmeldinga seier kor mange dagar det er.",
                    "Names are erased automatically, usually 90 days after the activity. The sign-up page says how many days."]),
            new(words["Gjøre ferdig etterpå", "Gjere ferdig etterpå", "Finish off afterwards"],
                words[
                    $"Trykk på **{words.WasHeld}**. De som var med, kan hente bevis med lenken de fikk da de meldte seg på.",
                    $"Trykk på **{words.WasHeld}**. Dei som var med, kan hente bevis med lenka dei fekk då dei melde seg på.",
                    $"Press **{words.WasHeld}**. Those who came can get a certificate with the link from when they signed up."],
                words[
                    $"Skriv **{words.Minutes}**. Under **{words.Evaluation}** lager du lapper, så folk kan si hva de syntes. Velg så **{words.PublishReport}**.",
                    $"Skriv **{words.Minutes}**. Under **{words.Evaluation}** lagar du lappar, så folk kan seie kva dei syntest. Vel så **{words.PublishReport}**.",
                    $"Write the **{words.Minutes}**. Under **{words.Evaluation}** you make slips, so people can say what they thought. Then choose **{words.PublishReport}**."],
                words[
                    $"Skal dere holde det samme igjen? **{words.StartAgain}** tar med alt unntatt de påmeldte.",
                    $"Skal de halde det same igjen? **{words.StartAgain}** tek med alt utanom dei påmelde.",
                    $"Holding it again? **{words.StartAgain}** copies everything except the people who signed up."]),
            new(words[
                "La brukere si hva de mener om en tjeneste",
                "La brukarar seie kva dei meiner om ei teneste",
                "Let users say what they think of a service"],
                words[
                    $"Velg **{words.UsersEvaluate}** under aktivitetene. Tjenesten får aldri vite hvem som er med.",
                    $"Vel **{words.UsersEvaluate}** under aktivitetane. Tenesta får aldri vite kven som er med.",
                    $"Choose **{words.UsersEvaluate}** below the activities. The service is never told who takes part."],
                words[
                    "Publiser rapporten som en sak, og skriv anbefalinger der. Tjenesten kan svare på hver av dem.",
                    "Publiser rapporten som ei sak, og skriv tilrådingar der. Tenesta kan svare på kvar av dei.",
                    "Publish the report as an update, and add recommendations there. The service can answer each one."]),
            new(words[
                    "Holde et kurs over flere ganger",
                    "Halde eit kurs over fleire gonger",
                    "Run a course with several dates"],
                words[
                    "Trenger dere en dag til? Sett slutten senere, og skriv dagen i programmet.",
                    "Treng de ein dag til? Set slutten seinare, og skriv dagen i programmet.",
                    "Do you need another day? Set a later end, and add the day to the programme."],
                words[
                    "Fra tre timer før start blir de du legger til i lista, også krysset av.",
                    "Frå tre timar før start blir dei du legg til i lista, òg kryssa av.",
                    "From three hours before the start, people you add to the list are also ticked off."],
                words[
                    $"**{words.AllCertificates}** gir ett ark til hver.",
                    $"**{words.AllCertificates}** gjev eitt ark til kvar.",
                    $"**{words.AllCertificates}** gives one sheet for each person."]),
        ];
    }
}
