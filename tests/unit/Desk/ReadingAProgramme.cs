using NetworkBackend.Web.Desk.Activities.Schedules;

namespace NetworkBackend.Tests.Desk;

/// <summary>The activity "Fagdag" lasts from Tuesday 27 April 2027 at ten to Wednesday at two.</summary>
public class ReadingAProgramme
{
    private static readonly DateTime starts = new(2027, 4, 27, 10, 0, 0);
    private static readonly DateTime ends = new(2027, 4, 28, 14, 0, 0);

    private static string[] Read(string text, TimeSpan moved = default) =>
        ProgrammeParser.Parse(text, starts + moved, ends + moved, moved, "Fagdag") is (var sessions, null)
            ? [.. sessions.Select(it => $"{it.Starts:d.M. HH.mm}-{it.Ends:HH.mm} {it.Title}")]
            : [];

    [Theory]
    [InlineData("10.00–10.30 Kaffe\n10.30–12.00 Foredrag"), InlineData("10:00 - 10:30\tKaffe\n10:30 - 12:00\tForedrag")]
    [
        InlineData("10:00\t10:30\tKaffe\n10:30\t12:00\tForedrag"),
        InlineData("Kl. 10–10.30: Kaffe\nKl. 10.30–12: Foredrag")
    ]
    [
        InlineData("1000-1030 Kaffe\n1030-1200 Foredrag"),
        InlineData("kl 10 til 10.30 Kaffe\nklokka 10.30 til 12 Foredrag")
    ]
    public void time_formats_pasted_from_word_and_excel_are_read(string text) =>
        Assert.Equal(["27.4. 10.00-10.30 Kaffe", "27.4. 10.30-12.00 Foredrag"], Read(text));

    [Theory]
    [
        InlineData("Onsdag"),
        InlineData("onsdag 28. april:"),
        InlineData("28. april 2027"),
        InlineData("28.4."),
        InlineData("Dag 2")
    ]
    [
        InlineData("28.04.2027"),
        InlineData("Onsdag 28.4.27"),
        InlineData("2027-04-28"),
        InlineData("28/4"),
        InlineData("28/04/2027:")
    ]
    public void a_date_on_its_own_line_applies_to_the_following_sessions(string date) =>
        Assert.Equal(
            ["27.4. 10.00-11.00 Kaffe", "28.4. 09.00-11.00 Gruppearbeid"],
            Read($"10.00–11.00 Kaffe\n\n{date}\n09.00–11.00 Gruppearbeid")
        );

    [Theory]
    [
        InlineData("28. april 09.00–11.00 Gruppearbeid"),
        InlineData("28.4. 09.00–11.00 Gruppearbeid"),
        InlineData("28.4 09.00–11.00 Gruppearbeid")
    ]
    [InlineData("Onsdag 09.00–11.00 Gruppearbeid"), InlineData("Onsdag kl. 9–11: Gruppearbeid")]
    public void a_date_before_the_time_sets_the_sessions_day(string line) =>
        Assert.Equal(["28.4. 09.00-11.00 Gruppearbeid"], Read(line));

    [Theory]
    [InlineData("Program\n10.00–11.00 Kaffe"), InlineData("FAGDAG 2027\n\n10.00–11.00 Kaffe")]
    [InlineData("Fagdag\nTid\tTema\n10.00–11.00\tKaffe"), InlineData("Program for tirsdag:\n- 10.00–11.00 Kaffe")]
    [InlineData("•\t10.00–11.00 Kaffe"), InlineData("1. 10.00–11.00 Kaffe"), InlineData("* Kl. 10–11: Kaffe")]
    [InlineData("Dag 1 – tirsdag 27. april\nCa. 10.00–11.00 Kaffe"), InlineData("10.00 11.00 Kaffe")]
    public void headings_and_bullets_are_skipped(string text) => Assert.Equal(["27.4. 10.00-11.00 Kaffe"], Read(text));

