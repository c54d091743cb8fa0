using NetworkBackend.Pictures;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

/// <summary>Which changes on a website hide an update that staff have edited, and what ends that.</summary>
public class ComparingWithTheOriginal
{
    private const string Original = "Vi var på tur med Torunn, som er rusfri. Det var fnit.";
    private const string Edited = "Vi var på tur med Torunn, som er rusfri. Det var fint.";

    private static readonly Update hidden = Published.After(Published.HideForComparison(Noon));

    [Theory]
    [InlineData("Vi var på tur. Det var fnit.", true)]
    [InlineData("Vi var på tur med Kari, som er rusfri. Det var fnit.", true)]
    [InlineData("Vi var på tur med Torunn, som er rusfri. Det fnit.", true)]
    [InlineData("", true)]
    [InlineData(Edited, false)]
    [InlineData($"{Original} Takk til alle.", false)]
    [InlineData("Det var fnit!\n\nVi var på **tur** med [TORUNN](https://example.org), som er rusfri.", false)]
    public void only_a_lost_word_that_still_shows_counts(string current, bool hasLost) =>
        Assert.Equal(hasLost, Compare(Original, current).HasLostShownContent());

    [Fact]
    public void a_word_that_staff_had_removed_already_does_not_count()
    {
        var comparison = Compare(Original, "Vi var på tur. Det var fnit.") with { Shown = Post("Vi var på fin tur.") };

        Assert.False(comparison.HasLostShownContent());
    }

    [Theory]
    [InlineData("Vi var på tur med Torunn […]", false)]
    [InlineData("Hei alle sammen! Vi var på tur med Tor…", false)]
    [InlineData("Vi var på tur med noen, som er rusfri. Det […]", true)]
    [InlineData("Vi var på tur, som er rusfri. Det var fnit. Så dro vi hjem igjen […]", true)]
    [InlineData("Vi var på tur.", true)]
    public void an_excerpt_is_compared_as_far_as_it_goes(string current, bool hasLost)
    {
        var comparison = Compare(Original, current, new(IsSummary: true, WasSummary: true, IsRepeated: false));

        Assert.Equal(hasLost, comparison.HasLostShownContent());
    }

    [Theory, InlineData("Tur", true), InlineData("Tur til fjells", false)]
    public void a_summary_and_a_whole_post_are_compared_by_their_titles_only(string title, bool hasLost)
    {
        ReadOriginal summary = new(PostWriter.Source, PostWords.ContentOf([new("nb", title, "Et sammendrag.")]));
        var comparison = Compare(Original, "") with { IsSameForm = false, Current = summary };

        Assert.Equal(hasLost, comparison.HasLostShownContent());
    }

    [Theory]
    [InlineData("Vi var på tur med Torunn […]", false), InlineData("Vi var på tur med Tor…", false)]
    [InlineData(Original, false), InlineData("Vi var på tur med en gjest […]", true)]
    [InlineData("Vi var på tur, som er rusfri.", true), InlineData("En dag i fjellet.", true)]
    public void the_first_summary_is_compared_with_the_beginning_of_the_whole_text(string current, bool asks)
    {
        var comparison = Compare(Original, current, new(IsSummary: true, WasSummary: false, IsRepeated: false));

        Assert.Equal(asks, (comparison with { IsSameForm = false }).MayHaveLostWordsWithItsForm());
    }

    [Fact]
    public void only_the_latest_loss_ends_the_comparison_of_a_public_update()
    {
        OriginalChanged loss = new(PostWriter.Source, Published.Hashes, IsSummary: true, WasSummary: true)
        {
            AsksStaff = true,
        };
        var asked = Published.With(loss).With(loss);

        Assert.Equal(Published.Feeds, asked.Feeds);
        Assert.Equal("update.original_changed", asked.EndComparison(Editor(Kbt), 1, Noon).Refusal?.Code);
        Assert.False(asked.After(asked.EndComparison(Editor(Kbt), 2, Noon)).NeedsComparison);
    }

    [Fact]
    public void a_repeated_reading_loses_nothing() =>
        Assert.False(Compare(Original, "Vi var.", ItemReading.Whole with { IsRepeated = true }).HasLostShownContent());

    [Theory, InlineData(true), InlineData(false)]
    public void a_photo_is_lost_only_if_the_pictures_are_known(bool knowsPictures)
    {
        UpdatePicture[] photo = [new(new PictureId("pic-torunn"), "Torunn på toppen")];
        ReadOriginal current = new(PostWriter.Export, Post(Original)) { KnowsPictures = knowsPictures };
        OriginalComparison comparison = new(
            Published,
            Post(Edited).WithPictures(photo),
            Post(Original).WithPictures(photo),
            IsSameForm: true,
            current
        );

        Assert.Equal(knowsPictures, comparison.HasLostShownContent());
    }

    [Fact]
    public void without_the_previous_version_any_shown_word_counts() =>
        Assert.True(
            (Compare(Original, "Vi var på tur.") with { Before = PostWords.ContentOf([]) }).HasLostShownContent()
        );

    [Fact]
    public void the_shared_words_have_nothing_that_only_one_side_has() =>
        Assert.Equal(
            "Vi var på tur med … ….",
            PostWords.KeepSharedWords(Post("Vi var på tur med en gjest."), Post(Original)).Texts[0].Body.Trim()
        );

    [Fact]
    public void a_hidden_update_is_in_no_feed_and_cannot_be_published()
    {
        Assert.Empty(hidden.Feeds);
        Assert.Equal("update.awaits_comparison", hidden.Publish(Editor(Kbt), NothingMissing, Noon).Refusal?.Code);
    }

    [Fact]
    public void only_the_latest_original_ends_the_comparison()
    {
        var changedAgain = hidden.After(hidden.HideForComparison(Noon));

        Assert.Equal("update.original_changed", changedAgain.EndComparison(Editor(Kbt), 1, Noon).Refusal?.Code);
        Assert.Equal(Published.Feeds, changedAgain.After(changedAgain.EndComparison(Editor(Kbt), 2, Noon)).Feeds);
    }

    [Fact]
    public void a_withdrawal_by_staff_ends_the_comparison_for_good()
    {
        var withdrawn = hidden.After(hidden.Withdraw(Editor(Kbt), Update.ComparisonReason.Body, Noon));

        Assert.True(withdrawn.IsPermanentlyWithdrawn);
        Assert.Empty(withdrawn.EndComparison(Editor(Kbt), 1, Noon).Events);
    }

    [Theory]
    [InlineData("https://senteret.example/torunn-er-rusfri/", true), InlineData("torunn-er-rusfri", true)]
    [InlineData("https://senteret.example/?p=17", false), InlineData("17", false), InlineData("post-17", false)]
    [InlineData("https://senteret.example/kari/17", true), InlineData("https://senteret.example/blogg/?p=17", false)]
    public void an_external_id_is_an_address_only_with_its_words(string id, bool isAddress) =>
        Assert.Equal(isAddress, OriginalLinks.IsAddress(id, ["https://senteret.example/2017/torunn-er-rusfri/"]));

    private static UpdateContent Post(string body) => PostWords.ContentOf([new("nb", "Tur til fjells", body)]);

    private static OriginalComparison Compare(string before, string current, ItemReading? reading = null)
    {
        ReadOriginal original = new(PostWriter.Source, Post(current)) { Reading = reading ?? ItemReading.Whole };
        return new(Published, Post(Edited), Post(before), IsSameForm: true, original);
    }
}
