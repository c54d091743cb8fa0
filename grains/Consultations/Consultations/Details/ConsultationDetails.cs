using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Consultations;

/// <summary>
/// All that is entered about a consultation: its description, its deadline and the rule for its reminders.
/// </summary>
internal sealed record ConsultationDetails(ConsultationProfile Profile, DateTimeOffset Deadline, PlanRule Rule)
{
    public DateTimeOffset ReadyBy => Profile.ReadyBy(Deadline);

    /// <summary>Refuses the first local time that names no instant, or two.</summary>
    public static Refusal? CheckLocalTimesAreUnambiguous(params Moment?[] moments) =>
        moments.OfType<Moment>().Select(it => Oslo.InstantOrRefusalOf(it).Refusal).OfType<Refusal>().FirstOrDefault();

    public static DateTimeOffset? InstantOf(Moment? moment) =>
        moment is { } givenTime ? Oslo.InstantOrRefusalOf(givenTime).Instant : null;

    public bool EqualsExceptNetwork(ConsultationDetails other) =>
        other == this with { Profile = Profile with { Network = other.Profile.Network } };

    public bool EqualsExceptDatesAndNetwork(ConsultationDetails other)
    {
        var moved = Profile with { HeldAt = other.Profile.HeldAt, NotesDue = other.Profile.NotesDue };
        return other.EqualsExceptNetwork(new ConsultationDetails(moved, other.Deadline, Rule));
    }
}
