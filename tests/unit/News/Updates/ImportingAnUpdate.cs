using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

/// <summary>
/// What becomes of an update that came from a source: what its source says next, what a person says, and a twin of the
/// centre's own.
/// </summary>
public class ImportingAnUpdate
{
    private static readonly ContentHashes first = HashesOf(
        Written.Content with
        {
            Texts = [new("nb", "Kafé", "Vi har åpent.")],
        }
    );
    private static readonly ContentHashes second = HashesOf(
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
    public void an_import_is_published_with_its_original_publication_time() =>
        Assert.Equal(
            (UpdateState.Published, Noon.AddDays(-3), 1),
            (imported.State, imported.Published, imported.Revision)
        );

    [Fact]
    public void a_held_import_is_a_draft_and_keeps_its_original_time_when_published()
    {
        Assert.Equal(UpdateState.Draft, held.State);
        Assert.Equal(
            Noon.AddDays(-3),
            held.After(held.Publish(Editor(Kbt), NothingMissing, Noon.AddDays(2))).Published
        );
    }

    [Fact]
    public void an_import_without_a_date_gets_the_time_of_import() =>
        Assert.Equal(
            Noon,
            Update
                .None.After(Update.None.ImportPost(News() with { Published = null }, From(first), first, Noon))
                .Published
        );

    [Fact]
    public void the_same_text_again_changes_nothing() => Assert.Empty(Import(imported, first).Events);

    [Fact]
    public void an_edit_at_the_source_is_a_revision() =>
        Assert.Equal((2, second.Texts), Of(imported.After(Import(imported, second))));

    [Fact]
    public void an_edit_at_the_source_updates_a_held_draft() =>
        Assert.Equal(
            (UpdateState.Draft, second.Texts),
            (held.After(Import(held, second)).State, held.After(Import(held, second)).Hashes.Texts)
        );

    [Fact]
    public void a_different_text_from_another_source_changes_nothing() =>
        Assert.Empty(ImportFromB(imported, second).Events);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void another_source_permanently_replaces_a_source_that_is_no_longer_read(bool isHeld)
    {
        var before = isHeld ? held : imported;
        var after = before.After(ImportFromB(before, second, sourceA));
        Assert.Equal(
            (second.Texts[0], sourceB, "link-b"),
            (after.Hashes.Texts[0], after.ImportOrigin!.Source, after.ImportOrigin.LinkHash)
        );
        Assert.Empty(Import(after, first).Events);
        Assert.Equal(first.Texts, after.After(ImportFromB(after, first)).Hashes.Texts);
    }

    [Fact]
    public void replacing_an_unrelated_source_does_not_take_over_the_update() =>
        Assert.Empty(ImportFromB(imported, second, new("src-c")).Events);

    [Fact]
    public void a_text_edited_by_staff_is_not_overwritten_by_the_source()
    {
        var byHand = imported.After(
            imported.Revise(Editor(Kbt), NoChange with { Texts = [new("nb", "Kafé", "Vi flytter.")] })
        );
        Assert.Empty(Import(byHand, second).Events);
    }

    [Fact]
    public void a_tag_added_by_staff_survives_the_sources_next_text()
    {
        var tagged = imported.After(imported.Revise(Editor(Kbt), NoChange with { Tags = ["kafé"] }));
        Assert.Equal("kafé", Assert.Single(tagged.After(Import(tagged, second)).Hashes.Tags));
    }

    [Fact]
    public void a_withdrawn_import_is_never_imported_again()
    {
        var withdrawn = imported.After(imported.Withdraw(Editor(Kbt), "Feil", Noon));
        Assert.Empty(Import(withdrawn, first).Events);
        Assert.Empty(Import(withdrawn, second).Events);
    }

    [Fact]
    public void a_text_that_was_erased_without_the_excerpt_mark_does_not_return_with_it()
    {
        var corrected = imported.After(Import(imported, second));
        var erased = corrected.After(corrected.RedactRevision(Editor(Kbt), new(1, [], "navn"), first.Texts, Noon));
        UpdateText excerpt = new("nb", "Kafé", "Vi har åpent. […]");
        var marked = HashesOf(Written.Content with { Texts = [excerpt] });
        var news = News() with { Text = excerpt };

        Assert.NotEmpty(corrected.ImportPost(news, From(marked), marked, Noon).Events);
        Assert.Empty(erased.ImportPost(news, From(marked), marked, Noon).Events);
    }

    [Fact]
    public void an_imported_update_cannot_invite_co_publishers() =>
        Assert.Equal(
            "update.imported_not_joint",
            imported.Revise(Editor(Kbt), NoChange with { Invite = [Varres] }).Refusal?.Code
        );

    [Fact]
    public void a_centres_own_update_is_not_changed_by_a_source() => Assert.Empty(Import(Published, second).Events);

    [Fact]
    public void a_source_link_that_returns_becomes_current_and_is_no_longer_a_former_link()
    {
        var moved = imported.After(
            imported.ImportPost(News(), From(second) with { LinkHash = "new-link" }, second, Noon)
        );
        var back = moved.After(Import(moved, first));

        Assert.Equal(("new-link", "link"), (moved.ImportOrigin!.LinkHash, Assert.Single(moved.FormerOriginHashes)));
        Assert.Equal(("link", "new-link"), (back.ImportOrigin!.LinkHash, Assert.Single(back.FormerOriginHashes)));
    }

    [Fact]
    public void a_new_link_alone_revises_only_a_corrected_post_and_only_once()
    {
        var corrected = imported.After(Import(imported, second));
        var relinked = corrected.After(
            corrected.ImportPost(News(), From(second) with { LinkHash = "new-link" }, second, Noon)
        );

        Assert.Equal("new-link", relinked.ImportOrigin!.LinkHash);
        Assert.Empty(relinked.ImportPost(News(), From(second) with { LinkHash = "third-link" }, second, Noon).Events);
        Assert.Empty(imported.ImportPost(News(), From(first) with { LinkHash = "new-link" }, first, Noon).Events);
    }

    [Fact]
    public void a_merged_update_points_to_its_duplicate_and_cannot_be_changed()
    {
        var merged = imported.After(imported.MergeIntoOwnUpdate(Editor(Kbt), new("upd-own"), true, Noon));
        Assert.Equal((UpdateState.Merged, new UpdateId("upd-own")), (merged.State, merged.MergedInto));
        Assert.Empty(Import(merged, second).Events);
        Assert.Equal(Decision.AlreadySo, merged.MergeIntoOwnUpdate(Editor(Kbt), new("upd-own"), true, Noon));
        Assert.Equal(
            "update.is_merged",
            merged.MergeIntoOwnUpdate(Editor(Kbt), new("upd-third"), true, Noon).Refusal?.Code
        );
        Assert.Equal("update.is_merged", merged.Revise(Editor(Kbt), NoChange with { Tags = ["x"] }).Refusal?.Code);
    }

    [Theory]
    [InlineData("published", true, "update.not_imported")]
    [InlineData("imported", false, "update.no_twin")]
    public void merging_needs_an_imported_update_and_a_duplicate_of_the_same_centre(
        string which,
        bool isOfTheCentre,
        string code
    ) =>
        Assert.Equal(
            code,
            (which == "imported" ? imported : Published)
                .MergeIntoOwnUpdate(Editor(Kbt), new("upd-own"), isOfTheCentre, Noon)
                .Refusal?.Code
        );

    [Theory]
    [InlineData("owner's reader")]
    [InlineData("other editor")]
    [InlineData("public")]
    public void only_the_owners_editors_can_merge_an_import(string who) =>
        Assert.NotNull(imported.MergeIntoOwnUpdate(As(who), new("upd-own"), true, Noon).Refusal);

    [Fact]
    public void only_a_published_update_that_the_centre_did_not_import_is_a_merge_target()
    {
        var own = PublishedViewOf(Kbt);
        Assert.True(imported.IsOwnUpdateOfCentre(own));
        Assert.False(imported.IsOwnUpdateOfCentre(own with { State = UpdateState.Withdrawn }));
        Assert.False(imported.IsOwnUpdateOfCentre(own with { Imported = new(sourceA, Link: null) }));
        Assert.False(imported.IsOwnUpdateOfCentre(PublishedViewOf(Bikuben)));
        Assert.False(imported.IsOwnUpdateOfCentre(other: null));
    }

    private static UpdateView PublishedViewOf(OrganisationId owner) =>
        new(
            new("upd-own"),
            Version: 1,
            UpdateState.Published,
            owner,
            Revision: 1,
            Content,
            Redactions: [],
            Centres: [new(owner, ConsentState.Owner)],
            Created: Noon,
            PublishAt: null,
            Missed: null,
            Published: Noon,
            Revised: null,
            Withdrawn: null,
            Reason: null,
            Full: false
        );

    private static Decision<UpdateEvent> Import(Update update, ContentHashes hashes, bool isHeld = false) =>
        update.ImportPost(News(isHeld), From(hashes), hashes, Noon);

    private static Decision<UpdateEvent> ImportFromB(Update update, ContentHashes hashes, SourceId? inPlaceOf = null) =>
        update.ImportPost(
            News() with
            {
                Source = sourceB,
                InPlaceOf = inPlaceOf,
            },
            From(hashes) with
            {
                Source = sourceB,
                LinkHash = "link-b",
            },
            hashes,
            Noon
        );

    private static ImportedNews News(bool isHeld = false) =>
        new(Kbt, sourceA, new("nb", "", ""), null, Noon.AddDays(-3), isHeld);

    private static ImportedFrom From(ContentHashes hashes) => new(sourceA, "link", hashes.Texts[0]);

    private static (int Revision, System.Collections.Immutable.ImmutableArray<TextHash> Texts) Of(Update update) =>
        (update.Revision, update.Hashes.Texts);
}
