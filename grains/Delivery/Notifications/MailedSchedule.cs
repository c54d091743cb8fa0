using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Notifications;

/// <summary>What the agenda says of an activity at the moment when an e-mail is sent.</summary>
/// <param name="Occurrences">All its occurrences, at least one.</param>
/// <param name="Now">That moment.</param>
internal sealed record MailedSchedule(ImmutableArray<Occurrence> Occurrences, DateTimeOffset Now)
{
    public ActivityView Activity => Occurrences[0].Activity!;

    /// <summary>The changes that no e-mail has reported to the recipient yet.</summary>
    public ScheduleDifference UnmailedChanges { get; init; } = ScheduleDifference.None;

    /// <summary>An organiser's public number; null if none has one.</summary>
    public string? Telephone { get; init; }

    public bool IsCancelledOrPostponed => Activity.State is ActivityState.Cancelled or ActivityState.Postponed;

    /// <summary>The days that are not over. People can still be waiting for postponed days that have passed.</summary>
    public ImmutableArray<Occurrence> RemainingOccurrences =>
        [
            .. Occurrences
                .Where(it => it.Ends > Now || (it.IsCancelled && Occurrences[^1].Ends <= Now))
                .DefaultIfEmpty(Occurrences[^1]),
        ];

    /// <summary>The next day that has not begun, or else the last one.</summary>
    public Occurrence NextOrLastOccurrence => Occurrences.FirstOrDefault(it => it.Starts > Now) ?? Occurrences[^1];

    /// <summary>0 if the next day is today, and 1 if it is tomorrow.</summary>
    public int DaysUntilNext => NextOrLastOccurrence.Day.DayNumber - Oslo.DayOf(Now).DayNumber;

    /// <summary>The end of the next day, the days after it, those that were dropped or are in doubt, and notes.</summary>
    public IEnumerable<string> ScheduleDetailLines(PhraseSelector say)
    {
        yield return $"{say["Slutt", "Slutt", "Ends"]}: {MailDates.FormatTime(NextOrLastOccurrence.Ends, say)}";
        foreach (var occurrence in Occurrences.Where(it => it.Starts > NextOrLastOccurrence.Starts))
        {
            var span = MailDates.FormatSpan(occurrence.Starts, occurrence.Ends, say);
            yield return $"{say["Deretter", "Deretter", "Then"]}: {MailDates.FormatWeekday(occurrence.Starts, say)} {span}";
        }

        foreach (var date in (Activity.History?.Dropped ?? []).Where(it => it.Ends > Now))
        {
            yield return $"{say["Utgår", "Går ut", "Cancelled"]}: {MailDates.FormatTime(date.Starts, say)}";
        }

        foreach (var occurrence in Occurrences.Where(it => it.Ends > Now && it.State == OccurrenceState.RingFirst))
        {
            var ring = say["Ring før du kommer", "Ring før du kjem", "Call before you come on"];
            yield return $"{ring} {MailDates.FormatDay(occurrence.Starts, say)}. {DescribeCause(occurrence.Cause, say)} {occurrence.Reason}".TrimEnd();
        }

        foreach (var occurrence in Occurrences.Where(it => it.Ends > Now && it.Note is not null))
        {
            var label = say["Beskjed for", "Beskjed for", "Note for"];
            yield return $"{label} {MailDates.FormatDay(occurrence.Starts, say)}: {occurrence.Note}";
        }
    }

    private static string DescribeCause(OccurrenceCause? cause, PhraseSelector say) =>
        cause switch
        {
            OccurrenceCause.CentreClosed => say["Huset er stengt.", "Huset er stengt.", "The building is closed."],
            OccurrenceCause.ShorterHours => say[
                "Huset har andre åpningstider.",
                "Huset har andre opningstider.",
                "The building’s opening hours have changed."
            ],
            OccurrenceCause.ScheduleLost or OccurrenceCause.Unconfirmed => say[
                "Tid og sted kan være endret.",
                "Tid og stad kan vere endra.",
                "The time and location may have changed."
            ],
            OccurrenceCause.HostDeclined => say[
                "Stedet er ikke avklart.",
                "Staden er ikkje avklart.",
                "The venue is not confirmed."
            ],
            _ => say["Det kan være avlyst.", "Det kan vere avlyst.", "It may be cancelled."],
        };
}
