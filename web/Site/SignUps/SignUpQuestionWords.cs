using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.SignUps;

/// <summary>The questions that an activity can ask people who sign up, and their answers.</summary>
internal static class SignUpQuestionWords
{
    extension(DeskWords words)
    {
        public string WhatToAsk => words[
            "Hva vil dere spørre om når folk melder seg på?",
            "Kva vil de spørje om når folk melder seg på?",
            "What would you like to ask when people sign up?"];
        public string AnswerForAll => words[
            "Svar på det som gjelder deg eller noen du tar med. Resten kan stå tomt.",
            "Svar på det som gjeld deg eller nokon du tek med. Resten kan stå tomt.",
            "Answer for yourself and anyone you are bringing. Skip anything that does not apply."];
        public string WhatYouCannotEat => words[
            "Er det mat du ikke tåler eller ikke spiser?",
            "Er det mat du ikkje toler eller ikkje et?",
            "Do you have any dietary requirements?"];
        public string DoYouNeedABed => words[
            "Trenger du et sted å sove?", "Treng du ein stad å sove?", "Do you need somewhere to stay overnight?"];
        public string INeedABed => words["Ja", "Ja", "Yes"];
        public string HowToGetThere => words[
            "Trenger du hjelp til å komme dit? For eksempel skyss fra toget",
            "Treng du hjelp til å kome dit? Til dømes skyss frå toget",
            "Do you need help getting there, such as a lift from the station?"];

        /// <summary>Comes after a number of people.</summary>
        public string HaveNotAnswered => words["har ikke svart", "har ikkje svara", "did not answer"];

        public string LabelOf(SignUpQuestion question) => question switch
        {
            SignUpQuestion.Food => words["Mat", "Mat", "Food"],
            SignUpQuestion.Overnight => words["Overnatting", "Overnatting", "Overnight stay"],
            _ => words["Transport", "Transport", "Transport"],
        };

        /// <summary>What somebody answered.</summary>
        public IEnumerable<(string What, string Value)> LabelledAnswers(SignUpAnswers? answers) => new (SignUpQuestion What, string? Value)[]
        {
            (SignUpQuestion.Food, answers?.Food),
            (SignUpQuestion.Overnight, answers?.Overnight switch { true => words["ja", "ja", "yes"], false => words["nei", "nei", "no"], null => null }),
            (SignUpQuestion.Transport, answers?.Transport),
        }.Where(it => it.Value is not null).Select(it => (words.LabelOf(it.What), it.Value!));

        /// <summary>What somebody answered, in one line; empty for nothing.</summary>
        public string AnswersInOneLine(SignUpAnswers? answers) => string.Join(" · ", words.LabelledAnswers(answers).Select(it => $"{it.What}: {it.Value}"));
    }
}
