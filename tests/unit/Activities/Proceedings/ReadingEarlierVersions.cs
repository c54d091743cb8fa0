using NetworkBackend.Activities;
using NetworkBackend.Proceedings;
using static NetworkBackend.Tests.Proceedings.Example;

namespace NetworkBackend.Tests.Proceedings;

/// <summary>Minutes were corrected before the report was published, and again afterwards.</summary>
public class ReadingEarlierVersions
{
    private static readonly ActivityStanding reported = Organiser with { State = ActivityState.Reported };
    private static readonly ActivityProceedings corrected = WithMinutes.After(it =>
        it.WritePart(Organiser, 1, Text(PartId.Minutes, "Referat", "Nesten alle var der."))
    );
    private static readonly ActivityProceedings correctedTwice = corrected.After(it =>
        it.WritePart(reported, 2, Text(PartId.Minutes, "Referat", "Ti var der."))
    );

    [Fact]
    public void organisers_can_read_all_versions() => Assert.Equal(1, First(correctedTwice, reported));

    [Fact]
    public void participants_read_only_the_current_version_before_the_report() =>
        Assert.Equal(2, First(corrected, Participant));

    [Fact]
    public void non_organisers_read_only_the_published_version_and_later_versions() =>
        Assert.All([Participant, Outsider], it =>
            Assert.Equal(2, First(correctedTwice, it with { State = ActivityState.Reported }))
        );

    [Fact]
    public void everybody_reads_all_versions_of_a_text_that_was_written_after_the_report() =>
        Assert.Equal(
            1,
            First(
                ActivityProceedings
                    .None.After(it => it.WritePart(reported, 0, Text(PartId.Minutes, "Referat", "En.")))
                    .After(it => it.WritePart(reported, 1, Text(PartId.Minutes, "Referat", "To."))),
                Outsider with
                {
                    State = ActivityState.Reported,
                }
            )
        );

    private static int First(ActivityProceedings of, ActivityStanding standing) =>
        of.FirstVisibleVersion(of.Minutes!, standing);
}
