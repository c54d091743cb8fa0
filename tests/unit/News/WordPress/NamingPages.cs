using NetworkBackend.Members;
using NetworkBackend.Silo.WordPress;

namespace NetworkBackend.Tests.WordPress;

public class NamingPages
{
    private static readonly WordPressItem page = new(
        12,
        "page",
        "publish",
        "",
        "https://a.example/nett/kurs/program/",
        "program",
        0,
        null,
        "",
        "",
        [],
        false,
        0,
        null,
        null,
        []
    );

    [Fact]
    public void goes_by_the_last_part_of_the_address() => Assert.Equal("program", PathOf(page));

    [Fact]
    public void goes_by_the_whole_path_below_another_page() =>
        Assert.Equal("kurs/program", PathOf(page with { ParentId = 3 }));

    [Fact]
    public void goes_by_the_whole_path_where_two_pages_end_in_the_same() =>
        Assert.Equal("kurs/program", PathOf(page, page with { Id = 13 }));

    [Theory]
    [InlineData("kontakt", "kbt", "kbt-kontakt")]
    [InlineData("kurs/program", "kbt", "kbt-kurs-program")]
    [InlineData("om-huset", null, "om-huset")]
    [InlineData("%d0%bb%d0%b0", "kbt", "kbt-12")]
    [InlineData("greek/%ce%b5-2", "kbt", "kbt-greek-2-12")]
    [InlineData("personvern", null, "personvern-12")]
    [InlineData("ny", null, "ny-12")]
    public void never_takes_the_name_of_a_page_of_another_centre_or_of_the_network(
        string path,
        string? centre,
        string id
    ) => Assert.Equal(id, Names(path, centre)[0]);

    [Fact]
    public void has_another_name_when_one_is_taken() =>
        Assert.Equal(["kbt-kurs", "kbt-kurs-12", "kbt-kurs-abcdefabcdef"], Names("kurs", "kbt"));

    [Fact]
    public void shortens_a_long_path() =>
        Assert.Matches(
            "^kbt-selvhjelpsgrupper.{1,40}-12$",
            Names(string.Join('/', Enumerable.Repeat("selvhjelpsgrupper", 6)), "kbt")[0]
        );

    private static string PathOf(WordPressItem of, params WordPressItem[] others) =>
        new ImportedSite(new(new("https://a.example/nett"), null, [], [of, .. others]), null, []).NamingPathOf(of);

    private static string[] Names(string path, string? centre) =>
        [
            .. PageIds
                .Candidates(page, path, centre is null ? null : new OrganisationId(centre), "abcdefabcdefabcdef")
                .Select(it => it.Value),
        ];
}
