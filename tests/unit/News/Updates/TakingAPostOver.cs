using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

/// <summary>Which changes end a post's following, and what its source may change.</summary>
public class TakingAPostOver
{
    private static readonly ImportedNews post = new(
        Kbt,
        new("src-a"),
        Content.Texts[0],
        Link: null,
        Noon,
        IsHeld: false
    );
    private static readonly ImportedNews corrected = post with { Text = new("nb", "Åpen dag", "Velkomne!") };
    private static readonly UpdateContent shown = PostWords.ContentOf(Content.Texts);
    private static readonly Update imported = Import(Update.None, PostWords.ContentOf([]), post);
    private static readonly TextHash translation = new("en", "translation");
    private static readonly Update translated = Edit(imported, it => it with { Texts = it.Texts.Add(translation) });
    private static readonly Update takenOver = Edit(imported, it => it with { Attached = "byline" });

    [Theory]
    [
        InlineData("tag", false),
        InlineData("topic", false),
        InlineData("network", false),
        InlineData("translation", false)
    ]
    [InlineData("text", true), InlineData("language", true), InlineData("picture", true), InlineData("byline", true)]
    public void only_a_change_of_what_the_website_gave_takes_the_post_over(string part, bool takesOver)
    {
        var edited = Edit(imported, it => part switch
            {
                "tag" => it with { Tags = ["tur"] },
                "topic" => it with { Topics = ["hope"] },
                "network" => it with { Networks = [new("nord")] },
                "translation" => it with { Texts = it.Texts.Insert(0, translation) },
                "text" => it with { Texts = [new("nb", "edited")] },
                "language" => it with { Texts = [translation] },
                "picture" => it with { Picture = new("pic-a") },
                _ => it with { Attached = "byline" },
            });

        Assert.Equal(takesOver, edited.IsTakenOver);
    }

    [Fact]
    public void correcting_or_removing_a_translation_does_not_take_the_post_over()
    {
        var rewritten = Edit(translated, it => it with { Texts = [it.Texts[0], new("en", "better")] });

        Assert.True(Edit(rewritten, it => it with { Texts = [it.Texts[0]] }).FollowsOriginal);
    }

    [Fact]
    public void a_translation_waits_after_a_new_text_until_it_is_discarded()
    {
        var changed = Import(translated, shown, corrected);

        Assert.Equal("nb", Assert.Single(changed.Hashes.Texts).Language);
        Assert.Equal(translation, Assert.Single(changed.WaitingTranslations));
        Assert.Empty(changed.After(changed.DiscardTranslations(isAskedFor: true)).WaitingTranslations);
    }

    [Fact]
    public void a_translated_post_that_an_earlier_release_hid_returns_with_its_next_text()
    {
        var hidden = translated.After(translated.HideForComparison(Noon));

        Assert.Equal(UpdateState.Published, Import(hidden, shown, corrected).State);
    }

    [
        Theory,
        InlineData(false, true, "update.follows_original"),
        InlineData(true, true, "yes"),
        InlineData(false, false, "so")
    ]
    public void only_the_desk_must_ask_for_the_takeover(bool isAskedFor, bool isAtDesk, string outcome)
    {
        var edit = imported.CreateContentEvent(takenOver.Hashes, Noon);

        Assert.Equal(outcome, OutcomeCode(imported.TakeOver([edit], isAskedFor, isAtDesk)));
    }

    [Fact]
    public void an_excerpt_changes_only_the_title_of_a_whole_text()
    {
        var excerpt = post with
        {
            Text = new("nb", "Åpent hus", "Vel […]"),
            Reading = ItemReading.Whole with { IsSummary = true },
        };

        var changed = Import(imported, shown, excerpt);

        Assert.Equal(StoredTextFactory.Hash("Åpent hus", "Velkommen!"), changed.Hashes.Texts[0].Hash);
        Assert.True(changed.KeepsBodyAgainst(excerpt));
    }

