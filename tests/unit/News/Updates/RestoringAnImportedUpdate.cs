using NetworkBackend.Shared.Removals;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

/// <summary>The post may have left its feed by then, so that no poll would repeat what its website did.</summary>
public class RestoringAnImportedUpdate
{
    private static readonly ImportedNews post = new(
        Kbt,
        new("src-a"),
        Content.Texts[0],
        Link: null,
        Noon,
        IsHeld: false,
        Picture: new("pic-a")
    );

    private static readonly Update backup = Update.None.After(Import(Update.None, post));

    [Fact]
    public void a_removed_picture_is_hidden_again_and_can_return()
    {
        var restored = RestoreAfter(post with { Picture = null, HasLostPicture = true });

        Assert.Empty(restored.Hashes.PictureIds());
        Assert.Equal(post.Picture, restored.After(Import(restored, post)).Hashes.Picture);
    }

    [Fact]
    public void a_post_with_a_password_is_withdrawn_again_and_can_return()
    {
        var restored = RestoreAfter(post with { IsProtected = true });

        Assert.Equal(UpdateState.Withdrawn, restored.State);
        Assert.Equal(UpdateState.Published, restored.After(Import(restored, post)).State);
    }

    [Fact]
    public void a_post_that_left_its_website_is_withdrawn_again_and_can_return()
    {
        var restored = RestoreAfter(backup.WithdrawForAbsence("reason", Noon).Events);

        Assert.Equal(UpdateState.Withdrawn, restored.State);
        Assert.Equal(UpdateState.Published, restored.After(Import(restored, post)).State);
    }

    private static Update RestoreAfter(ImportedNews change) => RestoreAfter(Import(backup, change).Events);

    private static Update RestoreAfter(ImmutableArray<UpdateEvent> lost)
    {
        UpdateRemovals removals = new();
        var step = removals.RemovalsIn(new(backup, lost, backup.With(lost), backup.SystemEditor, default)).Single();
        return backup.After(removals.DecideRepeatedRemoval(backup, step, new RemovalContext("update/u:upd-a", Noon)));
    }

    private static Decision<UpdateEvent> Import(Update update, ImportedNews news)
    {
        var hashes = HashesOf(Content with { Picture = news.Picture });
        return update.ImportPost(news, new ImportedFrom(news.Source, LinkHash: null, hashes.Texts[0]), hashes, Noon);
    }
}
