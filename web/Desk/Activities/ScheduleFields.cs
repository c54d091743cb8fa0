using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>Shows and reads when an activity is.</summary>
/// <param name="activity">The stored activity; null for a new one.</param>
internal sealed class ScheduleFields(DeskRequest request, ActivityView? activity)
{
    /// <summary>The box that stands in for the script which moves the end with the start.</summary>
    public const string EndFollows = "slutt-folger";

    /// <summary>The day of a course that is cancelled, and the value for all of them.</summary>
    public const string Cancelled = "avlyst-dag",
        AllDays = "alle";

    private const int LongestProgramme = 40_000;

    /// <summary>The list of days that a stored course has instead of a start and an end.</summary>
    public CourseFields? Course { get; } = activity is { CourseDays.IsEmpty: false } ? new(request, activity) : null;

    public bool IsCourse => Course is not null;

    /// <summary>True if people know its times, so that changing them moves it.</summary>
    public bool IsAnnounced => activity is { State: not ActivityState.Proposed, Starts: not null };

    public IEnumerable<Field> Fields =>
        Course?.Fields
        ??
        [
            Field.Group(
                "",
                Field.DateTime(request.At.Words.Begins, "fra", ShownStart),
                Field.DateTime(request.At.Words.Ends, "til", ShownEnd)
            ),
        ];

    public DateTime? Start => IsCourse ? Course!.Start : request.Time("fra")?.Local;

    public DateTime? End
    {
        get
        {
            var typed = request.Time("til")?.Local;
            var follows = request.Has(EndFollows) && typed == Local(ShownEnd) && !IsLost;
            return follows ? FollowingEnd : typed;
        }
    }

    public bool HasOtherStart => !IsCourse && Start != Local(ShownStart);

    public bool HasOtherEnd => !IsCourse && End != Local(ShownEnd);

    public bool IsChanged => HasOtherStart || HasOtherEnd || Course?.Moves.Any() == true || Course?.Added is not null;

    public bool HasOtherProgramme => ProgrammeText != StoredProgramme;

    /// <summary>The time or, before there is one, the year in which it will probably be.</summary>
    public ActivityTime Time
    {
        get
        {
            if (request.Text("fra").Length > 0 || request.Text("til").Length > 0)
            {
                return new(request.Time("fra"), End is null ? null : new(null, End), Period: null);
            }

            var year = NorwegianDates.Local(request.At.Site.Now.AddDays(31)).Year;
            return new(Starts: null, Ends: null, activity?.Period ?? year.ToString(CultureInfo.InvariantCulture));
        }
    }

    /// <summary>The single days that move or are dropped.</summary>
    public ImmutableArray<DayMove> DayMoves
    {
        get
        {
            List<DayMove> moves = [.. Course?.Moves ?? []];
            if (HoursForm.Day(request.Line(Cancelled)) is { } dropped)
            {
                moves.RemoveAll(it => it.Day == dropped);
                moves.Add(new(dropped, Starts: null));
            }

            return [.. moves];
        }
    }

    private bool IsLost => activity is { Doubts.IsScheduleLost: true };

    private string ProgrammeText => request.Text("program", LongestProgramme).Trim();

    private string StoredProgramme => activity is null ? "" : ProgrammeLines.Of(activity, request.At.Words).Trim();

    /// <summary>Nothing after a restore has lost a change.</summary>
    private DateTimeOffset? ShownStart => IsLost ? null : activity?.Starts;

    private DateTimeOffset? ShownEnd => IsLost ? null : activity?.Ends;

    private DateTime? FollowingEnd
    {
        get
        {
            var length = Local(ShownEnd) - Local(ShownStart) ?? TimeSpan.FromHours(2);
            return DateTime.MaxValue - Start > length ? Start + length : null;
        }
    }

    /// <summary>Adds the new times. An end that only follows the start is left to the grain.</summary>
    public ShapeChange AddTo(ShapeChange shape)
    {
        if (Course is not null)
        {
            return shape with { Days = DayMoves, AddedDay = Course.Added };
        }

        var hasOwnEnd = End is not null && (IsLost || End != FollowingEnd);
        return shape with
        {
            Starts = HasOtherStart ? request.Time("fra") : null,
            Ends = hasOwnEnd ? new(null, End) : null,
            Days = DayMoves,
        };
    }

    /// <summary>The programme, or a line that is no part of one. Null leaves it to follow the activity.</summary>
    public (ImmutableArray<ProgrammeSession>? Sessions, string? Wrong) ReadProgramme()
    {
        // Doors that open earlier do not move the sessions.
        var isSameDay = Start?.Date == Local(ShownStart)?.Date;
        var keepsHours = !IsAnnounced || (isSameDay && !HasOtherEnd);
        if (!HasOtherProgramme && !(HasOtherStart && keepsHours))
        {
            return (null, null);
        }

        if (!HasOtherProgramme && End is not null && End == FollowingEnd && Start - Local(ShownStart) is { } later)
        {
            return (ProgrammeLines.Moved(activity!.Programme, later), null);
        }

        var stored = NorwegianDates.Local(activity?.Starts ?? request.At.Site.Now);
        var starts = HasOtherStart ? Start ?? stored : stored;
        return ProgrammeLines.Read(ProgrammeText, activity, starts, End ?? Local(activity?.Ends) ?? starts);
    }

    /// <summary>As an input has it, without seconds.</summary>
    private static DateTime? Local(DateTimeOffset? at) =>
        at is { } time ? NorwegianDates.Local(time.AddTicks(-(time.Ticks % TimeSpan.TicksPerMinute))) : null;
}
