using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Reports;

/// <summary>The texts about minutes and group work.</summary>
internal static class MinutesWords
{
    extension(DeskWords words)
    {
        public string AfterTheActivity => words["Etter aktiviteten", "Etter aktiviteten", "After the activity"];
        public string GroupWorkChangedMeanwhile => words[
            "Ingenting er publisert. Noen har endret gruppearbeidet siden du åpnet siden, og det blir med i rapporten. Les det, og publiser på nytt.",
            "Ingenting er publisert. Nokon har endra gruppearbeidet sidan du opna sida, og det blir med i rapporten. Les det, og publiser på nytt.",
            "Nothing has been published. The report includes the group work, which has changed since you opened this page. Read it, then publish again."];
        public string ReportingMeans => words[
            "Rapporten tar med gruppearbeid, og resultatet av evalueringen når dere har avsluttet den. Bilder legger du i en sak etterpå.",
            "Rapporten tek med gruppearbeid, og resultatet av evalueringa når de har avslutta ho. Bilete legg du i ei sak etterpå.",
            "The report includes any group work, and the results of an evaluation once you have closed it. You can share photos in an update afterwards."];
        public string PublishedReport => words["Rapporten", "Rapporten", "Published report"];
        public string HeadingOfMinutes => words["Overskrift", "Overskrift", "Heading"];
        public string HeadingAndVersions => words[
            "Overskrift og tidligere versjoner", "Overskrift og tidlegare versjonar", "Heading and earlier versions"];
        public string SaveCountFirst => words[
            "Du har endret antallet. Lagre det før du lager en sak.",
            "Du har endra talet. Lagre det før du lagar ei sak.",
            "You have changed the attendance. Save it before you create an update."];
        public string HowManyCame => words["Hvor mange kom?", "Kor mange kom?", "How many people came?"];
        public string HeadCountIsPublic => words[
            "Tallet er offentlig når du lagrer.", "Talet er offentleg når du lagrar.", "The number is public once you save."];
        public string HeadCountLabel(AttendanceMode mode) => mode == AttendanceMode.Physical
            ? words["Hvor mange møtte opp?", "Kor mange møtte opp?", "How many people came in person?"]
            : words["Hvor mange var med på nett?", "Kor mange var med på nett?", "How many people joined online?"];
        public string WhatHappened => words["Hva skjedde?", "Kva skjedde?", "What happened?"];
        public string EndActivityNow => words[
            "Avslutt aktiviteten nå",
            "Avslutt aktiviteten no",
            "End the activity now"];
        public string EndingMeans => words[
            "Aktiviteten pågår. Avslutter du nå, med eller uten rapport, står det på nettstedet at den er over.",
            "Aktiviteten er i gang. Avsluttar du no, med eller utan rapport, står det på nettstaden at han er over.",
            "The activity is still under way. If you end it now, with or without a report, the site will show it as ended."];
        public string EndWithoutPublishing => words[
            "Avslutt uten rapport", "Avslutt utan rapport", "End without publishing"];
        public string UpdateReport => words["Oppdater rapporten", "Oppdater rapporten", "Update report"];
        public string PhotosInTheNews => words["Sak med bilder", "Sak med bilete", "Share the report with photos"];
        public string NewsFromReportMeans => words[
            "Du får et utkast med teksten fra rapporten. Rapporten lenker til saken når den er publisert.",
            "Du får eit utkast med teksten frå rapporten. Rapporten lenkjer til saka når ho er publisert.",
            "Turn the report into an update. Once the update is published, the report will link to it."];
        public string MakeNewsWithPhotos => words[
            "Lag en sak med bilder", "Lag ei sak med bilete", "Create an update with photos"];
        public string ContinueNewsDraft => words["Fortsett på saken", "Hald fram med saka", "Continue your draft"];
        public string Table => words["Bord", "Bord", "Table"];
        public string Question => words["Spørsmål", "Spørsmål", "Question"];
        public string GroupWork => words["Gruppearbeid", "Gruppearbeid", "Group work"];
        public string GroupWorkLead => words[
            "Lag et spørsmål, og skriv ned hva hvert bord sier. Det virker på telefon.",
            "Lag eit spørsmål, og skriv ned kva kvart bord seier. Det verkar på telefon.",
            "Add a question, then record the comments from each table."];
        public string OrganisersReadThis => words[
            "Bare arrangørene og de som drifter nettstedet, kan lese utkastet. Når rapporten er publisert, kan alle lese det.",
            "Berre arrangørane og dei som driftar nettstaden, kan lese utkastet. Når rapporten er publisert, kan alle lese det.",
            "Only the organisers and the site’s operators can read this draft. Anyone can read it once the report is published."];
        public string EverybodyReadsThis => words[
            "Alle kan lese det dere lagrer her. Det dere tar ut, kan bare arrangørene og de som drifter nettstedet, lese, til dere sletter det. Saker som er laget av teksten, må dere rette hver for seg.",
            "Alle kan lese det de lagrar her. Det de tek ut, kan berre arrangørane og dei som driftar nettstaden, lese, til de slettar det. Saker som er laga av teksten, må de rette kvar for seg.",
            "Anyone can read what you save here. Only the organisers and the site’s operators can read what you edit out, until you erase it. Updates made from this text must be corrected separately."];
        public string NameNoParticipants => words[
            "Skriv ikke navn på deltakere.", "Skriv ikkje namn på deltakarar.", "Do not name participants."];
        public string NewQuestion => words["Nytt spørsmål", "Nytt spørsmål", "Add question"];
        public string NewTable => words["Nytt bord", "Nytt bord", "Add table"];
        public string MakeUpdateOfIt => words[
            "Lagre, og lag en sak av teksten", "Lagre, og lag ei sak av teksten", "Save and turn into an update"];
        public string GroupWorkFollows => words[
            "Saken blir et utkast med referatet og gruppearbeidet. Blir det for langt, får den bare referatet.",
            "Saka blir eit utkast med referatet og gruppearbeidet. Blir det for langt, får ho berre referatet.",
            "The draft will include the minutes and the group work. If that is too long, only the minutes will be included."];
    }
}
