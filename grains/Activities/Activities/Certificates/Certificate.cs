using System.Collections.Immutable;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Exports;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Activities.Certificates;

/// <summary>A certificate of attendance for one registration: one person by name, and their guests by number.</summary>
/// <param name="Facts">The activity's description and times.</param>
/// <param name="Registration">The mode of attendance and the size of the party.</param>
/// <param name="Person">The person's name.</param>
/// <param name="Organisers">The organisers' names, the owner's first.</param>
internal sealed record Certificate(
    ActivityFacts Facts,
    Registration Registration,
    string Person,
    ImmutableArray<string> Organisers
)
{
    /// <summary>A course on Tuesdays without a programme is not on all days from the first to the last.</summary>
    private const int MaxDays = 31;

    /// <summary>The language in which the person signed up; null for that of the activity.</summary>
    public string? Language { get; init; }

    private CertificateWording Wording => new(Language ?? Facts.Profile.Language);

    private Wording Dates => new(Language ?? Facts.Profile.Language);

    public DocumentModel Document =>
        DocumentModel.Of(
            Dates,
            Wording.Title,
            Organisers[0],
            Facts.Times.Ends ?? ActivityRows.Dated(Facts.Times),
            [
                (Wording.Participant, Who),
                (Wording.Activity, Facts.Profile.Title),
                (Wording.Date, Days),
                (Wording.Attendance, There),
                (
                    Wording.Place,
                    Registration.Mode == AttendanceMode.Digital ? Wording.Digital : Facts.Profile.Place ?? ""
                ),
                (Wording.Duration, Length is { } length ? Wording.Length((int)length.TotalHours, length.Minutes) : ""),
                (
                    Organisers.Length == 1 ? Wording.Organiser : Wording.Organisers,
                    Dates.Enumerate([.. Organisers.Select(PlainText.OfName)])
                ),
            ],
            [new Paragraph([new Words(Wording.TookPart(Who, PlainText.OfName(Facts.Profile.Title)))])]
        );

    private string Who =>
        Registration.Party == 1
            ? PlainText.OfName(Person)
            : $"{PlainText.OfName(Person)} {Wording.Others(Registration.Party - 1)}";

    private string Days
    {
        get
        {
            if (Facts.Times is not { Starts: { } starts, Ends: { } ends })
            {
                return Facts.Times.Period ?? "";
            }

            var first = Oslo.DayOf(starts);
            var last = Oslo.DayOf(ends);
            return first == last ? Dates.Day(first) : $"{Dates.Day(first)} – {Dates.Day(last)}";
        }
    }

    /// <summary>On how many days the person was there, of an activity over several. Attendance without days, from earlier releases, says nothing.</summary>
    private string There =>
        Registration.Days is not { IsEmpty: false } days
        || PlannedDays.Of(Facts.Times, Facts.Programme) is not { IsEmpty: false } all
            ? ""
            : Wording.DaysOf(days.Length, all.Length <= MaxDays ? all.Length : null);

    /// <summary>The duration of a one-day activity; for several days, the time covered by the programme.</summary>
    private TimeSpan? Length =>
        Facts.Times switch
        {
            { Starts: { } starts, Ends: { } ends } when Oslo.DayOf(starts) == Oslo.DayOf(ends) => ends - starts,
            _ when Facts.Programme.IsEmpty => null,
            _ => Filled(Facts.Programme),
        };

    /// <summary>Parallel sessions count once, and only those on days on which the person was there.</summary>
    private TimeSpan Filled(ImmutableArray<ShownSession> programme)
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
