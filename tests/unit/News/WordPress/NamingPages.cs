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
    public void a_top_level_page_is_named_by_its_last_path_segment() => Assert.Equal("program", PathOf(page));

    [Fact]
    public void a_child_page_is_named_by_its_whole_path() =>
        Assert.Equal("kurs/program", PathOf(page with { ParentId = 3 }));

    [Fact]
    public void pages_with_the_same_last_segment_are_named_by_their_whole_path() =>
        Assert.Equal("kurs/program", PathOf(page, page with { Id = 13 }));

    [Theory]
    [InlineData("kontakt", "kbt", "kbt-kontakt")]
    [InlineData("kurs/program", "kbt", "kbt-kurs-program")]
    [InlineData("om-huset", null, "om-huset")]
    [InlineData("%d0%bb%d0%b0", "kbt", "kbt-12")]
    [InlineData("greek/%ce%b5-2", "kbt", "kbt-greek-2-12")]
    [InlineData("personvern", null, "personvern-12")]
    public void a_slug_gets_its_centres_prefix_and_avoids_reserved_names(string path, string? centre, string slug) =>
        Assert.Equal(slug, Names(path, centre)[0]);

    [Fact]
    public void a_taken_slug_has_two_fallbacks_with_suffixes() =>
        Assert.Equal(["kbt-kurs", "kbt-kurs-12", "kbt-kurs-abcdefabcdef"], Names("kurs", "kbt"));

    [Fact]
    public void a_long_path_is_shortened_in_the_slug() =>
        Assert.Matches(
            "^kbt-selvhjelpsgrupper.{1,40}-12$",
            Names(string.Join('/', Enumerable.Repeat("selvhjelpsgrupper", 6)), "kbt")[0]
        );

    private static string PathOf(WordPressItem of, params WordPressItem[] others) =>
        new ImportedSite(
            new(new("https://a.example/nett"), null, [], [of, .. others]),
            null,
            []
        ).PathToDerivePageIdFrom(of);

    private static string[] Names(string path, string? centre) =>
        [
            .. PageSlugs
                .CandidatesBestFirst(
                    page,
                    path,
                    centre is null ? null : new OrganisationId(centre),
                    "abcdefabcdefabcdef"
                )
                .Select(it => it.Value),
        ];
}
