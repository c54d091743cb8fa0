using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Sources.WordPress;

namespace NetworkBackend.Tests.Sources.Cleaning;

/// <summary>What Facebook, accordions and Jetpack make of a post loses none of its parts here.</summary>
public class KeepingWholePosts
{
    private const string OwnWords = "Vi holder stengt på fredag. Bli med!";

    private const string Explanation =
        "When this happens, it's usually because the owner only shared it with a small group of people, "
        + "changed who can see it or it's been deleted.";

    private const string InNorwegian =
        "Dette innholdet er ikke tilgjengelig for øyeblikket<br>Når dette skjer, er det vanligvis fordi eieren bare "
        + "delte det med en liten gruppe personer, endret hvem som kan se det, eller at det er slettet.";

    [Theory]
    [InlineData("Torsdag 14", "Torsdag 14. januar er vi stengt. Vi ses!", "Torsdag 14. januar er vi stengt.")]
    [InlineData("Pris kr", "Pris kr. 50 per person. Vi ses!", "Pris kr. 50 per person.")]
    [InlineData("Vi åpner kl", "Vi åpner kl. 12 i dag.", "Vi åpner kl. 12 i dag.")]
    [InlineData("Hei! Kom 3", "Hei! Kom 3. mai<br>Velkommen", "Hei! Kom 3. mai")]
    [InlineData("Hei Kom 3", "Hei<br>Kom 3. mai. Vi ses.", "Hei Kom 3. mai.")]
    [InlineData("Vi har bl.a", "Vi har bl.a. Zumba og yoga! Kom", "Vi har bl.a. Zumba og yoga!")]
    [InlineData("Vi feirer i dag", "Vi feirer i dag. Kom innom.", "Vi feirer i dag")]
    [InlineData("Vi feirer", "Vi feirer 🎉<br>Kom innom.", "Vi feirer")]
    [InlineData("Åpent hus", "Kom innom på torsdag.", "Åpent hus")]
    public void a_facebook_headline_is_a_whole_sentence_and_keeps_its_keys(string given, string text, string headline)
    {
        var item = Assert.Single(CleanFacebookPost(given, text).Items);

        Assert.Equal((headline, given), (item.Title, item.KeyTitle));
    }

    [Fact]
    public void a_title_that_a_person_wrote_may_begin_the_text() =>
        Assert.Equal("Torsdag 14", GivenFeeds.Cleaned("Torsdag 14. januar er vi stengt.", "Torsdag 14").Title);

    [Theory]
    [InlineData($"<br><br>This content isn't available right now<br>{Explanation}")]
    [InlineData("<br><br>It’s usually because the owner only shared it with a small group.")]
    [InlineData($" This content isn't available right now. {Explanation}"), InlineData($"<p>{InNorwegian}</p>")]
    public void a_shared_post_keeps_the_centres_words_and_loses_facebooks_notice(string notice)
    {
        var item = Assert.Single(CleanFacebookPost("This content isn't available right now", OwnWords + notice).Items);

        Assert.Equal(("Vi holder stengt på fredag.", OwnWords), (item.Title, item.MarkdownBody));
    }

    [Theory, InlineData(InNorwegian), InlineData("This content isn't available<br>It may have been deleted.")]
    public void a_post_with_only_the_notice_is_dropped(string notice) =>
        Assert.Equal(DropCodes.Placeholder, Assert.Single(CleanFacebookPost("Delt", notice).DroppedItems).DropCode);

    [Fact]
    public void a_persons_sentence_about_unavailable_content_stays()
    {
        const string Text = "Dette innholdet er ikke tilgjengelig på engelsk ennå.";

        Assert.Equal(Text, Assert.Single(CleanFacebookPost("Nytt", Text).Items).MarkdownBody);
    }

    [Theory, InlineData(""), InlineData("inert"), InlineData("hidden='until-found'")]
    public void an_accordion_keeps_its_questions_and_other_buttons_are_dropped(string closed)
    {
        var html =
            "<h3><button><span>Er det gratis?</span><span aria-hidden='true'>+</span></button></h3>"
            + $"<div {closed}><p>Ja.</p><button>Del</button></div>";

        Assert.Equal("### Er det gratis?\n\nJa.", GivenFeeds.Cleaned(html).MarkdownBody);
    }

    [Theory]
    [InlineData("a.jpg?resize=150%2C150&ssl=1", "a.jpg?ssl=1"), InlineData("a.jpg?ssl=1&fit=225,300", "a.jpg?ssl=1")]
    [InlineData("a.jpg?w=300", "a.jpg"), InlineData("a.jpg?w=200&h=300&ssl=1", "a.jpg?ssl=1")]
    [InlineData("a-225x300.jpg?resize=225%2C300", "a.jpg")]
    [InlineData("a.jpg?resize=1024%2C683", "a.jpg?resize=1024%2C683"), InlineData("a.jpg?view=300", "a.jpg?view=300")]
    public void a_small_photo_from_jetpack_is_first_asked_for_in_full_size(string shown, string first)
    {
        const string Cdn = "https://cdn.example/";
        HtmlFigure figure = new(Cdn + shown, Alt: null, Caption: null) { IsInGallery = true };

        Assert.Equal(Cdn + first, Assert.Single(WantedPhoto.AllOf(featured: null, [figure])).Urls[0]);
    }

    private static CleanFeed CleanFacebookPost(string title, string html) =>
        GivenFeeds.Clean(GivenFeeds.Rss(GivenFeeds.Item(title, html, "<link>https://facebook.com/a/posts/1</link>")));
}