    [Theory]
    [InlineData("Program 2027"), InlineData("Program 2026/2027"), InlineData("Program for fagdag")]
    [InlineData("Fagdag 27.04.–28.04."), InlineData("Fagdag – program"), InlineData("Fagdag, tirsdag 27. april")]
    [InlineData("27.–28. april 2027"), InlineData("27.04.2027 – 28.04.2027"), InlineData("Fagdag 27.04.27\nTirsdag")]
    public void a_heading_of_the_title_and_dates_is_skipped(string heading) =>
        Assert.Equal(["27.4. 10.00-11.00 Kaffe"], Read($"{heading}\n10.00–11.00 Kaffe"));

    [Theory]
    [InlineData("Oppmøte ved stasjonen"), InlineData("Dørene åpner halv ti"), InlineData("Fagdag for pårørende")]
    [InlineData("Tirsdag 27. april, Storstua"), InlineData("Programleder er Kari"), InlineData("Start\tved stasjonen")]
    [InlineData("Dag 2: Veien videre"), InlineData("3. samling"), InlineData("Fagdag 1000")]
    public void other_text_before_a_days_first_session_is_reported(string line)
    {
        string[] programmes = [$"{line}\n10.00 Kaffe", $"10.00 Kaffe\nOnsdag\n{line}\n10.00 Tur"];
        Assert.All(programmes, it =>
            Assert.Equal(line, ProgrammeParser.Parse(it, starts, ends, default, "Fagdag").Wrong)
        );
    }

    [Theory]
    [InlineData("Foredrag\nved Kari Prøve", "Foredrag, ved Kari Prøve")]
    [InlineData("Grupper:\n- Bolig\n- Arbeid", "Grupper: Bolig, Arbeid")]
    [InlineData("Lunsj\n(ta med mat)\n\nPause", "Lunsj (ta med mat), Pause")]
    [InlineData("Foredrag\n\tKari\tStua", "Foredrag, Kari, Stua")]
    [InlineData("Kaffe\nProgram for barna", "Kaffe, Program for barna")]
    [InlineData("Foredrag\nDag Tore Prøve", "Foredrag, Dag Tore Prøve")]
    public void an_untimed_line_joins_the_title_above(string lines, string title) =>
        Assert.Equal([$"27.4. 10.00-11.00 {title}", "27.4. 11.00-12.00 Tur"], Read($"10.00 {lines}\n11–12 Tur"));

    [Theory, InlineData("Andre dag", "11.00"), InlineData("Spor B", "10.00"), InlineData("Del 2, 28. april", "13.00")]
    [InlineData("Andre dag", "12.00"), InlineData("Siste dagen:", "13.00"), InlineData("Dag to", "12.00")]
    [InlineData("NESTE DAG", "13.00"), InlineData("Second day", "12.00"), InlineData("Day two", "13.00")]
    public void the_heading_of_another_day_or_track_does_not_join_the_title_above(string line, string time) =>
        Assert.Equal(line, ProgrammeParser.Parse($"12.00 Lunsj\n{line}\n{time} Tur", starts, ends, default).Wrong);

    [Fact]
    public void an_untimed_line_that_makes_the_title_too_long_is_reported() =>
        Assert.Equal(
            "ved Kari",
            ProgrammeParser.Parse($"10.00 {new string('a', 295)}\nved Kari", starts, ends, default).Wrong
        );

