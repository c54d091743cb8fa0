using System.Globalization;
using System.Text;
using System.Text.Json;
using NetworkBackend.Formats.CalendarReading;
using NetworkBackend.Tests.Faults;
using static NetworkBackend.Tests.ExternalCalendars.PublishedCalendars;

namespace NetworkBackend.Tests.ExternalCalendars.Reading;

public class ReadingPublishedCalendars
{
    private const string Windows = "W. Europe Standard Time";

    private const string Walk = """
        UID:walk@example.org
        SUMMARY:Turgruppe
        DTSTART;TZID=Europe/Oslo:20261105T110000
        DTEND;TZID=Europe/Oslo:20261105T130000
        """;

    private static readonly DateOnly today = new(2026, 11, 3);

    [Theory]
    [InlineData(Windows, Windows)]
    [InlineData("Romance Standard Time", "\"Romance Standard Time\"")]
    [InlineData("Customized Time Zone", "Customized Time Zone")]
    [InlineData("tzone://Microsoft/Custom", "\"tzone://Microsoft/Custom\"")]
    [InlineData("(UTC+01:00) Amsterdam\\, Berlin\\, Roma", "\"(UTC+01:00) Amsterdam, Berlin, Roma\"")]
    [InlineData("(UTC+01:00) Oslo", "(UTC+01:00) Oslo")]
    [InlineData("", "")]
    public void an_outlook_series_keeps_its_hour_in_summer_time(string definedAs, string namedAs)
    {
        var entry = ReadOne(
            Outlook(
                definedAs,
                $"""
                RRULE:FREQ=WEEKLY;UNTIL=20270408T090000Z;INTERVAL=1;BYDAY=TH;WKST=MO
                EXDATE;TZID={namedAs}:20270325T110000,20270401T110000
                UID:040000008200E00074C5B7101A82E008000000001111111111111111000000000000000
                 010000000AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
                SUMMARY;LANGUAGE=nb-NO:Turgruppe
                DTSTART;TZID={namedAs}:20270318T110000
                DTEND;TZID={namedAs}:20270318T130000
                CLASS:PUBLIC
                """
            )
        );

        Assert.Equal(
            ["18.03 11:00–13:00", "25.03 11:00–13:00 cancelled", "01.04 11:00–13:00 cancelled", "08.04 11:00–13:00"],
            DatesOf(entry)
        );
        Assert.Equal(new DateOnly(2027, 4, 8), entry.Rhythm!.Until);
    }

    [Theory]
    [InlineData("DTSTART:20261110T170000Z\nDTEND:20261110T190000Z", "10.11 18:00–20:00")]
    [InlineData("DTSTART:20270420T170000Z\nDTEND:20270420T190000Z", "20.04 19:00–21:00")]
    [InlineData("DTSTART:20270420T170000\nDURATION:PT90M", "20.04 17:00–18:30")]
    [InlineData("DTSTART;TZID=Europe/London:20261110T170000\nDTEND:20261110T190000Z", "10.11 18:00–20:00")]
    [InlineData("DTSTART;TZID=FLE Standard Time:20261110T170000\nDURATION:PT1H", "10.11 16:00–17:00")]
    public void a_single_event_gets_norwegian_times(string times, string expected)
    {
        var entry = ReadOne(Google($"UID:1@google.com\nSUMMARY:Bowling\n{times}"));

        Assert.Equal([expected], DatesOf(entry));
        Assert.False(entry.IsSeries);
    }

    [Theory]
    [InlineData("DTSTART;VALUE=DATE:20270327\nDTEND;VALUE=DATE:20270330", 3)]
    [InlineData("DTSTART;VALUE=DATE:20270327", 1)]
    public void whole_days_end_at_the_midnight_after_the_last(string times, int days)
    {
        var date = Assert.Single(ReadOne(Outlook(Windows, $"UID:1\nSUMMARY:Hyttetur\n{times}")).Dates);

        Assert.True(date.IsWholeDays);
        Assert.Equal((new DateTime(2027, 3, 27), new DateTime(2027, 3, 27).AddDays(days)), (date.Starts, date.Ends));
    }

    [Fact]
    public void a_recurrence_id_moves_or_cancels_one_date()
    {
        var entry = ReadOne(
            Google(
                "UID:walk@example.org\nRECURRENCE-ID:20261112T100000Z\nSUMMARY:Turgruppe\nLOCATION:Stasjonen\n"
                    + "DTSTART:20261113T110000Z\nDTEND:20261113T130000Z",
                $"{Walk}\nRRULE:FREQ=WEEKLY;COUNT=4",
                "UID:walk@example.org\nRECURRENCE-ID;TZID=Europe/Oslo:20261119T110000\nSTATUS:CANCELLED"
            )
        );

        Assert.Equal(
            ["05.11 11:00–13:00", "13.11 12:00–14:00", "19.11 11:00–13:00 cancelled", "26.11 11:00–13:00"],
            DatesOf(entry)
        );
        Assert.Equal((new DateOnly(2026, 11, 12), "Stasjonen"), (entry.Dates[1].UsualDay, entry.Dates[1].Place));
    }

