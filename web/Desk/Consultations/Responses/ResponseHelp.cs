using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Responses.Consultations;
using NetworkBackend.Web.Desk.Responses.Discussions;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Responses.Feedback;
using NetworkBackend.Web.Desk.Responses.Finishing;
using NetworkBackend.Web.Desk.Responses.Paragraphs;
using NetworkBackend.Web.Desk.Responses.Sections;
using NetworkBackend.Web.Desk.Responses.Signing;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The help about joint responses to consultations.</summary>
internal static class ResponseHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithResponses =>
        [
            new(words["Svare på en høring sammen", "Svare på ei høyring saman", "Respond to a consultation together"],
                words[
                    $"Åpne en høring, eller velg **{words.NewConsultation}**. Lim inn utkastet, velg hvem dere spør, og"
                    + $" trykk på **{words.AskForFeedback}**.",
                    $"Opne ei høyring, eller vel **{words.NewConsultation}**. Lim inn utkastet, vel kven de spør, og "
                    + $"trykk på **{words.AskForFeedback}**.",
                    $"Open a consultation, or choose **{words.NewConsultation}**. Paste your draft, choose who to "
                    + $"invite, and press **{words.AskForFeedback}**."],
                words[
                    $"Er teksten klar? Velg **{words.AskForAnswers}**. **{words.ReplyBy}** sier når dere trenger svarene.",
                    $"Er teksten klar? Vel **{words.AskForAnswers}**. **{words.ReplyBy}** seier når de treng svara.",
                    $"When the text is ready, choose **{words.AskForAnswers}**. Use **{words.ReplyBy}** to say when you need replies."],
                words[
                    $"Vil dere ikke svare? **{words.WeDoNotAnswer}** gjelder bare senteret deres.",
                    $"Vil de ikkje svare? **{words.WeDoNotAnswer}** gjeld berre senteret dykkar.",
                    $"Not responding? **{words.WeDoNotAnswer}** only applies to your centre."]),
            new(words["Lese og svare", "Lese og svare", "Review and sign"],
                words[
                    $"En leder velger **{words.AnswerYes}**, **{words.AnswerWithReservation}** eller "
                    + $"**{words.AnswerNo}**, og trykker på **{words.GiveAnswer}**.",
                    $"Ein leiar vel **{words.AnswerYes}**, **{words.AnswerWithReservation}** eller "
                    + $"**{words.AnswerNo}**, og trykkjer på **{words.GiveAnswer}**.",
                    $"A leader chooses **{words.AnswerYes}**, **{words.AnswerWithReservation}** or **{words.AnswerNo}**, then presses **{words.GiveAnswer}**."],
                words[
                    $"Dere kan kommentere, bruke **{words.SuggestChange}** og endre svaret til teksten er ferdig. Under feltet står det hvem som får e-post, og hvem som må ringes.",
                    $"De kan kommentere, bruke **{words.SuggestChange}** og endre svaret til teksten er ferdig. Under feltet står det kven som får e-post, og kven som må ringjast.",
                    $"Until the text is finalised, you can comment, choose **{words.SuggestChange}**, or change your answer. Each comment box says who will get an e-mail, and who you need to call."],
                words[
                    $"Under deres eget forslag står **{words.EditExplanation}** og **{words.WithdrawSuggestion}**. **{words.NothingToAdd}** svarer på et utkast, men er ingen signatur.",
                    $"Under dykkar eige forslag står **{words.EditExplanation}** og **{words.WithdrawSuggestion}**. **{words.NothingToAdd}** svarer på eit utkast, men er ingen signatur.",
                    $"Below your own suggestion, choose **{words.EditExplanation}** or **{words.WithdrawSuggestion}**. **{words.NothingToAdd}** replies to a draft without signing it."]),
            new(words["Rette teksten", "Rette teksten", "Edit the text"],
                words[
                    $"Senteret som leder, godtar eller avviser hvert forslag under avsnittet det gjelder, eller velger **{words.CorrectParagraph}** ved et avsnitt. Trykk på et navn for å svare på et nei.",
                    $"Senteret som leier, godtek eller avviser kvart forslag under avsnittet det gjeld, eller vel **{words.CorrectParagraph}** ved eit avsnitt. Trykk på eit namn for å svare på eit nei.",
                    $"The lead can accept or reject each suggestion below its paragraph, or choose **{words.CorrectParagraph}** beside a paragraph. Select a name to reply to a centre that has declined."],
                words[
                    $"Limer du inn hele teksten på nytt, blir ingenting nyere strøket uten at du velger det. Ligner to setninger på hverandre, velger du **{words.ReplaceNewerSentence}** eller **{words.KeepBothSentences}**.",
                    $"Limer du inn heile teksten på nytt, blir ingenting nyare stroke utan at du vel det. Liknar to setningar på kvarandre, vel du **{words.ReplaceNewerSentence}** eller **{words.KeepBothSentences}**.",
                    $"If you paste the whole text again, newer wording is only removed if you say so. Where two sentences are alike, choose **{words.ReplaceNewerSentence}** or **{words.KeepBothSentences}**."],
                words[
                    "Alle som har svart, ser endringen og svarer på nytt. Et ja som ikke blir gitt igjen, kommer "
                    + "ikke med.",
                    "Alle som har svara, ser endringa og svarer på nytt. Eit ja som ikkje blir gitt igjen, kjem "
                    + "ikkje med.",
                    "Everyone who has already replied is shown the change and asked to confirm their answer. Signatures that are not confirmed are left out."]),
            new(words["Sende svaret", "Sende svaret", "Send the response"],
                words[
                    $"**{words.Submit}** lager fila. Finner dere en feil, velger dere **{words.OpenTextAgain}**.",
                    $"**{words.Submit}** lagar fila. Finn de ein feil, vel de **{words.OpenTextAgain}**.",
                    $"**{words.Submit}** creates the file. If you spot a mistake, choose **{words.OpenTextAgain}**."],
                words[
                    $"**Dere sender fila selv** til dem som spurte. Trykk så på **{words.IsSent}**. Først da blir svaret offentlig.",
                    $"**De sender fila sjølve** til dei som spurde. Trykk så på **{words.IsSent}**. Først då blir svaret offentleg.",
                    $"**Send the file to the authority yourself.** Then press **{words.IsSent}** to publish the "
                    + "response."],
                words[
                    $"Må et navn bort etterpå? Åpne **{words.MoreChoices}**, og så **{words.MustSomethingGo}**",
                    $"Må eit namn bort etterpå? Opne **{words.MoreChoices}**, og så **{words.MustSomethingGo}**",
                    $"To remove a name later, open **{words.MoreChoices}**, then **{words.MustSomethingGo}**."]),
        ];
    }
}
