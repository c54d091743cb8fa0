using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Notifications;

/// <summary>
/// The subject and the first line of an e-mail about a change. They show on a locked telephone, so they name only the
/// days and the kind of change.
/// </summary>
internal sealed record ChangeHeadline(string Subject, string FirstLine)
{
    /// <summary>More new times than these are left to the list below the link.</summary>
    private const int MaxNamedTimes = 2;

    /// <summary>Null if the e-mail is about the only remaining day being off, or if no day has changed.</summary>
    public static ChangeHeadline? Of(MailedSchedule schedule, PhraseSelector say)
    {
        if (schedule.IsCancelledOrPostponed)
        {
            return HasSeveralDays(schedule) ? ForCancelledOrPostponed(schedule, say) : null;
        }

        return schedule.UnmailedChanges switch
        {
            { Aspects: ScheduleAspects.None } => null,
            { IsRestoration: true } => ForRestoredDays(schedule, say),
            _ => ForChangedDays(schedule, say),
        };
    }

    private static ChangeHeadline ForRestoredDays(MailedSchedule schedule, PhraseSelector say)
    {
        var news = say["Blir noe av likevel", "Blir noko av likevel", "Going ahead after all"];
        var subject = $"{news}: {DescribeChangedDays(schedule, say)}";
        string[] sentences = [subject, .. NextOccurrenceSentence(schedule, say), SeeDetailsSentence(say)];
        return new(subject, string.Join(". ", sentences));
    }

    private static string SeeDetailsSentence(PhraseSelector say) =>
        say["Se hva som gjelder nå:", "Sjå kva som gjeld no:", "See the new details:"];

    private static ChangeHeadline ForCancelledOrPostponed(MailedSchedule schedule, PhraseSelector say)
    {
        // A move that the recipient has not been notified of may have hidden an earlier date.
        var days = DescribeAllDaysFrom(
            schedule.UnmailedChanges.Days.Dates.Append(schedule.RemainingOccurrences[0].Day).Min(),
            say
        );
        if (schedule.Activity.State == ActivityState.Cancelled)
        {
            var cancelled = $"{say["Avlyst", "Cancelled"]}: {days}";
            var advice = say["Du trenger ikke å komme.", "Du treng ikkje å kome.", "There is no need to come."];
            return new(cancelled, $"A{days[1..]} {say["er avlyst", "er avlyste", "are cancelled"]}. {advice}");
        }

        var postponed = $"{say["Utsatt", "Utsett", "Postponed"]}: {days}";
        var promise = say[
            "Vi sender en ny tid når vi har den.",
            "Vi sender ei ny tid når vi har ho.",
            "We will send you the new dates as soon as we have them."
        ];
        return new(postponed, $"A{days[1..]} {say["er utsatt", "er utsette", "are postponed"]}. {promise}");
    }

    private static ChangeHeadline ForChangedDays(MailedSchedule schedule, PhraseSelector say)
    {
        var (aspects, changed) = schedule.UnmailedChanges;
        var days = DescribeChangedDays(schedule, say);
        var moved = schedule.Occurrences.Where(it => changed.NewStarts.Contains(it.Starts)).ToArray();
        var standing = schedule.Occurrences.Where(it => changed.Dates.Contains(it.Day)).Union(moved).ToArray();
        var see = SeeDetailsSentence(say);
        if (standing.Length == 0 && !AffectsAllDays(aspects))
        {
            var dropped = $"{say["Utgår", "Går ut", "Cancelled"]}: {days}";
            return new(dropped, string.Join(". ", [dropped, .. NextOccurrenceSentence(schedule, say), see]));
        }

        var subject = $"{say["Endret", "Endra", "Changed"]}: {days} ({ScheduleAspectWords.Of(aspects, say.Language)})";
        List<string> sentences = [subject];
        if (standing.Any(it => it.State == OccurrenceState.RingFirst))
        {
            sentences.Add(say["Ring først", "Call first"]);
        }
        else if ((aspects & ~ScheduleAspects.Seat) == ScheduleAspects.State && standing.Length > 0)
        {
            sentences.Add(say["Det blir noe av", "Det blir noko av", "This will go ahead as planned"]);
        }

        if (schedule.Occurrences.Length > 1)
        {
            sentences.AddRange(NextOccurrenceSentence(schedule, say));
            sentences.AddRange(OtherDaysSentences(schedule, moved, say));
        }
        else if (moved is [{ Precision: TimePrecision.Exact } occurrence])
        {
            sentences.Add(
                $"{say["Ny tid", "New time"]}: {MailDates.FormatSpan(occurrence.Starts, occurrence.Ends, say)}"
            );
        }

        return new(subject, string.Join(". ", sentences.Append(see)));
    }

