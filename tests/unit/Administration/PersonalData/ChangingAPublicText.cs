using NetworkBackend.PersonalData;

namespace NetworkBackend.Tests.PersonalData;

public class ChangingAPublicText
{
    private static readonly PublicationTexts news = new(new("kbt"), Texts: [], Public: [], Confirmed: []);

    private static readonly PublicationTexts minutes = news with
    {
        FindsNames = true,
        ParticipantNames = ["Cato Christiansen", "Siv Solheim", "Ngoc Krogh", "Kaja Eng", "Dag og Anne-Lise"],
    };

    [Theory]
    [InlineData("Torunn Vik og Per Holm har vært innlagt.", "Per Holm har vært innlagt.")]
    [InlineData("Kari Hansen er innlagt.", "Kari er innlagt.")]
    [InlineData("Kari Hansen er innlagt.", "Kari H. er innlagt.")]
    [InlineData("Kari er innlagt til tirsdg.", "Kari er innlagt til tirsdag.")]
    [InlineData("Kari er edru etter tre overdoser.", "Kari er edru.")]
    [InlineData("Kari Hansen (22 33 44 55) er edru.", "Kari Hansen er edru.")]
    [InlineData("Vi møtte Kari. Hun er edru.", "Kari er edru.")]
    public void a_change_that_says_nothing_new_about_a_person_adds_no_finding(string before, string after)
    {
        Assert.NotEmpty(FindAdded(news, "", after));
        Assert.Empty(FindAdded(news, before, after));
        Assert.Empty(FindAdded(minutes, before, after));
    }

    [Theory]
    [InlineData("Kari er innlagt.", "Kari og Ola er innlagt.")]
    [InlineData("Kari er edru.", "Kari er edru etter tre overdoser.")]
    [InlineData("Kari er innlagt.", "Kari Hansen er innlagt.")]
    [InlineData("Kari Hansen er innlagt.", "Kari B. er innlagt.")]
    [InlineData("Kari Vik og Ola Lie er innlagt.", "Kari Lie er innlagt.")]
    [InlineData("Kari er edru. Ola er innlagt.", "Kari er innlagt.")]
    [InlineData("Kari Lund holder kurs om angst.", "Kari Lund har angst.")]
    [InlineData("Ring 22 33 44 55.", "Ring 22 33 44 56.")]
    public void another_person_health_word_or_number_is_a_finding(string before, string after) =>
        Assert.Single(FindAdded(news, before, after));

    [Theory]
    [InlineData("Cato gråt da han snakket om soningen.", "Cato"), InlineData("Siv leste egne dikt.", "Siv")]
    [InlineData("Vi takker Ngoc for maten.", "Ngoc"), InlineData("Solheim og Krogh ryddet.", "Solheim|Krogh")]
    [InlineData("Takk til kaja for kaken.", "kaja"), InlineData("Takk til siv solheim.", "siv solheim")]
    [InlineData("Vi lånte Catos bil.", "Catos"), InlineData("Takk til Cato Christiansen.", "Cato Christiansen")]
    [InlineData("I dag gikk vi over en eng og gjennom siv.", "")]
    public void the_names_of_participants_are_found_in_minutes(string text, string expected) =>
        Assert.Equal(expected, string.Join('|', FindAdded(minutes, "", text)));

    [Theory]
    [InlineData("Cato gråt.", "Cato gråt litt.", "")]
    [InlineData("Takk til Dawit Tesfay og Cato.", "Takk til Cato.", "")]
    [InlineData("Til stede: Dawit Tesfay", "Til stede: Dawit", "")]
    [InlineData("Kari er innlagt.", "Kari og kaja er innlagt.", "kaja")]
    [InlineData("Kari sang.", "Kari er innlagt.", "Kari er innlagt")]
    public void changed_minutes_have_only_the_findings_that_they_add(string before, string after, string expected) =>
        Assert.Equal(expected, string.Join('|', FindAdded(minutes, before, after)));

    /// <summary>The minutes would otherwise refuse a text that the desk has not asked about.</summary>
    [Fact]
    public void the_participants_names_take_no_finding_away() =>
        Assert.Equal("Cato", Assert.Single(FindAdded(minutes, "Cato gråt.", "Til stede: Cato")));

    private static string[] FindAdded(PublicationTexts texts, string before, string after)
    {
        AddedPassages added = new(texts with { Public = [before] });
        return [.. added.FindIn(after).Select(it => after[it.Passage.From..it.Passage.To])];
    }
}
