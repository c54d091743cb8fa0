using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>One command of a closing or a reopening.</summary>
/// <param name="Name">Unique within the closing, and the same after a crash. It ends the id of the command.</param>
/// <param name="Send">Sends it, and returns why it was refused.</param>
internal sealed record ClosingStep(string Name, Func<IGrainFactory, Command, Task<Refusal?>> Send)
{
    public static ClosingStep ExemptActivity(ActivityId id, ImmutableArray<DateOnly> days) =>
        new($"exempt:{id}", (grains, command) =>
            grains.Activity(id).ExemptFromClosing(command, new(days), CancellationToken.None)
        );

    /// <summary>Lets those of an organisation's own entries that go ahead follow its hours again.</summary>
    public static IEnumerable<ClosingStep> EndExemptions(ProgrammeEntry[] entries)
    {
        var activities =
            from item in ChosenProgramme.DaysByActivity(entries)
            from day in item.Days
            where item.Activity.Doubts.Overruled.Contains(new OverruledClosing(item.Activity.Owner, day))
            select EndExemptionOfActivity(item.Activity.Id, day);
        var groups =
            from entry in entries
            where entry.OfferingFollowsHours
            let offering = entry.Occurrence.Offering!
            where offering.Facts.Times.ScheduleOn(entry.Occurrence.Day).Exception is { DespiteClosing: true }
            group entry by offering.Id into dates
            select ExemptGroup(dates.Key, dates, goesOn: false);
        return activities.Concat(groups);
    }

    public static ClosingStep EndExemptionOfActivity(ActivityId id, DateOnly day) =>
        new(FormattableString.Invariant($"follow:{id}:{day:O}"), (grains, command) =>
            RefusalOf(grains.Activity(id).OverruleVenueClosing(command, day, goesOn: false, CancellationToken.None))
        );

    public static ClosingStep CancelActivity(ActivityId id, ImmutableArray<DateOnly> days, string reason) =>
        SetDays($"cancel:{id}", id, new(days, IsCancelled: true, reason));

    public static ClosingStep RestoreActivity(ActivityId id, ImmutableArray<DateOnly> days, string reason) =>
        SetDays($"restore:{id}", id, new(days, IsCancelled: false, reason));

    public static ClosingStep ExemptGroup(OfferingId id, IEnumerable<ProgrammeEntry> entries, bool goesOn)
    {
        ImmutableArray<DateOnly> days = [.. entries.Select(it => it.Occurrence.Day).Distinct()];
        return new($"{(goesOn ? "exempt" : "follow")}:{id}", (grains, command) =>
            RefusalOf(grains.Offering(id).ExemptFromClosing(command, days, goesOn, CancellationToken.None))
        );
    }

    public static ClosingStep CancelGroup(OfferingId id, IEnumerable<ProgrammeEntry> entries, string? reason) =>
        ChangeTimes($"cancel:{id}", id, new(StartsOf(entries), IsCancelled: true, reason));

    public static ClosingStep RestoreGroup(OfferingId id, IEnumerable<ProgrammeEntry> entries) =>
        ChangeTimes($"restore:{id}", id, new(StartsOf(entries), IsCancelled: false));

    public static ClosingStep SaveHours(OrganisationId centre, WeeklyException exception, Overlap overlap) =>
        new("hours", (grains, command) =>
            RefusalOf(grains.Hours(centre).AddException(command, exception, overlap, CancellationToken.None))
        );

    public static ClosingStep OpenHouse(OrganisationId centre, Reopening reopening) =>
        new("hours", (grains, command) =>
            RefusalOf(grains.Hours(centre).ReopenDays(command, reopening, CancellationToken.None))
        );

    private static ClosingStep SetDays(string name, ActivityId id, DayChange change) =>
        new(name, (grains, command) =>
            grains.Activity(id).CancelOrRestoreDays(command, change, CancellationToken.None)
        );

    private static ClosingStep ChangeTimes(string name, OfferingId id, TimeCancellation times) =>
        new(name, (grains, command) => grains.Offering(id).CancelTimes(command, times, CancellationToken.None));

    private static ImmutableArray<DatedStart> StartsOf(IEnumerable<ProgrammeEntry> entries) =>
        [.. entries.Select(it => new DatedStart(it.Occurrence.Day, it.Occurrence.Starts))];

    private static async Task<Refusal?> RefusalOf<T>(Task<Outcome<T>> command)
    {
        var outcome = await command;
        return outcome.Refusal;
    }
}
