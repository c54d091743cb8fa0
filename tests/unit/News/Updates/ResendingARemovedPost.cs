using NetworkBackend.Sources;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Updates;

public class ResendingARemovedPost
{
    private static readonly ResentPost mirrored = new(Source: null, TextHashes: ["sent"]);
    private static readonly ResentPost imported = new(new SourceId("src-a"), TextHashes: []);

    [Theory, InlineData("sent", true), InlineData("earlier", false)]
    public void a_mirrored_post_is_blocked_only_if_it_has_the_erased_text(string erased, bool isBlocked) =>
        Assert.Equal(isBlocked, mirrored.IsBlockedByErasureOf(erased));

    [Fact]
    public void an_imported_post_is_blocked_by_any_erasure() => Assert.True(imported.IsBlockedByErasureOf("earlier"));

    [Fact]
    public void only_a_mirror_can_undo_a_deletion_at_the_source()
    {
        Assert.False(mirrored.IsBlockedByDeletionAtSource);
        Assert.True(imported.IsBlockedByDeletionAtSource);
    }
}
