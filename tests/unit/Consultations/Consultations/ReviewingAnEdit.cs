using NetworkBackend.Consultations;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Web.Desk.Pasting;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

/// <summary>In the examples, "§" stands for the empty line between two paragraphs.</summary>
public class ReviewingAnEdit
{
    private const string Ten = "Egenandelen bør være 10 prosent.";
    private const string Seven = "Egenandelen bør være 7 prosent.";
    private const string Raffle = "Sentrene lever av loddsalg.";
    private const string Bazaar = "Sentrene lever av basarer.";
    private const string Reasons = "Avslag må begrunnes.";
    private const string Thanks = "Takk til departementet.";
    private const string Table = "| Utgift | Kroner |\n|---|---|\n| Lønn | 4 200 |";

    [Theory]
    [InlineData($"{Ten} {Raffle}", $"{Seven} {Raffle}", $"{Ten} {Bazaar}", $"{Seven} {Bazaar}")]
    [InlineData($"{Ten} {Raffle}", $"{Raffle} {Reasons}", $"{Ten} {Bazaar}", $"{Bazaar} {Reasons}")]
    [InlineData($"{Ten} {Raffle}", Raffle, $"{Ten} {Bazaar}", Bazaar)]
    [InlineData($"{Ten}§{Raffle}", Raffle, $"{Ten}§{Bazaar}", Bazaar)]
    [InlineData(Raffle, $"{Raffle} {Reasons}", $"{Raffle} {Thanks}", $"{Raffle} {Reasons} {Thanks}")]
    [InlineData(Raffle, $"{Raffle}§{Reasons}", $"{Raffle}§{Thanks}", $"{Raffle}§{Reasons}§{Thanks}")]
    [InlineData(
        $"1. {Raffle}",
        $"1. {Raffle}\n2. {Reasons}",
        $"1. {Raffle}\n2. {Thanks}",
        $"1. {Raffle}\n2. {Reasons}\n3. {Thanks}"
    )]
    [InlineData($"{Ten}§{Raffle}", $"{Raffle}§{Ten}", $"{Ten}§{Bazaar}", $"{Bazaar}§{Ten}")]
    [InlineData(
        $"{Ten} {Thanks}§{Reasons}§{Raffle}",
        $"{Ten}§{Reasons}§{Raffle} {Thanks}",
        $"{Ten} {Thanks}§{Reasons}§{Bazaar}",
        $"{Ten}§{Reasons}§{Bazaar} {Thanks}"
    )]
    [InlineData(
        $"{Ten} {Thanks}§{Raffle}",
        $"{Ten}§{Thanks}§{Raffle}",
        $"{Ten} {Thanks}§{Bazaar}",
        $"{Ten}§{Thanks}§{Bazaar}"
    )]
    [InlineData($"{Ten}§{Raffle}", $"- {Ten}§{Raffle}", $"{Ten}§{Bazaar}", $"- {Ten}§{Bazaar}")]
    [InlineData($"{Ten}§{Raffle}", $"{Ten}^[Se side 4.]§{Raffle}", $"{Ten}§{Bazaar}", $"{Ten}^[Se side 4.]§{Bazaar}")]
    [InlineData(
        $"Se [loven](https://a.example). {Raffle}",
        $"Se [loven](https://b.example). {Raffle}",
        $"Se [loven](https://a.example). {Bazaar}",
        $"Se [loven](https://b.example). {Bazaar}"
    )]
    [InlineData(
        Table,
        $"{Table}\n| Mat | 650 |",
        $"{Table}\n| Buss og tog | 90 |",
        $"{Table}\n| Mat | 650 |\n| Buss og tog | 90 |"
    )]
    [InlineData($"## Tilskudd§{Raffle}", $"## Penger§{Raffle}", $"## Tilskudd§{Bazaar}", $"## Penger§{Bazaar}")]
    [InlineData(
        $"- Buss§## 2.1 Pårørende§{Raffle}",
        $"- Buss\n- Mat§## 2.1 Pårørende§{Raffle}",
        $"- Buss§## 2.1 Familie og venner§{Raffle}",
        $"- Buss\n- Mat§## 2.1 Familie og venner§{Raffle}"
    )]
    public void an_older_copy_brings_only_its_own_change_unless_more_is_ticked(
        string first,
        string today,
        string pasted,
        string expected
    )
    {
        var listed = Review([first, today], pasted);
        var own = listed.Changes.Where(it => it.Doubt == ChangeDoubt.None);

        Assert.True(listed.MustBeShown);
        Assert.Equal(Text(expected), Review([first, today], pasted, own).Result);
        Assert.Equal(Text(pasted), Review([first, today], pasted, listed.Changes).Result);
    }

