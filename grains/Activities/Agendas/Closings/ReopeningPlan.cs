using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.OpeningHours;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Decides whether a reopening is accepted, and which steps the programme still needs. Pure.</summary>
internal sealed class ReopeningPlan(DayReopening reopening, ScopedProgramme programme, DateTimeOffset now)
{
    private readonly ChosenProgramme _chosen = new(programme.Entries, reopening.Choices);

    public IEnumerable<ClosingStep> GroupRestorations =>
        from entry in Returning
        where ChosenProgramme.IsOfGroup(entry)
        let offering = entry.Occurrence.Offering!
        where offering.Facts.Times.NearestTimeOn(entry.Occurrence.Day, entry.Occurrence.Starts) is { IsCancelled: true }
        group entry by offering.Id into dates
        select ClosingStep.RestoreGroup(dates.Key, dates);

    /// <summary>What staff bring back takes place, also during shorter hours, or as one row of a closed day.</summary>
    public IEnumerable<ClosingStep> Exemptions
    {
        get
        {
            var goingAhead = programme.Entries.Where(NeedsExemption).ToArray();
            var activities = ChosenProgramme
                .DaysByActivity(goingAhead)
                .Select(it => ClosingStep.ExemptActivity(it.Activity.Id, it.Days));
            var groups =
                from entry in goingAhead
                where entry.OfferingFollowsHours && !HasUnchosenTimeOnSameDay(entry)
                group entry by entry.Occurrence.Offering!.Id into dates
                select ClosingStep.ExemptGroup(dates.Key, dates, goesOn: true);
            return activities.Concat(groups);
        }
    }

    public IEnumerable<ClosingStep> ActivityRestorations =>
        from item in ChosenProgramme.DaysByActivity(Returning)
        let words = new AnnouncementWords(item.Activity.Profile.Language)
        select ClosingStep.RestoreActivity(item.Activity.Id, item.Days, words.GoesAheadOn(item.Days));

    private IEnumerable<ProgrammeEntry> Returning =>
        programme.Entries.Where(it => CanReturn(it) && _chosen.GoesAhead(it) == true);

    /// <summary>"Goes ahead" answered the closing that has gone, and must not answer the next one.</summary>
    public IEnumerable<ClosingStep> EndedExemptions(Caller by)
    {
        var open = programme
            .Entries.Where(it => it is { IsOwn: true, Closing: ClosingEffect.None } && it.Occurrence.Ends > now)
            .Where(it => ChosenProgramme.MayChange(by, it))
            .ToArray();
        return ClosingStep.EndExemptions(open);
    }

    /// <param name="storedHours">The opening hours as they are; null for none.</param>
    public Refusal? Check(Caller by, CentreHours? storedHours)
    {
        var refusal = _chosen.CheckChoices(by) ?? _chosen.CheckPossible(IsImpossible) ?? CheckAllAreChosen(by);
        var isOutdated = reopening.BasedOn is { } version && version != programme.Version;
        var changesNothing = refusal is null && !Returning.Any() && !ChangesHours(storedHours);
        if (isOutdated)
        {
            return changesNothing ? null : ClosingRefusals.Overtaken;
        }

        return changesNothing && LeavesOtherHours(storedHours) ? ClosingRefusals.NotClosed : refusal;
    }

    /// <summary>Its sender would otherwise believe that the usual hours are back.</summary>
    private bool LeavesOtherHours(CentreHours? hours)
    {
        if (reopening.House is not { RemovesException: false } house || hours is null)
        {
            return false;
        }

        var usual = hours.Week with { Exceptions = [] };
        var days = new Period(house.From, house.Until).Days;
        return days.Any(day => !hours.Week.ScheduleOn(day).Times.SequenceEqual(usual.ScheduleOn(day).Times));
    }

    /// <summary>A group has already returned if a crash has interrupted the reopening.</summary>
    private bool NeedsExemption(ProgrammeEntry entry)
    {
        var isChosen = _chosen.GoesAhead(entry) == true && reopening.Scope.Includes(entry);
        return isChosen
            && entry is { IsOutsideHours: true, StaysClosed: false }
            && (CanReturn(entry) || WaitsForChoice(entry));
    }

    /// <summary>An exemption is for a whole day, and must not bring back a time that nobody has chosen.</summary>
    private bool HasUnchosenTimeOnSameDay(ProgrammeEntry entry) =>
        programme
            .Entries.Where(it => it.Item == entry.Item && it.Occurrence.Day == entry.Occurrence.Day)
            .Any(it => WaitsForChoice(it) && !reopening.Scope.Includes(it));

    private static bool WaitsForChoice(ProgrammeEntry entry) =>
        entry is { IsOpenToChoice: true, Closing: ClosingEffect.InDoubt or ClosingEffect.Cancelled };

    /// <summary>People would otherwise read that the house is open, and nobody would think of their course.</summary>
    private Refusal? CheckAllAreChosen(Caller by)
    {
        string[] items =
        [
            .. programme
                .Entries.Where(it =>
                    CanReturn(it) && ChosenProgramme.MayChange(by, it) && _chosen.GoesAhead(it) is null
                )
                .Select(it => it.Item)
                .Distinct(),
        ];
        return items.Length == 0 ? null : ClosingRefusals.ChoiceMissing(string.Join(", ", items));
    }

    private bool ChangesHours(CentreHours? hours) =>
        reopening.House is { } house && hours is not null && hours.WeekAfter(house, Oslo.DayOf(now)) != hours.Week;

    private bool IsImpossible(ProgrammeChoice choice, ProgrammeEntry[] entries)
    {
        var cancelled = entries.Where(it => reopening.Scope.AsksToRestore(it) && it.Occurrence.Ends > now).ToArray();
        return choice.GoesAhead
            ? cancelled.Length > 0 && !cancelled.Any(CanReturn)
            : !entries.Any(it => it.IsCalledOff);
    }

    private bool CanReturn(ProgrammeEntry entry) => entry.Day.CanRestore && reopening.Scope.AsksToRestore(entry);
}
