using NetworkBackend.Consultations;
using NetworkBackend.Deadlines;

namespace NetworkBackend.Hearings;

/// <summary>The dates of a hearing, as its issuer gives them. Each is null if it is not given.</summary>
internal sealed record HearingDates(
    DateTimeOffset? Deadline = null,
    DateTimeOffset? OralHearingStartsAt = null,
    DateTimeOffset? NotesDue = null
)
{
    /// <summary>The dates for a kind of text. A written response to an oral hearing is due with the notes.</summary>
    public static HearingDates Of(FoundHearing hearing, JointTextKind kind) =>
        kind switch
        {
            JointTextKind.OralHearing => new(hearing.Deadline, hearing.OralHearingStartsAt, hearing.NotesDeadline),
            _ => new(Deadline: hearing.NotesDeadline ?? hearing.Deadline),
        };

    /// <summary>The dates that the issuer has moved. Corrections that staff made to the others are kept.</summary>
    public ConsultationChange ChangeForMovedDates(HearingDates before, DateTimeOffset now) =>
        ConsultationChange.None with
        {
            Deadline = Deadline > now ? MomentIfMoved(Deadline, before.Deadline) : null,
            HeldAt = OralHearingStartsAt > now ? MomentIfMoved(OralHearingStartsAt, before.OralHearingStartsAt) : null,
            NotesDue = MomentIfMoved(NotesDue, before.NotesDue),
        };

    private static Moment? MomentIfMoved(DateTimeOffset? date, DateTimeOffset? before) =>
        date is null || date == before ? null : new(date, null);
}