    [Theory]
    [InlineData(Ten, Seven, "Egenandelen bør helst være 10 prosent.", ChangeDoubt.BuildsOnEarlierWording)]
    [InlineData(Ten, Seven, "Egenandelen bør helst være 7 prosent.", ChangeDoubt.None)]
    [InlineData(Ten, Seven, "Egenandelen bør være 12 prosent.", ChangeDoubt.ResemblesNewerWords)]
    [InlineData(Ten, Seven, "Egenandelen må være 7 prosent.", ChangeDoubt.None)]
    [InlineData(
        "Det må ikke vare lenge.",
        "Det må vare evig.",
        "Det må ikke vare evig.",
        ChangeDoubt.BuildsOnEarlierWording
    )]
    [InlineData("- Buss", "- Buss\n- Transprot", "- Buss\n- Transport", ChangeDoubt.ResemblesNewerWords)]
    [InlineData(Ten, Seven, Ten, ChangeDoubt.RestoresEarlierWording)]
    [InlineData($"{Ten}§{Raffle}", Raffle, $"{Ten}§{Raffle}", ChangeDoubt.RestoresRemovedText)]
    [InlineData(Raffle, $"{Raffle} {Reasons}", Raffle, ChangeDoubt.RemovesAddition)]
    [InlineData($"{Raffle} {Ten}", $"{Raffle} {Seven}", Seven, ChangeDoubt.None)]
    [InlineData($"{Ten}§{Raffle}", $"{Seven}§{Raffle}", $"{Raffle}§{Seven}", ChangeDoubt.MovesText)]
    [InlineData(Ten, Seven, "Alt skal bli gratis.", ChangeDoubt.BuildsOnEarlierWording)]
    [InlineData($"{Ten} {Raffle}", $"{Seven} {Raffle}", $"{Seven}§{Raffle}", ChangeDoubt.MovesText)]
    [InlineData($"{Ten} {Raffle}", $"{Ten} {Reasons} {Raffle}", $"{Ten}§{Raffle}", ChangeDoubt.RemovesAddition)]
    [InlineData(
        $"{Ten} {Raffle}",
        $"{Seven} {Raffle}",
        $"{Seven}§{Raffle} {Thanks}",
        ChangeDoubt.BuildsOnEarlierWording
    )]
    [InlineData(
        "Frivillige gjør en stor del av arbeidet. De bør få opplæring betalt av staten.",
        "Frivillige gjør en stor del av arbeidet. De bør få opplæring betalt av kommunen.",
        "Frivillige gjør en stor del av arbeidet.§De bør få opplæring betalt av staten.",
        ChangeDoubt.RestoresEarlierWording
    )]
    public void a_change_names_its_doubt(string first, string today, string pasted, ChangeDoubt doubt) =>
        Assert.Equal(doubt, Assert.Single(Review([first, today], pasted).Changes).Doubt);