    [Theory]
    [InlineData("Velkommen til oss!", false, "Velkommen til oss!")]
    [InlineData("Velkommen til oss!", true, "Vel møtt […]")]
    [InlineData("Velkommen […]", false, "Vel møtt […]")]
    public void an_excerpt_replaces_the_text_of_an_earlier_release_only_if_that_is_a_summary(
        string body,
        bool feedGaveSummaries,
        string expected
    )
    {
        UpdateText stored = new("nb", "Åpen dag", body);
        var current = Import(Update.None, PostWords.ContentOf([]), post with { Text = stored });
        var earlier = current with { ImportOrigin = current.ImportOrigin! with { IsWhole = null } };
        var excerpt = post with
        {
            Text = stored with { Body = "Vel møtt […]" },
            Reading = new(IsSummary: true, feedGaveSummaries, IsRepeated: false),
        };

        var changed = Import(earlier, PostWords.ContentOf([stored]), excerpt);

        Assert.Equal(StoredTextFactory.Hash("Åpen dag", expected), changed.Hashes.Texts[0].Hash);
    }

    [Fact]
    public void the_whole_text_of_an_earlier_release_also_outlasts_the_second_excerpt()
    {
        var earlier = imported with { ImportOrigin = imported.ImportOrigin! with { IsWhole = null } };
        OriginalChanged first = new(PostWriter.Source, earlier.Hashes, IsSummary: true, WasSummary: false);
        var second = corrected with { Reading = new(IsSummary: true, WasSummary: true, IsRepeated: false) };

        Assert.True(earlier.After(Decision.Of<UpdateEvent>(first)).KeepsBodyAgainst(second));
    }

    [Theory, InlineData(true), InlineData(false)]
    public void a_podcast_leaves_only_if_the_source_reports_sound(bool isReported)
    {
        ImmutableArray<MediaLink> sound = [new(MediaKind.Sound, "https://senteret.example/1.mp3")];
        var podcast = Import(Update.None, PostWords.ContentOf([]), post with { Media = sound });
        var silent = isReported ? corrected with { Media = [] } : corrected;

        Assert.Equal(isReported, Import(podcast, shown with { Media = sound }, silent).Hashes.Attached is null);
    }

    [Fact]
    public void a_post_with_erased_words_cannot_follow_again()
    {
        var erased = takenOver.With(new TextsRedacted(1, ["nb"], ["earlier"], "reason", Noon));

        Assert.True(takenOver.After(takenOver.FollowAgain(Editor(Kbt))).FollowsOriginal);
        Assert.Equal("update.words_erased", OutcomeCode(erased.FollowAgain(Editor(Kbt))));
        Assert.Equal("update.no_original", OutcomeCode(Published.FollowAgain(Editor(Kbt))));
    }

    [Fact]
    public void a_post_that_follows_again_takes_a_text_that_its_source_had_before_the_takeover()
    {
        var edited = Edit(imported, it => it with { Texts = [new("nb", "corrected in both places")] });
        var following = edited.After(edited.FollowAgain(Editor(Kbt)));

        Assert.Equal(imported.Hashes.Texts[0], Import(following, shown, post).Hashes.Texts[0]);
    }

    [Fact]
    public void a_restore_repeats_the_takeover()
    {
        UpdateRemovals removals = new();
        var step = removals.RemovalsIn(new(imported, [], takenOver, imported.SystemEditor, default)).Single();

        var repeated = removals.DecideRepeatedRemoval(imported, step, new RemovalContext("update/u:upd-a", Noon));

        Assert.True(imported.After(repeated).IsTakenOver);
    }

    [Theory]
    [InlineData("Se [bildene](https://a.example/album) her.", "Se bildene her.")]
    [InlineData("Se https://a.example/album, og kom.", "Se , og kom.")]
    [InlineData("Se [bildene](https://a.example/album \"Tur (2024)\") her.", "Se bildene her.")]
    [InlineData("Se ![turen](<https://a.example/album> 'Toppen')", "Se turen")]
    [InlineData("Se <https://a.example/album>", "Se ")]
    [InlineData("Se ![turen](https://a.example/album)", "Se turen")]
    [InlineData("[https://a.example/album](https://a.example/album)", "")]
    [InlineData("<a href='https://a.example/album'>Se</a>", "<a href=''>Se</a>")]
    [InlineData("[Neste](https://a.example/album/2)", "[Neste](https://a.example/album/2)")]
    public void a_lost_link_leaves_its_words_and_other_links(string text, string expected) =>
        Assert.Equal(expected, PostLinks.Unlink(text, ["https://a.example/album"]));

    private static Update Edit(Update update, Func<ContentHashes, ContentHashes> change) =>
        update.With(update.CreateContentEvent(change(update.Hashes), Noon));

    private static Update Import(Update update, UpdateContent content, ImportedNews news) =>
        update.After(update.ImportPost(HashedNews.Of(news, update, content), hasErasedPicture: false, Noon));
}
