using NetworkBackend.Activities;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Matching;

/// <summary>The rows that are about one group or activity. Without either, and without a question, it is new.</summary>
/// <param name="Rows">At least one. A plan has a row for each time of a group.</param>
internal sealed record ListMatch(ImmutableArray<ImportedRow> Rows)
{
    public OfferingView? Group { get; init; }

    public ActivityView? Activity { get; init; }

    /// <summary>What somebody has to say before the row can be saved; null if all is clear.</summary>
    public RowQuestion? Question { get; init; }

    /// <summary>For <see cref="Unclear.WhichNamesake"/>: the groups that may be meant.</summary>
    public ImmutableArray<OfferingView> GroupChoices { get; init; } = [];

    /// <summary>The same for activities.</summary>
    public ImmutableArray<ActivityView> ActivityChoices { get; init; } = [];

    /// <summary>True if another row of its name waits for staff, so that its own rows may lack a time.</summary>
    public bool MayBeIncomplete { get; init; }

    /// <summary>True for a new row with the name of a group that staff have ended. The list may be outdated.</summary>
    public bool RevivesEndedGroup { get; init; }

    /// <summary>
    /// True for a new row beside a group of its name that other rows are about. That group may be for members, or
    /// withhold its address, and a new one would do neither.
    /// </summary>
    public bool IsSecondOfItsName { get; init; }

    /// <summary>True if its rows differ in their price or place, of which an item has one.</summary>
    public bool HasDisagreeingRows =>
        Rows.DistinctBy(it => (it.Facts?.Price, Names.Normalise(it.Fields.Place + it.Address))).Count() > 1;

    public ImportedRow FirstRow => Rows[0];

    /// <summary>The id of the group or the activity; null for neither.</summary>
    public string? ItemId => Group?.Id.Value ?? Activity?.Id.Value;

    /// <summary>Its rows' weekly times together. Where their periods differ, each time has its own.</summary>
    public WeeklyTimes Times
    {
        get
        {
            var all = Rows.Select(it => it.Facts!.Times).ToArray();
            if (all.DistinctBy(it => (it.From, it.Until)).Count() == 1)
            {
                return all[0] with { Times = [.. all.SelectMany(it => it.Times).Distinct()] };
            }

            var times = all.SelectMany(week =>
                week.Times.Select(it => it with { From = week.From, Until = week.Until })
            );
            return new([.. times.Distinct()], Exceptions: []);
        }
    }
}