    private static IEnumerable<string> NextOccurrenceSentence(MailedSchedule schedule, PhraseSelector say)
    {
        var next = schedule.NextOrLastOccurrence;
        if (next.Starts > schedule.Now && next.Precision == TimePrecision.Exact)
        {
            var doubt = next.State == OccurrenceState.RingFirst ? say[" (ring først)", " (call first)"] : "";
            var label = say["Neste gang", "Neste gong", "Next session"];
            yield return $"{label}: {MailDates.FormatSpan(next.Starts, next.Ends, say)}{doubt}";
        }
    }

    /// <summary>
    /// A weekly course that begins a week later has lost its first date and got a last one. So no date is called the
    /// new time of another.
    /// </summary>
    private static IEnumerable<string> OtherDaysSentences(
        MailedSchedule schedule,
        Occurrence[] moved,
        PhraseSelector say
    )
    {
        var gone = schedule.UnmailedChanges.Days.Dates.Except(schedule.Occurrences.Select(it => it.Day)).ToArray();
        var others = moved
            .Where(it => it.Id != schedule.NextOrLastOccurrence.Id || it.Starts <= schedule.Now)
            .ToArray();
        if (gone.Length > MaxNamedTimes || others.Length > MaxNamedTimes)
        {
            yield return say["Flere dager er endret", "Fleire dagar er endra", "Several dates have changed"];
            yield break;
        }

        if (gone.Length > 0)
        {
            var dates = string.Join(", ", gone.Select(it => MailDates.FormatDay(it, say)));
            yield return $"{say["Utgår", "Går ut", "Cancelled"]}: {dates}";
        }

        foreach (var occurrence in others)
        {
            var label =
                occurrence.Id == schedule.Occurrences[^1].Id
                    ? say["Siste gang er nå", "Siste gong er no", "The last session is now"]
                    : say["Nytt i planen:", "New date:"];
            yield return $"{label} {MailDates.FormatSpan(occurrence.Starts, occurrence.Ends, say)}";
        }
    }

    private static string DescribeChangedDays(MailedSchedule schedule, PhraseSelector say)
    {
        var (aspects, changed) = schedule.UnmailedChanges;
        var dates = changed.Dates.AsEnumerable();
        var touchesOthers = AffectsAllDays(aspects) && !changed.AreAll;
        if (touchesOthers || changed.Dates.IsEmpty)
        {
            dates = dates.Union([schedule.RemainingOccurrences[0].Day]).Order();
        }

        var areAll = touchesOthers || changed.AreAll;
        if (areAll && (HasSeveralDays(schedule) || changed.Dates.Length > 1))
        {
            return DescribeAllDaysFrom(dates.First(), say);
        }

        return $"{say["avtale", "appointment"]} {string.Join(", ", dates.Select(it => MailDates.FormatDay(it, say)))}";
    }

    private static bool AffectsAllDays(ScheduleAspects aspects) =>
        (aspects & (ScheduleAspects.Place | ScheduleAspects.Format | ScheduleAspects.Seat | ScheduleAspects.Price))
        != ScheduleAspects.None;

    /// <summary>Without a programme, a gathering over several days is one occurrence.</summary>
    private static bool HasSeveralDays(MailedSchedule schedule) =>
        schedule.RemainingOccurrences.Length > 1
        || (schedule.Occurrences.Length == 1 && !schedule.Activity.Days.IsEmpty);

    private static string DescribeAllDaysFrom(DateOnly first, PhraseSelector say) =>
        $"{say["alle dager fra", "alle dagar frå", "all days from"]} {MailDates.FormatDay(first, say)}";
}