    [Theory]
    [InlineData("- Buss", "\n- Egne tilbud til pårørende", "\n- Egne tilbud til unge")]
    [InlineData("- Buss", "\n- Egne tilbud til unge", "\n- Egne tilbud til unge pårørende")]
    [InlineData(Raffle, " Vi støtter forslaget.", " Vi støtter ikke forslaget om egenandel.")]
    [InlineData("- Buss", "\n- Mer penger til pårørendearbeid", "\n- Mer penger til kurs og opplæring")]
    [InlineData("- Buss", "\n- Egne tilbud til eldre. De står alene.", "\n- Egne tilbud til unge.")]
    [InlineData("- Buss", "\n- Egne tilbud til eldre", "\n- Egne tilbud til unge\n- Egne tilbud til menn")]
    [InlineData(Raffle, " Fylket bør dekke reiser.", " Fylket bør dekke kurs.")]
    [InlineData(Raffle, "§Vi ber om at pårørende blir hørt.", "§Vi ber om at loven blir evaluert.")]
    [InlineData(Table, "\n| Kurs i Oslo | 650 |", "\n| Kurs i Bodø | 650 |")]
    public void a_new_sentence_like_a_newer_one_replaces_or_joins_it_only_on_request(
        string first,
        string newer,
        string own
    )
    {
        string[] versions = [first, first + newer];

        var review = Review(versions, first + own);

        Assert.True(review.MustBeShown);
        Assert.Equal(ChangeDoubt.ResemblesNewerWords, Assert.Single(review.Changes).Doubt);
        Assert.Equal(Text(first + newer), review.Result);
        Assert.Equal(Text(first + own), Review(versions, first + own, review.Changes).Result);
        Assert.Equal(Text(first + newer + own), Review(versions, first + own, keepingBoth: review.Changes).Result);
    }

    [Theory]
    [InlineData("1. Buss\n2. Kurs for unge", "1. Buss\n2. Kurs for eldre og syke\n3. Kurs for unge")]
    [InlineData("1. Kurs for eldre og unge\n2. Buss", "1. Buss\n2. Kurs for eldre og syke\n3. Kurs for eldre og unge")]
    public void both_items_can_be_kept_also_if_the_newer_one_was_reworded(string pasted, string expected)
    {
        string[] versions = ["1. Buss", "1. Buss\n2. Kurs for eldre", "1. Buss\n2. Kurs for eldre og syke"];
        var changes = Review(versions, pasted).Changes.ToLookup(it => it.Doubt == ChangeDoubt.None);

        var review = Review(versions, pasted, changes[true], keepingBoth: changes[false]);

        Assert.Equal(Text(expected), review.Result);
    }

    [Theory]
    [InlineData(
        "Kommunen bør betale husleie.",
        "Kommunen bør betale husleie, strøm, renhold og forsikring for alle sentrene som ligger der."
    )]
    [InlineData(
        "Tordis Hansen på Hamar fikk hjelp.",
        "Etter uhellet i fjor vinter ble Tordis Hansen fulgt tett opp av oss."
    )]
    public void removed_words_do_not_return_in_a_longer_sentence_without_a_tick(string removed, string written)
    {
        var review = Review([$"{Raffle} {removed}", Raffle], $"{Raffle} {written}");

        Assert.True(review.MustBeShown);
        Assert.Equal(ChangeDoubt.BuildsOnEarlierWording, Assert.Single(review.Changes).Doubt);
    }

    [Fact]
    public void a_changed_heading_is_not_listed_under_the_previous_chapter()
    {
        var review = Review([$"## Først§{Ten}§## Tilskudd§{Raffle}"], $"## Først§{Seven}§## Penger§{Raffle}");

        Assert.Equal(["## Først", null], review.Changes.Select(it => it.Heading));
    }

    [Fact]
    public void a_first_draft_is_saved_without_a_list()
    {
        EditReviewer reviewer = new([new(CreateVersion(1, "").Version, Text: "")]);

        var review = reviewer.Review(new(Section: 1, BasedOn: 1, Text($"{Ten}§{Raffle}§{Reasons}§{Thanks}")));

        Assert.False(review.Value!.MustBeShown);
    }

    [Theory]
    [InlineData("## Tilskudd", "## Økonomi", "## Tilskuddene")]
    [InlineData("Ordningen bør vare.", "Vi krever faste penger.", "Støtten skal gis i ti år.")]
    public void two_rewritings_of_one_passage_are_one_unticked_change(string first, string today, string pasted)
    {
        var review = Review([$"{first}§{Raffle}", $"{today}§{Raffle}"], $"{pasted}§{Raffle}");

        Assert.NotEqual(ChangeDoubt.None, Assert.Single(review.Changes).Doubt);
    }

