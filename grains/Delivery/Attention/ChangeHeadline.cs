using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Attention;

/// <summary>
/// The subject and the first line of an e-mail about a change. They show on a locked telephone, so they name only the
/// days and the kind of change.
/// </summary>
internal sealed record ChangeHeadline(string Subject, string Lead)
{
    /// <summary>More new times than these are left to the list below the link.</summary>
    private const int MostNamed = 2;

    /// <summary>Null if the e-mail is about the only remaining day being off, or if no day has changed.</summary>
    public static ChangeHeadline? Of(MailedSchedule schedule, Phrases say)
    {
        if (schedule.IsHalted)
        {
            return HasSeveralDays(schedule) ? Halted(schedule, say) : null;
        }

        return schedule.Untold.Aspects == ScheduleAspects.None ? null : Changed(schedule, say);
    }

    private static ChangeHeadline Halted(MailedSchedule schedule, Phrases say)
    {
        // A move that the recipient has not heard of may have hidden an earlier date.
        var days = AllFrom(schedule.Untold.Days.Dates.Append(schedule.Remaining[0].Day).Min(), say);
        if (schedule.Activity.State == ActivityState.Cancelled)
        {
            var cancelled = $"{say["Avlyst", "Cancelled"]}: {days}";
            var advice = say["Du trenger ikke å komme.", "Du treng ikkje å kome.", "You do not need to come."];
            return new(cancelled, $"A{days[1..]} {say["er avlyst", "er avlyste", "are cancelled"]}. {advice}");
        }

        var postponed = $"{say["Utsatt", "Utsett", "Postponed"]}: {days}";
        var promise = say[
            "Vi sender en ny tid når vi har den.",
            "Vi sender ei ny tid når vi har ho.",
            "We will send a new time when we have one."
        ];
        return new(postponed, $"A{days[1..]} {say["er utsatt", "er utsette", "are postponed"]}. {promise}");
    }

    private static ChangeHeadline Changed(MailedSchedule schedule, Phrases say)
    {
        var (aspects, changed) = schedule.Untold;
        var days = Days(schedule, say);
        var moved = schedule.Days.Where(it => changed.NewStarts.Contains(it.Starts)).ToArray();
        var standing = schedule.Days.Where(it => changed.Dates.Contains(it.Day)).Union(moved).ToArray();
        var see = say["Se hva som gjelder nå:", "Sjå kva som gjeld no:", "See what applies now:"];
        if (standing.Length == 0 && !TouchesAllDays(aspects))
        {
            var dropped = $"{say["Utgår", "Går ut", "No longer on"]}: {days}";
            return new(dropped, string.Join(". ", [dropped, .. NextMeeting(schedule, say), see]));
        }

        var subject = $"{say["Endret", "Endra", "Changed"]}: {days} ({ScheduleAspectWords.Of(aspects, say.Language)})";
        List<string> sentences = [subject];
        if (standing.Any(it => it.State == OccurrenceState.RingFirst))
        {
            sentences.Add(say["Ring først", "Ring first"]);
        }
        else if (aspects == ScheduleAspects.State)
        {
            sentences.Add(say["Det blir noe av", "Det blir noko av", "It takes place"]);
        }

        if (schedule.Days.Length > 1)
        {
            sentences.AddRange(NextMeeting(schedule, say));
            sentences.AddRange(OtherDays(schedule, moved, say));
        }
        else if (moved is [{ Precision: TimePrecision.Exact } day])
        {
            sentences.Add($"{say["Ny tid", "New time"]}: {MailDates.Span(day.Starts, day.Ends, say)}");
        }

        return new(subject, string.Join(". ", sentences.Append(see)));
    }

    private static IEnumerable<string> NextMeeting(MailedSchedule schedule, Phrases say)
    {
        var next = schedule.Next;
        if (next.Starts > schedule.Now && next.Precision == TimePrecision.Exact)
        {
            var doubt = next.State == OccurrenceState.RingFirst ? say[" (ring først)", " (ring first)"] : "";
            var label = say["Neste gang", "Neste gong", "Next session"];
            yield return $"{label}: {MailDates.Span(next.Starts, next.Ends, say)}{doubt}";
        }
    }

    /// <summary>
    /// A weekly course that begins a week later has lost its first date and got a last one. So no date is called the new
    /// time of another.
    /// </summary>
    private static IEnumerable<string> OtherDays(MailedSchedule schedule, Occurrence[] moved, Phrases say)
    {
        var gone = schedule.Untold.Days.Dates.Except(schedule.Days.Select(it => it.Day)).ToArray();
        var others = moved.Where(it => it.Id != schedule.Next.Id || it.Starts <= schedule.Now).ToArray();
        if (gone.Length > MostNamed || others.Length > MostNamed)
        {
            yield return say["Flere dager er endret", "Fleire dagar er endra", "Several days have changed"];
            yield break;
        }

        if (gone.Length > 0)
        {
            var dates = string.Join(", ", gone.Select(it => MailDates.Day(it, say)));
            yield return $"{say["Utgår", "Går ut", "No longer on"]}: {dates}";
        }

        foreach (var day in others)
        {
            var label =
                day.Id == schedule.Days[^1].Id
                    ? say["Siste gang er nå", "Siste gong er no", "The last session is now"]
                    : say["Nytt i planen:", "New in the plan:"];
            yield return $"{label} {MailDates.Span(day.Starts, day.Ends, say)}";
        }
    }

    private static string Days(MailedSchedule schedule, Phrases say)
    {
        var (aspects, changed) = schedule.Untold;
        var dates = changed.Dates.AsEnumerable();
        var touchesOthers = TouchesAllDays(aspects) && !changed.AreAll;
        if (touchesOthers || changed.Dates.IsEmpty)
        {
            dates = dates.Union([schedule.Remaining[0].Day]).Order();
        }

        var areAll = touchesOthers || changed.AreAll;
        if (areAll && (HasSeveralDays(schedule) || changed.Dates.Length > 1))
        {
            return AllFrom(dates.First(), say);
        }

        return $"{say["avtale", "appointment"]} {string.Join(", ", dates.Select(it => MailDates.Day(it, say)))}";
    }

    private static bool TouchesAllDays(ScheduleAspects aspects) =>
        (aspects & (ScheduleAspects.Place | ScheduleAspects.Format | ScheduleAspects.Seat)) != ScheduleAspects.None;

    /// <summary>Without a programme, a gathering over several days is one occurrence.</summary>
    private static bool HasSeveralDays(MailedSchedule schedule) =>
        schedule.Remaining.Length > 1 || (schedule.Days.Length == 1 && !schedule.Activity.Days.IsEmpty);

    private static string AllFrom(DateOnly first, Phrases say) =>
        $"{say["alle dager fra", "alle dagar frå", "all days from"]} {MailDates.Day(first, say)}";
}
