using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>A day of a course in local time, as its inputs have it.</summary>
/// <param name="From">The start, counted from midnight.</param>
/// <param name="To">The end, counted from the same midnight.</param>
internal sealed record TypedDay(DateOnly Date, TimeSpan From, TimeSpan To)
{
    public DateTime Starts => Date.ToDateTime(default) + From;

    public DateTime Ends => Date.ToDateTime(default) + To;

    /// <summary>True if a time of day cannot say when it ends, as on a trip.</summary>
    public bool NeedsEndDate => To > TimeSpan.FromDays(1) + ActivityView.Night || To - From >= TimeSpan.FromDays(1);

    public static TypedDay Of(CourseDay day)
    {
        return new(day.Day, SinceMidnight(day.Starts), SinceMidnight(day.Ends));

        TimeSpan SinceMidnight(DateTimeOffset at) =>
            TimeSpan.FromMinutes((long)(NorwegianDates.Local(at) - day.Day.ToDateTime(default)).TotalMinutes);
    }

    /// <summary>This day with the changes of another: it moves as many days, and gets the hours that are new.</summary>
    public TypedDay ChangedLike(TypedDay before, TypedDay after) =>
        new(
            Date.AddDays(after.Date.DayNumber - before.Date.DayNumber),
            after.From == before.From ? From : after.From,
            after.To == before.To ? To : after.To
        );
}

/// <summary>The date, start and end of one day of a course.</summary>
/// <param name="Key">Ends the inputs' names. It is the stored date, so that changes to other days merge.</param>
internal sealed record DayFields(string Key)
{
    public const string Prefix = "dag-";

    /// <summary>The inputs for one more day.</summary>
    public static DayFields Added { get; } = new("ny");

    public string DateName => Prefix + Key;

    private string StartName => $"start-{Key}";

    private string EndName => $"slutt-{Key}";

    public static DayFields Of(CourseDay day) => new(AttendanceListPages.ValueOf(day.Day));

    /// <summary>The inputs, which are empty without a day.</summary>
    public Field Show(string label, CourseDay? day, DeskWords words, bool hasStart = true)
    {
        var end =
            day is not null && TypedDay.Of(day).NeedsEndDate
                ? Field.DateTime(words.Ends, EndName, day.Ends)
                : Field.Time(words.Ends, EndName, Clock(day?.Ends));
        var start = Field.Time(words.Begins, StartName, hasStart ? Clock(day?.Starts) : null);
        return Field.Group(label, Field.Date(words.DateOfDay, DateName, day?.Day), start, end);
    }

    public bool HasDate(DeskRequest request) => request.Line(DateName).Length > 0;

    public bool HasStart(DeskRequest request) => request.Line(StartName).Length > 0;

    public bool IsEmpty(DeskRequest request) => !HasDate(request) && HoursForm.IsEmpty(request, StartName, EndName);

    /// <summary>What was typed, with the usual hours for empty inputs; null if something is no date or time.</summary>
    public TypedDay? Read(DeskRequest request, TypedDay usual)
    {
        if (
            HoursForm.Day(request.Line(DateName)) is not { Year: > 1900 and < 9000 } date
            || Hour(request.Line(StartName), usual.From) is not { } from
        )
        {
            return null;
        }

        if (request.Time(EndName)?.Local is { Year: > 1900 and < 9000 } ends)
        {
            var follows = ends == usual.Ends && from == usual.From;
            var length = follows ? usual.To : ends - date.ToDateTime(default);
            return Math.Abs(length.TotalDays) < 366 ? new(date, from, length) : null;
        }

        if (Hour(request.Line(EndName), usual.To) is not { } to)
        {
            return null;
        }

        var endsAtNight = to < from && to <= ActivityView.Night;
        return new(date, from, endsAtNight ? to + TimeSpan.FromDays(1) : to);
    }

    private static TimeSpan? Hour(string typed, TimeSpan usual) =>
        typed.Length == 0 ? usual : HoursForm.Time(typed)?.ToTimeSpan();

    private static TimeOnly? Clock(DateTimeOffset? at) =>
        at is { } time ? TimeOnly.FromDateTime(NorwegianDates.Local(time)) : null;
}
