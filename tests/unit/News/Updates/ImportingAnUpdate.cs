using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

/// <summary>What becomes of an update that came from a source: what its source says next, what a person says, and a twin of the centre's own.</summary>
public class ImportingAnUpdate
{
    private static readonly ContentHashes first = SaidIn(
        Written.Content with
        {
            Texts = [new("nb", "Kafé", "Vi har åpent.")],
        }
    );
    private static readonly ContentHashes second = SaidIn(
        Written.Content with
        {
            Texts = [new("nb", "Kafé", "Vi har stengt.")],
        }
    );
    private static readonly SourceId sourceA = new("src-a");
    private static readonly SourceId sourceB = new("src-b");
    private static readonly Update imported = Update.None.After(Import(Update.None, first));
    private static readonly Update held = Update.None.After(Import(Update.None, first, isHeld: true));

    [Fact]
    public void it_is_out_with_the_time_it_first_came_out() =>
        Assert.Equal(
            (UpdateState.Published, Noon.AddDays(-3), 1),
            (imported.State, imported.Published, imported.Revision)
        );

    [Fact]
    public void held_it_is_a_draft_and_keeps_its_time_once_somebody_publishes_it()
    {
        Assert.Equal(UpdateState.Draft, held.State);
        Assert.Equal(
            Noon.AddDays(-3),
            held.After(held.Publish(Editor(Kbt), NothingMissing, Noon.AddDays(2))).Published
        );
    }

    [Fact]
    public void without_a_time_of_its_own_it_has_the_time_it_was_taken() =>
        Assert.Equal(
            Noon,
            Update.None.After(Update.None.Import(News() with { Published = null }, From(first), first, Noon)).Published
        );

    [Fact]
    public void the_same_text_again_changes_nothing() => Assert.Empty(Import(imported, first).Events);

    [Fact]
    public void an_edit_at_the_source_is_a_revision() =>
        Assert.Equal((2, second.Texts), Of(imported.After(Import(imported, second))));

    [Fact]
    public void an_edit_at_the_source_of_a_held_draft_is_an_edit_of_it() =>
        Assert.Equal(
            (UpdateState.Draft, second.Texts),
            (held.After(Import(held, second)).State, held.After(Import(held, second)).Hashes.Texts)
        );

    [Fact]
    public void what_another_source_makes_of_it_changes_nothing() => Assert.Empty(ImportFromB(imported, second).Events);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void another_source_takes_the_place_of_one_that_is_read_no_longer_and_keeps_it(bool isHeld)
    {
        var before = isHeld ? held : imported;
        var after = before.After(ImportFromB(before, second, sourceA));
        Assert.Equal(
            (second.Texts[0], sourceB, "link-b"),
            (after.Hashes.Texts[0], after.Imported!.Source, after.Imported.LinkHash)
        );
        Assert.Empty(Import(after, first).Events);
        Assert.Equal(first.Texts, after.After(ImportFromB(after, first)).Hashes.Texts);
    }

    [Fact]
    public void one_that_was_not_its_source_has_no_place_to_give() =>
        Assert.Empty(ImportFromB(imported, second, new("src-c")).Events);

    [Fact]
    public void what_a_person_wrote_is_not_written_over()
    {
        var byHand = imported.After(
            imported.Revise(Editor(Kbt), NoChange with { Texts = [new("nb", "Kafé", "Vi flytter.")] })
        );
        Assert.Empty(Import(byHand, second).Events);
    }

    [Fact]
    public void a_topic_that_a_person_added_stays_with_the_sources_next_text()
    {
        var tagged = imported.After(imported.Revise(Editor(Kbt), NoChange with { Tags = ["kafé"] }));
        Assert.Equal("kafé", Assert.Single(tagged.After(Import(tagged, second)).Hashes.Tags));
    }

    [Fact]
    public void what_was_withdrawn_never_comes_back()
    {
        var withdrawn = imported.After(imported.Withdraw(Editor(Kbt), "Feil", "hash", Noon));
        Assert.Empty(Import(withdrawn, first).Events);
        Assert.Empty(Import(withdrawn, second).Events);
    }

