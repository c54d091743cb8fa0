using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.Html.Converting;
using NetworkBackend.Requests.Hits;

namespace NetworkBackend.Tests.PersonalData;

public class ReadingTheAddressesOfLinks
{
    private const string Target = "https://kurs.example/pamelding?dag=2&sted=Hamar";

    [Theory]
    [InlineData("eur03.safelinks.protection.outlook.com/"), InlineData("usg02.safelinks.protection.office365.us/")]
    [
        InlineData("NOR01.safelinks.protection.outlook.com/ap/t-59584e83/"),
        InlineData("safelinks.protection.outlook.cn/")
    ]
    [InlineData("statics.teams.cdn.office.net/evergreen-assets/safelinks/1/atp-safelinks.html")]
    [InlineData("outlook.office.com/mail/safelink.html")]
    public void a_safe_link_is_unwrapped_also_after_many_forwardings(string wrapper)
    {
        var link = Enumerable
            .Range(0, 5)
            .Aggregate(Target, (inner, _) =>
                $"https://{wrapper}?url={Uri.EscapeDataString(inner)}&data=05%7Ctone%40post.example"
            );

        Assert.Equal($"[her]({Target})", ClipboardText.ToMarkdown($"<a href='{link}'>her</a>"));
        Assert.Equal(Target, ClipboardText.ToMarkdown($"<p>{link}"));
        Assert.Equal($"Se {Target}.", PlainClipboardText.ToMarkdown($"Se {link}."));
    }

    [Theory]
    [InlineData("[meld deg på](https://a.example/?d=05%7Ctone%40post.example%7C0)", "tone@post.example")]
    [InlineData("[her](<https://a.example/(1)?u=x%253Dtone%2540post.example>)", "Tone")]
    [InlineData("https://a.example/?til=bj%C3%B8rg%40post.example", "Bjørg")]
    [InlineData("[Skriv](mailto:tone&#64;post.example)", "tone@post.example")]
    [InlineData("[Skriv](mailto:tone@post.example)", "tone")]
    [InlineData("[her](https://a.example/?m=Ring%20912%2034%20567)", "91234567")]
    [InlineData("[her](https://eur03.safelinks.protection.outlook.com/?data=tone%40post.example)", "safelinks")]
    public void the_question_and_the_search_mark_the_whole_link(string link, string searched)
    {
        var text = $"Du kan {link} i dag.";
        TextSearchTerm term = new(searched);

        var (finding, _) = Assert.Single(PersonalDataInLinks.FindInTextAndLinks(text, findsNames: false));
        var excerpt = Assert.Single(Excerpts.CutAroundMatches(term, text));
        var mark = Assert.Single(excerpt.Marks);

        Assert.Equal(link, text[finding.From..finding.To]);
        Assert.True(term.OccursIn(text));
        Assert.Equal(link, excerpt.Text.Substring(mark.Start, mark.Length));
    }

    [Theory]
    [
        InlineData("[NOU](https://a.example/h%C3%B8ring/id2912345/?q=psykisk%20helse)"),
        InlineData("https://a.example/100%")
    ]
    public void an_ordinary_link_has_no_finding(string text) =>
        Assert.Empty(PersonalDataInLinks.FindInTextAndLinks(text, findsNames: true));
}