    [Theory]
    [InlineData("13.00 - 15 minutter pause", "13.00-13.00 15 minutter pause")]
    [InlineData("13.00–15 min pause", "13.00-13.00 15 min pause")]
    [InlineData("Kl. 13 - 2 timer tur", "13.00-13.00 2 timer tur")]
    [InlineData("13:00 — 3 korte innlegg", "13.00-13.00 3 korte innlegg")]
    [InlineData("13.00 - 12-trinnsmøte", "13.00-13.00 12-trinnsmøte")]
    [InlineData("13.30 - 15 Min historie", "13.30-15.00 Min historie")]
    [InlineData("13.00 - 13.15 pause", "13.00-13.15 pause")]
    [InlineData("10:00:00\tVelkommen", "10.00-10.00 Velkommen")]
    [InlineData("10:00:00\t10:30:00\tVelkommen", "10.00-10.30 Velkommen")]
    [InlineData("27.04.2027 10:00:00 - 10:30:00 Velkommen", "10.00-10.30 Velkommen")]
    [InlineData("10.00.00 Velkommen", "10.00-10.00 Velkommen")]
    [InlineData("11.30 - 12 lunsj", "11.30-12.00 lunsj")]
    [InlineData("13.00 - 15 Minutter pause", "13.00-13.00 15 Minutter pause")]
    [InlineData("13.00 - 15 Min pause", "13.00-13.00 15 Min pause")]
    public void seconds_and_numbers_in_titles_are_told_apart_from_the_end(string line, string session) =>
        Assert.Equal([$"27.4. {session}"], Read(line));

    [Theory]
    [InlineData("Kaffe\nForedrag", "Kaffe"), InlineData("10.00 Kaffe\nOnsdag tur", "Onsdag tur")]
    [InlineData("Kaffe\nForedrag\nLunsj\nQuiz\n14.00 Slutt", "Kaffe")]
    public void sessions_without_times_are_reported_and_not_dropped_as_headings(string text, string line) =>
        Assert.Equal(line, ProgrammeParser.Parse(text, starts, ends, default).Wrong);

    [Theory]
    [InlineData("Onsdag: Ankomst og middag\nTorsdag: Fjelltur\nFredag 10:00 Avreise", "Onsdag: Ankomst og middag")]
    [InlineData("Dag 1: Ankomst\nDag 2\n10.00 Avreise", "Dag 1: Ankomst")]
    [InlineData("Tirsdag\nAnkomst\nOnsdag\n10.00 Avreise", "Ankomst")]
    [InlineData("10.00 Kaffe\nOnsdag: Fjelltur\nTorsdag kl. 10 Avreise", "Onsdag: Fjelltur")]
    [InlineData("Program\n27. april – Ankomst\n28. april 10.00 Avreise", "27. april – Ankomst")]
    [InlineData("Tuesday: Arrival\nTuesday 18:00 Dinner", "Tuesday: Arrival")]
    public void a_day_with_text_but_no_timed_session_is_reported(string text, string line) =>
        Assert.Equal(line, ProgrammeParser.Parse(text, starts, ends, default).Wrong);

    [Theory]
    [InlineData("Kl. 10. Velkommen\nKl. 11. Foredrag", "Velkommen")]
    [InlineData("Kl. 10–11. Velkommen\n11.00–12.00. Foredrag", "Velkommen")]
    [InlineData("Kl. 10. August forteller\n11.00. Foredrag", "August forteller")]
    public void a_full_stop_can_follow_the_time(string text, string title) =>
        Assert.Equal(
            [$"27.4. 10.00-11.00 {title}", "27.4. 11.00-12.00 Foredrag", "27.4. 12.00-12.00 Lunsj"],
            Read($"{text}\n12:00 Lunsj")
        );

    [Theory]
    [InlineData("10. Velkommen"), InlineData("Klokka 9. frokost"), InlineData("Kaffe 09.30. Ta med kopp")]
    [InlineData("10. Maiblomster"), InlineData("10. Samling i stua")]
    public void an_unreadable_time_with_a_full_stop_is_not_dropped_as_a_date(string line) =>
        Assert.Equal(line, ProgrammeParser.Parse($"{line}\n12:00 Lunsj", starts, ends, default).Wrong);

    [Theory]
    [InlineData("10.00–11.00\tKaffe\tKari\tStua"), InlineData("10:00\t11:00\tKaffe\t\tKari\tStua\t")]
    public void further_columns_follow_the_title(string text) =>
        Assert.Equal(["27.4. 10.00-11.00 Kaffe, Kari, Stua"], Read(text));

