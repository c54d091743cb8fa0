using NetworkBackend.Offerings;
using NetworkBackend.Tests.Lists;

namespace NetworkBackend.Tests.Offerings;

/// <summary>A walk on Mondays has a note about 11 January 2027.</summary>
public class ForgettingNotesAboutDates
{
    private static readonly DateOnly monday = new(2027, 1, 11);

    private static readonly OfferingFacts walk = Previews.Of("Navn;Når\nTur;mandag 10-12")[0].Facts!;

    private static readonly OfferingFacts noted = walk.WithNote(new(monday, " Vi møtes\nute "), monday).Value!;

    [Fact]
    public void a_note_is_kept_as_one_line_through_the_night_after_its_date() =>
        Assert.Equal("Vi møtes ute", noted.WithoutExpiredDates(monday.AddDays(1)).NoteOn(monday));

    [Fact]
    public void a_note_is_forgotten_two_days_after_its_date()
    {
        Assert.Equal(new DateTimeOffset(2027, 1, 13, 0, 0, 0, TimeSpan.FromHours(1)), noted.NextExpiryTime);
        Assert.Empty(noted.WithoutExpiredDates(monday.AddDays(2)).Notes);
    }

    [Fact]
    public void a_note_about_a_day_without_a_meeting_is_refused() =>
        Assert.Equal(OfferingRefusals.NoDateForNote, walk.WithNote(new(monday.AddDays(1), "Ute"), monday).Refusal);
}
