using NetworkBackend.Calendars;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>A deadline in a form: its day, and an optional hour.</summary>
/// <param name="name">The name of the day's input.</param>
internal sealed class DeadlineFields(string name)
{
    public static DeadlineFields Main { get; } = new("frist");

    public static DeadlineFields Notes { get; } = new("notatfrist");

    private string HourName => $"{name}-kl";

    /// <summary>The two are no group, so that a form without the hour keeps the stored one.</summary>
    public Field[] Inputs(string label, DateTimeOffset? stored, bool isRequired, DeskWords words)
    {
        var written = Written(stored);
        var hourLabel = this == Notes ? words.HourForNotes : words.HourOfDeadline;
        return
        [
            Field.Date(label, name, written?.Day) with
            {
                IsRequired = isRequired,
            },
            Field.Time(hourLabel, HourName, written?.Hour),
        ];
    }

    /// <summary>True for an hour that is unreadable, or has no day.</summary>
    public bool HasUnusableHour(DeskRequest request) =>
        request.Line(HourName).Length > 0 && (HourIn(request) is null || DayIn(request) is null);

    /// <summary>The typed deadline; null without a day. An unchanged one keeps its exact instant.</summary>
    public Moment? Read(DeskRequest request, DateTimeOffset? stored)
    {
        if (DayIn(request) is not { } day)
        {
            return null;
        }

        var hour = HourIn(request);
        return Written(stored) == (day, hour)
            ? new(stored, Local: null)
            : new(Instant: null, day.ToDateTime(hour ?? WrittenDeadline.EndOfDay));
    }

    /// <summary>As the inputs have it, without seconds.</summary>
    private static (DateOnly Day, TimeOnly? Hour)? Written(DateTimeOffset? deadline)
    {
        if (deadline is not { } instant)
        {
            return null;
        }

        var (day, hour) = WrittenDeadline.Of(NorwegianDates.Local(instant));
        return (day, hour is { } time ? new TimeOnly(time.Hour, time.Minute) : null);
    }

    private DateOnly? DayIn(DeskRequest request) => HoursForm.Day(request.Line(name));

    private TimeOnly? HourIn(DeskRequest request) => HoursForm.Time(request.Line(HourName));
}
