using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class PreparingARevision
{
    [Fact]
    public void a_change_that_cannot_publish_checks_only_the_invited_centres()
    {
        RevisionNeeds needs = new(NoChange with { AskAgain = [Varres], Invite = [Bikuben] }, IsFromPost: false);
        Assert.Equal([Varres, Bikuben], needs.CentresToCheckForClosing(Kbt).AsEnumerable());
    }

    [Fact]
    public void a_change_that_can_publish_checks_the_owner()
    {
        RevisionNeeds[] publishing =
        [
            new(NoChange with { Then = Publication.Now }, IsFromPost: false),
            new(NoChange with { ComparedOriginal = 1 }, IsFromPost: false),
            new(NoChange, IsFromPost: true),
        ];
        Assert.All(publishing, it => Assert.Equal([Kbt], it.CentresToCheckForClosing(Kbt).AsEnumerable()));
    }

    [Theory]
    [InlineData(true, false, true)]
    [InlineData(true, true, false)]
    [InlineData(false, false, false)]
    public void replaced_files_are_searched_if_only_files_are_erased(
        bool erasesFiles,
        bool erasesEarlier,
        bool searches
    )
    {
        var change = NoChange with { ErasesOldFiles = erasesFiles, ErasesEarlier = erasesEarlier };
        Assert.Equal(searches, new RevisionNeeds(change, IsFromPost: false).SearchesReplacedFiles);
    }
}
