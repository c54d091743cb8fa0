using NetworkBackend.Consultations;
using NetworkBackend.Hearings;

namespace NetworkBackend.Tests.Hearings;

public class FollowingAHearing
{
    private const string Issuer = "Stortinget, Helse- og omsorgskomiteen";
    private const string Reference = "Prop. 1 S";
    private static readonly DateTimeOffset now = TestClock.OrdinaryDay;

    private static readonly FoundHearing written = new(Page(1), "Budsjettet", Issuer, Reference, now.AddDays(13))
    {
        IsFromStortinget = true,
    };

    private static readonly FoundHearing oral = written with
    {
        PageUrl = Page(2),
        IsOral = true,
        Deadline = now.AddDays(5),
        NotesDeadline = now.AddDays(7),
        OralHearingStartsAt = now.AddDays(14),
    };

    [Theory]
    [InlineData(Issuer, true), InlineData("stortinget", true), InlineData("Helse- og omsorgskomiteen", true)]
    [InlineData("Stortinget, Justiskomiteen", false), InlineData("Finansdepartementet", false)]
    public void a_reference_matches_a_hearing_only_with_the_same_issuer(string issuer, bool isSame) =>
        Assert.Equal(isSame, Matches(written, Entry(issuer)));

    [Fact]
    public void a_reference_does_not_match_a_hearing_of_another_kind() => Assert.False(Matches(oral, Entry(Issuer)));

    [Fact]
    public void a_cancelled_hearing_is_not_matched_by_its_reference_alone() =>
        Assert.False(Matches(written with { IsCancelled = true }, Entry(Issuer)));

    [Fact]
    public void a_link_to_another_hearing_overrules_the_reference() =>
        Assert.False(Matches(written, Entry(Issuer, Page(12))));

    [Fact]
    public void a_consultation_follows_only_one_hearing()
    {
        Assert.False(Matches(written, Entry(Issuer) with { FollowsListedHearing = true }));
        Assert.False(Matches(written, Entry(Issuer, Page(1)) with { FollowsListedHearing = true }));
    }

    [Fact]
    public void a_consultation_with_links_to_two_hearings_matches_the_one_of_its_kind()
    {
        var entry = Entry(Issuer, Page(2), Page(1));
        Assert.True(Matches(written, entry));
        Assert.False(Matches(oral, entry));
    }

    [Fact]
    public void a_past_consultation_is_found_only_by_its_link()
    {
        Assert.True(Matches(written, Entry("Komiteen", Page(1)) with { HasTimePassed = true }));
        Assert.False(Matches(written, Entry(Issuer) with { HasTimePassed = true }));
    }

    [Fact]
    public void a_written_response_to_an_oral_hearing_is_due_with_the_notes() =>
        Assert.Equal(new(oral.NotesDeadline), HearingDates.Of(oral, JointTextKind.Response));

    [Fact]
    public void a_moved_hearing_changes_only_the_date_that_moved()
    {
        var before = HearingDates.Of(oral, JointTextKind.OralHearing);
        var change = (before with { NotesDue = now.AddDays(9) }).ChangeForMovedDates(before, now);
        Assert.Equal(ConsultationChange.None with { NotesDue = new(now.AddDays(9), null) }, change);
    }

    private static Uri Page(int id) => new($"{HearingReader.Stortinget}{id}");

    private static bool Matches(FoundHearing hearing, CandidateConsultation entry) =>
        CandidateConsultation.FindMatch(hearing, [entry]) is not null;

    private static CandidateConsultation Entry(string issuer, params Uri[] links)
    {
        var documents = links.Select(it => new ConsultationDocument("Høringen", it.AbsoluteUri));
        ConsultationProfile profile = new("Budsjettet", issuer, Reference, [.. documents], []);
        return new(new("con-aaaaaaaaaaaa"), profile, HasTimePassed: false, FollowsListedHearing: false);
    }
}
