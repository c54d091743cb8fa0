using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>The part of an organisation's programme that a closing or a reopening is about.</summary>
/// <param name="From">The first day in Norway.</param>
/// <param name="Until">The last day, inclusive.</param>
/// <param name="Planned">The closing or the other hours to save; null to leave the hours as they are.</param>
/// <param name="Overlap">What becomes of other exceptions on these days.</param>
[GenerateSerializer, Immutable, Alias("closing-scope")]
public sealed partial record ClosingScope(
    DateOnly From,
    DateOnly Until,
    WeeklyException? Planned = null,
    Overlap Overlap = Overlap.Ask
)
{
    /// <summary>The one row to cancel or restore, by its key or its activity's id; null for all.</summary>
    [Id(0)]
    public string? OnlyRow { get; init; }

    /// <summary>False for the other rows, if it is about only one.</summary>
    public bool Includes(ProgrammeEntry entry) =>
        OnlyRow is null || OnlyRow == entry?.RowKey || OnlyRow == entry?.Occurrence.Activity?.Id.Value;

    /// <summary>Returns whether a closing asks about an entry.</summary>
    public bool AsksAbout(ProgrammeEntry entry) =>
        OnlyRow is null ? entry is { IsAffectedByClosing: true } : Includes(entry);

    /// <summary>Returns whether a reopening asks about an entry.</summary>
    public bool AsksToRestore(ProgrammeEntry entry) => entry is { IsCalledOff: true } && Includes(entry);
}

/// <summary>What becomes of a group or an activity on the days in question.</summary>
/// <param name="Item">Its <see cref="ProgrammeEntry.Item"/>, or the id of an activity that gives a group seats.</param>
/// <param name="GoesAhead">True if it takes place, and false if it is cancelled.</param>
[GenerateSerializer, Immutable, Alias("programme-choice")]
public sealed partial record ProgrammeChoice(string Item, bool GoesAhead);

/// <summary>The request to close the house, or to cancel rows of its programme, or both.</summary>
/// <param name="Scope">The days, and the hours to save.</param>
/// <param name="Choices">Without one, a group in the house is cancelled, and an activity says to ring first.</param>
/// <param name="Reason">The reason for the hours and the cancellations; null for none.</param>
/// <param name="BasedOn">The <see cref="ScopedProgramme.Version"/> that the choices answer; null for any.</param>
[GenerateSerializer, Immutable, Alias("day-closing")]
public sealed partial record DayClosing(
    ClosingScope Scope,
    ImmutableArray<ProgrammeChoice> Choices,
    string? Reason,
    string? BasedOn = null
)
{
    /// <summary>See <see cref="WeeklyException.ReasonIsPublic"/>.</summary>
    [Id(0)]
    public bool? ReasonIsPublic { get; init; }
}

/// <summary>The request to open the house after all, or to undo cancellations, or both.</summary>
/// <param name="Scope">The days. It has no planned hours.</param>
/// <param name="Choices">One for each cancellation that the caller can undo.</param>
/// <param name="House">The change to the hours; null for none.</param>
/// <param name="BasedOn">The <see cref="ScopedProgramme.Version"/> that the choices answer; null for any.</param>
[GenerateSerializer, Immutable, Alias("day-reopening")]
public sealed partial record DayReopening(
    ClosingScope Scope,
    ImmutableArray<ProgrammeChoice> Choices,
    Reopening? House,
    string? BasedOn = null
);

/// <summary>The programme of some days.</summary>
/// <param name="Entries">Earliest first, also those that have ended today.</param>
/// <param name="Version">Differs after a change that may call for other choices.</param>
[GenerateSerializer, Immutable, Alias("scoped-programme")]
public sealed partial record ScopedProgramme(ImmutableArray<ProgrammeEntry> Entries, string Version);

/// <summary>What has become of an accepted closing or reopening.</summary>
/// <param name="IsFinished">False if a fault has interrupted it. It then finishes by itself.</param>
/// <param name="Chosen">The entries of the items with a choice, as they are now. Empty until it is finished.</param>
/// <param name="Skipped">Why a step was left out, because its item had changed meanwhile; null if none was.</param>
[GenerateSerializer, Immutable, Alias("closing-result")]
public sealed partial record ClosingResult(bool IsFinished, ImmutableArray<ProgrammeEntry> Chosen, Refusal? Skipped)
{
    /// <summary>What people read about a closing; null for nothing, and for a reopening.</summary>
    [Id(0)]
    public string? Reason { get; init; }
}
