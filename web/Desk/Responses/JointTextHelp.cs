using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Responses.Parties;
using NetworkBackend.Web.Desk.Responses.Sections;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The help about changing parties, op-eds and oral hearings.</summary>
internal static class JointTextHelp
{
    public static ImmutableArray<HelpTopic> HelpTopics(DeskWords words)
    {
        var opEd = words.ForKind(JointTextKind.OpEd);
        var oral = words.ForKind(JointTextKind.OralHearing);
        return
        [
            new(words["Endre hvem som er med", "Endre kven som er med", "Change who takes part"],
                words[
                    $"Åpne **{words.TheseTakePart}**. Senteret som leder, kan velge **{words.AddParty}** eller **{words.HandOverLead}**.",
                    $"Opne **{words.TheseTakePart}**. Senteret som leier, kan velje **{words.AddParty}** eller **{words.HandOverLead}**.",
                    $"Open **{words.TheseTakePart}**. The lead centre can choose **{words.AddParty}** or **{words.HandOverLead}**."],
                words[
                    $"Ingen kan fjerne andre. En leder hos dere kan velge **{words.LeaveText}**.",
                    $"Ingen kan fjerne andre. Ein leiar hos dykk kan velje **{words.LeaveText}**.",
                    $"Nobody can remove others. One of your leaders can choose **{words.LeaveText}**."]),
            new(words[
                    "Når to endrer den samme setningen",
                    "Når to endrar den same setninga",
                    "When two change the same sentence"],
                words[
                    $"Åpne teksten, se hvordan forslaget deres blir i den nye teksten, og trykk på **{words.RenewSuggestion}**.",
                    $"Opne teksten, sjå korleis forslaget dykkar blir i den nye teksten, og trykk på **{words.RenewSuggestion}**.",
                    $"Open the text, look at your suggestion in the new text, and press **{words.RenewSuggestion}**."]),
            new(words[
                    "Skrive en kronikk sammen",
                    "Skrive ein kronikk saman",
                    "Write an op-ed together"],
                words[
                    $"Velg **{opEd.NewConsultation}**. Spør og svar som i et høringssvar. Datoen er bare et mål.",
                    $"Vel **{opEd.NewConsultation}**. Spør og svar som i eit høyringssvar. Datoen er berre eit mål.",
                    $"Choose **{opEd.NewConsultation}**. Ask and answer as for a response. The date is only an aim."],
                words[
                    $"Send Word-fila til avisen selv. Kronikken blir offentlig her når dere velger **{opEd.Submit}**.",
                    $"Send Word-fila til avisa sjølve. Kronikken blir offentleg her når de vel **{opEd.Submit}**.",
                    $"Send the Word file to the newspaper yourselves. The op-ed becomes public here when you choose **{opEd.Submit}**."]),
            new(words[
                    "Forberede en muntlig høring",
                    "Førebu ei munnleg høyring",
                    "Prepare for an oral hearing"],
                words[
                    $"Åpne høringen, eller velg **{oral.NewConsultation}**. Dere må selv be om å få delta.",
                    $"Opne høyringa, eller vel **{oral.NewConsultation}**. De må sjølve be om å få delta.",
                    $"Open the hearing, or choose **{oral.NewConsultation}**. You have to ask to take part yourselves."],
                words[
                    $"Svar på **{words.WhoSpeaks}** Skriv og signer notatet, og velg **{oral.Submit}**. Får høringen ny tid, får alle beskjed.",
                    $"Svar på **{words.WhoSpeaks}** Skriv og signer notatet, og vel **{oral.Submit}**. Får høyringa ny tid, får alle beskjed.",
                    $"Answer **{words.WhoSpeaks}** Write and sign the notes, and choose **{oral.Submit}**. If the hearing is moved, all are told."],
                words[
                    $"Send fila selv, og trykk på **{oral.IsSent}**. Først da blir notatet offentlig.",
                    $"Send fila sjølve, og trykk på **{oral.IsSent}**. Først då blir notatet offentleg.",
                    $"Send the file yourselves, and press **{oral.IsSent}**, which makes the notes public."]),
        ];
    }
}
