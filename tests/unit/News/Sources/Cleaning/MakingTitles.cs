using System.Globalization;
using NetworkBackend.Formats.FeedParsing.Cleaning;

namespace NetworkBackend.Tests.Sources.Cleaning;

public class MakingTitles
{
    private const string Text = "Suppa er varm fra klokka tolv, og døra er åpen for alle. 🍲\nVelkommen!";

    [Theory]
    [
        InlineData("Photos from ROM-Agder's post"),
        InlineData("A post from ROM-Agder"),
        InlineData("Video from ROM-Agder"),
        InlineData("ROM-Agder was live."),
        InlineData("ROM-Agder added a new photo."),
        InlineData("ROM-Agder added 3 new photos to the album: Tur.")
    ]
    [
        InlineData("Bilder fra ROM-Agder sitt innlegg"),
        InlineData("Bilete frå ROM-Agder sitt innlegg"),
        InlineData("Et innlegg fra ROM-Agder"),
        InlineData("ROM-Agder la til 3 nye bilder."),
        InlineData("ROM-Agder sendte direkte."),
        InlineData("ROM-Agder oppdaterte forsidebildet sitt.")
    ]
    [
        InlineData("Suppa er varm fra klokka tolv, og døra…"),
        InlineData("Suppa er varm fra klokka tolv, og dø..."),
        InlineData(""),
        InlineData(null),
        InlineData("Untitled")
    ]
    public void a_generated_truncated_or_missing_title_is_rebuilt_from_the_text(string? given) =>
        Assert.Equal(
            "Suppa er varm fra klokka tolv, og døra er åpen for alle.",
            FeedItemTitles.ChooseTitle(given, Text, isMade: true)
        );

    [Theory]
    [
        InlineData("Åpent hus"),
        InlineData("Noe helt annet…"),
        InlineData("Photos from the past: an exhibition"),
        InlineData("Vi var live på radio da Video kom til byen")
    ]
    public void a_meaningful_title_in_a_generated_feed_is_kept(string given) =>
        Assert.Equal(given, FeedItemTitles.ChooseTitle(given, "Vi feirer.", isMade: true));

    [Theory]
    [
        InlineData("Et bilde av hverdagen på senteret"),
        InlineData("Et innlegg fra en pårørende"),
        InlineData("Podkasten vår er live"),
        InlineData("Bikuben delte et minne"),
        InlineData("Photos from our summer")
    ]
    [
        InlineData("En video fra årsmøtet"),
        InlineData("Kari la ut et bilde"),
        InlineData("Suppa er varm fra klokka tolv…"),
        InlineData("Vi var live")
    ]
    public void a_hand_written_title_is_kept_even_if_it_resembles_a_generated_one(string given) =>
        Assert.Equal(given, FeedItemTitles.ChooseTitle(given, Text, isMade: false));

    [Fact]
    public void a_title_truncated_inside_a_word_is_completed_from_the_text() =>
        Assert.Equal(
            "Suppa er varm fra klokka tolv, og døra er åpen for alle.",
            FeedItemTitles.ChooseTitle("Suppa er varm fra klokka tolv, og dø…", Text, isMade: false)
        );

    [Theory]
    [InlineData("Kom kl. 10.30 til nr. 5 den 3. mai. Hilsen oss", "Kom kl. 10.30 til nr. 5 den 3. mai.")]
    [InlineData("Vi har f.eks. Kaffe og kaker! Kom", "Vi har f.eks. Kaffe og kaker!")]
    [InlineData("🙂\nHei alle", "Hei alle")]
    [InlineData("En linje uten punktum\nEn til.", "En linje uten punktum")]
    public void a_derived_title_ends_with_the_first_sentence_or_line(string text, string title) =>
        Assert.Equal(title, FeedItemTitles.ChooseTitle(null, text, isMade: false));

    [Fact]
    public void a_long_title_is_cut_between_words_and_never_inside_an_emoji()
    {
        var words = FeedItemTitles.ChooseTitle(
            null,
            string.Concat(Enumerable.Repeat("brukermedvirkning ", 20)),
            isMade: false
        )!;
        var people = FeedItemTitles.ChooseTitle(
            null,
            "A" + string.Concat(Enumerable.Repeat("👩‍⚕️", 60)),
            isMade: false
        )!;
        Assert.Equal(string.Concat(Enumerable.Repeat("brukermedvirkning ", 6)).TrimEnd() + "…", words);
        Assert.True(people.Length <= FeedItemTitles.MaxGeneratedLength);
        Assert.Equal(0, (people.Length - 2) % "👩‍⚕️".Length);
        Assert.Equal((people.Length - 2) / "👩‍⚕️".Length, StringInfo.ParseCombiningCharacters(people).Length - 2);
    }

    [Theory]
    [
        InlineData("nb", "Bilder fra Bikuben, 29. november 2023"),
        InlineData("nn", "Bilete frå Bikuben, 29. november 2023"),
        InlineData("en", "Pictures from Bikuben, 29 November 2023")
    ]
    public void a_post_with_only_pictures_is_titled_with_the_centre_and_date(string language, string title) =>
        Assert.Equal(
            title,
            FeedItemTitles.TitleForPictureOnlyItem("Bikuben", new(2023, 11, 29, 12, 0, 0, TimeSpan.Zero), language)
        );
}
