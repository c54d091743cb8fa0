using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Site;

public class AddressingPages
{
    private static readonly UpdateId id = new("upd-aaaaaaaaaaaa");

    [Theory]
    [InlineData("Påmelding til høstens kurs", "pamelding-til-hostens-kurs")]
    [InlineData("  «Ingenting om oss – uten oss!»  ", "ingenting-om-oss-uten-oss")]
    [InlineData("Čállit ođđa áššiid", "callit-odda-assiid")]
    [InlineData("17. mai 2026", "17-mai-2026")]
    [InlineData("🎉🎉", "")]
    public void have_the_title_in_them(string title, string slug) => Assert.Equal(slug, SiteLinks.Slugify(title));

    [Fact]
    public void stay_short_and_end_after_a_word()
    {
        var slug = SiteLinks.Slugify(string.Join(' ', Enumerable.Repeat("regionalt brukerstyrt senter", 20)));
        Assert.InRange(slug.Length, 40, 80);
        Assert.Contains(slug.Split('-')[^1], "regionalt brukerstyrt senter".Split(' '));
    }

    [Fact]
    public void are_the_id_alone_where_a_title_has_no_letters() =>
        Assert.Equal($"/nyheter/{id}", new SiteLinks("").PathOf(id, "🎉"));

    [Theory]
    [
        InlineData("/", "/nn"),
        InlineData("/nyheter/en-sak-upd-a", "/nn/nyheter/en-sak-upd-a"),
        InlineData("/nnyheter", "/nn/nnyheter")
    ]
    public void have_a_counterpart_in_the_other_languages(string bokmal, string nynorsk)
    {
        Assert.Equal(nynorsk, SiteLinks.PathInLanguage(SiteWords.Nynorsk, bokmal));
        Assert.Equal(bokmal, SiteLinks.PathInLanguage(SiteWords.Bokmal, nynorsk));
        Assert.Equal($"/en{nynorsk[3..]}", SiteLinks.PathInLanguage(SiteWords.English, nynorsk));
    }

    [Theory]
    [InlineData("upd-aaaaaaaaaaaa")]
    [InlineData("en-tittel-upd-aaaaaaaaaaaa")]
    [InlineData("om-upd-bbbbbbbbbbbb-og-mer-upd-aaaaaaaaaaaa")]
    public void lead_by_their_id(string part) => Assert.Equal(id, SiteLinks.ExtractId<UpdateId>(part, "upd"));

    [Theory]
    [InlineData("en-tittel")]
    [InlineData("xupd-aaaaaaaaaaaa")]
    [InlineData("upd-AAAAAAAAAAAA")]
    [InlineData("upd-aaaaaaaaaaaa-")]
    public void lead_nowhere_without_one(string part) => Assert.Null(SiteLinks.ExtractId<UpdateId>(part, "upd"));
}
