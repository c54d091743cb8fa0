namespace NetworkBackend.Tests.Agendas.Reconciling;

/// <summary>A way in which a centre's programme reaches the server, for <see cref="RandomProgramme"/>.</summary>
internal interface IProgrammeEntrance
{
    /// <summary>True if it can cancel single dates of a group.</summary>
    bool CancelsDates { get; }

    /// <summary>True if an item that it has dropped returns when it has the item again.</summary>
    bool BringsBack { get; }

    /// <summary>
    /// Sends the whole programme, and does what staff must do for all of it to apply at once. What it had last time,
    /// and now lacks, is ended or cancelled.
    /// </summary>
    Task Send(ImmutableArray<PlannedGroup> groups, ImmutableArray<PlannedEvent> events);
}

/// <summary>A weekly group of one hour in Hamar. Its title identifies it, and never changes.</summary>
internal sealed record PlannedGroup(string Title, DayOfWeek Day, int Hour, ImmutableArray<DateOnly> CancelledDates);

/// <summary>A single event of one hour in Hamar. Its title identifies it, and never changes.</summary>
internal sealed record PlannedEvent(string Title, DateOnly Day, int Hour);
