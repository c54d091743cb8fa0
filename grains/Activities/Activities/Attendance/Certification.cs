using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities;

/// <summary>Who has been there often enough for a certificate. Pure.</summary>
/// <param name="originalRule">The rule before a cancelled day lowered it; null if none has.</param>
internal sealed class Certification(Seats seats, ActivityTimeline timeline, CertificateRule? originalRule)
{
    /// <summary>
    /// On how many days somebody has to be there for a certificate; null for one. It is never more than there are.
    /// </summary>
    public int? DaysRequired =>
        timeline.Facts?.CertificateAfter switch
        {
            null => null,
            { } minDays when timeline.Times.Starts is null => minDays,
            { } minDays => Math.Min(minDays, Math.Max(1, timeline.DaysIfMultiDay.Length)),
        };

    /// <summary>The organisers' own rule, also after cancelled days have lowered it; null if there is none.</summary>
    public CertificateRule? ChosenRule => originalRule ?? CurrentRule;

    private CertificateRule? CurrentRule =>
        DaysRequired is { } required && timeline.DaysIfMultiDay is { IsEmpty: false } days
            ? new CertificateRule(required, days.Length)
            : null;

    /// <summary>Null if the number stays.</summary>
    public int? DaysRequiredAfterChangeTo(PlannedTime times, ImmutableArray<ShownSession> programme)
    {
        if (times.Starts is null || ChosenRule is not { } rule)
        {
            return null;
        }

        var required = rule.RequiredOutOf(Math.Max(1, PlannedDays.Of(times, programme).Length));
        return required == DaysRequired ? null : required;
    }

    /// <summary>Why no certificate can be issued for a registration; null if one can.</summary>
    public Refusal? CheckCanCertify(RegistrationId id)
    {
        if (seats.FindRegistration(id) is not { } registration)
        {
            return ActivityRefusals.NoRegistration;
        }

        if (registration.State != RegistrationState.Attended && !registration.LeftAfterAttending)
        {
            return ActivityRefusals.NotAttended;
        }

        if (DaysRequired is not { } needed || timeline.DaysAttendedBy(registration) is not { IsEmpty: false } days)
        {
            return null;
        }

        return days.Length < needed
            ? ActivityRefusals.TooFewDaysAttended(days.Length, timeline.DaysIfMultiDay.Length, needed)
            : null;
    }
}
