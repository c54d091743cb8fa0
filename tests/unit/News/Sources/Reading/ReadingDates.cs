using System.Globalization;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Formats.FeedParsing.Reading.Dates;

namespace NetworkBackend.Tests.Sources.Reading;

public class ReadingDates
{
    [Theory]
    [InlineData("Wed, 29 Nov 2023 12:44:00 +0000", "2023-11-29T12:44:00Z")]
    [InlineData("Wed, 29 Nov 2023 12:44:00 GMT", "2023-11-29T12:44:00Z")]
    [InlineData("Mon, 29 Nov 2023 12:44 EST", "2023-11-29T17:44:00Z")]
    [InlineData("29 Nov 23 12:44:00 PDT", "2023-11-29T19:44:00Z")]
    [InlineData("29 Nov 99 12:44:00 Z", "1999-11-29T12:44:00Z")]
    [InlineData("Thu, 01 Jan 2004 19:48:21 CET", "2004-01-01T18:48:21Z")]
    [InlineData("2023-11-29T12:44:00+01:00", "2023-11-29T11:44:00Z")]
    [InlineData("2023-11-29T12:44:00.123456789Z", "2023-11-29T12:44:00.123456Z")]
    [InlineData("2023-11-29 12:44:00 +0100", "2023-11-29T11:44:00Z")]
    [InlineData("1701261840", "2023-11-29T12:44:00Z")]
    [InlineData("29. november 2023 kl. 12.44", "2023-11-29T11:44:00Z")]
    [InlineData("29. november 2023 klokka 12:44", "2023-11-29T11:44:00Z")]
    [InlineData("tirsdag 5. des 2023 08:15", "2023-12-05T07:15:00Z")]
    [InlineData("5. juli 2023 08:15", "2023-07-05T06:15:00Z")]
    [InlineData("laurdag 3. mai 2025, 10:00", "2025-05-03T08:00:00Z")]
    [InlineData("29.11.2023 12:44", "2023-11-29T11:44:00Z")]
    [InlineData("November 29, 2023 1:44 PM GMT", "2023-11-29T13:44:00Z")]
    [InlineData("Thu, 01 Jan 2004 19:48:21 pDt", "2004-01-02T02:48:21Z")]
    [InlineData("Thu, 01 Jan 2004 19:48:21 cet", "2004-01-01T18:48:21Z")]
    [InlineData("Thu, 01 Jan 2004 19:48:21 (EST)", "2004-01-02T00:48:21Z")]
    [InlineData("Thu, 01 Jan 2004 19:48:21 GMT+1", "2004-01-01T18:48:21Z")]
    [InlineData("Thu, 01 Jan 2004 19:48:21 UTC+01:00", "2004-01-01T18:48:21Z")]
    [InlineData("Thu, 01 Jan 2004 19:48:21 +1:00", "2004-01-01T18:48:21Z")]
    [InlineData("2004-07-01T19:48:21+02:00[Europe/Oslo]", "2004-07-01T17:48:21Z")]
    [InlineData("2004-07-01T19:48:21 GMT+2", "2004-07-01T17:48:21Z")]
    [InlineData("2026-08-01 13:55:44.364419679 +0200 CEST", "2026-08-01T11:55:44.364419Z")]
    [InlineData("ons, 14 okt 2026 09:05:00 +0200", "2026-10-14T07:05:00Z")]
    [InlineData("søndag 17. mai 2026 kl. 12.00", "2026-05-17T10:00:00Z")]
    [InlineData("Tuesday, November 3, 2026 - 09:05", "2026-11-03T08:05:00Z")]
    [InlineData("Tue, 03 Sept 2026 09:05:00 GMT", "2026-09-03T09:05:00Z")]
    [InlineData("Tue Nov 03 2026 09:05:00 GMT+0100 (Central European Standard Time)", "2026-11-03T08:05:00Z")]
    [InlineData("20231129T124400Z", "2023-11-29T12:44:00Z")]
    [InlineData("1701261840000", "2023-11-29T12:44:00Z")]
    [InlineData("3. miessemánu 2025 10:00", "2025-05-03T08:00:00Z")]
    [InlineData("Thu, 01 Jan 2004 19:48:21 Europe/Oslo", "2004-01-01T18:48:21Z")]
    [InlineData("Tue Nov 03 09:05:00 CET 2026", "2026-11-03T08:05:00Z")]
    [InlineData("Tue, 03 Nov 2026 09:05:00 \n EST", "2026-11-03T14:05:00Z")]
    [InlineData("Publisert tirsdag den 3. sept. 2026 – 09:05", "2026-09-03T07:05:00Z")]
    [InlineData("November 3rd, 2026", "2026-11-02T23:00:00Z")]
    [InlineData("03-Nov-2026", "2026-11-02T23:00:00Z")]
    [InlineData("3.11.26", "2026-11-02T23:00:00Z")]
    [InlineData("10:00 May 3, 2025", "2025-05-03T08:00:00Z")]
    [InlineData("3 May 2025 at 1:44 p.m. GMT", "2025-05-03T13:44:00Z")]
    [InlineData("2026-10-25T02:30:00", "2026-10-25T00:30:00Z")]
    [InlineData("2026-03-29T02:30:00", "2026-03-29T01:30:00Z")]
    public void date_formats_found_in_real_feeds_are_parsed(string text, string expected) =>
        Assert.Equal(
            DateTimeOffset.Parse(expected, CultureInfo.InvariantCulture),
            FeedDates.Parse(text, "nb")?.Instant
        );

    [Fact]
    public void a_time_without_a_zone_in_an_english_feed_is_read_as_utc() =>
        Assert.Equal(
            new DateTimeOffset(2023, 11, 29, 12, 44, 0, TimeSpan.Zero),
            FeedDates.Parse("2023-11-29T12:44:00", "en")?.Instant
        );

    [Theory]
    [InlineData("2023-11-29", "2023-11-28T23:00:00Z"), InlineData("29. november 2023", "2023-11-28T23:00:00Z")]
    public void a_date_without_a_time_is_marked_as_a_whole_day(string text, string begins)
    {
        var date = FeedDates.Parse(text, "nn");
        Assert.Equal(
            (true, DateTimeOffset.Parse(begins, CultureInfo.InvariantCulture)),
            (date!.IsDateOnly, date.Instant)
        );
    }

    [Theory]
    [
        InlineData("i går", FlawCodes.DateUnreadable),
        InlineData("3. november", FlawCodes.DateUnreadable),
        InlineData("26-11-03", FlawCodes.DateUnreadable),
        InlineData("32 Nov 2023 10:00:00 GMT", FlawCodes.DateUnreadable),
        InlineData("2023-13-01", FlawCodes.DateUnreadable),
        InlineData("29 Nov 2023 25:00 GMT", FlawCodes.DateUnreadable)
    ]
    [
        InlineData("Thu, 01 Jan 1970 00:00:00 GMT", FlawCodes.DateTooOld),
        InlineData("2031-01-01T00:00:00Z", FlawCodes.DateInTheFuture),
        InlineData("0001-01-01T00:00:00+14:00", FlawCodes.DateUnreadable),
        InlineData("9999-12-31T23:59:59-14:00", FlawCodes.DateUnreadable)
    ]
    public void an_unreadable_too_old_or_future_date_is_dropped_and_flagged(string text, string flaw)
    {
        var feed = GivenFeeds.Read(GivenFeeds.Rss($"<item><title>A</title><pubDate>{text}</pubDate></item>"));
        Assert.Null(feed.Items.Single().Published);
        Assert.Equal([flaw], feed.Flaws.Select(it => it.Code));
    }
}
