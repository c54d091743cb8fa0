using NetworkBackend.Activities.Seating;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities.Certificates;

/// <summary>A certificate of attendance for one registration: one person by name, and their guests by number.</summary>
/// <param name="Facts">The activity's description and times.</param>
/// <param name="Registration">The mode of attendance and the size of the party.</param>
/// <param name="OrganiserNames">The organisers' names, the owner's first.</param>
internal sealed record AttendanceCertificate(
    ActivityFacts Facts,
    Registration Registration,
    string ParticipantName,
    ImmutableArray<string> OrganiserNames
)
{
    /// <summary>A course on Tuesdays without a programme is not on all days from the first to the last.</summary>
    private const int MaxDays = 31;

    /// <summary>The language in which the person signed up; null for that of the activity.</summary>
    public string? Language { get; init; }

    private CertificateWording CertificatePhrases => new(Language ?? Facts.Profile.Language);

    private DocumentPhrases DateWording => new(Language ?? Facts.Profile.Language);

    public DocumentModel Document =>
        DocumentModel.Of(
            DateWording,
            CertificatePhrases.Title,
            OrganiserNames[0],
            Facts.Times.Ends ?? ActivityRows.SortDate(Facts.Times),
            [
                (CertificatePhrases.ParticipantLabel, NameWithGuests),
                (CertificatePhrases.ActivityLabel, Facts.Profile.Title),
                (CertificatePhrases.DateLabel, DatesText),
                (CertificatePhrases.AttendanceLabel, DaysAttendedText),
                (
                    CertificatePhrases.PlaceLabel,
                    Registration.Mode == AttendanceMode.Digital
                        ? CertificatePhrases.OnlinePlaceText
                        : Facts.Profile.Place ?? ""
                ),
                (
                    CertificatePhrases.DurationLabel,
                    Length is { } length ? CertificatePhrases.Length((int)length.TotalHours, length.Minutes) : ""
                ),
                (
                    OrganiserNames.Length == 1 ? CertificatePhrases.OrganiserLabel : CertificatePhrases.OrganisersLabel,
                    DateWording.JoinNames([.. OrganiserNames.Select(PlainText.ToCleanSingleLine)])
                ),
            ],
            [
                new Paragraph([
                    new TextInline(
                        CertificatePhrases.AttendanceSentence(
                            NameWithGuests,
                            PlainText.ToCleanSingleLine(Facts.Profile.Title)
                        )
                    ),
                ]),
            ]
        );

    private string NameWithGuests =>
        Registration.Party == 1
            ? PlainText.ToCleanSingleLine(ParticipantName)
            : $"{PlainText.ToCleanSingleLine(ParticipantName)} {CertificatePhrases.AndGuests(Registration.Party - 1)}";

    private string DatesText
    {
        get
        {
            if (Facts.Times is not { Starts: { } starts, Ends: { } ends })
            {
                return Facts.Times.Period ?? "";
            }

            var first = Oslo.DayOf(starts);
            var last = Oslo.DayOf(ends);
            return first == last
                ? DateWording.FormatDate(first)
                : $"{DateWording.FormatDate(first)} – {DateWording.FormatDate(last)}";
        }
    }

    /// <summary>
    /// On how many days the person was there, of an activity over several. Attendance without days, from earlier
    /// releases, says nothing.
    /// </summary>
    private string DaysAttendedText =>
        Registration.Days is not { IsEmpty: false } days
        || PlannedDays.Of(Facts.Times, Facts.Programme) is not { IsEmpty: false } all
            ? ""
            : CertificatePhrases.DaysAttended(days.Length, all.Length <= MaxDays ? all.Length : null);

    /// <summary>The duration of a one-day activity; for several days, the time covered by the programme.</summary>
    private TimeSpan? Length =>
        Facts.Times switch
        {
            { Starts: { } starts, Ends: { } ends } when Oslo.DayOf(starts) == Oslo.DayOf(ends) => ends - starts,
            _ when Facts.Programme.IsEmpty => null,
            _ => AttendedDuration(Facts.Programme),
        };

    /// <summary>Parallel sessions count once, and only those on days on which the person was there.</summary>
    private TimeSpan AttendedDuration(ImmutableArray<ShownSession> programme)
    {
        var filled = TimeSpan.Zero;
        var until = DateTimeOffset.MinValue;
        var attended = Registration.Days is not { IsEmpty: false } days
            ? programme
            : programme.Where(it => days.Contains(PlannedDays.Of(it.Starts, Facts.Times.Starts!.Value)));
        foreach (var session in attended.OrderBy(it => it.Starts).Where(it => it.Ends > it.Starts))
        {
            filled +=
                session.Ends <= until
                    ? TimeSpan.Zero
                    : session.Ends - (session.Starts > until ? session.Starts : until);
            until = session.Ends > until ? session.Ends : until;
        }

        return filled;
    }
}
