using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class ReplayingErasedTags
{
    [Fact]
    public void a_new_event_has_its_tags_beside_it()
    {
        var written = EventJson<UpdateEvent>.Write(new UpdateEdited(HashesOf(Content)));

        var (payload, stored) = new UpdateDefinition().TextLocations.ExtractTexts(written);

        Assert.DoesNotContain("åpent", payload, StringComparison.Ordinal);
        Assert.Equal("""{"said":{"tags":["åpent"]}}""", stored!.Body);
    }

    [Fact]
    public void an_update_that_an_earlier_release_erased_has_no_tags_in_any_writing()
    {
        var erased = Withdrawn.With(new TextsRedacted(1, ["nb"], [Withdrawn.Hashes.Texts[0].Hash], "reason", Noon));

        Assert.Empty(erased.Hashes.Tags);
        Assert.Empty(Draft.WithoutTagsHiddenBy(erased).Hashes.Tags);
    }

    [Fact]
    public void an_edit_between_two_erased_tags_does_not_take_a_post_over()
    {
        var edited = WithErasedTag(Draft).With(new UpdateEdited(WithErasedTag(Draft).Hashes));

        Assert.False(edited.Following.IsEditedByStaff);
    }

    [Fact]
    public void a_restore_that_erases_the_current_tags_leaves_none()
    {
        var restored = WithErasedTag(Published);
        UpdateEvent last = new UpdatePublished(Noon);
        var reason = StoredTextFactory.FromBody("Et navn");
        RepeatedErasure<Update, UpdateEvent> erasure = new("upd-a", [(last, restored)], ["tags"], reason, Noon);

        var after = restored.With([.. new UpdateDefinition().RepeatedErasureEvents(erasure)]);

        Assert.Empty(after.Hashes.Tags);
        Assert.True(after.RefusesNewTags);
    }

    private static Update WithErasedTag(Update update) =>
        update with
        {
            Hashes = update.Hashes with { Tags = [Update.ErasedTag] },
        };
}
