using NetworkBackend.Files;

namespace NetworkBackend.Tests.Files;

public class DecidingOnAFile
{
    private static readonly FileId id = new("fil-bbbbbbbbbbbb");
    private static readonly DateTimeOffset now = DateTimeOffset.UnixEpoch;
    private static readonly Caller editor = TestCaller.Editor(new("sagatun"));
    private static readonly StoredFile stored = StoredFile.None with { Owner = new("sagatun") };
    private static readonly ReplacedFile earlier = new(new("sagatun"), new("fil-aaaaaaaaaaaa"), LastVersionNumber: 2);

    private static readonly FileDraft report = new(
        new("sagatun"),
        Replaces: null,
        "rapport.pdf",
        "application/pdf",
        Length: 100,
        "hash",
        SentHash: "sent",
        new("upload", "secret"),
        new("", FileReading.Nothing)
    );

    private static readonly FileDraft replacement = report with { Replaces = earlier.FirstVersionId };

    [Fact]
    public void a_reader_cannot_store_a_file() =>
        Assert.Equal(
            FileRefusals.NotAnEditor,
            StoredFile
                .None.Store(id, editor with { Role = Role.Reader }, report, mayOwn: true, replaced: null, now)
                .Refusal
        );

    [Fact]
    public void a_replacement_is_stored_as_the_next_version_at_the_same_url() =>
        Assert.Equal(
            new FileStored(report.Owner, report.Hash, earlier.FirstVersionId, Number: 3),
            Assert.Single(StoredFile.None.Store(id, editor, replacement, mayOwn: true, earlier, now).Events)
        );

    [Fact]
    public void replacing_another_centres_file_is_refused() =>
        Assert.Equal(
            FileRefusals.NothingToReplace,
            StoredFile
                .None.Store(id, editor, replacement, mayOwn: true, earlier with { Owner = new("kbt") }, now)
                .Refusal
        );

    [Fact]
    public void an_organisation_that_may_not_publish_stores_no_file() =>
        Assert.Equal(
            FileRefusals.OwnerNotACentre,
            StoredFile.None.Store(id, editor, report, mayOwn: false, replaced: null, now).Refusal
        );

    [Fact]
    public void an_id_that_is_in_use_is_refused() =>
        Assert.Equal(FileRefusals.Exists, stored.Store(id, editor, report, mayOwn: true, replaced: null, now).Refusal);

    [Fact]
    public void removing_another_centres_file_is_refused() =>
        Assert.Equal(
            FileRefusals.NotAnEditor,
            stored.Remove(id, editor with { Organisation = new("kbt") }, isShown: false, wasPublic: false).Refusal
        );

    [Theory]
    [InlineData(true, "file.is_shown")]
    [InlineData(false, null)]
    public void an_editor_can_remove_a_file_only_if_the_file_is_not_in_use(bool isShown, string? refusal) =>
        Assert.Equal(refusal, stored.Remove(id, editor, isShown, wasPublic: true).Refusal?.Code);

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public void a_removal_enters_the_change_log_only_if_the_file_was_public(bool wasPublic, int changes)
    {
        FileRemoved removed = new(wasPublic);
        var rows = new FileDefinition().ReadModelRows(
            new(id.Value, removed, stored, stored.With(removed), Version: 2, DateTimeOffset.UnixEpoch)
        );
        Assert.Equal(changes, rows.Count(it => it.Sql.StartsWith("INSERT INTO change ", StringComparison.Ordinal)));
    }
}
