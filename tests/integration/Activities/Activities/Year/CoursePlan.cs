namespace NetworkBackend.Tests.Activities.Year;

/// <summary>What is true of a course, as the test has made it. It meets in the evening.</summary>
/// <param name="Address">The address of the centre.</param>
internal sealed record CoursePlan(ImmutableSortedSet<DateOnly> Days, string Address)
{
    public ImmutableHashSet<DateOnly> ClosedDays { get; init; } = [];

    /// <summary>The place; null in the centre's house.</summary>
    public string? Elsewhere { get; init; }

    public bool IsOnline { get; init; }

    public bool IsCancelled { get; init; }

    public int Seats { get; init; } = 2;

    public string Place => IsOnline ? "på nett" : Elsewhere ?? Address;

    public DateOnly[] Coming(DateOnly today) => IsCancelled ? [] : [.. Days.Where(it => it >= today)];

    public DateOnly[] InDoubt(DateOnly today) =>
        IsOnline || Elsewhere is not null ? [] : [.. Coming(today).Where(ClosedDays.Contains)];

    /// <summary>The coming days that differ. A moved day has the date that people knew.</summary>
    public DateOnly[] ChangedSince(CoursePlan before, DateOnly today)
    {
        var touchesAll = (Place, IsCancelled) != (before.Place, before.IsCancelled);
        var otherDoubts = InDoubt(today).ToImmutableHashSet().SymmetricExcept(before.InDoubt(today));
        var known = before.Days.Where(it => it >= today);
        return [.. known.Where(it => touchesAll || !Days.Contains(it) || otherDoubts.Contains(it))];
    }

    /// <summary>All that somebody needs to know on a day.</summary>
    public string Summary(DateOnly today) =>
        IsCancelled
            ? "cancelled"
            : $"{Place}: {string.Join(' ', Coming(today))}; in doubt: {string.Join(' ', InDoubt(today))}";
}

/// <summary>Somebody who has signed up.</summary>
internal sealed record CourseGuest(string Id, string Link, string? Email)
{
    /// <summary>What was true when they signed up, or when staff last rang them.</summary>
    public required CoursePlan Told { get; set; }
}
