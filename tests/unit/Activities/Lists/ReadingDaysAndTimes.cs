using System.Globalization;
using NetworkBackend.Lists;
using NetworkBackend.Lists.Times;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Lists;

/// <summary>People write in many ways when something takes place.</summary>
[Trait("Size", "rest")]
public class ReadingDaysAndTimes
{
    /// <summary>A Tuesday.</summary>
    private static readonly DateOnly today = new(2026, 12, 22);

    [Theory]
    [InlineData("mandag 18-20", "1 18:00-20:00")]
    [InlineData("Mandager kl. 18.00–20.00", "1 18:00-20:00")]
    [InlineData("måndag 18:00 til 20:00", "1 18:00-20:00")]
    [InlineData("hver onsdag fra 18 til 20", "3 18:00-20:00")]
    [InlineData("kvar tysdag mellom 18 og 20", "2 18:00-20:00")]
    [InlineData("man. og tors. 1800-2000", "14 18:00-20:00")]
    [InlineData("ma, on, fr 9.30-12", "135 09:30-12:00")]
    [InlineData("mandag–fredag 10–14", "12345 10:00-14:00")]
    [InlineData("Man - tors kl 10 - 14", "1234 10:00-14:00")]
    [InlineData("hverdager 10-14", "12345 10:00-14:00")]
    [InlineData("alle dager 10-14", "0123456 10:00-14:00")]
    [InlineData("mandag 10-12 og 18-20", "1 10:00-12:00;1 18:00-20:00")]
    [InlineData("mandag 10-12, torsdag 18-20", "1 10:00-12:00;4 18:00-20:00")]
    [InlineData("kl. 18-20 mandag og torsdag", "14 18:00-20:00")]
    [InlineData("første mandag i måneden 18-20", "1 18:00-20:00 First")]
    [InlineData("1. og 3. mandag i mnd. 18-20", "1 18:00-20:00 First;1 18:00-20:00 Third")]
    [InlineData("siste torsdag i månaden 12-14", "4 12:00-14:00 Last")]
    [InlineData("hver andre tirsdag i måneden 18-20", "2 18:00-20:00 Second")]
    [InlineData("annenhver tirsdag 18-20 fra 5.1.", "2 18:00-20:00 /2 2027-01-05")]
    [InlineData("Tirsdag 18.00-20.00, annenhver uke fra 12.01.2027", "2 18:00-20:00 /2 2027-01-12")]
    [InlineData("Monday to Friday 6-8 pm", "12345 18:00-20:00")]
    [InlineData("on Mondays 10:00 AM - 2:00 PM", "1 10:00-14:00")]
    [InlineData("fredag 07:00-09:00", "5 07:00-09:00")]
    [InlineData("etter avtale", "")]
    [InlineData("man-ons-fre 10-14", "135 10:00-14:00")]
    [InlineData("man.-fre. 10-14", "12345 10:00-14:00")]
    [InlineData("fredag til søndag 10-14", "056 10:00-14:00")]
    [InlineData("mandag 10-12,15-17", "1 10:00-12:00;1 15:00-17:00")]
    [InlineData("mandag 18,30–20,00", "1 18:30-20:00")]
    [InlineData("mandag 9.05-10.10", "1 09:05-10:10")]
    [InlineData("mandag 10.10-11.10.", "1 10:10-11:10")]
    [InlineData("mandag fra 10.10 til 12", "1 10:10-12:00")]
    [InlineData("hver uke 10-20 mandag", "1 10:00-20:00")]
    [InlineData("mandag 18:00:00-20:00:00", "1 18:00-20:00")]
    [InlineData("fredag 20-24", "5 20:00-00:00")]
    [InlineData("fredag 20-00", "5 20:00-00:00")]
    [InlineData("fredag 20 til midnatt", "5 20:00-00:00")]
    [InlineData("fredag 22-02", "5 22:00-02:00")]
    [InlineData("fredag 20-1", "5 20:00-01:00")]
    [InlineData("fredag 21:00–08:00", "5 21:00-08:00")]
    [InlineData("fredag 15-9 neste dag", "5 15:00-09:00")]
    [InlineData("døgnåpent", "0123456 00:00-00:00")]
    [InlineData("lørdag 00-24", "6 00:00-00:00")]
    [InlineData("helg, hele døgnet", "06 00:00-00:00")]
    [InlineData("24/7", "0123456 00:00-00:00")]
    [InlineData("mandag og annenhver torsdag 18-20 fra 7.1.2027", "1 18:00-20:00;4 18:00-20:00 /2 2027-01-07")]
    [InlineData("1. mandag og 3. torsdag i måneden 18-20", "1 18:00-20:00 First;4 18:00-20:00 Third")]
    [InlineData("tirsdag 18-20 annenhver uke, torsdag 10-12 fra 5.1.2027", "2 18:00-20:00 /2 2027-01-05;4 10:00-12:00")]
    [InlineData(
        "mandag 10-12, annenhver uke på torsdag 18-20 fra 4.1.2027",
        "1 10:00-12:00;4 18:00-20:00 /2 2027-01-04"
    )]
    public void understands(string typed, string times)
    {
        var read = ParsedSchedule.Read(typed, today);

        Assert.Null(read.Question);
        Assert.Equal(
            times,
            string.Join(
                ';',
                read.Times.Times.Select(time =>
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{string.Concat(time.Days.Select(day => (int)day).Order())} {time.Starts:HH:mm}-{time.Ends:HH:mm}"
                    )
                    + (time.OfMonth is { } week ? $" {week}" : "")
                    + (
                        time.Every == 2
                            ? string.Create(CultureInfo.InvariantCulture, $" /2 {read.Times.From:yyyy-MM-dd}")
                            : ""
                    )
                )
            )
        );
    }

    [Theory]
    [InlineData("18-20", "NoDay", "")]
    [InlineData("mandag", "NoTime", "")]
    [InlineData("mandag kl. 18", "NoEnd", "kl. 18")]
    [InlineData("mandag 6-8", "MorningOrEvening", "6–8|18–20")]
    [InlineData("mandag 10-2", "MorningOrEvening", "10–2|10–14")]
    [InlineData("fredag-lørdag 22-02", "WhichTimes", "")]
    [InlineData("fredag 10-14 (11-12)", "WhichTimes", "")]
    [InlineData("fredag 18,3–20", "UnknownWord", "18,3-20")]
    [InlineData("mandag 18-20 fra 01/11/2027", "WhichDate", "01/11/2027|1.11.2027|11.1.2027")]
    [InlineData("fredag 11-1", "MorningOrEvening", "11–1|11–13")]
    [InlineData("fredag kveld 8-10", "MorningOrEvening", "8–10|20–22")]
    [InlineData("fredag 15-9", "EndsBeforeItStarts", "15–9|15–21")]
    [InlineData("fredag 18-8", "EndsBeforeItStarts", "18–8|18–20")]
    [InlineData("fredag 20:00–18:00", "EndsBeforeItStarts", "20–18|18–20")]
    [InlineData("fredag 10-10", "EndsBeforeItStarts", "10–10|10–12")]
    [InlineData("fredag 20-25", "UnknownWord", "20-25")]
    [InlineData("mandag og torsdag 10-12 og 18-20", "WhichTimes", "")]
    [InlineData("tirsdager 12.01.2027 18-20", "OneDate", "12.01.2027")]
    [InlineData("mandag 10.12.2026", "TimeAsDate", "10–12")]
    [InlineData("mandag 10.des", "TimeAsDate", "10–12")]
    [InlineData("mandag 12-Oct", "TimeAsDate", "10–12")]
    [InlineData("annenhver tirsdag 18-20", "FirstWeek", "22.12.2026|29.12.2026")]
    [InlineData("annenhver tirsdag 18-20 fra 1.1.2027", "FirstWeek", "5.1.2027|12.1.2027")]
    [InlineData("mandag okt.14", "TimeAsDate", "10–14")]
    [InlineData("tirsdag i partallsuker 18-20 fra 1.12.2026", "OtherWeek", "1.12.2026|49|22.12.2026")]
    [InlineData("tirsdag i oddetallsuker 18-20", "Week53", "2026|3.1.2027|5.1.2027")]
    [InlineData("tirsdag i partallsuker og torsdag 18-20", "WhichTimes", "")]
    [InlineData("tirsdag 18-20 partallsuker, torsdag 18-20 oddetallsuker", "OwnRows", "")]
    [InlineData("mandag 10-12 fra 4.1.2027, torsdag 18-20 fra 4.3.2027", "OwnRows", "")]
    [InlineData("mandag 18-20 uke 10-20", "WeekNumbers", "uke 10-20")]
    [InlineData("mandag 18-20 hver måned", "OfMonth", "")]
    [InlineData("mandag (dag) 10-12", "UnknownWord", "dag")]
    [InlineData("annenhver dag 10-12", "OtherRhythm", "annenhver dag")]
    [InlineData("mandag 18-20 fra 10.01 til 12.03", "DatesOrTimes", "10.01–12.03")]
    [InlineData("mandag 18-20 fra 15.8.", "WhichDate", "15.8.|15.8.2026|15.8.2027")]
    [InlineData("mandag 18-20 til 15.12.", "WhichDate", "15.12.|15.12.2026|15.12.2027")]
    [InlineData("tirsdag 18-20 fra 1/12/2027", "WhichDate", "1/12/2027|1.12.2027|12.1.2027")]
    [InlineData("mandag 18-20 til 15.12.2026", "IsOver", "15.12.2026")]
    [InlineData("mandag 18-20 fra 31.2.2027", "UnknownWord", "31.2.2027")]
    [InlineData("første mandag 18-20", "OfMonth", "")]
    [InlineData("hver tredje uke, mandag 18-20", "OtherRhythm", "hver tredje uke")]
    [InlineData("mandag 18-20 unntatt ferier", "UnknownWord", "unntatt")]
    public void an_incomplete_or_ambiguous_time_gives_a_question_instead_of_a_guess(
        string typed,
        string question,
        string about
    )
    {
        var read = ParsedSchedule.Read(typed, today);

        Assert.Equal((question, about), (read.Question?.Kind.ToString(), string.Join('|', read.Question?.About ?? [])));
    }

    [Theory]
    [InlineData("2026-12-22", "fra 5.1. til 30.6.", "2027-01-05 2027-06-30")]
    [InlineData("2026-12-22", "til 30. juni", " 2027-06-30")]
    [InlineData("2027-01-10", "fra 1.12.", "2026-12-01 ")]
    [InlineData("2026-12-22", "15.8.–15.6.", "2026-08-15 2027-06-15")]
    [InlineData("2026-12-22", "12.1-30.3", "2027-01-12 2027-03-30")]
    [InlineData("2026-12-22", "1.11.–1.3.2027", "2026-11-01 2027-03-01")]
    [InlineData("2026-12-22", "fra 1.9.2027 til 1. mars", "2027-09-01 2028-03-01")]
    [InlineData("2027-12-22", "til 29.2.", " 2028-02-29")]
    [InlineData("2026-12-22", "fra mandag 11. januar", "2027-01-11 ")]
    [InlineData("2026-12-22", "fra 11/1", "2027-01-11 ")]
    public void a_date_without_a_year_gets_an_assumed_year_and_a_remark(string day, string typed, string period)
    {
        var read = ParsedSchedule.Read($"mandag 18-20 {typed}", DateOnly.Parse(day, CultureInfo.InvariantCulture));

        Assert.Equal(
            period,
            string.Create(CultureInfo.InvariantCulture, $"{read.Times.From:yyyy-MM-dd} {read.Times.Until:yyyy-MM-dd}")
        );
        Assert.Contains(read.Remarks, it => it.Kind == RemarkKind.YearAssumed);
    }

    [Theory]
    [
        InlineData("mandag fra 11. januar 18 til 20"),
        InlineData("mandag fra 11. januar 2000-2200"),
        InlineData("mandag fra 11.1. 18-20")
    ]
    public void an_hour_after_a_date_is_not_read_as_a_year(string typed) =>
        Assert.Equal(new DateOnly(2027, 1, 11), ParsedSchedule.Read(typed, today).Times.From);

    /// <summary>2026 and 2032 have 53 weeks.</summary>
    [Theory]
    [
        InlineData("tirsdag i partallsuker 18-20", 0),
        InlineData("søndag 18-20 (oddetallsuker)", 1),
        InlineData("like uker: mandag og fredag 10-12", 0)
    ]
    [InlineData("tysdag 18-20 oddetalsveker, torsdag 10-12", 1)]
    public void even_or_odd_weeks_follow_the_iso_week_numbers_and_end_at_week_53(string typed, int remainder)
    {
        var days = Enumerable.Range(0, 150).Select(it => new DateOnly(2026, 1, 1).AddDays(it * 3));
        var read = days.Select(day => (Day: day, Read: ParsedSchedule.Read(typed, day)))
            .Where(it => it.Read.Question is null)
            .ToArray();

        Assert.InRange(read.Length, 120, 149);
        Assert.All(read, sample =>
        {
            var (times, time) = (sample.Read.Times, sample.Read.Times.Times[0]);
            var all = Enumerable
                .Range(0, times.Until!.Value.DayNumber - sample.Day.DayNumber + 1)
                .Select(sample.Day.AddDays)
                .Where(day => time.Days.Contains(day.DayOfWeek));
            Assert.Equal(
                all.Where(day => ISOWeek.GetWeekOfYear(day) % 2 == remainder),
                all.Where(day => times.AppliesOn(day) && time.FallsOn(day, times.From))
            );
            Assert.Equal(RemarkKind.EndsWithWeek53, Assert.Single(sample.Read.Remarks).Kind);
        });
    }
}
