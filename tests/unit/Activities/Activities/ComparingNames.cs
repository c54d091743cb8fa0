using NetworkBackend.Activities;

namespace NetworkBackend.Tests.Activities;

/// <summary>Of people with one address: is it another spelling, or somebody else of the family?</summary>
public class ComparingNames
{
    [Theory]
    [
        InlineData("Tor", "Thor"),
        InlineData("Krai Hansen", "Kari Hansen"),
        InlineData("Bjørn Dal", "Bjørn Dahl"),
        InlineData("Kristian Moe", "Christian Moe")
    ]
    [
        InlineData("Kari", "Kari Hansen"),
        InlineData("Hansen, Kari", "Kari Hansen"),
        InlineData("Haakon Nordman", "Håkon Nordmann")
    ]
    public void another_spelling_of_a_name_counts_as_the_same_person(string one, string other) =>
        Assert.True(
            ContactComparison.AreSpellingVariants(one, other) && ContactComparison.AreSpellingVariants(other, one)
        );

    [Theory]
    [
        InlineData("Kari Hansen", "Ola Hansen"),
        InlineData("Ola Hansen", "Olga Hansen"),
        InlineData("Kari Hansen", "Karl Hansen"),
        InlineData("Tor", "Tora")
    ]
    [
        InlineData("Kristin Moe", "Kristian Moe"),
        InlineData("Kari Berg", "Kari Hansen"),
        InlineData("Hansen", "Kari Hansen"),
        InlineData("–", "Kari")
    ]
    public void a_similar_but_different_name_counts_as_another_person(string one, string other) =>
        Assert.False(
            ContactComparison.AreSpellingVariants(one, other) || ContactComparison.AreSpellingVariants(other, one)
        );
}
