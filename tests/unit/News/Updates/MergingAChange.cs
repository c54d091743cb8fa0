using NetworkBackend.Files;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class MergingAChange
{
    private static readonly FileId reportId = new("fil-aaaaaaaaaaaa");
    private static readonly AttachedFile report = new(
        reportId,
        reportId,
        Number: 1,
        "rapport.pdf",
        "application/pdf",
        Length: 9,
        "hash"
    );
    private static readonly UpdatePicture house = new(new("pic-a"), "Huset");
    private static readonly UpdatePicture garden = new(new("pic-b"), "Hagen");

    private static readonly UpdateContent storedContent = Content.WithPictures([house, garden]) with
    {
        Files = [report],
        Media = [new(MediaKind.Film, "https://example.org/film")],
        Byline = "Redaksjonen",
        OriginalUrl = "https://example.org/sak",
        OriginalDate = Noon.AddDays(-1),
    };

    private static readonly ContentHashes hashes = HashesOf(storedContent);

    private static readonly Dictionary<string, UpdateChange> changes = new()
    {
        ["tags"] = NoChange with { Tags = ["kurs"] },
        ["byline"] = NoChange with { Byline = "Styret" },
        ["same byline"] = NoChange with { Byline = " Redaksjonen " },
        ["media"] = NoChange with { Media = [] },
        ["url"] = NoChange with { OriginalUrl = "" },
        ["lead"] = NoChange with { HasNoPicture = true },
        ["order"] = NoChange with { Pictures = [garden, house] },
    };

    [Fact]
    public void an_empty_change_keeps_every_hash() => Assert.Equal(hashes, Merge(NoChange).ApplyChangeToHashes(hashes));

    [Fact]
    public void a_new_byline_keeps_the_files_and_links_that_are_stored_with_it()
    {
        var merged = Merge(changes["byline"]);
        var text = Assert.Single(merged.TextsToStore, it => it.Hash == merged.ApplyChangeToHashes(hashes).Attached);
        var attachments = Attachments.Of(text.Body);

        Assert.Equal(("Styret", storedContent.OriginalUrl), (attachments.Byline, attachments.OriginalUrl));
        Assert.Equal(report, Assert.Single(attachments.Files));
        Assert.Equal(storedContent.Media[0], Assert.Single(attachments.Media));
    }

    [Fact]
    public void empty_values_remove_their_fields()
    {
        var change = NoChange with { Byline = "", OriginalUrl = "", Media = [], Files = [], HasNoOriginalDate = true };
        var after = new MergedContent(storedContent, hashes, change, files: []).ApplyChangeToHashes(hashes);
        Assert.Equal(hashes with { Attached = null, Files = null, OriginalDate = null }, after);
    }

    [Fact]
    public void removing_the_lead_picture_promotes_the_next() =>
        Assert.Equal(garden, Assert.Single(Merge(changes["lead"]).After.Pictures));

    [Fact]
    public void a_new_lead_picture_does_not_inherit_the_caption() =>
        Assert.Equal(
            [new(new("pic-c")), garden],
            Merge(NoChange with { Picture = new("pic-c") }).After.Pictures.ToArray()
        );

    [Fact]
    public void reordered_pictures_keep_the_hashes_of_their_captions() =>
        Assert.Equal(
            hashes.CaptionHashes().Reverse(),
            Merge(changes["order"]).ApplyChangeToHashes(hashes).CaptionHashes()
        );

    [Fact]
    public void a_concurrent_change_of_another_field_is_kept()
    {
        var current = Merge(changes["byline"]).ApplyChangeToHashes(hashes);
        Assert.Equal(current with { Tags = ["kurs"] }, Merge(changes["tags"]).ApplyChangeToHashes(current));
    }

    [Theory]
    [InlineData("byline", "media", "update.written_meanwhile")]
    [InlineData("media", "url", "update.written_meanwhile")]
    [InlineData("url", "byline", "update.written_meanwhile")]
    [InlineData("order", "lead", "update.written_meanwhile")]
    [InlineData("order", "byline", "yes")]
    [InlineData("byline", "order", "yes")]
    [InlineData("media", "same byline", "so")]
    public void only_a_change_that_would_undo_a_concurrent_change_is_refused_as_outdated(
        string first,
        string second,
        string outcome
    )
    {
        var before = Draft with { Hashes = hashes };
        var current = before.With(new UpdateEdited(Merge(changes[first]).ApplyChangeToHashes(hashes)));
        RevisionDecision revision = new(before, Merge(changes[second]), NothingMissing);

        Assert.Equal(outcome, OutcomeCode(revision.Decide(current, Editor(Kbt), Noon)));
    }

    [Fact]
    public void files_to_erase_are_looked_up_again_after_any_concurrent_edit()
    {
        var before = Draft with { Hashes = hashes };
        var edited = before.With(new UpdateEdited(hashes with { Topics = [] }));
        RevisionDecision revision = new(before, Merge(changes["tags"]), NothingMissing)
        {
            FilesToErase = new(new("upd-aaaaaaaa"), new(["names"], [new("fil-old")], "reason"), before.WriteCount),
        };

        Assert.IsType<TextsRedacted>(revision.Decide(before, Editor(Kbt), Noon).Events[^1]);
        Assert.Equal(UpdateRefusals.WrittenMeanwhile, revision.Decide(edited, Editor(Kbt), Noon).Refusal);
    }

    private static MergedContent Merge(UpdateChange change) => new(storedContent, hashes, change, files: null);
}
