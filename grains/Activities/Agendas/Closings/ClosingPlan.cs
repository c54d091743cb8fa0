using NetworkBackend.Offerings;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Decides whether a closing is accepted, and which steps the programme still needs. Pure.</summary>
internal sealed class ClosingPlan(DayClosing closing, ScopedProgramme programme)
{
    private readonly ChosenProgramme _chosen = new(programme.Entries, closing.Choices);

    /// <summary>The exception to save; null for none.</summary>
    public WeeklyException? Hours =>
        closing.Scope.Planned is { } planned ? planned with { Reason = closing.Reason } : null;

    /// <summary>What goes ahead is exempted before the house closes, so that its participants hear nothing.</summary>
    public IEnumerable<ClosingStep> Exemptions
    {
        get
        {
            var goingAhead = OpenEntries(goesAhead: true).ToArray();
            var inDoubt = goingAhead.Where(it => it.Closing == ClosingEffect.InDoubt);
            var activities = ChosenProgramme
                .DaysByActivity(inDoubt)
                .Select(it => ClosingStep.ExemptActivity(it.Activity.Id, it.Days));
            var groups =
                from entry in goingAhead
                where entry is { OfferingFollowsHours: true, Closing: ClosingEffect.InDoubt or ClosingEffect.Cancelled }
                group entry by entry.Occurrence.Offering!.Id into dates
                select ClosingStep.ExemptGroup(dates.Key, dates, goesOn: true);
            return activities.Concat(groups);
        }
    }

    public IEnumerable<ClosingStep> ActivityCancellations =>
        ChosenProgramme
            .DaysByActivity(OpenEntries(goesAhead: false))
            .Select(it => ClosingStep.CancelActivity(it.Activity.Id, it.Days, ReasonIn(it.Activity.Profile.Language)));

    /// <summary>The closing itself cancels a group in the house, which then returns when the house reopens.</summary>
    public IEnumerable<ClosingStep> GroupCancellations
    {
        get
        {
            var dates = OpenEntries(goesAhead: false)
                .Where(it => it.Occurrence.Activity is null && it.Closing != ClosingEffect.Cancelled)
                .ToArray();
            var byClosing = dates.ToLookup(it => CanLeaveToClosing(it, dates));
            var following = byClosing[true]
                .GroupBy(GroupOf, (id, entries) => ClosingStep.ExemptGroup(id, entries, goesOn: false));
            var cancelled = byClosing[false]
                .GroupBy(GroupOf, (id, entries) => ClosingStep.CancelGroup(id, entries, closing.Reason));
            return following.Concat(cancelled);
        }
    }

    /// <summary>"Goes ahead" answered an earlier closing, so a new one treats the entry as if nobody had chosen.</summary>
    /// <param name="storedHours">The opening hours as they are; null for none.</param>
    public IEnumerable<ClosingStep> LapsedExemptions(WeeklyTimes? storedHours)
    {
        if (Hours is not { IsClosing: true } || HasHours(storedHours))
        {
            return [];
        }

        var lapsed = OpenEntries(goesAhead: null)
            .Where(it => it is { IsOwn: true, Closing: ClosingEffect.Exempt, IsHouseClosed: true })
            .ToArray();
        var heldInPart = lapsed
            .Where(it => it is { Occurrence.Activity: null, IsInHouse: true } && !CanLeaveToClosing(it, lapsed))
            .ToArray();
        var cancelled = heldInPart.GroupBy(GroupOf, (id, dates) => ClosingStep.CancelGroup(id, dates, closing.Reason));
        var steps = ClosingStep.EndExemptions([.. lapsed.Except(heldInPart)]).Concat(cancelled);
        return steps.Select(it => it with { Name = $"lapsed:{it.Name}" });
    }

    /// <param name="storedHours">The opening hours as they are; null for none.</param>
    public Refusal? Check(Caller by, WeeklyTimes? storedHours)
    {
        var refusal = _chosen.CheckChoices(by) ?? _chosen.CheckPossible(IsImpossible);
        var isOutdated = closing.BasedOn is { } version && version != programme.Version;
        if (isOutdated && (refusal is not null || !IsFulfilled(storedHours)))
        {
            return ClosingRefusals.Overtaken;
        }

        var lacksReason = string.IsNullOrWhiteSpace(closing.Reason) && ActivityCancellations.Any();
        return refusal ?? (lacksReason ? ClosingRefusals.NoReason : null);
    }

    private static OfferingId GroupOf(ProgrammeEntry entry) => entry.Occurrence.Offering!.Id;

    private string ReasonIn(string language) =>
        closing.Reason == PublicReasons.General ? PublicReasons.GeneralIn(language) : closing.Reason ?? "";

    /// <summary>A form that is sent twice, or that agrees with a colleague's, overrules nobody.</summary>
    private bool IsFulfilled(WeeklyTimes? storedHours) =>
        HasHours(storedHours) && !Exemptions.Concat(ActivityCancellations).Concat(GroupCancellations).Any();

    private bool HasHours(WeeklyTimes? storedHours)
    {
        return Hours is not { } wanted || storedHours?.Exceptions.Any(it => IsSame(it, wanted)) == true;

        static bool IsSame(WeeklyException stored, WeeklyException sent) =>
            stored == sent with { OnClosedDays = sent.OnClosedDays ?? stored.OnClosedDays };
    }

    private bool IsImpossible(ProgrammeChoice choice, ProgrammeEntry[] entries) =>
        choice.GoesAhead && entries.Any(it => it.IsCalledOff) && !entries.Any(IsOpen);

    /// <summary>An exemption is for a whole day, so it stays for a time that was held or is not cancelled.</summary>
    private bool CanLeaveToClosing(ProgrammeEntry date, ProgrammeEntry[] cancelled)
    {
        var sameDay = programme.Entries.Where(it => it.Item == date.Item && it.Occurrence.Day == date.Occurrence.Day);
        return date is { Closing: ClosingEffect.Exempt, IsInHouse: true, IsHouseClosed: true }
            && sameDay.All(it => it.IsCalledOff || cancelled.Contains(it));
    }

    /// <param name="goesAhead">Null for the entries without a choice.</param>
    private IEnumerable<ProgrammeEntry> OpenEntries(bool? goesAhead) =>
        programme.Entries.Where(it => IsOpen(it) && _chosen.GoesAhead(it) == goesAhead);

    private bool IsOpen(ProgrammeEntry entry) => entry.IsOpenToChoice && closing.Scope.AsksAbout(entry);
}
