namespace NetworkBackend.Lists;

/// <summary>What the reader has assumed or left out. People see it before they publish.</summary>
public enum RemarkKind
{
    /// <summary>A date had no year.</summary>
    YearAssumed,

    /// <summary>
    /// Even or odd weeks end with a year that has 53 weeks, because every second week would be the wrong ones after it.
    /// </summary>
    EndsWithWeek53,

    /// <summary>A plan has only starts, so the row ends when the next one starts.</summary>
    EndAssumed,

    /// <summary>The row names no town, so it got the centre's.</summary>
    TownOfCentre,

    /// <summary>The row has only a start, so it lasts as long as the group does now.</summary>
    LengthKept,

    /// <summary>The town after a street address is far from the centre.</summary>
    FarAway,

    /// <summary>Text in a column without a heading.</summary>
    OutsideColumns,

    /// <summary>The row says that it does not take place. It is left out unless somebody takes it in.</summary>
    CalledOff,
}

/// <summary>A remark about a row.</summary>
/// <param name="Kind">What was assumed or left out.</param>
/// <param name="About">The words that it is about.</param>
public sealed record RowRemark(RemarkKind Kind, params ImmutableArray<string> About);
