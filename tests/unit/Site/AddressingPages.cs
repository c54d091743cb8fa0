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
    public void a_page_slug_is_made_from_the_title(string title, string slug) =>
        Assert.Equal(slug, SiteLinks.Slugify(title));

    [Fact]
    public void a_long_slug_is_cut_after_a_word_within_80_characters()
    {
        var slug = SiteLinks.Slugify(string.Join(' ', Enumerable.Repeat("regionalt brukerstyrt senter", 20)));
        Assert.InRange(slug.Length, 40, 80);
        Assert.Contains(slug.Split('-')[^1], "regionalt brukerstyrt senter".Split(' '));
    }

    [Fact]
    public void a_title_without_letters_gives_a_url_with_only_the_id() =>
        Assert.Equal($"/nyheter/{id}", new SiteLinks("").PathOf(id, "🎉"));

    [Theory]
    [
        InlineData("/", "/nn"),
        InlineData("/nyheter/en-sak-upd-a", "/nn/nyheter/en-sak-upd-a"),
        InlineData("/nnyheter", "/nn/nnyheter")
    ]
    public void a_page_url_has_a_counterpart_in_each_language(string bokmal, string nynorsk)
    {
        Assert.Equal(nynorsk, SiteLinks.PathInLanguage(SiteWords.Nynorsk, bokmal));
        Assert.Equal(bokmal, SiteLinks.PathInLanguage(SiteWords.Bokmal, nynorsk));
        Assert.Equal($"/en{nynorsk[3..]}", SiteLinks.PathInLanguage(SiteWords.English, nynorsk));
    }

    [Theory]
    [InlineData("upd-aaaaaaaaaaaa")]
    [InlineData("en-tittel-upd-aaaaaaaaaaaa")]
    [InlineData("om-upd-bbbbbbbbbbbb-og-mer-upd-aaaaaaaaaaaa")]
    public void the_update_id_is_read_from_a_url_segment(string part) =>
        Assert.Equal(id, SiteLinks.ParseTrailingId<UpdateId>(part, "upd"));

    [Theory]
    [InlineData("en-tittel")]
    [InlineData("xupd-aaaaaaaaaaaa")]
    [InlineData("upd-AAAAAAAAAAAA")]
    [InlineData("upd-aaaaaaaaaaaa-")]
    public void a_url_segment_without_a_valid_id_gives_no_id(string part) =>
        Assert.Null(SiteLinks.ParseTrailingId<UpdateId>(part, "upd"));
}
