using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class RedactingAText
{
    private static readonly UpdateText newText = new("nb", "Åpen dag flyttes", "Ny dato.");
    private static readonly Update revised = Published.After(
        Published.Revise(Editor(Kbt), NoChange with { Texts = ImmutableArray.Create(newText) }, Noon.AddHours(1))
    );
    private static readonly ImmutableArray<TextHash> first = Published.Hashes.Texts;

    [Theory]
    [InlineData("owner's editor", "yes")]
    [InlineData("owner's leader", "yes")]
    [InlineData("owner's reader", "role.editor_required")]
    [InlineData("invited editor", "update.not_owner")]
    [InlineData("other editor", "update.not_owner")]
    [InlineData("public", "update.not_owner")]
    [InlineData("operator", "yes")]
    public void only_the_owner_or_operator_can_redact_a_text(string caller, string word) =>
        Assert.Equal(word, OutcomeCode(revised.RedactRevision(As(caller), new(1, [], "navn"), first, Noon)));

    [Fact]
    public void merged_copies_are_erased_once_a_published_text_is_redacted()
    {
        var redacted = revised.After(revised.RedactRevision(Editor(Kbt), new(1, [], "navn"), first, Noon));
        Assert.False(revised.ErasesMergedCopies());
        Assert.True(redacted.ErasesMergedCopies());
    }

    [Theory]
    [InlineData("published", false, true)]
    [InlineData("published", true, false)]
    [InlineData("withdrawn", true, true)]
    public void a_mirrored_copy_is_erased_only_with_a_withdrawn_update(string state, bool isMirrored, bool isErased) =>
        Assert.Equal(isErased, In(state).ErasesMergedCopy(isMirrored));

    [Fact]
    public void redacting_without_a_reason_is_refused() =>
        Assert.Equal(
            "update.no_reason",
            OutcomeCode(revised.RedactRevision(Editor(Kbt), new(1, [], " "), first, Noon))
        );

    [Theory, InlineData(0), InlineData(3)]
    public void redacting_an_unknown_revision_is_refused(int revision) =>
        Assert.Equal(
            "update.no_revision",
            OutcomeCode(revised.RedactRevision(Editor(Kbt), new(revision, [], "navn"), first, Noon))
        );

    [Fact]
    public void redacting_a_language_that_the_revision_lacks_is_refused() =>
        Assert.Equal(
            "update.no_such_text",
            OutcomeCode(revised.RedactRevision(Editor(Kbt), new(1, ["en"], "navn"), [], Noon))
        );

    [Fact]
    public void redacting_twice_changes_nothing()
    {
        var redacted = revised.After(revised.RedactRevision(Editor(Kbt), new(1, [], "navn"), first, Noon));
        Assert.Equal(
            "so",
            OutcomeCode(redacted.RedactRevision(Editor(Kbt), new(1, [], "navn"), first, Noon.AddDays(1)))
        );
    }

    [Fact]
    public void redacting_an_earlier_text_that_is_still_current_is_refused() =>
        Assert.Equal(
            "update.text_still_stands",
            OutcomeCode(revised.RedactRevision(Editor(Kbt), new(1, [], "navn"), revised.Hashes.Texts, Noon))
        );

    [Fact]
    public void the_texts_of_a_withdrawn_update_can_be_redacted()
    {
        var redacted = Withdrawn.After(Withdrawn.RedactRevision(Editor(Kbt), new(1, [], "navn"), first, Noon));
        Assert.True(redacted.UnredactedTexts.IsEmpty);
    }

    [Fact]
    public void an_update_with_all_texts_redacted_is_in_no_feed() =>
        Assert.Empty(Published.After(Published.RedactRevision(Editor(Kbt), new(1, [], "navn"), first, Noon)).Feeds);

    [Fact]
    public void a_redacted_draft_cannot_be_published()
    {
        var redacted = Draft.After(Draft.RedactRevision(Editor(Kbt), new(1, [], "navn"), Draft.Hashes.Texts, Noon));
        Assert.Equal("update.no_text", OutcomeCode(redacted.Publish(Editor(Kbt), NothingMissing, Noon)));
    }

    [Fact]
    public void a_redacted_text_cannot_be_written_again()
    {
        var redacted = revised.After(revised.RedactRevision(Editor(Kbt), new(1, [], "navn"), first, Noon));
        Assert.Equal(
            "update.text_redacted",
            OutcomeCode(redacted.Revise(Editor(Kbt), NoChange with { Texts = Content.Texts }))
        );
    }
}
