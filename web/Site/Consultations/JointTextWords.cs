using NetworkBackend.Consultations;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Selections;
using NetworkBackend.Web.Updates;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Consultations;

/// <summary>The site's texts that differ between a response, an op-ed and an oral hearing.</summary>
internal static class JointTextWords
{
    extension(SiteWords words)
    {
        public string PartWasErased => words[
            "En del av dokumentet er slettet i ettertid. Her ser du det som står igjen.",
            "Ein del av dokumentet er sletta i ettertid. Her ser du det som står att.",
            "Part of this document has been erased since it was published."];

        public string HearingIsCancelled => words["Høringen er avlyst", "Høyringa er avlyst", "The hearing has been cancelled"];
        public string OpenConsultations => words["Åpne høringer", "Opne høyringar", "Open consultations"];
        public string OpEdInNewspaperText(string newspaper) => $"{words["Kronikk i", "Kronikk i", "Op-ed in"]} {newspaper}.";
        public string Speaking => words["Har ordet", "Har ordet", "Speakers"];
        public string DeadlineForNotes =>
            words["Frist for skriftlig notat", "Frist for skriftleg notat", "Deadline for written submissions"];
        public string DeadlineToTakePart => words[
            "Frist for å be om å delta",
            "Frist for å be om å delta",
            "Registration deadline"];

        public string DisplayName(JointTextKind kind) => kind switch
        {
            JointTextKind.OpEd => words["Kronikk", "Kronikk", "Op-ed"],
            JointTextKind.OralHearing => words["Muntlig høring", "Munnleg høyring", "Oral hearing"],
            _ => words["Skriftlig høring", "Skriftleg høyring", "Written consultation"],
        };

        public string HeadingOfText(JointTextKind kind) => kind switch
        {
            JointTextKind.OpEd => words["Kronikken", "Kronikken", "The op-ed"],
            JointTextKind.OralHearing => words["Notatet", "Notatet", "The submission"],
            _ => words.ResponseText,
        };

        public string ReadLinkLabel(JointTextKind kind) => kind switch
        {
            JointTextKind.OpEd => words["Les kronikken", "Les kronikken", "Read the op-ed"],
            JointTextKind.OralHearing => words["Les notatet", "Les notatet", "Read the submission"],
            _ => words.ReadResponse,
        };

        public string DownloadLinkLabel(JointTextKind kind) => kind switch
        {
            JointTextKind.OpEd => words["Last ned kronikken", "Last ned kronikken", "Download the op-ed"],
            JointTextKind.OralHearing => words["Last ned notatet", "Last ned notatet", "Download the submission"],
            _ => words.DownloadAnswer,
        };

        public string IssuerLinkLabel(JointTextKind kind) => kind switch
        {
            JointTextKind.OpEd => words[
                "Les kronikken i avisen",
                "Les kronikken i avisa",
                "Read the op-ed in the newspaper"],
            JointTextKind.OralHearing => words["Opptak eller referat", "Opptak eller referat", "Recording or minutes"],
            _ => words.PublishedByIssuer,
        };

        public string AuthorsSentence(JointTextKind kind, string names, string issuer) => kind switch
        {
            JointTextKind.OpEd => words[
                $"{names} har skrevet en kronikk i {issuer}.",
                $"{names} har skrive ein kronikk i {issuer}.",
                $"{names} wrote an op-ed in {issuer}."],
            JointTextKind.OralHearing => words[
                $"{names} står bak et notat til muntlig høring hos {issuer}.",
                $"{names} står bak eit notat til munnleg høyring hos {issuer}.",
                $"{names} signed a submission to an oral hearing held by {issuer}."],
            _ => words.CentresHaveResponded(names, issuer),
        };

        public string DeadlineLabel(JointTextKind kind) => kind == JointTextKind.OralHearing ? words.DeadlineToTakePart : words.Deadline;

        /// <summary>The deadline, and the time of an oral hearing, without a final full stop.</summary>
        public string DescribeDeadlineAndHearingTime(ConsultationView jointText, SiteContext at)
        {
            var kindName = words.DisplayName(jointText.Profile.Kind);
            var deadline = NorwegianDates.FormatDeadline(jointText.Deadline, words, at.Now);
            var notes = jointText.Profile.NotesDue is { } due ? $". {words.DeadlineForNotes}: {NorwegianDates.FormatDeadline(due, words, at.Now)}" : "";
            var kindAndTime = jointText.Profile.HeldAt is { } time ? $"{kindName} {NorwegianDates.FormatDateAndTime(time, words, at.Now)}" : kindName;
            var isSubmitted = jointText.Response == ResponseState.Submitted;
            return jointText.Profile.Kind switch
            {
                _ when jointText.Profile.IsCancelled => words.HearingIsCancelled,
                JointTextKind.OpEd when isSubmitted => kindName,
                JointTextKind.OpEd => $"{kindName}, {words["helst ferdig", "helst ferdig", "target date"]} {deadline}",
                JointTextKind.OralHearing when jointText.Deadline == jointText.Profile.HeldAt => $"{kindAndTime}{notes}",
                JointTextKind.OralHearing => $"{kindAndTime}. {words.DeadlineToTakePart}: {deadline}{notes}",
                _ => $"{words.Deadline} {deadline}",
            };
        }
    }
}
