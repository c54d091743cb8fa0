using NetworkBackend.Offerings;

namespace NetworkBackend.VisitCounts;

/// <summary>The facts that a decision about visits needs.</summary>
/// <param name="Centre">The organisation whose visits they are.</param>
/// <param name="IsCentre">False for an unknown organisation, and for a member.</param>
/// <param name="Today">The day in Norway.</param>
internal sealed record VisitContext(Caller By, OrganisationId Centre, bool IsCentre, DateOnly Today)
{
    /// <summary>The centre's groups, if a change names any.</summary>
    public ImmutableArray<OfferingId> OwnGroups { get; init; } = [];
}

/// <summary>A centre's numbers of visits, and their rules.</summary>
internal sealed record VisitBook
{
    public static VisitBook Empty { get; } = new();

    public ImmutableArray<VisitCount> Counts { get; init; } = [];

    public Decision<VisitEvent> Count(VisitContext context, ImmutableArray<VisitCountChange> changes)
    {
        if (!context.By.MayEditFor(context.Centre))
        {
            return VisitRefusals.NotAnEditor;
        }

        if (!context.IsCentre)
        {
            return VisitRefusals.NoSuchCentre;
        }

        if (changes.DistinctBy(it => it.Tally).Count() < changes.Length)
        {
            return VisitRefusals.Twice;
        }

        var stored = Counts.ToDictionary(it => it.Tally, it => (int?)it.Visits);
        var refusals = changes.Select(it => Check(context, it, stored.GetValueOrDefault(it.Tally))).ToArray();
        if (refusals.FirstOrDefault(it => it is not null) is { } refusal)
        {
            var refused = refusals.Index().Where(it => it.Item?.Code == refusal.Code);
            return refusal with { Elements = [.. refused.Select(it => it.Index)] };
        }

        ImmutableArray<VisitEvent> events =
        [
            .. from change in changes
            where change.Visits != stored.GetValueOrDefault(change.Tally)
            select new VisitsCounted(change.Tally.First, change.Tally.IsMonth, change.Tally.Offering, change.Visits),
        ];
        return events;
    }

    public Outcome<VisitYear> ReadYear(VisitContext context, int year) =>
        context switch
        {
            _ when !context.By.MayReadFor(context.Centre) => VisitRefusals.NotStaff,
            { IsCentre: false } => VisitRefusals.NoSuchCentre,
            _ => SumYear(year, context.Today),
        };

    public VisitYear SumYear(int year, DateOnly today)
    {
        var counts = Counts.Where(it => it.Tally.First.Year == year).OrderBy(it => it.Tally.First).ToImmutableArray();
        var ofHouse = counts.Where(it => it.Tally.Offering is null).ToLookup(it => it.Tally.First.Month);
        var begunMonths = year.CompareTo(today.Year) switch
        {
            < 0 => 12,
            0 => today.Month,
            _ => 0,
        };
        var months = Enumerable.Range(1, begunMonths).Select(it => SumMonth(new(year, it, 1), ofHouse[it]));
        return new(year, [.. months], counts);
    }

    public VisitBook With(VisitEvent change)
    {
        if (change is not VisitsCounted counted)
        {
            return this;
        }

        VisitTally tally = new(counted.First, counted.IsMonth, counted.Offering);
        var others = Counts.RemoveAll(it => it.Tally == tally);
        return this with { Counts = counted.Visits is { } visits ? others.Add(new(tally, visits)) : others };
    }

    private static Refusal? Check(VisitContext context, VisitCountChange change, int? stored) =>
        change switch
        {
            _ when change.Visits == stored => null,
            { Visits: < 0 or > VisitTally.MaxVisits } => VisitRefusals.OutOfRange,
            { Tally.Offering: not null, Tally.IsMonth: false } => VisitRefusals.NoSuchGroup,
            { Tally.Offering: { } group } when !context.OwnGroups.Contains(group) => VisitRefusals.NoSuchGroup,
            _ when !change.Tally.IsRecentOn(context.Today) => VisitRefusals.TooOld,
            { Visits: not null } when !change.Tally.CanBeCountedOn(context.Today) => VisitRefusals.TooEarly,
            { IsConditional: true } when change.Shown != stored => VisitRefusals.CountedMeanwhile,
            _ => null,
        };

    private static VisitMonth SumMonth(DateOnly first, IEnumerable<VisitCount> counts)
    {
        var days = counts.Where(it => !it.Tally.IsMonth).ToArray();
        var total = counts.FirstOrDefault(it => it.Tally.IsMonth);
        int? sumOfDays = days.Length == 0 ? null : days.Sum(it => it.Visits);
        return new(first, days.Length, total?.Visits ?? sumOfDays, IsTotal: total is not null);
    }
}
