using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json.Serialization;
using NetworkBackend.Weekly;

namespace NetworkBackend.Api.Weekly;

/// <summary>A day of the week.</summary>
internal enum Weekday
{
    Mon = DayOfWeek.Monday,
    Tue = DayOfWeek.Tuesday,
    Wed = DayOfWeek.Wednesday,
    Thu = DayOfWeek.Thursday,
    Fri = DayOfWeek.Friday,
    Sat = DayOfWeek.Saturday,
    Sun = DayOfWeek.Sunday,
}

/// <summary>Whether weekly times apply on public holidays.</summary>
internal enum OnHolidays
{
    Closed,
    Open,
}

/// <summary>
/// A date. One that the calendar does not have, such as 31 February, has the right format but is refused with 422.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class DayAttribute : RegularExpressionAttribute
{
    private const string Format = "yyyy-MM-dd";

    public DayAttribute()
        : base(@"^\d{4}-\d{2}-\d{2}$") => ErrorMessage = "must be a date, e.g. 2026-05-17";

    /// <summary>The day; null for a text that is none.</summary>
    public static DateOnly? ParseOrNull(string? text) =>
        DateOnly.TryParseExact(text, Format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day
            : null;

    public static string FormatDay(DateOnly day) => day.ToString(Format, CultureInfo.InvariantCulture);

    public static string? FormatDayOrNull(DateOnly? day) => day is { } date ? FormatDay(date) : null;
}

/// <summary>A time of day in Norway, with hours and minutes.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class TimeOfDayAttribute : RegularExpressionAttribute
{
    public const string Clock = "^([01][0-9]|2[0-3]):[0-5][0-9]$";

    private const string Format = "HH:mm";

    public TimeOfDayAttribute()
        : base(Clock) => ErrorMessage = "must be a time of day, e.g. 18:00";

    public static TimeOnly Parse(string text) => TimeOnly.ParseExact(text, Format, CultureInfo.InvariantCulture);

    public static string FormatTime(TimeOnly time) => time.ToString(Format, CultureInfo.InvariantCulture);
}

/// <summary>The time of day at which something ends: also <c>24:00</c>, which is the same as <c>00:00</c>.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class EndOfTimeAttribute : RegularExpressionAttribute
{
    public EndOfTimeAttribute()
        : base($"{TimeOfDayAttribute.Clock}|^24:00$") => ErrorMessage = "must be a time of day, e.g. 18:00 or 24:00";

    public static TimeOnly Parse(string text) => text == "24:00" ? TimeOnly.MinValue : TimeOfDayAttribute.Parse(text);
}

/// <summary>A time that returns on some weekdays.</summary>
internal sealed record WeeklyTimeRecord
{
    [MaxLength(7)]
    public required ImmutableArray<Weekday> Days { get; init; }

    /// <summary>The start, in Norwegian local time.</summary>
    [TimeOfDay]
    public required string Starts { get; init; }

    /// <summary>
    /// The end; on the next day unless it is later than the start. From 00:00 to 00:00 or 24:00 is around the clock.
    /// </summary>
    [EndOfTime]
    public required string Ends { get; init; }

    /// <summary>
    /// True to confirm that it ends on the next day. Only times that look like a mistake need it, such as 15:00 to
    /// 09:00.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Overnight { get; init; }

    /// <summary>1 for every week, 2 for every second week, counted from the week of <c>from</c>.</summary>
    [Range(1, 2)]
    public int Every { get; init; } = 1;

    /// <summary>Only in this week of each month, instead of <c>every</c>.</summary>
    public WeekOfMonth? OfMonth { get; init; }

    /// <summary>
    /// For an offering: the first day of this time alone, from whose week <c>every</c> then counts.
    /// </summary>
    [Day, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull), JsonPropertyName("from")]
    public string? FirstDay { get; init; }

    /// <summary>For an offering: the last day of this time alone. A time that has ended explains earlier dates.</summary>
    [Day, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull), JsonPropertyName("until")]
    public string? LastDay { get; init; }

    public WeeklyTime ToTime() =>
        new(
            [.. Days.Select(it => (DayOfWeek)it)],
            TimeOfDayAttribute.Parse(Starts),
            EndOfTimeAttribute.Parse(Ends),
            Every,
            OfMonth,
            Overnight
        )
        {
            From = DayAttribute.ParseOrNull(FirstDay),
            Until = DayAttribute.ParseOrNull(LastDay),
        };

    public static WeeklyTimeRecord From(WeeklyTime time) =>
        new()
        {
            Days = [.. time.Days.Select(it => (Weekday)it)],
            Starts = TimeOfDayAttribute.FormatTime(time.Starts),
            Ends = TimeOfDayAttribute.FormatTime(time.Ends),
            Every = time.Every,
            OfMonth = time.OfMonth,
            FirstDay = DayAttribute.FormatDayOrNull(time.From),
            LastDay = DayAttribute.FormatDayOrNull(time.Until),
            Overnight = time.Overnight,
        };
}

/// <summary>From when to when. It belongs to the day on which it starts.</summary>
internal sealed record TimeOfDayRecord
{
    /// <summary>The start, in Norwegian local time.</summary>
    [TimeOfDay]
    public required string Starts { get; init; }

    /// <summary>
    /// The end; on the next day unless it is later than the start. From 00:00 to 00:00 or 24:00 is around the clock.
    /// </summary>
    [EndOfTime]
    public required string Ends { get; init; }

