using NetworkBackend.Html.Converting;

namespace NetworkBackend.Tests.Texts;

public class CleaningTypedLinks
{
    private const string Host = "eur03.safelinks.protection.outlook.com";
    private const string Wrapper = $"{Host}/?url=https%3A%2F%2Fkurs.example%2Fa";
    private const string Reader = "&data=05%7C02%7Ctone%40post.example&sdata=abc%3D&reserved=0";
    private const string Wrapped = $"https://{Wrapper}{Reader}";

    [Theory]
    [InlineData(Wrapped, "https://kurs.example/a")]
    [InlineData($"{Wrapper}&data=tone%40post.example", "https://kurs.example/a")]
    [InlineData($"Se {Wrapped}.", "Se https://kurs.example/a.")]
    [InlineData($"(se **{Wrapped}**)", "(se **https://kurs.example/a**)")]
    [InlineData($"[her]({Wrapped}) og <{Wrapped}>", "[her](https://kurs.example/a) og <https://kurs.example/a>")]
    [InlineData($"Slik.^[{Wrapped}]", "Slik.^[https://kurs.example/a]")]
    [InlineData($"|{Wrapped}|Mandag|\n", "|https://kurs.example/a|Mandag|\n")]
    [InlineData($"https://{Wrapper}&data=05|02|tone@post.example|0 her", "https://kurs.example/a her")]
    [InlineData($"https://{Wrapper}_(b)&data=tone%40post.example", "https://kurs.example/a_(b)")]
    [InlineData(
        "https://x.sharepoint.com/:b:/s/K?e=Ab1&xsdata=MDV8&sdata=YWJj",
        "https://x.sharepoint.com/:b:/s/K?e=Ab1"
    )]
    [InlineData("[a](https://x.sharepoint.com/K?e=1&amp;XSDATA=MDV8#p2)", "[a](https://x.sharepoint.com/K?e=1#p2)")]
    [InlineData("https://kurs.example/a?fbclid=x_", "https://kurs.example/a")]
    [InlineData(@"https://kurs.example/a\_b?e=1\&xsdata=MDV8", "https://kurs.example/a_b?e=1")]
    public void a_link_loses_its_wrapper_and_its_tracking(string typed, string expected) =>
        Assert.Equal(expected, TypedLinks.Clean(typed));

    [Theory]
    [InlineData("mailto%3Apost%40kurs.example", "mailto:post@kurs.example")]
    [InlineData("post%40kurs.example", "mailto:post@kurs.example")]
    [InlineData("tel%3A22334455", "tel:22334455")]
    [InlineData("https%3A%2F%2Fkurs.example%2Fa%29", "https://kurs.example/a%29")]
    [InlineData("https%3A%2F%2Fkurs.example%2Fa)", "https://kurs.example/a%29")]
    [InlineData("https%3A%2F%2Fkurs.example%2F(a_(b)", "https://kurs.example/%28a_(b)")]
    [InlineData("https%3A%2F%2Fkurs.example%2F%3Fa%5D", "https://kurs.example/?a%5D")]
    [InlineData("ftp%3A%2F%2Fkurs.example", $"https://{Host}/?url=ftp%3A%2F%2Fkurs.example&reserved=0")]
    public void a_wrapper_loses_its_reader_whatever_it_wraps(string target, string expected) =>
        Assert.Equal($"[her]({expected})", TypedLinks.Clean($"[her](https://{Host}/?url={target}{Reader})"));

    [Theory]
    [InlineData("&data=05|02|tone@post.example|a1|0|Unknown|TWF=|0|||&sdata=abc&reserved=0")]
    [InlineData(@"&amp;data=05\|02\|tone%40post.example\|0&amp;reserved=0")]
    [InlineData("&data=05|02|tone@post.example")]
    public void the_bars_around_a_reader_are_no_cell_borders(string reader) =>
        Assert.Equal("|1|https://kurs.example/a|Mandag|", TypedLinks.Clean($"|1|https://{Wrapper}{reader}|Mandag|"));

    [Theory]
    [InlineData("Lenke:"), InlineData("Se ..."), InlineData("og/")]
    public void a_wrapper_without_a_scheme_is_found_after_punctuation(string before) =>
        Assert.Equal($"{before}https://kurs.example/a", TypedLinks.Clean($"{before}{Wrapper}{Reader}"));

    [Theory]
    [InlineData($"https://kurs.example/?side=2{Reader}")]
    [InlineData($"https://filter.example/v3/__https://{Wrapper}&data=05*7C02*7Ctone*40post.example*7C0__")]
    public void a_reader_is_dropped_at_any_host(string typed) =>
        Assert.DoesNotContain("tone", TypedLinks.Clean(typed), StringComparison.Ordinal);

