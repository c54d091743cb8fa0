using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Schedules;

/// <summary>Shows and reads when an activity is.</summary>
/// <param name="activity">The stored activity; null for a new one.</param>
internal sealed class ScheduleFields(DeskRequest request, ActivityView? activity)
{
    /// <summary>The box that stands in for the script which moves the end with the start.</summary>
    public const string EndFollows = "slutt-folger";

    /// <summary>The day of a course that is cancelled, and the value for all of them.</summary>
    public const string Cancelled = "avlyst-dag",
        AllDays = "alle";

    private const int MaxProgrammeLength = 40_000;

    /// <summary>The list of days that a stored course has instead of a start and an end.</summary>
    public CourseFields? CourseDayFields { get; } =
        activity is { CourseDays.IsEmpty: false } ? new(request, activity) : null;

    public bool IsCourse => CourseDayFields is not null;

    /// <summary>True if people know its times, so that changing them moves it.</summary>
    public bool AreTimesAnnounced => activity is { State: not ActivityState.Proposed, Starts: not null };

    public IEnumerable<Field> Fields =>
        CourseDayFields?.Fields
        ??
        [
            Field.Group(
                "",
                Field.DateTime(request.Context.Words.Begins, "fra", ShownStart),
                Field.DateTime(request.Context.Words.Ends, "til", ShownEnd)
            ),
        ];

    public DateTime? Start => IsCourse ? CourseDayFields!.FirstDayStart : request.ReadLocalDateTime("fra")?.Local;

    public DateTime? End
    {
        get
        {
            var typed = request.ReadLocalDateTime("til")?.Local;
            var follows = request.HasField(EndFollows) && typed == ToLocalMinute(ShownEnd) && !IsScheduleLostInRestore;
            return follows ? EndKeepingStoredDuration : typed;
        }
    }

    public bool HasChangedStart => !IsCourse && Start != ToLocalMinute(ShownStart);

    public bool HasChangedEnd => !IsCourse && End != ToLocalMinute(ShownEnd);

    public bool IsChanged =>
        HasChangedStart
        || HasChangedEnd
        || CourseDayFields?.DayMoves.Any() == true
        || CourseDayFields?.AddedDay is not null;

    public bool HasChangedProgramme => TypedProgrammeText != StoredProgrammeText;

    /// <summary>The time or, before there is one, the year in which it will probably be.</summary>
    public ActivityTime TimeOrExpectedYear
    {
        get
        {
            if (request.ReadText("fra").Length > 0 || request.ReadText("til").Length > 0)
            {
                return new(request.ReadLocalDateTime("fra"), End is null ? null : new(null, End), Period: null);
            }

            var year = NorwegianDates.ToLocal(request.Context.Site.Now.AddDays(31)).Year;
            return new(Starts: null, Ends: null, activity?.Period ?? year.ToString(CultureInfo.InvariantCulture));
        }
    }

    /// <summary>The single days that move or are dropped.</summary>
    public ImmutableArray<DayMove> DayMoves
    {
        get
        {
            List<DayMove> moves = [.. CourseDayFields?.DayMoves ?? []];
            if (HoursForm.ParseDate(request.ReadLine(Cancelled)) is { } dropped)
            {
                moves.RemoveAll(it => it.Day == dropped);
                moves.Add(new(dropped, Starts: null));
            }

            return [.. moves];
        }
    }

    private bool IsScheduleLostInRestore => activity is { Doubts.IsScheduleLost: true };

    private string TypedProgrammeText => request.ReadText("program", MaxProgrammeLength).Trim();

    private string StoredProgrammeText =>
        activity is null ? "" : ProgrammeLines.Format(activity, request.Context.Words).Trim();

    /// <summary>Nothing after a restore has lost a change.</summary>
    private DateTimeOffset? ShownStart => IsScheduleLostInRestore ? null : activity?.Starts;

    private DateTimeOffset? ShownEnd => IsScheduleLostInRestore ? null : activity?.Ends;

    private DateTime? EndKeepingStoredDuration
    {
        get
        {
            var length = ToLocalMinute(ShownEnd) - ToLocalMinute(ShownStart) ?? TimeSpan.FromHours(2);
            return DateTime.MaxValue - Start > length ? Start + length : null;
        }
    }

    /// <summary>Adds the new times. An end that only follows the start is left to the grain.</summary>
    public ScheduleChange ApplyNewTimesToChange(ScheduleChange shape)
    {
        if (CourseDayFields is not null)
        {
            return shape with { Days = DayMoves, AddedDay = CourseDayFields.AddedDay };
        }

        var hasOwnEnd = End is not null && (IsScheduleLostInRestore || End != EndKeepingStoredDuration);
        return shape with
        {
            Starts = HasChangedStart ? request.ReadLocalDateTime("fra") : null,
            Ends = hasOwnEnd ? new(null, End) : null,
            Days = DayMoves,
        };
    }

    /// <summary>The programme, or a line that is no part of one. Null leaves it to follow the activity.</summary>
    public (ImmutableArray<ProgrammeSession>? Sessions, string? Wrong) ReadProgramme()
    {
        // An earlier start of the activity does not move the sessions.
        var isSameDay = Start?.Date == ToLocalMinute(ShownStart)?.Date;
        var keepsHours = !AreTimesAnnounced || (isSameDay && !HasChangedEnd);
        if (!HasChangedProgramme && !(HasChangedStart && keepsHours))
        {
            return (null, null);
        }

        if (
            !HasChangedProgramme
            && End is not null
            && End == EndKeepingStoredDuration
            && Start - ToLocalMinute(ShownStart) is { } later
        )
        {
            return (ProgrammeLines.ShiftSessions(activity!.Programme, later), null);
        }

        var stored = NorwegianDates.ToLocal(activity?.Starts ?? request.Context.Site.Now);
        var starts = HasChangedStart ? Start ?? stored : stored;
        return ProgrammeLines.Parse(
            TypedProgrammeText,
            activity,
            starts,
            End ?? ToLocalMinute(activity?.Ends) ?? starts,
            request.ReadLine("tittel", ActivityProfileLimits.Title)
        );
    }

    /// <summary>The first line of the programme that is before the start or after the end; null for none.</summary>
    public string? FindProgrammeLineOutsideTimes()
    {
        var sessions = ReadProgramme().Sessions ?? [];
        var outside = sessions.FirstOrDefault(it => it.Starts.Local < Start || it.Ends.Local > End);
        return outside is { Starts.Local: { } from, Ends.Local: { } to }
            ? ProgrammeLines.FormatLine(from, to, outside.Title, request.Context.Words)
            : null;
    }

    /// <summary>As an input has it, without seconds.</summary>
    private static DateTime? ToLocalMinute(DateTimeOffset? at) =>
        at is { } time ? NorwegianDates.ToLocal(time.AddTicks(-(time.Ticks % TimeSpan.TicksPerMinute))) : null;
}