    [Theory]
    [InlineData("Ordningen må alltid vare lenge.", true), InlineData("Ordningen må ikke vare evig.", false)]
    public void a_change_to_the_very_words_that_another_has_written_is_shown(string pasted, bool isShown)
    {
        var review = Review(["Ordningen må vare lenge.", "Ordningen må ikke vare lenge."], pasted);

        Assert.Equal(isShown, review.MustBeShown);
    }

    [Fact]
    public void a_copy_from_the_time_when_a_sentence_was_gone_does_not_delete_it_again()
    {
        var review = Review([$"{Raffle} {Ten}", Raffle, $"{Raffle} {Ten}"], Raffle);

        Assert.Equal(ChangeDoubt.RemovesAddition, Assert.Single(review.Changes).Doubt);
    }

    [Theory, InlineData(3, false), InlineData(4, true), InlineData(600, true)]
    public void more_than_three_changes_are_shown(int count, bool isShown)
    {
        var text = string.Join('§', Enumerable.Range(0, count).Select(it => $"Sak {it} er gammel for oss."));

        var review = Review([text], text.Replace("gammel", "ny", StringComparison.Ordinal));

        Assert.Equal(isShown, review.MustBeShown);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void a_sole_writer_sees_her_reversal_and_after_an_erasure_every_change(bool isErased)
    {
        List<VersionWithText> versions = [CreateVersion(1, isErased ? "" : Ten, isErased), CreateVersion(2, Seven)];

        var review = new EditReviewer(versions).Review(new(Section: 1, BasedOn: 2, Ten));

        Assert.True(review.Value!.MustBeShown);
        Assert.Equal(isErased, review.Value.Changes.All(it => it.Doubt == ChangeDoubt.ErasedHistory));
    }

    [Fact]
    public void a_heading_that_loses_its_first_sentence_stays_one_heading()
    {
        string[] texts = [$"## {Ten}§{Raffle}", $"## {Ten} {Reasons}§{Raffle}"];
        var pasted = $"## {Reasons}§{Bazaar}";
        var changes = Review(texts, pasted).Changes.ToLookup(it => it.Doubt == ChangeDoubt.None);

        var review = Review(texts, pasted, ticked: changes[true], keepingBoth: changes[false]);

        Assert.Equal(Text($"## {Ten} {Reasons}§{Bazaar}"), review.Result);
    }

    [Fact]
    public async Task random_old_and_fresh_copies_undo_nothing_without_a_tick()
    {
        var seeds = Enumerable.Range(Trials.Seed % 1_000_000, Trials.Size(8, 100, 2400));
        var rounds = seeds.Select(it => new RoundOfCopies(it, CopyFromEditor) { HasSoleWriter = it % 2 == 0 }).ToList();

        foreach (var round in rounds)
        {
            await round.Play(pastes: 8);
        }

        Assert.NotEqual(0, rounds.Sum(it => it.UntickedChanges));
        Assert.NotEqual(0, rounds.Sum(it => it.Questions));

        static Task<string> CopyFromEditor(string text) => Task.FromResult(EditedTexts.RenderEditableHtml(text));
    }

    private static EditReview Review(
        string[] texts,
        string pasted,
        IEnumerable<ListedChange>? ticked = null,
        IEnumerable<ListedChange>? keepingBoth = null
    )
    {
        EditReviewer reviewer = new([.. texts.Select((it, index) => CreateVersion(index + 1, it))]);
        EditToReview edit = new(Section: 1, texts.Length, Text(pasted))
        {
            ChosenKeys = [.. (ticked ?? []).Select(it => it.Key)],
            KeysKeepingBoth = [.. (keepingBoth ?? []).Select(it => it.Key)],
        };
        return reviewer.Review(edit).Value!;
    }

    private static VersionWithText CreateVersion(int number, string text, bool isErased = false) =>
        new(new(number, Hash: "", Noon, Editor(Kbt).Person, Kbt) { IsErased = isErased }, isErased ? "" : Text(text));

    private static string Text(string paragraphs) => $"{paragraphs.Replace("§", "\n\n", StringComparison.Ordinal)}\n";
}
