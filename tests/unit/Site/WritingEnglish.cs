using System.Globalization;
using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Desk.Activities.Schedules;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpeningHours;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Site;

public class WritingEnglish
{
    private static readonly SiteWords english = SiteWords.English;

    [Theory]
    [InlineData("2026-03-05T17:00Z", "2026-03-05T19:30Z", "Thursday 5 March at 18:00–20:30")]
    [InlineData(
        "2027-07-03T07:05Z",
        "2027-07-04T10:00Z",
        "Saturday 3 July 2027 at 09:05 – Sunday 4 July 2027 at 12:00"
    )]
    public void an_english_time_span_names_the_month_and_uses_norwegian_time(string from, string to, string said) =>
        Assert.Equal(said, NorwegianDates.FormatDateTimeRange(At(from), At(to), english, At("2026-03-01T12:00Z")));

    [Theory]
    [InlineData("2022-05", "May 2022")]
    [InlineData("2018-10-30/2018-10-31", "30–31 October 2018")]
    [InlineData("2018-10-30/2018-11-02", "30 October – 2 November 2018")]
    public void an_english_date_has_no_full_stop_after_the_day(string period, string said) =>
        Assert.Equal(said, NorwegianDates.FormatPeriod(period, english));

    [Theory]
    [InlineData("2026-12-23T23:00Z", "Open 24 hours, Christmas Eve")]
    [InlineData("2026-12-24T17:00Z", "18:00–24:00, Christmas Eve")]
    public void english_opening_hours_name_midnight_and_the_holiday(string opens, string said)
    {
        OpeningDay day = new(
            new(2026, 12, 24),
            [new(At(opens), At("2026-12-24T23:00Z"))],
            "Julaften",
            "Julaftan",
            ReasonInEnglish: "Christmas Eve"
        );
        Assert.Equal(said, english.DescribeHours(day));
    }

    [Theory]
    [
        InlineData("5 May"),
        InlineData("Wednesday"),
        InlineData("Wednesday, 5th May 2027:"),
        InlineData("Day 2"),
        InlineData("5. mai")
    ]
    public void english_days_and_times_are_parsed_in_a_programme(string day)
    {
        var read = ProgrammeParser.Parse(
            $"{day}\n10:00 to 11:30 Welcome",
            new(2027, 5, 4, 9, 0, 0),
            new(2027, 5, 5, 16, 0, 0),
            TimeSpan.Zero
        );
        Assert.Equal(
            new(new(2027, 5, 5, 10, 0, 0), new(2027, 5, 5, 11, 30, 0), "Welcome"),
            Assert.Single(read.Sessions)
        );
    }

    [Fact]
    public void norwegian_user_text_in_an_english_sentence_is_escaped_and_marked_with_lang() =>
        Assert.Equal(
            "Closed, <span lang=\"no\">på &lt;tur&gt;</span>",
            LanguageMarks.MarkLanguageOfUserText("Closed, på <tur>", "no", null, "jul", "på <tur>").Value
        );

    [Theory]
    [
        InlineData("/sentre", "/en/sentre"),
        InlineData("/tilbud?sted=Hamar", "/en/tilbud?sted=Hamar"),
        InlineData("/nn/om", "/nn/om")
    ]
    [
        InlineData("/filer/hefte.pdf", "/filer/hefte.pdf"),
        InlineData("https://help.example/om", "https://help.example/om")
    ]
    public void help_links_on_english_pages_lead_to_english_pages(string typed, string address) =>
        Assert.Equal(address, new SiteLinks("/en").LocaliseKnownSitePath(typed));

    private static DateTimeOffset At(string time) => DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);
}
