using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Signing;

/// <summary>The texts about signing and erasing the headline of an op-ed.</summary>
internal static class HeadlineWords
{
    extension(DeskWords words)
    {
        public string HeadlineIsSigned => words[
            "Endrer dere overskriften eller avisen, må alle signere på nytt. Ikke skriv navn på privatpersoner her.",
            "Endrar de overskrifta eller avisa, må alle signere på nytt. Ikkje skriv namn på privatpersonar her.",
            "If you change the headline or the newspaper, everyone will need to sign again. Do not name private individuals here."];
        public string HeadlineHasChanged => words[
            "Overskriften eller avisen er endret siden dere svarte.",
            "Overskrifta eller avisa er endra sidan de svara.",
            "The headline or the newspaper has changed since you replied."];
        public string ConsultationIsSigned => words[
            "Endrer dere hva høringen gjelder, hvem som spør eller saksnummeret, må alle svare på nytt. Et tomt saksnummer kan dere fylle ut.",
            "Endrar de kva høyringa gjeld, kven som spør eller saksnummeret, må alle svare på nytt. Eit tomt saksnummer kan de fylle ut.",
            "If you change the title, recipient or reference, everyone will need to confirm their answer. Adding a missing reference does not count as a change."];
        public string ConsultationHasChanged => words[
            "Tittelen, mottakeren eller saksnummeret er endret siden dere svarte.",
            "Tittelen, mottakaren eller saksnummeret er endra sidan de svara.",
            "The title, recipient or reference has changed since you replied."];
        public string MustHeadlineGo => words["Må overskriften bort?", "Må overskrifta bort?", "Erase the headline"];
        public string ErasingHeadlineMeans => words[
            "Overskriften og den ferdige filen forsvinner for godt. Teksten blir stående. Se også over lenken til avisen.",
            "Overskrifta og den ferdige fila forsvinn for godt. Teksten blir ståande. Sjå òg over lenkja til avisa.",
            "The headline and the final file will be erased permanently, but the text will be kept. Check the link to the newspaper too."];
        public string WhyEraseHeadline => words[
            "Hvorfor? Ikke skriv navn.", "Kvifor? Ikkje skriv namn.", "Reason (do not include names)"];
        public string EraseHeadline => words["Slett overskriften", "Slett overskrifta", "Erase headline"];
    }
}
