using NetworkBackend.Deadlines;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Responses.Consultations;

/// <summary>A deadline in a form: its day, and an optional hour.</summary>
/// <param name="name">The name of the day's input.</param>
internal sealed class DeadlineFields(string name)
{
    public static DeadlineFields MainDeadline { get; } = new("frist");

    public static DeadlineFields WrittenNotesDeadline { get; } = new("notatfrist");

    private string HourFieldName => $"{name}-kl";

    /// <summary>The two are no group, so that a form without the hour keeps the stored one.</summary>
    public Field[] BuildInputs(string label, DateTimeOffset? stored, bool isRequired, DeskWords words)
    {
        var written = ToDayAndHour(stored);
        var hourLabel = this == WrittenNotesDeadline ? words.HourForNotes : words.HourOfDeadline;
        return
        [
            Field.Date(label, name, written?.Day) with
            {
                IsRequired = isRequired,
            },
            Field.Time(hourLabel, HourFieldName, written?.Hour),
        ];
    }

    /// <summary>True for an hour that is unreadable, or has no day.</summary>
    public bool HasUnusableHour(DeskRequest request) =>
        request.ReadLine(HourFieldName).Length > 0 && (ReadHour(request) is null || ReadDay(request) is null);

    /// <summary>The typed deadline; null without a day. An unchanged one keeps its exact instant.</summary>
    public Moment? ReadDeadline(DeskRequest request, DateTimeOffset? stored)
    {
        if (ReadDay(request) is not { } day)
        {
            return null;
        }

        var hour = ReadHour(request);
        return ToDayAndHour(stored) == (day, hour)
            ? new(stored, Local: null)
            : new(Instant: null, day.ToDateTime(hour ?? WrittenDeadline.EndOfDay));
    }

    /// <summary>As the inputs have it, without seconds.</summary>
    private static (DateOnly Day, TimeOnly? Hour)? ToDayAndHour(DateTimeOffset? deadline)
    {
        if (deadline is not { } instant)
        {
            return null;
        }

        var (day, hour) = WrittenDeadline.Of(NorwegianDates.ToLocal(instant));
        return (day, hour is { } time ? new TimeOnly(time.Hour, time.Minute) : null);
    }

    private DateOnly? ReadDay(DeskRequest request) => HoursForm.ParseDate(request.ReadLine(name));

    private TimeOnly? ReadHour(DeskRequest request) => HoursForm.ParseTime(request.ReadLine(HourFieldName));
}
