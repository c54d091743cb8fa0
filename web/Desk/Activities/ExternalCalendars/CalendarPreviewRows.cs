using NetworkBackend.Agendas;
using NetworkBackend.ExternalCalendars;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.Offerings.Previews;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.ExternalCalendars;

/// <summary>Puts the rows of a calendar into words, as lines of the preview.</summary>
internal sealed class CalendarPreviewRows(DeskContext at)
{
    /// <summary>Of each section. It keeps a form within the limits of a request.</summary>
    private const int MaxRows = 400;

    private const int MaxListedDates = 4;

    private DeskWords Words => at.Words;

    private DateOnly Today => at.Site.Today;

    public ProgrammePreview ToPreview(CalendarPreview calendar) =>
        new([.. calendar.Rows.GroupBy(SectionOf).SelectMany(it => it.Take(MaxRows)).Select(ToLine)]);

    private static PreviewSection SectionOf(CalendarRow row) =>
        row.Kind switch
        {
            CalendarRowKind.Unreadable => PreviewSection.Asked,
            CalendarRowKind.Missing or CalendarRowKind.Private => PreviewSection.Missing,
            CalendarRowKind.Unchanged => PreviewSection.Unchanged,
            CalendarRowKind.Changed => PreviewSection.Changed,
            _ when row.IsDeclined => PreviewSection.Declined,
            _ => PreviewSection.New,
        };

    private static bool StartsTicked(CalendarRow row)
    {
        var needsCare = row.HasSignUps || row.MayRevealPlace || row.LacksSeries;
        return row.Kind == CalendarRowKind.Changed && !row.Fields.IsEmpty && !needsCare;
    }

    private PreviewRow ToLine(CalendarRow row) =>
        new(SectionOf(row), row.Id, row.Title.Length > 0 ? row.Title : Words.Unnamed)
        {
            Summary = row.Kind == CalendarRowKind.Changed ? null : Summarise(row),
            Changes = [.. row.Fields.Select(it => DescribeChange(it, row.InProgramme!, row.InCalendar!))],
            IsTicked = StartsTicked(row),
            SignUps = row.SignUps,
            HasUncountedSignUps = row is { HasSignUps: true, SignUps: 0 },
            Question =
                row.Kind == CalendarRowKind.Unreadable ? Words.AskAboutUnreadable(row.InProgramme is not null) : null,
            Remarks = [.. RemarksOn(row).OfType<string>()],
            UnknownPlace = row.UnknownPlace,
        };

    private string? Summarise(CalendarRow row)
    {
        var facts = row.InProgramme ?? row.InCalendar!;
        var place = facts.Place ?? (row.Kind == CalendarRowKind.New ? Words.InOwnHouse : null);
        var summary = string.Join(" · ", new[] { DescribeTimes(facts), place }.Where(it => !string.IsNullOrEmpty(it)));
        return summary.Length > 0 ? summary : null;
    }

    private IEnumerable<string?> RemarksOn(CalendarRow row)
    {
        var hasOwnDates =
            row.Kind == CalendarRowKind.New
            && row.InCalendar is { Week.Exceptions.IsEmpty: false } or { Notes.IsEmpty: false };
        yield return hasOwnDates ? DescribeSingleDates(row.InCalendar!) : null;
        yield return row.Kind == CalendarRowKind.Existing ? Words.WouldFollowCalendar : null;
        yield return row.Kind == CalendarRowKind.Private ? Words.TurnedPrivate : null;
        yield return row.LacksSeries ? Words.OneSeriesIsMissing : null;
        yield return row.WaitsUntilTicked ? Words.WaitsUntilTicked : null;
        yield return row.HasNamesake ? Words.CalendarNamesakeStays : null;
        yield return row.MayRevealPlace ? Words.CalendarPlaceMayReveal : null;
        yield return row.NeedsOwnForm ? Words.ChangeOnItsOwnPage : null;
        yield return row is { HasSignUps: true, SignUps: 0 } ? Words.DatesWithSignUpFollow : null;
    }

