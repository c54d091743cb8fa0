using NetworkBackend.Consultations;
using NetworkBackend.Pages;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Restores;

public class HidingEditedParts
{
    private static readonly StoredText story = StoredTextFactory.ToSearchable("Min vei", "Torunn forteller.");
    private static readonly ImmutableDictionary<string, StoredText> texts = ImmutableDictionary<
        string,
        StoredText
    >.Empty.Add(story.Hash, story);
    private static readonly ContentHashes content = new([new("nb", story.Hash)], Topics: [], Tags: [], Networks: []);

    [Theory, InlineData(true), InlineData(false)]
    public void a_mirror_keeps_writing_a_hidden_text_only_if_the_lost_edit_was_its_own(bool isAtSource)
    {
        var mirrored = Published(origin: null).With(new ExternalIdAssigned("hash"));

        Assert.Equal(!isAtSource, WithBodyHidden(mirrored, isAtSource).IsLockedAgainstMirroring);
    }

    [Theory, InlineData(true), InlineData(false)]
    public void a_hidden_text_counts_as_its_sources_only_if_the_lost_edit_was_the_sources(bool isAtSource)
    {
        var imported = Published(new ImportedFrom(new("src-1"), LinkHash: null, content.Texts[0]));

        var hidden = WithBodyHidden(imported, isAtSource);

        Assert.Equal(isAtSource, hidden.ImportOrigin!.Said == hidden.Hashes.Texts.Single());
    }

    [Fact]
    public void the_outcome_of_a_response_is_hidden_and_shown_again_as_a_whole()
    {
        var ready = Signing.Signed(Kbt, Varres, Bikuben);
        StoredOutcomePoint point = new(story.Hash, OutcomeOfPoint.Partly, Note: null);
        var recorded = ready.After(ready.Submit()).With(new OutcomeRecorded([point]));
        var part = new ResponseParts().PartsOf(recorded, texts).Single();

        var hidden = recorded.With(part.Write(new(recorded, texts, Text: null, Noon))!.Event);
        var shown = hidden.With(part.Write(new(hidden, texts, part.Text, Noon))!.Event);

        Assert.Equal(story.Body, part.Text);
        Assert.Empty(hidden.Response.Submission!.Outcome);
        Assert.Equal(point, shown.Response.Submission!.Outcome.Single());
    }

    [Fact]
    public void a_step_of_a_later_release_does_not_remove_a_page()
    {
        var page = EditablePage.None.With(new PageWritten(content.Texts, Noon));

        var decision = new PageRemovals().DecideRepeatedRemoval(page, new("unknown"), new("page/g:om-oss", Noon));

        Assert.Empty(decision.Events);
    }

    private static Update Published(ImportedFrom? origin) =>
        Update.None.With(new UpdateDrafted(Kbt, content, Noon, Noon, Imported: origin)).With(new UpdatePublished(Noon));

    private static Update WithBodyHidden(Update update, bool isAtSource)
    {
        var body = new UpdateParts().PartsOf(update, texts).Single(it => it.Text == story.Body);
        return update.With(body.Write(new(update, texts, Text: null, Noon) { IsAtSource = isAtSource })!.Event);
    }
}
