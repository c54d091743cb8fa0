using System.Globalization;
using System.Text.Json;
using NetworkBackend.Agendas;
using NetworkBackend.Api.CalendarFeeds;
using NetworkBackend.Api.Offerings;
using NetworkBackend.Offerings;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.CalendarFeeds.Files;

/// <summary>A calendar file as other programs read it.</summary>
[Trait("Size", "long")]
public class ReadingInOtherPrograms
{
    [OtherReadersFact]
    public async Task python_icalendar_reads_the_calendar_header_and_every_entry_correctly()
    {
        using var read = await OtherReaders.Icalendar(CalendarFile.Write(Example.Head, Sixty.Entries));
        var file = read.RootElement;

        Assert.Equal(
            [Example.Head.Name, Example.Head.Name, "", Example.Head.Source, "3600.0"],
            new[] { "name", "oldName", "method", "source", "refreshSeconds" }.Select(property =>
                file.GetProperty(property) is { ValueKind: JsonValueKind.Number } number
                    ? number.GetRawText()
                    : file.GetProperty(property).GetString()
            )
        );
        Assert.Equal(Sixty.Entries.Select(Expected), file.GetProperty("entries").EnumerateArray().Select(Found));
        Trials.Note($"calendar files in other programs: {Sixty.Entries.Length} entries in python3-icalendar");
    }

    [OtherReadersFact]
    public async Task khal_shows_every_calendar_entry_correctly()
    {
        var said = await OtherReaders.KhalSays(
            CalendarFile.Write(Example.Head, Sixty.Entries),
            "uid",
            "start-long",
            "end-long",
            "status",
            "title",
            "description",
            "location",
            "categories",
            "url"
        );

        Assert.Equal(
            Sixty.Entries.Select(entry =>
                (string[])
                    [
                        entry.Uid,
                        Utc(entry.Starts),
                        Utc(entry.Ends),
                        Status(entry) + " ",
                        Title(entry),
                        (entry.Description ?? "").ReplaceLineEndings("\n"),
                        entry.Place ?? "",
                        entry.Kind ?? "",
                        entry.Url ?? "",
                    ]
            ),
            said
        );
        Trials.Note($"calendar files in other programs: {said.Length} entries in khal");
    }

    [OtherReadersFact]
    public async Task khal_shows_a_weekly_offering_without_holidays_and_with_one_cancelled_date()
    {
        WeeklyTimes times = new(
            [new([DayOfWeek.Monday, DayOfWeek.Thursday], new(18, 0), new(20, 0))],
            [new(new(2027, 3, 8), null, [], Reason: "Vinterferie")],
            new(2027, 3, 1),
            new(2027, 5, 31)
        );
        OfferingFacts group = new(
            OfferingKind.SelfHelpGroup,
            [new("nb", "Selvhjelp for angst", "")],
            [],
            [],
            [],
            null,
            times,
            OfferingAccess.WalkIn,
            new("Hamar", null, null, []),
            null,
            new(2027, 3, 1)
        );
        OfferingView offering = new(
            new("off-aaaaaaaa"),
            1,
            new("kbt"),
            OfferingState.Published,
            group,
            Example.Entry.Modified,
            [],
            []
        );

        var said = await OtherReaders.KhalLists(
            CalendarFile.Write(
                Example.Head,
                OfferingCalendarEndpoints.CalendarEntriesOf(
                    CalendarSeries.BuildCalendar(new(offering, null), [], TestClock.OrdinaryDay),
                    SiteWords.Bokmal
                )
            ),
            new(2027, 3, 1),
            92
        );

        Assert.Equal(23, said.Length);
        Assert.Equal(
            "2027-03-08 18:00 AVLYST: Gruppe CANCELLED",
            Assert.Single(said, it => !it.EndsWith(" Gruppe CONFIRMED", StringComparison.Ordinal))
        );
        Assert.Equal(("2027-03-01 18:00", "2027-05-31 18:00"), (said[0][..16], said[^1][..16]));
        Assert.DoesNotContain(said, it => it[..10] is "2027-03-25" or "2027-03-29" or "2027-05-06" or "2027-05-17");
    }

    private static string Expected(CalendarEntry entry) =>
        string.Join(
            '|',
            entry.Uid,
            entry.Sequence,
            Status(entry),
            entry.Starts.ToUnixTimeSeconds(),
            entry.Ends.ToUnixTimeSeconds(),
            entry.Starts.ToUnixTimeSeconds(),
            entry.Ends.ToUnixTimeSeconds(),
            entry.Modified.ToUnixTimeSeconds(),
            entry.Created.ToUnixTimeSeconds(),
            entry.Modified.ToUnixTimeSeconds(),
            Title(entry),
            entry.Language,
            entry.Description?.ReplaceLineEndings("\n"),
            entry.Place,
            entry.Url,
            entry.Kind,
            "OPAQUE",
            ""
        );

    private static string Found(JsonElement entry) =>
        string.Join(
            '|',
            new[]
            {
                "uid",
                "sequence",
                "status",
                "starts",
                "ends",
                "startsAsDefined",
                "endsAsDefined",
                "stamp",
                "created",
                "modified",
                "title",
                "language",
                "description",
                "place",
                "url",
                "kind",
                "transparency",
            }
                .Select(it => entry.GetProperty(it).ToString())
                .Append(string.Join(", ", entry.GetProperty("errors").EnumerateArray()))
        );

    private static string Status(CalendarEntry entry) =>
        entry.Status switch
        {
            CalendarStatus.Tentative => "TENTATIVE",
            CalendarStatus.Confirmed => "CONFIRMED",
            _ => "CANCELLED",
        };

    private static string Title(CalendarEntry entry) =>
        entry.Status switch
        {
            CalendarStatus.Cancelled => $"AVLYST: {entry.Title}",
            CalendarStatus.Postponed => $"UTSATT: {entry.Title}",
            _ => entry.Title,
        };

    private static string Utc(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
}
