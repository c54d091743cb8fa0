using NetworkBackend.Activities;
using NetworkBackend.Updates;

namespace NetworkBackend.Agendas;

/// <summary>An organisation's own entries that have a choice. Pure.</summary>
internal sealed class ChosenProgramme(ImmutableArray<ProgrammeEntry> entries, ImmutableArray<ProgrammeChoice> choices)
{
    public IEnumerable<ProgrammeEntry> All => entries.Where(it => ChoiceFor(it) is not null);

    public static bool MayChange(Caller by, ProgrammeEntry entry) =>
        (entry.Occurrence.Activity is null || by.MayWriteActivities()) && (!IsOfGroup(entry) || by.MayWriteOfferings());

    /// <summary>True also for an activity that gives seats to an own group.</summary>
    public static bool IsOfGroup(ProgrammeEntry entry) => entry.Occurrence.Offering?.Id.Value == entry.Item;

    public static IEnumerable<(ActivityView Activity, ImmutableArray<DateOnly> Days)> DaysByActivity(
        IEnumerable<ProgrammeEntry> entries
    ) =>
        from entry in entries
        where entry.Occurrence.Activity is not null
        group entry.Occurrence by entry.Occurrence.Activity!.Id into days
        select (days.First().Activity!, days.Select(it => it.Day).Distinct().ToImmutableArray());

    /// <summary>Null if the entry has no choice.</summary>
    public bool? GoesAhead(ProgrammeEntry entry) => ChoiceFor(entry)?.GoesAhead;

    /// <summary>Refuses a choice that names nothing, or that the caller's permissions do not cover.</summary>
    public Refusal? CheckChoices(Caller by)
    {
        if (choices.FirstOrDefault(it => !EntriesOf(it).Any() || IsContradicted(it)) is { } unknown)
        {
            return ClosingRefusals.UnknownItem(unknown.Item);
        }

        return All.All(it => MayChange(by, it)) ? null : ClosingRefusals.OutOfScope;
    }

    /// <summary>Refuses the first choice that its entries make impossible.</summary>
    public Refusal? CheckPossible(Func<ProgrammeChoice, ProgrammeEntry[], bool> isImpossible) =>
        choices.FirstOrDefault(it => isImpossible(it, [.. EntriesOf(it)])) is { } choice
            ? ClosingRefusals.ChoiceImpossible(choice.Item)
            : null;

    private static bool NamesEntry(ProgrammeChoice choice, ProgrammeEntry entry) =>
        entry.IsOwn && (choice.Item == entry.Item || choice.Item == entry.Occurrence.Activity?.Id.Value);

    /// <summary>A group's own time reappears when its activity is cancelled, and shares its choice.</summary>
    private ProgrammeChoice? ChoiceFor(ProgrammeEntry entry) =>
        choices.FirstOrDefault(it => NamesEntry(it, entry))
        ?? choices.FirstOrDefault(it => EntriesOf(it).Any(named => IsSameRow(named, entry)));

    private static bool IsSameRow(ProgrammeEntry one, ProgrammeEntry other) =>
        (one.RowKey, one.Occurrence.Day) == (other.RowKey, other.Occurrence.Day);

    private bool IsContradicted(ProgrammeChoice choice) =>
        choices.Any(it => it.Item == choice.Item && it.GoesAhead != choice.GoesAhead);

    private IEnumerable<ProgrammeEntry> EntriesOf(ProgrammeChoice choice) =>
        entries.Where(it => NamesEntry(choice, it));
}