    /// <summary>
    /// True to confirm that it ends on the next day. Only times that look like a mistake need it, such as 15:00 to
    /// 09:00.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Overnight { get; init; }

    public TimeOfDay ToTime() => new(TimeOfDayAttribute.Parse(Starts), EndOfTimeAttribute.Parse(Ends), Overnight);

    public static TimeOfDayRecord From(TimeOfDay time) =>
        new()
        {
            Starts = TimeOfDayAttribute.FormatTime(time.Starts),
            Ends = TimeOfDayAttribute.FormatTime(time.Ends),
            Overnight = time.Overnight,
        };
}

/// <summary>
/// One or more days that differ from other weeks. Of several for one day, the one for the fewest days applies.
/// </summary>
internal sealed record WeeklyExceptionRecord
{
    /// <summary>The day, or the first one.</summary>
    [Day]
    public required string Date { get; init; }

    /// <summary>The last day, if there are several.</summary>
    [Day]
    public string? Until { get; init; }

    /// <summary>The times instead; empty for closed. An offering needs it, a <c>reason</c> or <c>asUsual</c>.</summary>
    [MaxLength(10)]
    public ImmutableArray<TimeOfDayRecord> Times
    {
        get;
        init
        {
            field = value;
            HasTimes = true;
        }
    } = [];

    /// <summary>False if the request omits <see cref="Times"/>.</summary>
    internal bool HasTimes { get; private init; }

    /// <summary>True to confirm that these days are as in other weeks.</summary>
    public bool AsUsual { get; init; }

    /// <summary>Why these days differ. A response has what people read.</summary>
    [StringLength(WeeklyExceptionLimits.Reason)]
    public string? Reason { get; init; }

    /// <summary>
    /// Only in requests: true to publish <c>reason</c>. Otherwise people read a general sentence instead of a new one.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? ReasonIsPublic { get; init; }

    /// <summary>
    /// Whether <c>times</c> also apply to days that have none in other weeks, and to public holidays. Without it, they
    /// do for one day, and not for several.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? OnClosedDays { get; init; }

    /// <summary>
    /// For an offering: true if it goes on although its centre is closed. It means nothing in opening hours.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool DespiteClosing { get; init; }

    public WeeklyException ToException() =>
        new(
            DayAttribute.ParseOrNull(Date)!.Value,
            DayAttribute.ParseOrNull(Until),
            [.. Times.Select(it => it.ToTime())],
            AsUsual,
            Reason,
            DespiteClosing,
            OnClosedDays
        )
        {
            ReasonIsPublic = ReasonIsPublic,
        };

    public static WeeklyExceptionRecord From(WeeklyException exception) =>
        new()
        {
            Date = DayAttribute.FormatDay(exception.Date),
            Until = exception.Until is { } last ? DayAttribute.FormatDay(last) : null,
            Times = [.. exception.Times.Select(TimeOfDayRecord.From)],
            AsUsual = exception.AsUsual,
            Reason = exception.Reason,
            OnClosedDays = exception.OnClosedDays,
            DespiteClosing = exception.DespiteClosing,
        };
}

/// <summary>Times that return each week, as part of a request.</summary>
internal abstract record WeeklyRequest
{
    /// <summary>The times. Without any, people should ring before they come.</summary>
    [MaxLength(50)]
    public ImmutableArray<WeeklyTimeRecord> Times { get; init; } = [];

    /// <summary>The first day on which they apply.</summary>
    [Day]
    public string? From { get; init; }

    /// <summary>The last day on which they apply.</summary>
    [Day]
    public string? Until { get; init; }

    /// <summary>Whether they apply on public holidays, too.</summary>
    public OnHolidays Holidays { get; init; }

    /// <summary>
    /// The days that differ. A change of an offering without this field keeps them; an empty list removes them.
    /// </summary>
    [MaxLength(200)]
    public ImmutableArray<WeeklyExceptionRecord>? Exceptions { get; init; }

    /// <summary>The fields with days.</summary>
    public virtual IEnumerable<(string Field, string? Day)> DateValuesByJsonPath() =>
        [("$.from", From), ("$.until", Until), .. DaysByJsonPath(Times, Exceptions ?? [])];

    /// <summary>The same within the times and the exceptions.</summary>
    public static IEnumerable<(string Field, string? Day)> DaysByJsonPath(
        ImmutableArray<WeeklyTimeRecord> times,
        ImmutableArray<WeeklyExceptionRecord> exceptions
    ) =>
        [
            .. times.SelectMany(
                (time, index) =>
                    new[] { ($"$.times[{index}].from", time.FirstDay), ($"$.times[{index}].until", time.LastDay) }
            ),
            .. exceptions.SelectMany(
                (exception, index) =>
                    new[]
                    {
                        ($"$.exceptions[{index}].date", exception.Date),
                        ($"$.exceptions[{index}].until", exception.Until),
                    }
            ),
        ];

    public WeeklyTimes ToWeeklyTimes() =>
        new(
            [.. Times.Select(it => it.ToTime())],
            [.. (Exceptions ?? []).Select(it => it.ToException())],
            DayAttribute.ParseOrNull(From),
            DayAttribute.ParseOrNull(Until),
            Holidays == OnHolidays.Open
        );
}
