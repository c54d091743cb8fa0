using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Responses.Consultations;
using NetworkBackend.Web.Desk.Responses.Finishing;
using NetworkBackend.Web.Desk.Responses.Parties;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The desk's texts that differ between a response, an op-ed and an oral hearing.</summary>
internal sealed class KindWords(DeskWords words, JointTextKind kind)
{
    public string NewConsultation => PickByKind(
        words.NewConsultation,
        words["Ny kronikk", "Ny kronikk", "New op-ed"],
        words["Ny muntlig høring", "Ny munnleg høyring", "New oral hearing"]);

    public string NewConsultationLead => PickByKind(
        words.NewConsultationLead,
        words[
            "Skriv en kronikk sammen. Den er ikke offentlig før den står på trykk.",
            "Skriv ein kronikk saman. Han er ikkje offentleg før han står på trykk.",
            "Write an op-ed together. It is not public until it is printed."],
        words[
            "Skal dere i en muntlig høring? Bli enige om hva dere sier, og hvem som har ordet.",
            "Skal de i ei munnleg høyring? Bli samde om kva de seier, og kven som har ordet.",
            "Agree on what to say at an oral hearing and who will speak."]);

    public string CorrectConsultation => PickByKind(
        words.CorrectConsultation,
        words[
            "Endre overskrift, avis eller tema",
            "Endre overskrift, avis eller tema",
            "Edit headline, newspaper or topics"],
        words.CorrectConsultation);

    public string WhatIsItAbout => PickByKind(
        words.WhatIsItAbout,
        words["Overskrift", "Overskrift", "Headline"],
        words.WhatIsItAbout);

    public string WhoAsks => PickByKind(
        words.WhoAsks,
        words["Hvilken avis?", "Kva avis?", "Which newspaper?"],
        words["Hvem holder høringen?", "Kven held høyringa?", "Who is holding the hearing?"]);

    public string AnswerTogether => PickByKind(
        words.AnswerTogether,
        words["Skriv sammen", "Skriv saman", "Write together"],
        words[
            "Forbered høringen sammen",
            "Førebu høyringa saman",
            "Prepare for the hearing together"]);

    public string SendForSigners => PickByKind(
        words.SendForSigners,
        words[
            "Bruk teksten for dem som har signert",
            "Bruk teksten for dei som har signert",
            "Publish it on behalf of the signatories"],
        words[
            "Bruk notatet for dem som har signert",
            "Bruk notatet for dei som har signert",
            "Use the submission on behalf of the signatories"]);

    public string DoNotSend => PickByKind(
        words.DoNotSend,
        words["Ikke send kronikken", "Ikkje send kronikken", "Do not send the op-ed"],
        words["Ikke bruk notatet", "Ikkje bruk notatet", "Do not use the submission"]);

    public string AsLetter => PickByKind(
        words.AsLetter,
        words["Vis som manus", "Vis som manus", "Print"],
        words["Vis notatet", "Vis notatet", "Print"]);

    public string DescribeKindAndRecipient(string issuer) => PickByKind(
        words[
            $"Et felles høringssvar til {issuer}.",
            $"Eit felles høyringssvar til {issuer}.",
            $"A joint response to {issuer}."],
        words[$"En kronikk til {issuer}.", $"Ein kronikk til {issuer}.", $"An op-ed for {issuer}."],
        words[
            $"Et notat til muntlig høring hos {issuer}.",
            $"Eit notat til munnleg høyring hos {issuer}.",
            $"A submission to an oral hearing held by {issuer}."]);

    public string FinishHeading => PickByKind(
        words["Gjør svaret ferdig", "Gjer svaret ferdig", "Review and finalise"],
        words["Send kronikken til avisen", "Send kronikken til avisa", "Send it to the newspaper"],
        words["Gjør notatet ferdig", "Gjer notatet ferdig", "Review and finalise"]);

    /// <summary>An op-ed has no finished file that waits to be sent.</summary>
    public ImmutableArray<string> Steps => kind == JointTextKind.OpEd
        ? [words.DraftStep, words.AnswersStep, words["På trykk", "På trykk", "Printed"]]
        : [words.DraftStep, words.AnswersStep, words["Ferdig", "Ferdig", "Finalised"], words["Sendt", "Sendt", "Sent"]];

    public string SubmittingMeans => PickByKind(
        words.SubmittingMeans,
        words[
            "Send fila til avisen selv. Kom tilbake og si fra når kronikken står på trykk. Da blir den offentlig her også.",
            "Send fila til avisa sjølve. Kom tilbake og sei frå når kronikken står på trykk. Då blir han offentleg her òg.",
            "Send the file to the newspaper yourself. Once it has appeared, mark it as printed to publish it here too."],
        words.SubmittingMeans);

    public string IsSent => PickIfOral(
        words.IsSent,
        words["Vi har sendt notatet", "Vi har sendt notatet", "Mark as sent"]);

