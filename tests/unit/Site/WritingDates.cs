using System.Globalization;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Site;

public class WritingDates
{
    private static readonly DateTimeOffset now = At("2026-03-01T12:00:00Z");

    [Theory]
    [InlineData("2026-03-05T17:00:00Z", "torsdag 5. mars kl. 18")]
    [InlineData("2026-03-05T17:30:00Z", "torsdag 5. mars kl. 18.30")]
    [InlineData("2026-03-04T23:30:00Z", "torsdag 5. mars kl. 0.30")]
    [InlineData("2027-07-03T16:05:00Z", "lørdag 3. juli 2027 kl. 18.05")]
    public void the_day_and_time_are_written_in_norwegian_local_time(string at, string said) =>
        Assert.Equal(said, NorwegianDates.FormatDateAndTime(At(at), SiteWords.Bokmal, now));

    [Fact]
    public void a_date_in_nynorsk_uses_the_nynorsk_weekday() =>
        Assert.Equal(
            "laurdag 3. juli 2027 kl. 18",
            NorwegianDates.FormatDateAndTime(At("2027-07-03T16:00:00Z"), SiteWords.Nynorsk, now)
        );

    [Theory]
    [InlineData("2026-03-05T17:00:00Z", "2026-03-05T19:30:00Z", "torsdag 5. mars kl. 18–20.30")]
    [InlineData("2026-03-05T08:00:00Z", "2026-03-06T14:00:00Z", "torsdag 5. mars kl. 9 – fredag 6. mars kl. 15")]
    public void a_time_span_is_written_with_its_start_and_end(string from, string to, string said) =>
        Assert.Equal(said, NorwegianDates.FormatDateTimeRange(At(from), At(to), SiteWords.Bokmal, now));

    [Theory]
    [InlineData("2022", "2022")]
    [InlineData("2022-09", "september 2022")]
    [InlineData("2019-09-12", "12. september 2019")]
    [InlineData("2018-10-30/2018-10-31", "30.–31. oktober 2018")]
    [InlineData("2018-10-30/2018-11-02", "30. oktober – 2. november 2018")]
    [InlineData("2018-12-30/2019-01-02", "30. desember 2018 – 2. januar 2019")]
    [InlineData("våren", "våren")]
    public void a_period_is_written_in_words(string period, string said) =>
        Assert.Equal(said, NorwegianDates.FormatPeriod(period, SiteWords.Bokmal));

    private static DateTimeOffset At(string time) => DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);
}
