using NetworkBackend.Minutes;
using static NetworkBackend.Tests.Minutes.Example;

namespace NetworkBackend.Tests.Minutes;

public class ErasingEarlierVersions
{
    private static readonly MinutesPart raw = Text(PartId.Minutes, "Referat", "Kari fortalte.") with { Version = 1 };
    private static readonly MinutesPart now = Text(PartId.Minutes, "Referat", "En deltaker fortalte.") with
    {
        Version = 2,
    };
    private static readonly ActivityMinutes corrected = ActivityMinutes
        .None.After(it => it.WritePart(Organiser, 0, raw))
        .After(it => it.WritePart(Organiser, 1, now));

    [Fact]
    public void erasing_an_earlier_version_redacts_its_stored_text() =>
        Assert.Equal([raw.Stored], Assert.IsType<PartRedacted>(Erase(corrected, 1, raw).Events[0]).Hashes.ToArray());

    [Fact]
    public void erasing_a_version_twice_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(Erase(corrected.After(it => Erase(it, 1, raw)), 1, raw)));

    [Fact]
    public void a_participant_cannot_erase_a_version() =>
        Assert.Equal(
            "activity.not_organiser",
            OutcomeCode(corrected.RedactEarlierVersions(Participant, new(PartId.Minutes, 1, "Navn"), [raw], Noon))
        );

    [Fact]
    public void erasing_the_current_version_is_refused() =>
        Assert.Equal("proceedings.text_still_stands", OutcomeCode(Erase(corrected, 2, now)));

    [Fact]
    public void erasing_all_earlier_versions_spares_one_with_the_current_text()
    {
        var changed = corrected
            .After(it => it.WritePart(Organiser, 2, Text(PartId.Minutes, "Referat", "Noe annet.")))
            .After(it => it.WritePart(Organiser, 3, now));

        var erased = Assert.IsType<PartRedacted>(Erase(changed, null, raw, now, now with { Version = 4 }).Events[0]);

        Assert.Equal([1], erased.Versions.ToArray());
        Assert.Equal([raw.Stored], erased.Hashes.ToArray());
    }

    [Fact]
    public void erasing_without_a_reason_is_refused() =>
        Assert.Equal(
            "proceedings.no_reason",
            OutcomeCode(corrected.RedactEarlierVersions(Organiser, new(PartId.Minutes, 1, " "), [raw], Noon))
        );

    [Fact]
    public void erasing_an_unknown_version_is_refused() =>
        Assert.Equal("proceedings.no_version", OutcomeCode(Erase(corrected, 9)));

    [Fact]
    public void an_erased_text_cannot_be_written_again() =>
        Assert.Equal(
            "proceedings.text_redacted",
            OutcomeCode(corrected.After(it => Erase(it, 1, raw)).WritePart(Organiser, 2, raw))
        );

    private static Decision<MinutesEvent> Erase(
        ActivityMinutes proceedings,
        int? version,
        params MinutesPart[] versions
    ) => proceedings.RedactEarlierVersions(Organiser, new(PartId.Minutes, version, "Et navn"), versions, Noon);
}
