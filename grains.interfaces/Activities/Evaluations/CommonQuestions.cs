namespace NetworkBackend.Evaluations;

/// <summary>
/// A standard question that all activities can use with the same wording, so that results are comparable across years
/// and centres.
/// </summary>
/// <param name="Key">A unique key that is never reused.</param>
/// <param name="Kind">The type of answer.</param>
/// <param name="Nb">The text in Bokmål; the fallback for other languages.</param>
/// <param name="Nn">The text in Nynorsk.</param>
/// <param name="En">The text in English.</param>
[GenerateSerializer, Immutable, Alias("common-question")]
public sealed partial record CommonQuestion(string Key, QuestionKind Kind, string Nb, string Nn, string En)
{
    /// <summary>Returns the text in a language.</summary>
    public string In(string language) =>
        language switch
        {
            "nn" => Nn,
            "en" => En,
            _ => Nb,
        };
}

/// <summary>
/// The bank of standard questions. Edits may improve the wording but never the meaning; a question with another meaning
/// gets a new key.
/// </summary>
public static class CommonQuestions
{
    /// <summary>All standard questions, in their usual order.</summary>
    public static ImmutableArray<CommonQuestion> All { get; } =
    [
        new(
            "overall",
            QuestionKind.Scale,
            "Alt i alt, hvor fornøyd er du?",
            "Alt i alt, kor nøgd er du?",
            "Overall, how satisfied are you?"
        ),
        new(
            "useful",
            QuestionKind.Scale,
            "Hvor nyttig var innholdet for deg?",
            "Kor nyttig var innhaldet for deg?",
            "How useful did you find the content?"
        ),
        new(
            "welcome",
            QuestionKind.Scale,
            "Kjente du deg trygg og velkommen?",
            "Kjende du deg trygg og velkomen?",
            "Did you feel safe and welcome?"
        ),
        new(
            "heard",
            QuestionKind.Scale,
            "Fikk du sagt det du ville si?",
            "Fekk du sagt det du ville seie?",
            "Did you get to say what you wanted to?"
        ),
        new(
            "influence",
            QuestionKind.Scale,
            "Kunne du påvirke det som skjedde?",
            "Kunne du påverke det som skjedde?",
            "Did you have a say in what happened?"
        ),
        new(
            "access",
            QuestionKind.Scale,
            "Var det lett å delta?",
            "Var det lett å delta?",
            "Was it easy to take part?"
        ),
        new(
            "contacts",
            QuestionKind.Scale,
            "Fikk du kontakt med andre som du har nytte av?",
            "Fekk du kontakt med andre som du har nytte av?",
            "Did you make any useful contacts?"
        ),
        new(
            "recommend",
            QuestionKind.Scale,
            "Vil du anbefale andre å delta?",
            "Vil du tilrå andre å delta?",
            "Would you recommend it to others?"
        ),
        new("best", QuestionKind.Text, "Hva var best?", "Kva var best?", "What did you like most?"),
        new("better", QuestionKind.Text, "Hva kan bli bedre?", "Kva kan bli betre?", "What could be better?"),
    ];

    /// <summary>Returns the question with a key, or null.</summary>
    public static CommonQuestion? Find(string key) => All.FirstOrDefault(it => it.Key == key);
}
