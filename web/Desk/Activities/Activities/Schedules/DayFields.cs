using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Activities.Attendance;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Schedules;

/// <summary>A day of a course in local time, as its inputs have it.</summary>
/// <param name="StartSinceMidnight">The start, counted from midnight.</param>
/// <param name="EndSinceMidnight">The end, counted from the same midnight.</param>
internal sealed record TypedDay(DateOnly Date, TimeSpan StartSinceMidnight, TimeSpan EndSinceMidnight)
{
    public DateTime Starts => Date.ToDateTime(default) + StartSinceMidnight;

    public DateTime Ends => Date.ToDateTime(default) + EndSinceMidnight;

    /// <summary>True if a time of day cannot say when it ends, as on a trip.</summary>
    public bool NeedsEndDate =>
        EndSinceMidnight > TimeSpan.FromDays(1) + ActivityView.Night
        || EndSinceMidnight - StartSinceMidnight >= TimeSpan.FromDays(1);

    public static TypedDay Of(CourseDay day)
    {
        return new(day.Day, SinceMidnight(day.Starts), SinceMidnight(day.Ends));

        TimeSpan SinceMidnight(DateTimeOffset at) =>
            TimeSpan.FromMinutes((long)(NorwegianDates.ToLocal(at) - day.Day.ToDateTime(default)).TotalMinutes);
    }

    /// <summary>This day with the changes of another: it moves as many days, and gets the hours that are new.</summary>
    public TypedDay WithSameShiftAndHours(TypedDay before, TypedDay after) =>
        new(
            Date.AddDays(after.Date.DayNumber - before.Date.DayNumber),
            after.StartSinceMidnight == before.StartSinceMidnight ? StartSinceMidnight : after.StartSinceMidnight,
            after.EndSinceMidnight == before.EndSinceMidnight ? EndSinceMidnight : after.EndSinceMidnight
        );
}

/// <summary>The date, start and end of one day of a course.</summary>
/// <param name="InputNameSuffix">
/// Ends the inputs' names. It is the stored date, so that changes to other days merge.
/// </param>
internal sealed record DayFields(string InputNameSuffix)
{
    public const string Prefix = "dag-";

    /// <summary>The inputs for one more day.</summary>
    public static DayFields ExtraDayInputs { get; } = new("ny");

    public string DateInputName => Prefix + InputNameSuffix;

    private string StartInputName => $"start-{InputNameSuffix}";

    private string EndInputName => $"slutt-{InputNameSuffix}";

    public static DayFields Of(CourseDay day) => new(AttendanceListAddress.FormatDay(day.Day));

    /// <summary>The inputs, which are empty without a day.</summary>
    public Field ToField(string label, CourseDay? day, DeskWords words, bool hasStart = true)
    {
        var end =
            day is not null && TypedDay.Of(day).NeedsEndDate
                ? Field.DateTime(words.Ends, EndInputName, day.Ends)
                : Field.Time(words.Ends, EndInputName, LocalTimeOfDay(day?.Ends));
        var start = Field.Time(words.Begins, StartInputName, hasStart ? LocalTimeOfDay(day?.Starts) : null);
        return Field.Group(label, Field.Date(words.DateOfDay, DateInputName, day?.Day), start, end);
    }

    public bool HasDate(DeskRequest request) => request.ReadLine(DateInputName).Length > 0;

    public bool HasStart(DeskRequest request) => request.ReadLine(StartInputName).Length > 0;

    public bool IsEmpty(DeskRequest request) =>
        !HasDate(request) && HoursForm.IsTimeRangeEmpty(request, StartInputName, EndInputName);

    /// <summary>What was typed, with the usual hours for empty inputs; null if something is no date or time.</summary>
    public TypedDay? ReadTypedDay(DeskRequest request, TypedDay usual)
    {
        if (
            HoursForm.ParseDate(request.ReadLine(DateInputName)) is not { Year: > 1900 and < 9000 } date
            || ParseTimeOrUsual(request.ReadLine(StartInputName), usual.StartSinceMidnight) is not { } from
        )
        {
            return null;
        }

        if (request.ReadLocalDateTime(EndInputName)?.Local is { Year: > 1900 and < 9000 } ends)
        {
            var follows = ends == usual.Ends && from == usual.StartSinceMidnight;
            var length = follows ? usual.EndSinceMidnight : ends - date.ToDateTime(default);
            return Math.Abs(length.TotalDays) < 366 ? new(date, from, length) : null;
        }

        if (ParseTimeOrUsual(request.ReadLine(EndInputName), usual.EndSinceMidnight) is not { } to)
        {
            return null;
        }

        var endsAtNight = to < from && to <= ActivityView.Night;
        return new(date, from, endsAtNight ? to + TimeSpan.FromDays(1) : to);
    }

    private static TimeSpan? ParseTimeOrUsual(string typed, TimeSpan usual) =>
        typed.Length == 0 ? usual : HoursForm.ParseTime(typed)?.ToTimeSpan();

    private static TimeOnly? LocalTimeOfDay(DateTimeOffset? at) =>
        at is { } time ? TimeOnly.FromDateTime(NorwegianDates.ToLocal(time)) : null;
}