    [Fact]
    public void an_exception_without_its_series_is_read()
    {
        var entry = ReadOne(Outlook(Windows, $"{Walk}\nRECURRENCE-ID;TZID={Windows}:20261104T110000"));

        Assert.Equal(["05.11 11:00–13:00"], DatesOf(entry));
    }

    [Fact]
    public void a_cancelled_series_has_only_cancelled_dates()
    {
        var entry = ReadOne(Google($"{Walk}\nRRULE:FREQ=WEEKLY;COUNT=2\nSTATUS:CANCELLED"));

        Assert.Equal(["05.11 11:00–13:00 cancelled", "12.11 11:00–13:00 cancelled"], DatesOf(entry));
    }

    [Theory]
    [InlineData("FREQ=WEEKLY", "Thursday every 1")]
    [InlineData("FREQ=WEEKLY;WKST=SU;INTERVAL=2;BYDAY=TH,MO", "Monday Thursday every 2")]
    [InlineData("FREQ=DAILY;BYDAY=TH,FR", "Thursday Friday every 1")]
    [InlineData("FREQ=MONTHLY;BYDAY=1TH", "Thursday every 1 First")]
    [InlineData("FREQ=MONTHLY;INTERVAL=1;BYDAY=TH;BYSETPOS=-1", "Thursday every 1 Last")]
    [InlineData("FREQ=WEEKLY;WKST=SU;INTERVAL=2;BYDAY=SU,TH", null)]
    [InlineData("FREQ=WEEKLY;INTERVAL=3", null)]
    [InlineData("FREQ=MONTHLY;BYMONTHDAY=5", null)]
    [InlineData("FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=1", null)]
    [InlineData("FREQ=WEEKLY;BYMONTH=11", null)]
    [InlineData("FREQ=YEARLY", null)]
    public void only_a_rule_that_an_offering_can_express_has_a_rhythm(string rule, string? expected)
    {
        var entry = ReadOne(Google($"{Walk}\nRRULE:{rule}"));

        var time = entry.Rhythm;
        var described = time is null ? null : $"{string.Join(' ', time.Days)} every {time.Every} {time.OfMonth}";
        Assert.Equal(expected, described?.Trim());
        Assert.NotEmpty(entry.Dates);
    }

    [Fact]
    public void a_series_in_utc_changes_its_hour_and_has_no_rhythm()
    {
        var entry = ReadOne(
            Google("UID:1\nSUMMARY:Nett\nDTSTART:20270325T100000Z\nDURATION:PT1H\nRRULE:FREQ=WEEKLY;COUNT=2")
        );

        Assert.Equal(["25.03 11:00–12:00", "01.04 12:00–13:00"], DatesOf(entry));
        Assert.Null(entry.Rhythm);
    }

    [Theory]
    [InlineData("UNTIL=20261112", "2026-11-12")]
    [InlineData("UNTIL=20261111T225959Z", "2026-11-05")]
    [InlineData("UNTIL=20270826T100000Z", "2027-08-26")]
    [InlineData("UNTIL=20271104T100000Z", null)]
    public void a_series_has_a_last_day_unless_that_is_a_year_ahead(string until, string? last)
    {
        var entry = ReadOne(Google($"{Walk}\nRRULE:FREQ=WEEKLY;{until}"));

        Assert.Equal(last, entry.Rhythm!.Until?.ToString("O", CultureInfo.InvariantCulture));
        Assert.True(entry.Dates[^1].Day <= today.AddMonths(6));
    }

    [Fact]
    public void an_apple_event_has_its_own_uid_and_its_place_in_one_line()
    {
        var entries = Read(Apple($"{Walk}\nLOCATION:Kafé Ro\\nStorgata 1\\, Elverum", Walk.Replace("walk@", "2@")));

        Assert.Equal(2, entries.Length);
        Assert.Equal(("Turgruppe", "Kafé Ro, Storgata 1, Elverum"), (entries[0].Title, entries[0].Place));
    }

    [Fact]
    public void a_fold_inside_a_character_is_mended()
    {
        var file = Encoding.UTF8.GetBytes("\uFEFF" + Google(Walk.Replace("Turgruppe", "Blåtur"))).ToList();
        file.InsertRange(file.IndexOf(0xA5), "\r\n "u8);

        Assert.Equal("Blåtur", CalendarReader.Read([.. file], today, default).Value[0].Title);
    }

    [Fact]
    public void nothing_is_read_of_descriptions_people_or_the_uid()
    {
        var everything = JsonSerializer.Serialize(Read(Google(Walk)));

        Assert.DoesNotContain("Hemmelige", everything);
        Assert.DoesNotContain("example.org", everything);
    }

