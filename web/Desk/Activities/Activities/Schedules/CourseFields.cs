using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Schedules;

/// <summary>Shows and reads a stored course's list of days.</summary>
internal sealed class CourseFields(DeskRequest request, ActivityView course)
{
    /// <summary>The box that repeats the change of a day on the days after it.</summary>
    public const string LaterDaysFollow = "senere-dager";

    public IEnumerable<Field> Fields =>
        course.CourseDays.Select(it =>
            DayFields.Of(it).ToField(LabelOf(it), it, Words, hasStart: !NeedsStartRetyped(it))
        );

    /// <summary>The days that get another date or other hours, or that a draft loses.</summary>
    public IEnumerable<DayMove> DayMoves => Rows.Where(it => it.IsChanged).Select(it => it.ToMove());

    /// <summary>One more day, by default at the hours of the last one.</summary>
    public ProgrammeSession? AddedDay
    {
        get
        {
            var last = Rows[^1].SubmittedDay ?? TypedDay.Of(course.CourseDays[^1]);
            if (DayFields.ExtraDayInputs.ReadTypedDay(request, last) is not { } day)
            {
                return null;
            }

            DeskWords words = new(course.Profile.Language);
            var isNumbered =
                day.Date > last.Date
                && course.Programme.Any(it => it.Title == words.SessionLabel(Rows.Count))
                && course.Programme.All(it => it.Title != words.SessionLabel(Rows.Count + 1));
            var title = isNumbered ? words.SessionLabel(Rows.Count + 1) : words.UnnumberedDay;
            return new(
                new Moment(null, day.Starts),
                new Moment(null, day.Ends),
                title,
                Track: null,
                Room: null,
                Speakers: []
            );
        }
    }

    /// <summary>When the first day begins after the changes.</summary>
    public DateTime? FirstDayStart => Rows.Min(it => it.SubmittedDay?.Starts);

    /// <summary>What staff have to correct; null for nothing.</summary>
    public string? ValidationError
    {
        get
        {
            if (Rows.FirstOrDefault(it => it.SubmittedDay is null && !IsRemovedFromDraft(it.StoredDay)) is { } row)
            {
                return $"{LabelOf(row.StoredDay)}: {Words.SayDateAndHours} {(IsDraft ? "" : Words.HowToCancelDay)}".Trim();
            }

            if (AddedDay is null && !DayFields.ExtraDayInputs.IsEmpty(request))
            {
                return $"{Words.OneMoreDate}: {Words.SayDateAndHours}";
            }

            return null;
        }
    }

    private DeskWords Words => request.Context.Words;

    private bool IsDraft => course.State == ActivityState.Proposed;

    private List<DayRow> Rows => field ??= ReadRows();

    /// <summary>
    /// True if times were typed into inputs that the form no longer has, because a colleague has changed the days.
    /// Merging alone would drop them without a word.
    /// </summary>
    public static bool HasOutdatedInput(DeskRequest request, ActivityView activity)
    {
        var bases = (request.FieldsBeforeMerge ?? request.SubmittedFields)[FormMerge.Base].ToString().Split(' ');
        var storedFields = activity
            .CourseDays.Select(it => DayFields.Of(it).ToField("", it, request.Context.Words))
            .ToArray();
        var sentFields = request
            .SubmittedFields.Keys.Where(it => it.StartsWith(DayFields.Prefix, StringComparison.Ordinal))
            .Select(it => new DayFields(it[DayFields.Prefix.Length..]).ToField("", day: null, request.Context.Words))
            .ExceptBy(storedFields.Select(it => it.Name), it => it.Name)
            .ToList();
        if (storedFields.Length > 0)
        {
            sentFields.Add(Field.Group("", Field.DateTime("", "fra"), Field.DateTime("", "til")));
        }

        var movesOneDay = HoursForm.ParseDate(request.ReadLine("dag")) is not null;
        return movesOneDay || sentFields.Select(it => it.WithSubmittedValues(request.SubmittedFields)).Any(IsUnsaved);

        // A form that is sent twice finds its own change stored.
        bool IsUnsaved(Field typedField) =>
            bases.Any(it => it.StartsWith($"{typedField.Name}:", StringComparison.Ordinal))
            && !bases.Contains($"{typedField.Name}:{typedField.ValueDigest}")
            && storedFields.All(it => it.ValueDigest != typedField.ValueDigest);
    }

    /// <summary>
    /// The new dates that nobody has typed. In a draft, copying or choosing a date may have computed them.
    /// </summary>
    public IEnumerable<DateOnly> AutomaticallyComputedDates(bool publishes)
    {
        var dates = Rows.Skip(1)
            .Where(it => it.SubmittedDay is not null && !it.HasTypedDate)
            .Select(it => it.SubmittedDay!.Date);
        return publishes ? dates : dates.Except(course.CourseDays.Select(it => it.Day));
    }

    private List<DayRow> ReadRows()
    {
        List<DayRow> rows = [];
        (TypedDay Before, TypedDay After)? example = null;
        foreach (var day in course.CourseDays)
        {
            var inputs = DayFields.Of(day);
            var before = TypedDay.Of(day);
            var typedDay = inputs.ReadTypedDay(request, before);
            var after = typedDay;
            if (typedDay is not null && request.HasField(LaterDaysFollow))
            {
                var followed = example is var (from, to) ? before.WithSameShiftAndHours(from, to) : before;
                var date = typedDay.Date == before.Date ? followed.Date : typedDay.Date;
                after = (followed with { Date = before.Date }).WithSameShiftAndHours(
                    before,
                    typedDay with
                    {
                        Date = date,
                    }
                );
                example = typedDay == before ? example : (before, after);
            }

            var isConfirmed = NeedsStartRetyped(day) && inputs.HasStart(request);
            rows.Add(new(day, after, after != before || isConfirmed, HasTypedDate: typedDay?.Date != before.Date));
        }

        return rows;
    }

    /// <summary>People know the days of a public course, so these are cancelled instead.</summary>
    private bool IsRemovedFromDraft(CourseDay day) => IsDraft && !DayFields.Of(day).HasDate(request);

    /// <summary>
    /// After a restore has lost a change, the next start is empty, so that nobody confirms it unread.
    /// </summary>
    private bool NeedsStartRetyped(CourseDay day) =>
        course.Doubts.IsScheduleLost
        && day == course.CourseDays.FirstOrDefault(it => it.Starts > request.Context.Site.Now, course.CourseDays[^1]);

    private string LabelOf(CourseDay day) =>
        NorwegianDates.Capitalise(CourseDates.DescribeDayWithHoliday(day.Day, request.Context.Site));

    /// <summary>A stored day and what the form makes of it, which is null if that cannot be read.</summary>
    private sealed record DayRow(CourseDay StoredDay, TypedDay? SubmittedDay, bool IsChanged, bool HasTypedDate)
    {
        public DayMove ToMove() =>
            SubmittedDay is null
                ? new(StoredDay.Day, Starts: null)
                : new(StoredDay.Day, new Moment(null, SubmittedDay.Starts)) { Ends = new(null, SubmittedDay.Ends) };
    }
}
