using System.Text.Json.Serialization;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities;

/// <summary>The days of an activity over several, and who was there on them.</summary>
internal sealed partial record Activity
{
    /// <summary>Its days in Norway, if it is on several; else empty.</summary>
    [JsonIgnore]
    public ImmutableArray<DateOnly> DaysIfMultiDay => Facts is null ? [] : PlannedDays.Of(Facts.Times, Facts.Programme);

    /// <summary>
    /// On how many days somebody has to be there for a certificate; null for one. It is never more than there are.
    /// </summary>
    [JsonIgnore]
    public int? DaysRequiredForCertificate =>
        Facts?.CertificateAfter switch
        {
            null => null,
            { } minDays when Times.Starts is null => minDays,
            { } minDays => Math.Min(minDays, Math.Max(1, DaysIfMultiDay.Length)),
        };

    /// <summary>The organisers' own rule, also after cancelled days have lowered it; null if there is none.</summary>
    private CertificateRule? ChosenCertificateRule() =>
        OriginalCertificateRule
        ?? (
            DaysRequiredForCertificate is { } required && !DaysIfMultiDay.IsEmpty
                ? new CertificateRule(required, DaysIfMultiDay.Length)
                : null
        );

    /// <summary>Null if the number stays.</summary>
    private int? DaysRequiredAfterChangeTo(PlannedTime times, ImmutableArray<ShownSession> programme)
    {
        if (times.Starts is null || ChosenCertificateRule() is not { } rule)
        {
            return null;
        }

        var required = rule.RequiredOutOf(Math.Max(1, PlannedDays.Of(times, programme).Length));
        return required == DaysRequiredForCertificate ? null : required;
    }

    /// <summary>
    /// The days on which a registrant was there; empty for an activity of one day. Attendance that an earlier release
    /// recorded without a day counts for the first.
    /// </summary>
    public ImmutableArray<DateOnly> DaysAttendedBy(Registration registration) =>
        registration switch
        {
            { Days: { IsEmpty: false } days } => days,
            { State: RegistrationState.Attended } when DaysIfMultiDay is [var first, ..] => [first],
            _ => [],
        };

    /// <summary>
    /// The seats of somebody whom a centre adds: in the room if there is one, and from the centre's share if it has
    /// one.
    /// </summary>
    public NewRegistration NewRegistrationByCentre(OrganisationId centre, RegistrantDetails details, int party)
    {
        var mode = Seats.Of(AttendanceMode.Physical) is null ? AttendanceMode.Digital : AttendanceMode.Physical;
        var hasShare = Seats.Of(mode)?.Plan.Shares.Any(it => it.Centre == centre) == true;
        return new(mode, party, hasShare ? centre : null, Organisation: null, Person: null, details);
    }

    /// <summary>True once the report has published the numbers, so that no attendance can be reverted.</summary>
    [JsonIgnore]
    public bool IsAttendanceFinal => Phase == ActivityPhase.Reported;

    /// <summary>Why nobody can be checked in for a day now; null if people can.</summary>
    public Refusal? CheckTakesAttendance(DateOnly? day, DateTimeOffset now)
    {
        if (HaltState != ActivityHaltState.None)
        {
            return ActivityRefusals.IsHalted;
        }

        var soon = now + doorsOpenBefore;
        return !Schedule.HasBegun(soon) || day > Oslo.DayOf(soon) ? ActivityRefusals.NotYetOver : null;
    }

    /// <summary>An iterator, so that a sign-up never pays for it.</summary>
    private IEnumerable<DateOnly> AttendedDays()
    {
        foreach (var day in Reporting.CountedDays.Concat(Seats.All.Values.SelectMany(it => DaysAttendedBy(it))))
        {
            yield return day;
        }
    }

    /// <summary>The day to tick: the given one, or the one that it is. Null for an activity of one day.</summary>
    public DateOnly? DayToRecordAttendance(DateOnly? day, DateTimeOffset now) =>
        DaysIfMultiDay is { IsEmpty: false } days
            ? day ?? ActivityView.DayAt(days, Oslo.ToLocalTime(now).DateTime)
            : null;

    /// <summary>True if the activity is on that day.</summary>
    private bool TakesPlaceOn(DateOnly? day) =>
        day is not { } one
        || (
            DaysIfMultiDay is { IsEmpty: false } days
                ? days.Contains(one)
                : Times.Starts is { } starts && Oslo.DayOf(starts) == one
        );
}
