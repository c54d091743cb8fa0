using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Keeps the lines about single dates. They are forgotten soon afterwards, as they may name somebody. Pure.</summary>
internal static class DateNotes
{
    /// <summary>A date can last past midnight.</summary>
    private const int DaysKept = 1;

    /// <summary>As far as the desk lists dates. It also limits the number of lines.</summary>
    private const int MaxDaysAhead = 400;

    extension(OfferingFacts facts)
    {
        /// <summary>When the first line or exception is forgotten; null if there are none.</summary>
        public DateTimeOffset? NextExpiryTime
        {
            get
            {
                var ofNotes = facts.Notes.Min(it => (DateTimeOffset?)Oslo.StartOfNextDay(it.Day.AddDays(DaysKept)));
                return new[] { ofNotes, facts.Times.NextExpiryTime }.Min();
            }
        }

        /// <summary>The same facts with the lines and exceptions that are still kept on a day.</summary>
        public OfferingFacts WithoutExpiredDates(DateOnly today) =>
            facts with
            {
                Times = facts.Times.WithoutExpiredExceptions(today),
                Notes = facts.Notes.RemoveAll(it => it.Text is null || it.Day.AddDays(DaysKept) < today),
            };

        /// <summary>The facts with a line instead of that day's. A blank one erases it once they are saved.</summary>
        public Outcome<OfferingFacts> WithNote(DateNote note, DateOnly today)
        {
            var words = note.Text?.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries) ?? [];
            var line = words.Length == 0 ? null : string.Join(' ', words);
            if (line is not null && !facts.HasComingDate(note.Day, today))
            {
                return OfferingRefusals.NoDateForNote;
            }

            var others = facts.Notes.RemoveAll(it => it.Day == note.Day);
            return facts with { Notes = [.. others.Add(note with { Text = line }).OrderBy(it => it.Day)] };
        }

        private bool HasComingDate(DateOnly day, DateOnly today) =>
            day >= today && day <= today.AddDays(MaxDaysAhead) && !facts.Times.ScheduleOn(day).Times.IsEmpty;
    }
}
