using NetworkBackend.Agendas;
using NetworkBackend.Notifications;
using NetworkBackend.Offerings;
using NetworkBackend.Tests.Agendas;

namespace NetworkBackend.Tests.Offerings;

/// <summary>A café has a note for Tuesday, and another for Thursday.</summary>
public class CarryingNotesAboutDates
{
    private static readonly OfferingFacts facts = Planned.Cafe.Facts with
    {
        Notes = [new(Planned.Tuesday, "Vi møtes på stasjonen"), new(Planned.Tuesday.AddDays(2), "Fiskesuppe")],
    };

    [Fact]
    public void an_email_about_a_date_with_seats_has_only_that_dates_note()
    {
        var course = ActivityOccurrences.Of(VenueLookup.None.ResolvePlace(Planned.Course), Planned.Now).Single();
        MailedSchedule schedule = new([course with { Offering = Planned.Cafe with { Facts = facts } }], Planned.Now);

        var text = string.Join('\n', schedule.ScheduleDetailLines(new("nb")));

        Assert.Contains("Vi møtes på stasjonen", text, StringComparison.Ordinal);
        Assert.DoesNotContain("Fiskesuppe", text, StringComparison.Ordinal);
    }

    [Fact]
    public void a_restore_empties_one_note_and_keeps_the_other()
    {
        OfferingEdits edits = new();
        var offering = Offering.None with { Facts = OfferingTexts.ReplaceWithHashes(facts) };
        var texts = OfferingTexts.ToStoredTexts(facts).ToImmutableDictionary(it => it.Hash);
        var field = edits.FieldTextsOf(offering, texts, Planned.Monday).Single(it => it.Text == "Fiskesuppe");

        var (change, _) = edits.EmptyingEventAndTexts(offering, texts, field.FieldKey, Planned.Now);

        var left = Assert.Single(Assert.IsType<OfferingWritten>(change).Facts.Notes);
        Assert.Equal(Planned.Tuesday, left.Day);
    }
}
