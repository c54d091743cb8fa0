using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Tests.DeclaredTexts;

public class ErasingWordsFromCopies
{
    [Theory]
    [InlineData(
        "Kari Navngitt var med.",
        "En var med.",
        "Kari Navngitt var med. Vi grillet.",
        "[…] […] var med. Vi grillet."
    )]
    [InlineData("Kari Navngitt var med.", "En var med.", "Takk til **kari**!", "Takk til **[…]**!")]
    [InlineData(
        "Hun som er innlagt kom.",
        "Hun kom.",
        "Hun som er innlagt kom. Det er fint.",
        "Hun som […] […] kom. Det er fint."
    )]
    [InlineData("Ring 912 34 567 nå", "Ring nå", "Ring 912 34 567, rom 34", "Ring […] […] […], rom 34")]
    [InlineData("Se kari@example.org, 91234567", "Se", "91234567 eller kari@example.org.", "[…] eller […].")]
    [InlineData("Åse-Ørn kommer 10:00", "Noen kommer", "10:00", "10:00")]
    [InlineData("Åse-Ørn kommer", "Noen kommer", "Kanskje\nÅse-Ørn", "Kanskje\n[…]")]
    [InlineData("Kari leder. Per er syk.", "Kari leder.", "Kari leder turen.", "Kari leder turen.")]
    [InlineData(
        "Kom. Det er gratis. Ta med klær. Fra 13:00.",
        "Kom.",
        "Du kan ta bussen fra oss. Det er lett.",
        "Du kan ta bussen fra oss. Det er lett."
    )]
    [InlineData("Vi møter Kari.", "Vi møtes.", "Karis bil, Kari-gruppa, x.no/kari", "[…] bil, […], x.no/[…]")]
    [InlineData("Jo Navngitt kom.", "En kom.", "Jo Navngitt kan jo kjøre.", "[…] […] kan jo kjøre.")]
    public void erased_words_are_removed_from_a_copy_and_other_words_are_kept(
        string erased,
        string remaining,
        string typed,
        string expected
    ) => Assert.Equal(expected, new ErasedWordRemover([erased], [remaining]).RemoveFrom(typed));

    [Theory, InlineData(true, "lenke"), InlineData(false, "[…]")]
    public void a_choice_field_keeps_a_value_that_equals_an_erased_word(bool isChoice, string expected)
    {
        ErasedWordRemover words = new(["Tur med Kari Lenke"], ["Tur"]);
        Assert.Equal(expected, words.RemoveFromField(new("synlig", ["lenke"], Before: null, isChoice)).Values[0]);
    }
}
