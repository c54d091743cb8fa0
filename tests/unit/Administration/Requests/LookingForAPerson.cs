using NetworkBackend.Requests;

namespace NetworkBackend.Tests.Requests;

public class LookingForAPerson
{
    [Theory]
    [InlineData("kari", "Kari Åse Nordmann")]
    [InlineData("NORDMANN, Kari", "Kari Åse Nordmann")]
    [InlineData("nord  åse", "Kari Åse Nordmann")]
    [InlineData("rene", "René Öberg")]
    [InlineData("øberg", "René Öberg")]
    [InlineData("kari", "Kari 🌻 Nordmann")]
    public void name_parts_match_in_any_order_and_letter_case(string words, string name) =>
        Assert.True(new PersonSearchTerm(words).Matches(name, null, null));

    [Theory]
    [InlineData("kari hansen", "Kari Nordmann")]
    [InlineData("ase", "Kari Åse Nordmann")]
    [InlineData("", "Kari Nordmann")]
    [InlineData(" , ", "Kari Nordmann")]
    public void an_empty_search_or_one_with_an_unmatched_word_finds_nobody(string words, string name) =>
        Assert.False(new PersonSearchTerm(words).Matches(name, null, null));

    [Theory]
    [InlineData("91 23 45 67", "+47 912 34 567")]
    [InlineData("0047 91234567", "91234567")]
    [InlineData("(+47) 91234567", "912-34-567 (kona til Per)")]
    [InlineData("91234567", "41234567 / 91234567")]
    [InlineData("+46 70 123 45 67", "0046701234567")]
    public void a_phone_number_matches_in_any_format(string words, string phone) =>
        Assert.True(new PersonSearchTerm(words).Matches("Kari", null, phone));

    [Theory]
    [InlineData("9123456", "91234567")]
    [InlineData("23456789", "912345678 9")]
    [InlineData("12349123", "41234 / 91234567")]
    public void a_partial_phone_number_does_not_match(string words, string phone) =>
        Assert.False(new PersonSearchTerm(words).Matches("Kari", null, phone));

    [Theory]
    [InlineData("Nordmann, kari", "Kari Åse Nordmann", true)]
    [InlineData("anne lise berg", "Anne-Lise Berg", true)]
    [InlineData("ali ali", "Ali Ali", true)]
    [InlineData("kari n", "Kari N.", true)]
    [InlineData("kari", "Kari Nordmann", false)]
    [InlineData("anne-lise", "Anne-Lise Berg", false)]
    [InlineData("a n", "Kari Nordmann", false)]
    [InlineData("kari n", "Kari Nordmann", false)]
    [InlineData("kari kari", "Kari Nordmann", false)]
    [InlineData("kari -", "Kari - Nordmann", false)]
    [InlineData("nord mann", "Kari Nordmann", false)]
    public void a_search_across_all_centres_needs_two_whole_words_of_the_name(string words, string name, bool fits) =>
        Assert.Equal(fits, new PersonSearchTerm(words, needsFullName: true).Matches(name, address: null, phone: null));

    [Fact]
    public void an_email_search_matches_only_the_whole_address()
    {
        PersonSearchTerm search = new(" Kari@Example.org ");
        Assert.True(search.Matches(null, "kari@example.org", null));
        Assert.False(search.Matches("kari@example.org", "kari@example.org.uk", null));
    }
}