    [Fact]
    public void it_never_becomes_joint() =>
        Assert.Equal(
            "update.imported_not_joint",
            imported.Revise(Editor(Kbt), NoChange with { Invite = [Varres] }).Refusal?.Code
        );

    [Fact]
    public void what_the_centre_wrote_itself_is_not_changed_by_a_source() =>
        Assert.Empty(Import(Published, second).Events);

    [Fact]
    public void a_link_that_returns_is_not_erased_with_the_earlier_texts()
    {
        var moved = imported.After(imported.Import(News(), From(second) with { LinkHash = "new-link" }, second, Noon));
        var back = moved.After(Import(moved, first));

        Assert.Equal(("new-link", "link"), (moved.Imported!.LinkHash, Assert.Single(moved.FormerOrigins)));
        Assert.Equal(("link", "new-link"), (back.Imported!.LinkHash, Assert.Single(back.FormerOrigins)));
    }

    [Fact]
    public void a_new_link_alone_revises_only_a_corrected_post_and_only_once()
    {
        var corrected = imported.After(Import(imported, second));
        var relinked = corrected.After(
            corrected.Import(News(), From(second) with { LinkHash = "new-link" }, second, Noon)
        );

        Assert.Equal("new-link", relinked.Imported!.LinkHash);
        Assert.Empty(relinked.Import(News(), From(second) with { LinkHash = "third-link" }, second, Noon).Events);
        Assert.Empty(imported.Import(News(), From(first) with { LinkHash = "new-link" }, first, Noon).Events);
    }

    [Fact]
    public void merged_it_only_points_to_the_other_and_is_changed_no_more()
    {
        var merged = imported.After(imported.Merge(Editor(Kbt), new("upd-own"), true, Noon));
        Assert.Equal((UpdateState.Merged, new UpdateId("upd-own")), (merged.State, merged.MergedInto));
        Assert.Empty(Import(merged, second).Events);
        Assert.Equal(Decision.AlreadySo, merged.Merge(Editor(Kbt), new("upd-own"), true, Noon));
        Assert.Equal("update.is_merged", merged.Merge(Editor(Kbt), new("upd-third"), true, Noon).Refusal?.Code);
        Assert.Equal("update.is_merged", merged.Revise(Editor(Kbt), NoChange with { Tags = ["x"] }).Refusal?.Code);
    }

    [Theory]
    [InlineData("published", true, "update.not_imported")]
    [InlineData("imported", false, "update.no_twin")]
    public void what_is_no_import_or_has_no_twin_cannot_be_merged(string which, bool isOfTheCentre, string code) =>
        Assert.Equal(
            code,
            (which == "imported" ? imported : Published)
                .Merge(Editor(Kbt), new("upd-own"), isOfTheCentre, Noon)
                .Refusal?.Code
        );

    [Theory]
    [InlineData("owner's reader")]
    [InlineData("other editor")]
    [InlineData("public")]
    public void others_do_not_merge_it(string who) =>
        Assert.NotNull(imported.Merge(As(who), new("upd-own"), true, Noon).Refusal);

    private static Decision<UpdateEvent> Import(Update update, ContentHashes said, bool isHeld = false) =>
        update.Import(News(isHeld), From(said), said, Noon);

    private static Decision<UpdateEvent> ImportFromB(Update update, ContentHashes said, SourceId? inPlaceOf = null) =>
        update.Import(
            News() with
            {
                Source = sourceB,
                InPlaceOf = inPlaceOf,
            },
            From(said) with
            {
                Source = sourceB,
                LinkHash = "link-b",
            },
            said,
            Noon
        );

    private static ImportedNews News(bool isHeld = false) =>
        new(Kbt, sourceA, new("nb", "", ""), null, Noon.AddDays(-3), isHeld);

    private static ImportedFrom From(ContentHashes said) => new(sourceA, "link", said.Texts[0]);

    private static (int Revision, System.Collections.Immutable.ImmutableArray<TextHash> Texts) Of(Update update) =>
        (update.Revision, update.Hashes.Texts);
}