    public string WhomToAsk => PickByKind(
        words.WhomToAsk,
        words.WhomToAsk,
        words[
            "Hvem kan de spørre? Det står i notatet, som blir offentlig",
            "Kven kan dei spørje? Det står i notatet, som blir offentleg",
            "Contact person (published in the submission)"]);

    public string Submit => PickByKind(
        words.Submit,
        words["Kronikken står på trykk", "Kronikken står på trykk", "Mark as printed"],
        words["Lag det ferdige notatet", "Lag det ferdige notatet", "Finalise the submission"]);

    public string Receipt => PickByKind(
        words.Receipt,
        words["Lenke og resultat", "Lenke og resultat", "Link and outcome"],
        words["Etter høringen", "Etter høyringa", "After the hearing"]);

    public string PublishedAt => PickByKind(
        words.PublishedAt,
        words[
            "Lenke til kronikken i avisen, hvis den finnes",
            "Lenke til kronikken i avisa, om ho finst",
            "Link to the published op-ed (optional)"],
        words[
            "Lenke til opptak eller referat",
            "Lenke til opptak eller referat",
            "Link to a recording or minutes"]);

    public string GiveUp => PickByKind(
        words.GiveUp,
        words["Legg bort kronikken", "Legg bort kronikken", "Abandon this op-ed"],
        words["Ikke delta likevel", "Ikkje delta likevel", "Abandon this submission"]);

    public string AskDeadline => PickByKind(
        words["Frist", "Frist", "Deadline"],
        words[
            "Når vil dere være ferdige?",
            "Når vil de vere ferdige?",
            "Target date"],
        words[
            "Frist for å be om å delta, hvis det er en",
            "Frist for å be om å delta, om det er ein",
            "Registration deadline (optional)"]);

    public string WeDoNotAnswer => PickIfOral(
        words.WeDoNotAnswer,
        words[
            "Vi deltar ikke",
            "Vi deltek ikkje",
            "Opt out of this hearing"]);

    public string OthersStillCan => PickIfOral(
        words.OthersStillCan,
        words[
            "De andre sentrene kan fortsatt delta, og dere kan ombestemme dere.",
            "Dei andre sentera kan framleis delta, og de kan ombestemme dykk.",
            "Other centres can still take part, and you can change your mind later."]);

    public string WeDeclined => PickIfOral(
        words.WeDeclined,
        words[
            "Dere har sagt at dere ikke deltar.",
            "De har sagt at de ikkje deltek.",
            "You have opted out of this hearing."]);

    public string WeAnswerAfterAll => PickIfOral(
        words.WeAnswerAfterAll,
        words[
            "Vi vil delta likevel",
            "Vi vil delta likevel",
            "Opt back in"]);

    public string NobodyHasBegun => PickIfOral(
        words.NobodyHasBegun,
        words[
            "Dere er ikke med på å forberede denne høringen.",
            "De er ikkje med på å førebu denne høyringa.",
            "You have not been invited to prepare for this hearing."]);

    public string AskToBegin => PickIfOral(words.AskToBegin, words.AskOneOfThese);

    /// <summary>The titles of the sections that a text without questions begins with.</summary>
    public ImmutableArray<string> FirstSections => kind == JointTextKind.OralHearing
        ? [DraftTitle.Of(kind, words.Language), words["Dette ber vi om", "Dette ber vi om", "What we are asking for"]]
        : [DraftTitle.Of(kind, words.Language)];

    public string DescribeResponseState(ResponseView response) => (kind, response.State) switch
    {
        _ when response.FixedFile is not null => words.FileWaits,
        (JointTextKind.OpEd, ResponseState.Ready) => words[
            "Kronikken kan sendes til avisen.",
            "Kronikken kan sendast til avisa.",
            "The op-ed is ready to send to the newspaper."],
        (JointTextKind.OpEd, ResponseState.Submitted) => words[
            "Kronikken er trykt og offentlig.",
            "Kronikken er trykt og offentleg.",
            "Printed and published"],
        (JointTextKind.OpEd, ResponseState.Abandoned) => words[
            "Kronikken er lagt bort.",
            "Kronikken er lagd bort.",
            "This op-ed was abandoned"],
        (JointTextKind.OralHearing, ResponseState.Ready) => words[
            "Dere er enige om notatet.",
            "De er samde om notatet.",
            "You have agreed on the submission."],
        (JointTextKind.OralHearing, ResponseState.Submitted) => words[
            "Notatet er ferdig og offentlig.",
            "Notatet er ferdig og offentleg.",
            "The submission has been published"],
        (JointTextKind.OralHearing, ResponseState.Abandoned) => words[
            "Det blir ikke noe felles notat.",
            "Det blir ikkje noko felles notat.",
            "This submission was abandoned"],
        _ => words.DescribeResponseState(response.State),
    };

    private string PickIfOral(string otherwise, string oralHearing) => PickByKind(otherwise, otherwise, oralHearing);

    private string PickByKind(string response, string opEd, string oralHearing) => kind switch
    {
        JointTextKind.OpEd => opEd,
        JointTextKind.OralHearing => oralHearing,
        _ => response,
    };
}