    [Theory]
    [InlineData("Program for temadagen", 27), InlineData("PROGRAM – Håp og mening 2027", 27)]
    [InlineData("Programme for the day", 27), InlineData("Program for samlingen 27. og 28. april", 27)]
    [InlineData("Program for temadagen onsdag", 28), InlineData("Program for temadagen 28.04.2027", 28)]
    public void a_heading_is_left_out_only_on_the_first_line_and_can_name_the_day(string heading, int day)
    {
        Assert.Equal([$"{day}.4. 10.00-11.00 Kaffe"], Read($"{heading}\n10.00–11.00 Kaffe"));
        Assert.Empty(Read($"10.00 Kaffe\nOnsdag\n{heading}\n10.00 Tur"));
    }

    [InlineData("Program for dagen kl. 9"), InlineData("Program for dagen 10–14")]
    [Theory, InlineData("10 på topp"), InlineData("Kaffe kl. 9"), InlineData("Kaffe 09.30")]
    public void a_first_line_with_a_time_is_not_taken_for_a_heading(string line) =>
        Assert.Equal(line, ProgrammeParser.Parse($"{line}\n10.00–11.00 Velkommen", starts, ends, default).Wrong);

    [Fact]
    public void a_session_without_an_end_lasts_until_the_next_session_or_the_activitys_end() =>
        Assert.Equal(
            ["27.4. 10.00-10.30 Kaffe", "27.4. 10.30-10.30 3 foredrag", "28.4. 09.00-14.00 Tur"],
            Read("10.00 Kaffe\n10.30 3 foredrag\nOnsdag\n09.00 Tur")
        );

    [Fact]
    public void programme_dates_move_with_the_activity() =>
        Assert.Equal(
            ["5.5. 09.00-11.00 Gruppearbeid"],
            Read("28. april\n09.00–11.00 Gruppearbeid", TimeSpan.FromDays(7))
        );

    [Fact]
    public void a_january_date_after_a_december_course_is_in_the_next_year()
    {
        var (sessions, _) = ProgrammeParser.Parse("5. januar 18–20 Fest", new(2026, 12, 1), new(2026, 12, 15), default);

        Assert.Equal(2027, sessions[0].Starts.Year);
    }

    [Theory]
    [InlineData("10–11 Velkommen\n11–12 Om bolg\n11–12 Arbeid", "ABC")]
    [InlineData("10–11 Velkomen\n11–12 Om arbeid\n11–12 Om bolig", "ACB")]
    [InlineData("10.15–10.45 Åpning\n13–14 Om bolg\n11–12 Arbeid", "ABC")]
    [InlineData("10–11 Arbeid\n11–12 Velkomen\n11–12 Om bolg", "CAB")]
    [InlineData("10–11 Kaffe\n10–11 Velkommen\n11–12 Arbeid", "-AC")]
    [InlineData("10–11 Velkomen\n14–15 Tur", "A-")]
    public void a_corrected_line_keeps_its_own_room(string text, string rooms)
    {
        var lines = ProgrammeParser
            .Parse("10–11 Velkomen\n11–12 Om bolg\n11–12 Arbeid", starts, ends, default)
            .Sessions;
        var stored = ProgrammeLines
            .MatchStoredSessions(lines, [])
            .Zip("ABC", (it, room) => it with { Room = $"{room}" });

        var saved = ProgrammeLines.MatchStoredSessions(
            ProgrammeParser.Parse(text, starts, ends, default).Sessions,
            [.. stored]
        );

        Assert.Equal(rooms, string.Concat(saved.Select(it => it.Room ?? "-")));
    }

    [Theory]
    [InlineData("Kaffe kl. 9"), InlineData("10 på topp"), InlineData("10.00–11.00"), InlineData("10.00–25.00 Kaffe")]
    [InlineData("11.30 - 12 tips om søvn"), InlineData("13.00 - 15 pause")]
    public void an_unreadable_programme_line_is_reported(string line) =>
        Assert.Equal(line, ProgrammeParser.Parse($"10.00–11.00 Velkommen\n{line}", starts, ends, default).Wrong);
}
