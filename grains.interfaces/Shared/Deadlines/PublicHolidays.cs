namespace NetworkBackend.Deadlines;

/// <summary>The name of a day, in the languages of the interface.</summary>
public sealed record NamedDay(string Bokmal, string Nynorsk, string English)
{
    internal NamedDay(string norwegian, string english)
        : this(norwegian, norwegian, english) { }
}

/// <summary>
/// The public holidays of Norway, computed for any year, and the days on which many close although they are none.
/// </summary>
public static class PublicHolidays
{
    private static readonly NamedDay newYear = new("1. nyttårsdag", "New Year’s Day");
    private static readonly NamedDay labourDay = new("1. mai", "Labour Day");
    private static readonly NamedDay constitutionDay = new("17. mai", "Constitution Day");
    private static readonly NamedDay christmasDay = new("1. juledag", "Christmas Day");
    private static readonly NamedDay boxingDay = new("2. juledag", "Boxing Day");
    private static readonly NamedDay maundyThursday = new("Skjærtorsdag", "Skjertorsdag", "Maundy Thursday");
    private static readonly NamedDay goodFriday = new("Langfredag", "Good Friday");
    private static readonly NamedDay easterSunday = new("1. påskedag", "Easter Sunday");
    private static readonly NamedDay easterMonday = new("2. påskedag", "Easter Monday");
    private static readonly NamedDay ascension = new("Kristi himmelfartsdag", "Ascension Day");
    private static readonly NamedDay whitSunday = new("1. pinsedag", "Whit Sunday");
    private static readonly NamedDay whitMonday = new("2. pinsedag", "Whit Monday");

    private static readonly NamedDay christmasEve = new("Julaften", "Julaftan", "Christmas Eve");
    private static readonly NamedDay newYearsEve = new("Nyttårsaften", "Nyttårsaftan", "New Year’s Eve");
    private static readonly NamedDay easterSaturday = new("Påskeaften", "Påskeaftan", "Easter Saturday");

    /// <summary>The public holiday on a day; null for none. If two fall together, the one with a fixed date.</summary>
    public static NamedDay? On(DateOnly day) =>
        (day.Month, day.Day) switch
        {
            (1, 1) => newYear,
            (5, 1) => labourDay,
            (5, 17) => constitutionDay,
            (12, 25) => christmasDay,
            (12, 26) => boxingDay,
            _ => (day.DayNumber - EasterOf(day.Year).DayNumber) switch
            {
                -3 => maundyThursday,
                -2 => goodFriday,
                0 => easterSunday,
                1 => easterMonday,
                39 => ascension,
                49 => whitSunday,
                50 => whitMonday,
                _ => null,
            },
        };

    /// <summary>
    /// 24 and 31 December and Easter Saturday, which are no public holidays, although many close; null for other days.
    /// </summary>
    public static NamedDay? EveOn(DateOnly day) =>
        (day.Month, day.Day) switch
        {
            (12, 24) => christmasEve,
            (12, 31) => newYearsEve,
            _ => day.AddDays(1) == EasterOf(day.Year) ? easterSaturday : null,
        };

    /// <summary>Easter Sunday in the Gregorian calendar (Oudin, 1940).</summary>
    public static DateOnly EasterOf(int year)
    {
        var golden = year % 19;
        var century = year / 100;
        var epact = (century - (century / 4) - (((8 * century) + 13) / 25) + (19 * golden) + 15) % 30;
        var fullMoon = epact - (epact / 28 * (1 - (29 / (epact + 1) * ((21 - golden) / 11))));
        var weekday = (year + (year / 4) + fullMoon + 2 - century + (century / 4)) % 7;
        return new DateOnly(year, 3, 28).AddDays(fullMoon - weekday);
    }
}
