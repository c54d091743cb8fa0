using NetworkBackend.Pages;

namespace NetworkBackend.Tests.Pages;

public class FindingOldAddresses
{
    private static readonly ImmutableArray<(string Path, string Host, string Target)> known =
    [
        ("/kontakt", "a.example", "/sider/a-kontakt"),
        ("/kontakt", "b.example", "/sider/b-kontakt"),
        ("/kurs", "a.example", "/sider/a-kurs"),
        ("/2019/05", "a.example", "/nyheter?senter=a"),
        ("/2019/05", "b.example", "/nyheter?senter=b"),
        ("/2019/05", "", "/nyheter?maned=2019-05"),
        ("/feed", "a.example", "/feeds/centres/a.rss"),
        ("/author", "a.example", "/nyheter?senter=a"),
        ("?p=206", "a.example", "/nyheter/upd-1"),
        ("/index.php/2020/01/fest", "a.example", "/nyheter/upd-2"),
        ("/wp-content/uploads/bal.jpg", "a.example", "/pictures/pic-12345678-1600.jpg"),
    ];

    [Theory]
    [InlineData("/kontakt", "b.example", "/sider/b-kontakt")]
    [InlineData("/Kontakt/", "www.A.example", "/sider/a-kontakt")]
    [InlineData("/kurs", "nettverk.example", "/sider/a-kurs")]
    [InlineData("/kontakt", "nettverk.example", "/sok?q=kontakt")]
    [InlineData("/2019/05", "nettverk.example", "/nyheter?maned=2019-05")]
    [InlineData("/ukjent", "a.example", null)]
    public void an_old_path_redirects_to_the_page_imported_from_the_requested_host(
        string address,
        string host,
        string? target
    ) => Assert.Equal(target, Choose(address, host));

    [Theory]
    [InlineData("/kurs/page/2/", "/sider/a-kurs")]
    [InlineData("/kurs/feed/atom", "/sider/a-kurs")]
    [InlineData("/feed/rss2/", "/feeds/centres/a.rss")]
    [InlineData("/2019/05/14", "/nyheter?senter=a")]
    [InlineData("/author/kari-nordmann/page/3", "/nyheter?senter=a")]
    [InlineData("/wp-content/uploads/bal-300x200.jpg", "/pictures/pic-12345678-300.jpg")]
    [InlineData("/index.php?p=206", "/nyheter/upd-1")]
    [InlineData("/index.php/kurs/", "/sider/a-kurs")]
    [InlineData("/index.php/2020/01/fest/", "/nyheter/upd-2")]
    [InlineData("/kurs/noe-annet", null)]
    public void alternative_old_urls_of_a_page_redirect_to_the_page(string address, string? target) =>
        Assert.Equal(target, Choose(address, "a.example"));

    [Fact]
    public void a_path_of_this_site_redirects_only_if_the_requested_host_had_that_path()
    {
        Assert.Null(LegacyUrlRedirects.ChooseTarget("/kurs", "b.example", isOnlyOfHost: true, known));
        Assert.Equal(
            "/sider/b-kontakt",
            LegacyUrlRedirects.ChooseTarget("/kontakt", "b.example", isOnlyOfHost: true, known)
        );
    }

    private static string? Choose(string address, string host) =>
        LegacyUrlRedirects.ChooseTarget(address, host, isOnlyOfHost: false, known);
}
