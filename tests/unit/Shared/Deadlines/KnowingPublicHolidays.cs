using System.Globalization;
using NetworkBackend.Deadlines;

namespace NetworkBackend.Tests.Deadlines;

public class KnowingPublicHolidays
{
    [Theory]
    [InlineData("2000-04-23")]
    [InlineData("2024-03-31")]
    [InlineData("2026-04-05")]
    [InlineData("2027-03-28")]
    [InlineData("2028-04-16")]
    [InlineData("2038-04-25")]
    public void easter_sunday_is_computed_correctly_for_known_years(string easter) =>
        Assert.Equal(Day(easter), PublicHolidays.EasterOf(Day(easter).Year));

    [Fact]
    public void the_public_holidays_of_2027_fall_on_the_expected_dates() =>
        Assert.Equal(
            ["01-01", "03-25", "03-26", "03-28", "03-29", "05-01", "05-06", "05-16", "05-17", "12-25", "12-26"],
            Enumerable
                .Range(0, 365)
                .Select(new DateOnly(2027, 1, 1).AddDays)
                .Where(it => PublicHolidays.On(it) is not null)
                .Select(it => it.ToString("MM-dd", CultureInfo.InvariantCulture))
        ); // 17 May 2027 is also 2. pinsedag

    [Fact]
    public void a_holiday_is_named_in_bokmal_nynorsk_and_english() =>
        Assert.Equal(new("Skjærtorsdag", "Skjertorsdag", "Maundy Thursday"), PublicHolidays.On(Day("2027-03-25")));

    [Theory]
    [InlineData("2026-12-24", true)]
    [InlineData("2026-12-31", true)]
    [InlineData("2027-03-27", true)]
    [InlineData("2027-05-15", false)]
    [InlineData("2026-12-23", false)]
    public void holiday_eves_are_recognised_and_are_not_public_holidays(string day, bool isOne)
    {
        Assert.Equal(isOne, PublicHolidays.EveOn(Day(day)) is not null);
        Assert.Null(PublicHolidays.On(Day(day)));
    }

    private static DateOnly Day(string text) => DateOnly.Parse(text, CultureInfo.InvariantCulture);
}
