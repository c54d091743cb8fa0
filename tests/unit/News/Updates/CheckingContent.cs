using NetworkBackend.Files;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class CheckingContent
{
    private static readonly AttachedFile report = new(
        new("fil-a"),
        new("fil-a"),
        Number: 1,
        "rapport.pdf",
        "application/pdf",
        Length: 9,
        "hash"
    );

    [Fact]
    public void two_versions_of_one_file_are_refused() =>
        Assert.Equal(
            "update.file_twice",
            Decide(Content with { Files = [report, report with { Id = new("fil-b"), Number = 2 }] })
        );

    [Theory]
    [InlineData(UpdatePicture.Most, "yes")]
    [InlineData(UpdatePicture.Most + 1, "update.too_many_pictures")]
    public void a_gallery_with_too_many_pictures_is_refused(int count, string outcome)
    {
        var pictures = Enumerable.Range(0, count).Select(it => new UpdatePicture(new($"pic-{it}")));
        Assert.Equal(outcome, Decide(Content.WithPictures(pictures)));
    }

    [Theory]
    [InlineData("https://example.org/film", "yes")]
    [InlineData("ftp://example.org/film", "update.no_web_address")]
    [InlineData("example.org/film", "update.no_web_address")]
    public void a_film_needs_a_web_address(string url, string outcome) =>
        Assert.Equal(outcome, Decide(Content with { Media = [new(MediaKind.Film, url)] }));

    [Fact]
    public void a_file_that_the_owner_lacks_is_refused() =>
        Assert.Equal("update.no_such_file", Decide(Content, NothingMissing with { IsRequestedFileMissing = true }));

    [Fact]
    public void a_member_organisation_must_name_a_network()
    {
        var ofMember = NothingMissing with { IsOwnedByMember = true };
        Assert.Equal("yes", Decide(Content, ofMember));
        Assert.Equal("update.owner_not_a_centre", Decide(Content with { Networks = [] }, ofMember));
    }

    [Fact]
    public void invalid_content_is_refused_before_a_missing_file() =>
        Assert.Equal(
            "update.no_text",
            Decide(Content with { Texts = [] }, NothingMissing with { IsRequestedFileMissing = true })
        );

    private static string Decide(UpdateContent content, UpdateContext? context = null) =>
        OutcomeCode(
            Update.None.CreateDraft(
                Editor(Kbt),
                Written with
                {
                    Content = content,
                },
                HashesOf(content),
                context ?? NothingMissing,
                Noon
            )
        );
}