    [Theory]
    [InlineData($"<a href='https://{Host}/?url=mailto%3Apost%40kurs.example{Reader}'>Skriv</a>", "mailto:post@kurs")]
    [InlineData($"<a href='{Wrapped}'>{Wrapper}{Reader}</a>", "https://kurs.example/a")]
    [InlineData($"<a href='{Wrapped}'>Se {Wrapped}</a>", "https://kurs.example/a")]
    [InlineData($"<p>Se https://{Wrapper}_(b){Reader}</p>", "https://kurs.example/a_")]
    [InlineData($"<p>Se {Wrapper}{Reader}</p>", "https://kurs.example/a")]
    public void pasted_and_imported_html_loses_the_reader(string html, string target)
    {
        var markdown = ClipboardText.ToMarkdown(html);

        Assert.Contains(target, markdown, StringComparison.Ordinal);
        Assert.DoesNotContain("tone", markdown, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("_Se ", "_ her"), InlineData("", "–og mer"), InlineData("", "...og mer")]
    [InlineData("> |", "|Mandag|"), InlineData("https://a.example/x,", ",https://b.example/y")]
    public void text_that_touches_a_wrapped_link_stays(string before, string after) =>
        Assert.Equal($"{before}https://kurs.example/a{after}", TypedLinks.Clean($"{before}{Wrapped}{after}"));

    [Theory]
    [InlineData("https://Blåkors.example"), InlineData("www.kurs.example/søk?q=a b&data=1")]
    [InlineData("https://kart.example/?data=05|02|2027"), InlineData("mailto:kari.li@kurs.example?utm_source=x")]
    [InlineData("| a | b |\r\n|---|---|"), InlineData("post@kurs.example?utm_source=x"), InlineData("a\0|b\n|c")]
    public void a_text_without_tracking_keeps_every_character(string typed) =>
        Assert.Equal(typed, TypedLinks.Clean(typed));

    [Theory]
    [InlineData("http://kurs.example/skjema?formdata=1&pk_id=77&spm=3")]
    [InlineData("https://kurs.example/?data=1&utm_source=brev"), InlineData("kurs.example/?metadata=ja&fbclid=x")]
    [InlineData("https://kurs.example/?sdata=2&data=05|02|2027"), InlineData("https://kurs.example/?q=ovuser&spm=3")]
    [InlineData("https://www.google.com/url?q=https%3A%2F%2Fkurs.example%2F%3Fformdata%3D1")]
    public void a_link_that_names_no_reader_keeps_every_character(string typed) =>
        Assert.Equal(typed, TypedLinks.RemoveReaders(typed));

    [Theory]
    [InlineData(Wrapped, "https://kurs.example/a")]
    [InlineData($"https://{Wrapper}%3Fpk_id%3D77%26spm%3D3{Reader}", "https://kurs.example/a?pk_id=77&spm=3")]
    [InlineData($"https://{Host}/?url=mailto%3Apost%40kurs.example{Reader}", "mailto:post@kurs.example")]
    [InlineData("https://kurs.example/?mc_cid=1&mc_eid=4f2a&spm=3#a", "https://kurs.example/?mc_cid=1&spm=3#a")]
    [InlineData("https://kurs.example/?ml_subscriber=1&ml_subscriber_hash=b&eav=2", "https://kurs.example/?eav=2")]
    [InlineData("https://x.sharepoint.com/K?e=1&ovuser=a1%2Ctone%40post.example", "https://x.sharepoint.com/K?e=1")]
    [InlineData("https://kurs.example/a?mc_eid=4f2a", "https://kurs.example/a")]
    [InlineData("https://x.sharepoint.com/K?e=1&XSDATA=MDV8", "https://x.sharepoint.com/K?e=1")]
    [InlineData(
        "https://l.facebook.com/l.php?u=https%3A%2F%2Fkurs.example%2Fa%3Fdata%3D05%257C02%257Ctone%2540post.example",
        "https://kurs.example/a"
    )]
    public void removing_readers_leaves_other_parameters_and_links_as_they_are(string typed, string expected)
    {
        const string Campaign = "https://kurs.example/b?utm_source=brev";

        var cleaned = TypedLinks.RemoveReaders($"{Campaign} {typed}");

        Assert.Equal($"{Campaign} {expected}", cleaned);
        Assert.Equal(cleaned, TypedLinks.RemoveReaders(cleaned));
    }
}
