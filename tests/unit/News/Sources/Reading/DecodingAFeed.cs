using System.Text;
using NetworkBackend.Formats.FeedParsing.Reading;

namespace NetworkBackend.Tests.Sources.Reading;

public class DecodingAFeed
{
    private const string Title = "Blåbær – Ærlig talt";

    [Theory]
    [InlineData("utf-8", "UTF-8", "utf-8"), InlineData("utf-8", null, null), InlineData("utf-8", "utf8", null)]
    [InlineData("utf-8", "iso-8859-1", "utf-8"), InlineData("utf-8", "nonsense", "also-nonsense")]
    [InlineData("windows-1252", "ISO-8859-1", null), InlineData("windows-1252", "utf-8", "latin1")]
    [InlineData("macintosh", "macintosh", null)]
    public void a_feed_is_read_in_its_declared_character_set(string real, string? declared, string? header) =>
        Assert.Equal(Title, Read(Encode(real, declared), header).Items.Single().Title);

    [Theory, InlineData("utf-8"), InlineData("utf-16"), InlineData("utf-16BE")]
    public void a_byte_order_mark_overrules_the_header(string real)
    {
        byte[] bytes = [.. Encoding.GetEncoding(real).GetPreamble(), .. Encode(real, declared: null)];

        Assert.Equal(Title, Read(bytes, "iso-8859-1").Items.Single().Title);
    }

    [Theory]
    [InlineData("windows-1252", "utf-8", null), InlineData("windows-1252", null, null)]
    [InlineData("utf-8", "iso-8859-1", null), InlineData("utf-8", "utf-8", "iso-8859-1")]
    public void a_feed_whose_letters_would_be_garbled_is_refused_whole(string real, string? declared, string? header)
    {
        var feed = Read(Encode(real, declared), header);

        Assert.Equal(SourceFormat.None, feed.Format);
        Assert.Equal(FlawCodes.WrongEncoding, Assert.Single(feed.Flaws).Code);
    }

    [Fact]
    public void a_stray_byte_does_not_hide_utf8_under_another_name()
    {
        var feed = Read([.. Encode("utf-8", "iso-8859-1"), 0xE5], header: null);

        Assert.Equal(FlawCodes.WrongEncoding, Assert.Single(feed.Flaws).Code);
    }

    [Fact]
    public void a_log_line_in_brackets_before_the_feed_is_skipped()
    {
        var feed = Read([.. "[08-Jan-2027] PHP Warning\n"u8, .. Encode("utf-8", declared: null)], header: null);

        Assert.Equal(Title, feed.Items.Single().Title);
    }

    [Fact]
    public void a_page_in_an_undeclared_character_set_still_leads_to_its_feed()
    {
        const string Page =
            """<html><head><title>Blåbær</title><link rel="alternate" type="application/rss+xml" href="/rss"></head></html>""";

        Assert.Single(Read(Encoding.Latin1.GetBytes(Page), header: null).DiscoveredFeeds);
    }

    private static byte[] Encode(string real, string? declared)
    {
        var declaration = declared is null ? "" : $"<?xml version=\"1.0\" encoding=\"{declared}\"?>";
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(real) ?? Encoding.GetEncoding(real);
        return encoding.GetBytes($"{declaration}<rss><channel><item><title>{Title}</title></item></channel></rss>");
    }

    private static ParsedFeed Read(byte[] bytes, string? header) =>
        GivenFeeds.Read(bytes, header is null ? null : $"text/xml; charset={header}");
}
