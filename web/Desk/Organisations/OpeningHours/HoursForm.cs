using System.Globalization;
using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Desk.Centres;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.OpeningHours;

/// <summary>The model of a centre's opening hours at the desk.</summary>
/// <param name="StoredVersion">The version that it is based on; 0 if there are none yet.</param>
/// <param name="PendingSeasonQuestion">The season that the desk asks about; null for none.</param>
/// <param name="NeedsConfirmation">True if somebody should confirm the hours.</param>
public sealed record HoursForm(
    CentreHours Hours,
    long StoredVersion,
    SeasonQuestion? PendingSeasonQuestion,
    bool NeedsConfirmation
)
{
    /// <summary>
    /// The telephone number and the address in the centre's profile, where the hours have others; null if they agree.
    /// </summary>
    public CentreContact? ConflictingProfileContact { get; init; }

    /// <summary>The refusal of days that differ, if it is a question to their author.</summary>
    public Refusal? OverridableRefusal { get; init; }

    /// <summary>Monday to Sunday.</summary>
    internal static ImmutableArray<DayOfWeek> DaysOfWeek { get; } =
    [
        DayOfWeek.Monday,
        DayOfWeek.Tuesday,
        DayOfWeek.Wednesday,
        DayOfWeek.Thursday,
        DayOfWeek.Friday,
        DayOfWeek.Saturday,
        DayOfWeek.Sunday,
    ];

    private const int WorkdayCount = 5;
    private const string StepFree = "trinnfri";

    /// <summary>The first time of a weekday that returns every week; null if it has none.</summary>
    internal WeeklyTime? FirstWeeklyTimeOn(DayOfWeek day) =>
        Hours.Week.Times.FirstOrDefault(it => IsEveryWeek(it) && it.Days.Contains(day));

    /// <summary>
    /// The times that the seven rows do not show, each with the days on which they do not: further ones on a day, and
    /// those of some weeks.
    /// </summary>
    internal IEnumerable<WeeklyTime> TimesBeyondWeekdayRows =>
        Hours
            .Week.Times.Select(it =>
                it with
                {
                    Days = it.Days.RemoveAll(day => ReferenceEquals(FirstWeeklyTimeOn(day), it)),
                }
            )
            .Where(it => !it.Days.IsEmpty);

    /// <summary>
    /// True if the times have a last day, or a first one that is still to come. People should ring first on other days.
    /// </summary>
    internal bool HasEndOrFutureStart(DateOnly today) => Hours.Week.Until is not null || Hours.Week.From > today;

    /// <summary>
    /// The Monday of the next week, or this one, in which a new time for every second week would be; null if its author
    /// can choose.
    /// </summary>
    internal DateOnly? NextFortnightlyMondayIfFixed(DateOnly today)
    {
        if (Hours.Week.From is not { } first || (first <= today && Hours.Week.Times.All(it => it.Every == 1)))
        {
            return null;
        }

        var monday = MondayOf(first > today ? first : today);
        return AreSameWeekParity(first, monday) ? monday : monday.AddDays(DaysOfWeek.Length);
    }

    /// <summary>
    /// Reads the week from the form: a row for each weekday, one for all workdays that were not changed themselves, the
    /// other times, and a new one. Null if a time is wrong.
    /// </summary>
    internal WeeklyTimes? ReadWeek(DeskRequest request, DateOnly today)
    {
        List<WeeklyTime> times = [];
        foreach (var (index, day) in DaysOfWeek.Index())
        {
            var startField = $"{StartFieldPrefix}{index}";
            var endField = $"{EndFieldPrefix}{index}";
            var isUnchanged =
                (ParseTime(request.ReadLine(startField)), ParseEndTime(request.ReadLine(endField)))
                == (FirstWeeklyTimeOn(day)?.Starts, FirstWeeklyTimeOn(day)?.Ends);
            if (index < WorkdayCount && isUnchanged && !IsTimeRangeEmpty(request, AllStart, AllEnd))
            {
                startField = AllStart;
                endField = AllEnd;
            }

            if (IsTimeRangeEmpty(request, startField, endField))
            {
                continue;
            }

            if (ReadTimeRange(request, startField, endField, Hours.Week) is not { } time)
            {
                return null;
            }

            var same = times.FindIndex(other => (other.Starts, other.Ends) == (time.Starts, time.Ends));
            times.Add(
                new([.. same < 0 ? [] : times[same].Days, day], time.Starts, time.Ends, Overnight: time.Overnight)
            );
            if (same >= 0)
            {
                times.RemoveAt(same);
            }
        }

        var others = TimesBeyondWeekdayRows.Where(other => !request.SubmittedFields["bort"].Contains(KeyOf(other)));
        ImmutableArray<WeeklyTime> allTimes = [.. times, .. others];

        // Times that say the same stay grouped as their author had them.
        var week = Hours.Week with
        {
            Times = SplitByWeekday(allTimes).SetEquals(SplitByWeekday(Hours.Week.Times)) ? Hours.Week.Times : allTimes,
            OnHolidays = request.HasField("helligdag"),
        };
        week = request.SubmittedFields["bort"].Contains(Period) ? WithoutValidityPeriod(week, today) : week;
        if (IsTimeRangeEmpty(request, $"{StartFieldPrefix}ny", $"{EndFieldPrefix}ny"))
        {
            return week;
        }

        return ReadTimeRange(request, $"{StartFieldPrefix}ny", $"{EndFieldPrefix}ny") is { } more
            ? WithAddedTime(week, more, ReadChosenDays(request), request.ReadText("ofte"), today)
            : null;
    }

    internal Form<CentreHours> BuildForm(DeskContext at)
    {
        var words = at.Words;
        var siteWords = at.Site.Words;
        return new Form<CentreHours>(Hours)
        {
            StoredVersion = StoredVersion,
            EventStreamKey = ("hours", $"{at.Organisation}"),
            IsPublic = true,
        }
            .Add(TimeRangeField(words, words.SameTime, AllStart, AllEnd))
            .BeginFold(words.OrByDay)
            .AddFields(
                DaysOfWeek.Select(
                    (day, i) =>
                        TimeRangeField(
                            words,
                            NorwegianDates.Capitalise(siteWords.NameOfWeekday(day)),
                            $"{StartFieldPrefix}{i}",
                            $"{EndFieldPrefix}{i}",
                            FirstWeeklyTimeOn(day)
                        )
                )
            )
            .Add(Field.Checkbox(words.OnHolidays, "helligdag", Hours.Week.OnHolidays))
            .BeginFold(words.AboutVisits)
            .Add(
                Field.Radios(words.CanOneCome, "besok", Field.EnumOptions<Visits>(words.LabelOf), $"{Hours.Visits}"),
                (hours, request) => hours with { Visits = request.ReadChoice("besok", hours.Visits) }
            )
            .Add(
                Field.Radios(
                    words.IsEntranceStepFree,
                    StepFree,
                    Field.EnumOptions<StepFreeEntrance>(words.LabelOf),
                    $"{Hours.StepFree ?? StepFreeEntrance.NotStated}"
                ),
                WithStepFree
            )
            .AddText(CentreHoursFields.FirstVisit, words.FirstVisit, "forste", field =>
                field with
                {
                    Placeholder = words.FirstVisitExample,
                }
            )
            .Add(
                Field.ForDeclaredText(CentreContactFields.Telephone, siteWords.Telephone, "telefon", Hours.Telephone),
                (hours, request) => hours with { Telephone = request.ReadLine("telefon") }
            )
            .Add(
                Field.ForDeclaredText(CentreContactFields.Address, words.AddressWithTown, "adresse", Hours.Address),
                (hours, request) => hours with { Address = request.ReadLine("adresse") }
            );
    }

    /// <summary>The inputs for a start and an end.</summary>
    internal static Field TimeRangeField(
        DeskWords words,
        string label,
        string startField,
        string endField,
        WeeklyTime? time = null
    ) =>
        Field.Group(
            label,
            Field.Time(words.From, startField, time?.Starts),
            Field.Time(words.To, endField, time?.Ends)
        );

    /// <summary>
    /// Identifies a time by all its values, so that the form removes no other one that has taken its place.
    /// </summary>
    internal static string KeyOf(WeeklyTime time) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{string.Join('+', time.Days)} {FormatTimeInput(time.Starts)}-{FormatTimeInput(time.Ends)} {time.Every} {time.OfMonth}"
        );

    /// <summary>A time of day as <c>time</c> fields have it.</summary>
    internal static string? FormatTimeInput(TimeOnly? time) => time?.ToString("HH:mm", CultureInfo.InvariantCulture);

    /// <summary>The names of the fields, before the number of the weekday.</summary>
    internal const string StartFieldPrefix = "fra-";
    internal const string EndFieldPrefix = "til-";
    private const string AllStart = $"{StartFieldPrefix}alle";
    private const string AllEnd = $"{EndFieldPrefix}alle";

    /// <summary>The field that confirms that a time which looks like a slip ends on the next day.</summary>
    internal const string Overnight = "natt";

    /// <summary>Values beside the weekdays and the names of times.</summary>
    internal const string OnWorkdays = "hverdager";
    internal const string OnAllDays = "alle";
    internal const string Period = "periode";

    /// <summary>
    /// Reads two times of day; null if one is missing or wrong. A night that somebody confirmed in the stored times
    /// needs no new answer.
    /// </summary>
    internal static TimeOfDay? ReadTimeRange(
        DeskRequest request,
        string startField,
        string endField,
        WeeklyTimes? storedTimes = null
    )
    {
        if (
            ParseTime(request.ReadLine(startField)) is not { } from
            || ParseEndTime(request.ReadLine(endField)) is not { } to
        )
        {
            return null;
        }

        TimeOfDay plain = new(from, to),
            confirmed = new(from, to, Overnight: true);
        return
            (plain.LooksLikeSlip && request.HasField(Overnight))
            || storedTimes?.Times.Any(time => time.TimeOfDay == confirmed) == true
            ? confirmed
            : plain;
    }

    /// <summary>Reads a date from a field; null if it is empty or none.</summary>
    internal static DateOnly? ParseDate(string typed) =>
        DateOnly.TryParseExact(
            typed,
            ["yyyy-MM-dd", "d.M.yyyy"],
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var day
        )
            ? day
            : null;

    /// <summary>Browsers send 09:30; people whose browser has no field for times type 9.30, 930 or 9.</summary>
    internal static TimeOnly? ParseTime(string typed) =>
        TimeOnly.TryParseExact(
            typed.Replace("kl", "", StringComparison.OrdinalIgnoreCase).Trim(' ', '.').Replace('.', ':'),
            ["HH:mm", "H:mm", "HH:mm:ss", "%H", "HHmm"],
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var time
        )
            ? time
            : null;

    private static TimeOnly? ParseEndTime(string typed) =>
        typed is "24" or "24:00" or "24.00" or "2400" ? TimeOnly.MinValue : ParseTime(typed);

    internal static bool IsTimeRangeEmpty(DeskRequest request, string startField, string endField) =>
        request.ReadLine(startField).Length == 0 && request.ReadLine(endField).Length == 0;

    /// <summary>
    /// The same answer leaves the hours equal to the stored ones, so that saving only the profile does not count as a
    /// check.
    /// </summary>
    private static CentreHours WithStepFree(CentreHours hours, DeskRequest request)
    {
        var storedEntrance = hours.StepFree ?? StepFreeEntrance.NotStated;
        var chosenEntrance = request.ReadChoice(StepFree, storedEntrance);
        return chosenEntrance == storedEntrance ? hours : hours with { StepFree = chosenEntrance };
    }

    private static bool IsEveryWeek(WeeklyTime time) => time is { Every: 1, OfMonth: null };

    private static HashSet<(DayOfWeek, WeeklyTime)> SplitByWeekday(IEnumerable<WeeklyTime> times) =>
        [.. times.SelectMany(it => it.Days.Select(day => (day, it with { Days = [] })))];

    private static ImmutableArray<DayOfWeek> ReadChosenDays(DeskRequest request) =>
        request.ReadText("dag") switch
        {
            OnWorkdays => DaysOfWeek[..WorkdayCount],
            OnAllDays => DaysOfWeek,
            _ => [request.ReadChoice("dag", DayOfWeek.Monday)],
        };

    private static DateOnly MondayOf(DateOnly day) => day.AddDays(-DaysOfWeek.IndexOf(day.DayOfWeek));

    private static bool AreSameWeekParity(DateOnly one, DateOnly other) =>
        (MondayOf(one).DayNumber - MondayOf(other).DayNumber) / DaysOfWeek.Length % 2 == 0;

    /// <summary>Lets the times apply from now on. Those of every second week stay in the same weeks.</summary>
    private static WeeklyTimes WithoutValidityPeriod(WeeklyTimes week, DateOnly today)
    {
        if (week.From is not { } first || first <= today)
        {
            return week with { Until = null };
        }

        if (week.Times.All(it => it.Every == 1))
        {
            return week with { Until = null, From = null };
        }

        var monday = MondayOf(today).AddDays(AreSameWeekParity(first, today) ? 0 : -DaysOfWeek.Length);
        return week with { Until = null, From = monday };
    }

    /// <summary>
    /// Adds a time. Every second week counts from the week of the first day, which moves only if that changes no other
    /// time.
    /// </summary>
    private WeeklyTimes WithAddedTime(
        WeeklyTimes week,
        TimeOfDay time,
        ImmutableArray<DayOfWeek> days,
        string often,
        DateOnly today
    )
    {
        var chosenWeekOfMonth =
            Enum.TryParse<WeekOfMonth>(often, out var weekOfMonth)
            && Enum.IsDefined(weekOfMonth)
            && !char.IsAsciiDigit(often[0])
                ? weekOfMonth
                : (WeekOfMonth?)null;
        var isFortnightly = often is "denne" or "neste";
        var monday = NextFortnightlyMondayIfFixed(today)
            ?? MondayOf(today).AddDays(often == "neste" ? DaysOfWeek.Length : 0);
        return week with
        {
            Times =
            [
                .. week.Times,
                new(days, time.Starts, time.Ends, isFortnightly ? 2 : 1, chosenWeekOfMonth, time.Overnight),
            ],
            From =
                !isFortnightly || (week.From is { } first && AreSameWeekParity(first, monday))
                    ? week.From
                    : MondayOf(today).AddDays(AreSameWeekParity(today, monday) ? 0 : -DaysOfWeek.Length),
        };
    }
}
