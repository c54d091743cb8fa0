using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class FollowingAMirror
{
    private static readonly Update mirrored = Published.With(new ExternalIdAssigned("hash"));
    private static readonly ContentHashes labelled = mirrored.Hashes with { Tags = ["rus"], Networks = [new("nord")] };
    private static readonly UpdateChange bare = new(Content.Texts, Topics: [], Tags: [], Networks: [], Invite: null);

    [Fact]
    public void new_labels_leave_the_post_unlocked() =>
        Assert.False(mirrored.With(mirrored.CreateContentEvent(labelled, Noon)).IsLockedAgainstMirroring);

    [Fact]
    public void new_labels_with_a_picture_lock_the_post() =>
        Assert.True(
            mirrored
                .With(mirrored.CreateContentEvent(labelled with { Picture = new("pic-aaaaaaaa") }, Noon))
                .IsLockedAgainstMirroring
        );

    [Fact]
    public void a_post_that_the_restore_of_an_earlier_release_locked_stays_locked() =>
        Assert.True(mirrored.With(new UpdateRevised(2, mirrored.Hashes, Noon)).IsLockedAgainstMirroring);

    [Fact]
    public void a_mirror_update_keeps_audio_from_a_source_and_removes_the_mirrors_own_audio()
    {
        MediaLink sound = new(MediaKind.Sound, "https://senteret.example/1.mp3");
        ImportedFrom source = new(new("src-website0"), LinkHash: null, labelled.Texts[0]);
        var history = PostHistory.FromEvents([("", new UpdateDrafted(Kbt, labelled, Noon, Noon, Imported: source))]);
        PostRevision first = new(history, Content with { Media = [sound] }, PostWriter.Mirror);

        var storedContent = Content with { Media = [sound with { Url = "https://senteret.example/2.mp3" }, sound] };
        PostRevision second = new(first.History, storedContent, PostWriter.Mirror);

        Assert.Equal(sound, Assert.Single(second.MergeWithOtherWritersParts(bare with { Media = [] }).Media!.Value));
    }
}