    private PreviewChange DescribeChange(ProgrammeField field, CalendarFacts before, CalendarFacts after)
    {
        Func<CalendarFacts, string> describe = field switch
        {
            ProgrammeField.Title => it => it.Title,
            ProgrammeField.Place => it => it.Place ?? Words.NoPlaceGiven,
            ProgrammeField.Dates => DescribeSingleDates,
            ProgrammeField.State => it => it.IsOff ? Words.Cancelled : Words.GoesAhead,
            _ => DescribeTimes,
        };
        return new(describe(before), describe(after));
    }

    private string DescribeTimes(CalendarFacts facts)
    {
        if (facts.Week is not { } week)
        {
            var listed = string.Join(", ", facts.Dates.Take(MaxListedDates).Select(DescribeSpan));
            return facts.Dates.Length > MaxListedDates
                ? Words.AndMoreDates(listed, facts.Dates.Length - MaxListedDates)
                : listed;
        }

        var times = week.Times.Where(it => !((it.Until ?? week.Until) < Today)).Select(it => DescribeTime(it, week));
        return times.Any() ? string.Join(", ", times) : Words.NoComingDates;
    }

    private string DescribeTime(WeeklyTime time, WeeklyTimes week)
    {
        var first = time.From ?? week.From;
        var alone = WeeklyTimes.None with { Times = [time with { From = null, Until = null }] };
        string?[] parts =
        [
            Words.DescribeWeeklyTimes(alone, at.Site.Words),
            first > Today ? Words.SeriesBegins(DescribeDay(first.Value)) : null,
            (time.Until ?? week.Until) is { } last ? Words.SeriesEnds(DescribeDay(last)) : null,
        ];
        return string.Join(' ', parts.OfType<string>());
    }

    private string DescribeDay(DateOnly day) => NorwegianDates.FormatDateRange(day, day, Words, Today);

    private string DescribeSpan(CalendarSpan span)
    {
        var first = DateOnly.FromDateTime(span.Starts);
        if (span.IsWholeDays)
        {
            return NorwegianDates.FormatDateRange(first, DateOnly.FromDateTime(span.Ends.AddTicks(-1)), Words, Today);
        }

        return span.Ends - span.Starts < TimeSpan.FromDays(1)
            ? Words.DescribeDatedTime(
                first,
                new(TimeOnly.FromDateTime(span.Starts), TimeOnly.FromDateTime(span.Ends)),
                Today
            )
            : $"{DescribeMoment(span.Starts)} – {DescribeMoment(span.Ends)}";
    }

    private string DescribeMoment(DateTime local) =>
        $"{NorwegianDates.FormatDateWithoutYear(local, Words)} {NorwegianDates.FormatTime(local, Words)}";

    /// <summary>All of them, because each note becomes public.</summary>
    private string DescribeSingleDates(CalendarFacts facts)
    {
        var dates =
            from date in facts.Week!.Exceptions
            where date.Last >= Today
            select (Day: date.Date, Text: DescribeSingleDate(date));
        var notes =
            from note in facts.Notes
            where note.Day >= Today && note.Text is not null
            select (note.Day, Text: $"{DescribeDay(note.Day)}: {Words.InQuotationMarks(note.Text!)}");
        var coming = dates.Concat(notes).OrderBy(it => it.Day).Select(it => it.Text).ToList();
        return coming.Count > 0 ? string.Join("; ", coming) : Words.NoDatesDiffer;
    }

    private string DescribeSingleDate(WeeklyException date)
    {
        var times = date.Times.Select(it => NorwegianDates.FormatTimeRange(it.Starts, it.Ends, Words));
        string?[] parts = [date.IsClosing ? Words.Cancelled : null, .. times, date.Reason];
        return $"{NorwegianDates.FormatDateRange(date.Date, date.Last, Words, Today)}: {string.Join(", ", parts.OfType<string>())}";
    }
}
