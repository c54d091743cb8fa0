using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Files;

/// <summary>The audience in a file's row decides who may download it while it is shown.</summary>
public class ShowingAFile
{
    private static readonly FileId report = new("fil-aaaaaaaaaaaa");
    private static readonly DateTimeOffset now = new(2026, 12, 21, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(Audience.Public, PictureAudience.Everybody)]
    [InlineData(Audience.Members, PictureAudience.Members)]
    public void a_file_in_a_published_update_gets_the_updates_audience(Audience ofUpdate, PictureAudience ofFile) =>
        Assert.Equal(ofFile, AudienceOfFile(UpdateState.Published, ofUpdate));

    [Theory]
    [InlineData(UpdateState.Draft)]
    [InlineData(UpdateState.Inviting)]
    [InlineData(UpdateState.Withdrawn)]
    public void a_file_in_an_unpublished_update_is_visible_only_to_staff(UpdateState state) =>
        Assert.Equal(PictureAudience.Staff, AudienceOfFile(state, Audience.Public));

    /// <summary>The rows follow from the states before and after, whatever the event.</summary>
    private static PictureAudience AudienceOfFile(UpdateState state, Audience audience)
    {
        ImmutableArray<FileId> files = [report];
        var hashes = Update.None.Hashes with { Audience = audience, Files = files };
        var after = Update.None with { State = state, HadFiles = true, Hashes = hashes };
        var rows = UpdateMedia.FileUseStatements(
            new AppliedEvent<Update, UpdateEvent>("upd-1", new UpdatePublished(now), Update.None, after, 1, now)
        );
        return (PictureAudience)ValuesOf(rows, "INSERT INTO file_use").OfType<long>().Single();
    }

    private static ImmutableArray<object?> ValuesOf(ImmutableArray<Statement> rows, string beginning) =>
        Assert.Single(rows, it => it.Sql.StartsWith(beginning, StringComparison.Ordinal)).Values;
}