    [Theory]
    [InlineData("SUMMARY:Samtale med Ola\nCLASS:PRIVATE")]
    [InlineData("SUMMARY:Samtale med Ola\nclass:confidential")]
    [InlineData("SUMMARY:Privat avtale\nCLASS:PUBLIC")]
    [InlineData("SUMMARY:Busy\nCLASS:PRIVATE")]
    public void a_private_entry_has_only_its_key(string lines)
    {
        var entries = Read(Google(Walk, $"UID:2\n{lines}\nLOCATION:Hjemme\nDTSTART:20261110T100000Z\nDURATION:PT1H"));

        Assert.Equal(new PublishedEntry(entries[1].Key, EntryKind.Private), entries[1]);
    }

    [Fact]
    public void a_private_date_of_a_public_series_is_cancelled_without_its_title()
    {
        var secret = Walk.Replace("Turgruppe", "Samtale med Ola") + "\nRECURRENCE-ID:20261105T100000Z\nCLASS:PRIVATE";

        var entry = ReadOne(Google($"{Walk}\nRRULE:FREQ=WEEKLY;COUNT=2", secret));

        Assert.Equal(["05.11 11:00–13:00 cancelled", "12.11 11:00–13:00"], DatesOf(entry));
        Assert.All(entry.Dates, it => Assert.Equal("Turgruppe", it.Title));
    }

    [Theory]
    [InlineData("DTSTART:i morgen")]
    [InlineData("DTSTART:20261131T100000Z\nDURATION:PT1H")]
    [InlineData("DTSTART:20261110T100000Z")]
    [InlineData("DTSTART:20261110T100000Z\nDTEND:20261110T090000Z")]
    [InlineData("DTSTART;TZID=Mars:20261110T100000\nDURATION:PT1H")]
    [InlineData("DTSTART:20261110T100000Z\nDURATION:PT1H\nRRULE:FREQ=SECONDLY")]
    [InlineData("DTSTART:20261110T100000Z\nDURATION:PT1H\nRRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30")]
    [InlineData("DTSTART:16011110T100000Z\nDURATION:PT1H\nRRULE:FREQ=DAILY")]
    [InlineData("DTSTART:20261110T100000Z\nDURATION:PT1H\nRRULE:FREQ=WEEKLY;COUNT=0")]
    [InlineData("DTSTART:20261110T100000Z\nDURATION:PT1H\nRECURRENCE-ID;RANGE=THISANDFUTURE:20261110T100000Z")]
    public void an_unreadable_entry_keeps_its_title_and_spoils_no_other(string lines)
    {
        var entries = Read(Google($"UID:2\nSUMMARY:Kor\\, kveld\n{lines}", Walk));

        Assert.Equal((EntryKind.Unreadable, "Kor, kveld"), (entries[0].Kind, entries[0].Title));
        Assert.Equal(["05.11 11:00–13:00"], DatesOf(entries[1]));
    }

    [Theory]
    [InlineData("Busy")]
    [InlineData("Opptatt")]
    public void a_calendar_with_only_busy_times_is_refused(string title) =>
        Assert.Equal(CalendarReader.OnlyBusy, TryRead(Google(Walk.Replace("Turgruppe", title))).Refusal);

    [Fact]
    public void a_busy_entry_beside_an_unknown_word_is_left_out_instead_of_being_private()
    {
        var away = Walk.Replace("walk@", "2@").Replace("Turgruppe", "Fraværende");

        var entry = ReadOne(Google(Walk.Replace("Turgruppe", "Opptatt"), away));

        Assert.Equal("Fraværende", entry.Title);
    }

    [Fact]
    public void a_weekly_series_with_one_whole_day_is_a_question()
    {
        const string Trip = "UID:walk@example.org\nRECURRENCE-ID:20261112T100000Z\nDTSTART;VALUE=DATE:20261112";

        Assert.Equal(EntryKind.Unreadable, ReadOne(Google($"{Walk}\nRRULE:FREQ=WEEKLY", Trip)).Kind);
    }

    [Fact]
    public void a_calendar_that_is_cut_off_anywhere_is_refused()
    {
        var file = Google(Walk).TrimEnd();

        Assert.All(Enumerable.Range(0, file.Length), length =>
            Assert.Equal(CalendarReader.NotACalendar, TryRead(file[..length]).Refusal)
        );
    }

    [Fact]
    public void a_calendar_of_many_years_gives_only_its_coming_dates()
    {
        var old = Enumerable
            .Range(0, Trials.Size(200, 60_000, 60_000))
            .Select(it => Walk.Replace("walk@", $"{it}@").Replace("2026", "2019"));

        var entries = Read(Google([.. old, Walk]));

        Assert.Single(entries, it => !it.Dates.IsEmpty);
    }

    private static Outcome<ImmutableArray<PublishedEntry>> TryRead(string file) =>
        CalendarReader.Read(Encoding.UTF8.GetBytes(file), today, default);

    private static ImmutableArray<PublishedEntry> Read(string file) => TryRead(file).Value;

    private static PublishedEntry ReadOne(string file) => Assert.Single(Read(file));

    private static IEnumerable<string> DatesOf(PublishedEntry entry) =>
        entry.Dates.Select(it =>
            FormattableString.Invariant(
                $"{it.Starts:dd.MM HH:mm}–{it.Ends:HH:mm}{(it.IsCancelled ? " cancelled" : "")}"
            )
        );
}
