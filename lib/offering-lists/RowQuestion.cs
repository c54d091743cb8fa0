namespace NetworkBackend.Lists;

/// <summary>What somebody has to say before a row is clear.</summary>
public enum Unclear
{
    NoDay,
    NoTime,
    NoEnd,

    /// <summary>"6–8" can be in the morning and in the evening.</summary>
    MorningOrEvening,

    /// <summary>"15–9" is more often a slip than a night.</summary>
    EndsBeforeItStarts,

    /// <summary>Several days with several times or rhythms, and nothing says which belong together.</summary>
    WhichTimes,

    /// <summary>"18–20 eller 16–23": a cell of a plan has other hours than its row.</summary>
    TwoTimes,

    /// <summary>A date beside other dates or times, or beside words which say that it returns.</summary>
    OneDate,

    /// <summary>A date is not on the weekday beside it.</summary>
    OtherWeekday,

    /// <summary>The row may be about something of the same name that the centre has, or about something new.</summary>
    WhichNamesake,

    /// <summary>The row would move a whole course, change a group's single date, or call something off.</summary>
    ChangeOnItsPage,

    /// <summary>Excel makes a date of "10-12".</summary>
    TimeAsDate,

    /// <summary>"10.01–12.03".</summary>
    DatesOrTimes,

    /// <summary>A date that can be read in two ways: in two years, or with the month first.</summary>
    WhichDate,

    /// <summary>The last day has passed, or is before the first one.</summary>
    IsOver,

    /// <summary>Every second week, but not which.</summary>
    FirstWeek,

    /// <summary>Even weeks from a day in an odd one, or the other way round.</summary>
    OtherWeek,

    /// <summary>Even or odd weeks, shortly before the end of a year with 53 weeks.</summary>
    Week53,
    WeekNumbers,

    /// <summary>Times with different first days, which one offering cannot have.</summary>
    OwnRows,

    /// <summary>"Første mandag", but not of what; or "hver måned", but not when.</summary>
    OfMonth,

    /// <summary>Every third week, or every second month.</summary>
    OtherRhythm,

    /// <summary>The time says every week, and another cell says something else.</summary>
    RhythmElsewhere,
    UnknownWord,
    NoName,
    BrokenCharacter,

    /// <summary>An error of a spreadsheet, such as <c>#REF!</c>.</summary>
    DamagedCell,

    /// <summary>Several names and several times, on lines of their own in the same cells.</summary>
    SeveralInRow,
    NoTown,
    NoSuchTown,
    WhichTown,

    /// <summary>The row has no town, but a word in it or above it may be another town than the centre's.</summary>
    MaybeTown,
    StruckPlace,
    StruckPrice,

    /// <summary>The row has no price, but a text in it or above it names one.</summary>
    PriceElsewhere,
}

/// <summary>A question about a row.</summary>
/// <param name="Kind">What is not clear.</param>
/// <param name="About">The words that it is about, then what may be meant.</param>
public sealed record RowQuestion(Unclear Kind, params ImmutableArray<string> About);
