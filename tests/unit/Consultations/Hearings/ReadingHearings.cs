using System.Text;
using NetworkBackend.Hearings;
using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.Tests.Hearings;

public class ReadingHearings
{
    private static readonly DateTimeOffset now = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("<p><strong>Status:</strong>På høring</p><p><strong>Høringsfrist:</strong>06.02.2027</p>", 2, 6)]
    [InlineData("<p>Høringsfristen er 1. mars 2027.</p>", 3, 1)]
    [InlineData("<p>Høyringsfrist:&nbsp;15. april 2027</p>", 4, 15)]
    public void the_deadline_is_read_from_a_consultation_page(string html, int month, int day) =>
        Assert.Equal(new DateTime(2027, month, day, 23, 59, 0), HearingReader.FindDeadlineInPage(html));

    [Theory]
    [InlineData("<p>Publisert 06.02.2027</p>")]
    [InlineData("<p>Høringsfrist: 31.02.2027</p>")]
    public void a_page_without_a_valid_deadline_gives_no_deadline(string html) =>
        Assert.Null(HearingReader.FindDeadlineInPage(html));

    [Fact]
    public void the_case_number_is_read_from_a_consultation_page() =>
        Assert.Equal("26/4711", HearingReader.FindCaseNumberInPage("<b>Vår ref.:</b> 26/4711"));

    [Theory]
    [InlineData("<div><a href='/hod'>Helse- og omsorgsdepartementet</a></div>", "Helse- og omsorgsdepartementet")]
    [InlineData("\n <div>\n <a href='/smk'>\n Statsministerens\n kontor </a></div>", "Statsministerens kontor")]
    [InlineData("<a href='/kld'>Klima- og milj&#248;departementet</a>", "Klima- og miljødepartementet")]
    [InlineData("<a href='/fin'>Finansdepartementet</a><a href='/ed'>Energidepartementet</a>", "Finansdepartementet")]
    [InlineData("<a href='/hod'> </a>", null)]
    [InlineData("", null)]
    public void the_issuer_is_the_owner_that_the_page_marks(string owners, string? issuer)
    {
        const string Text = "<a href='/hdir'>Helsedirektoratet</a> har en rapport. Helsedirektoratet foreslår mer.";
        var html = $"<div class=\"content-owner-dep\">{owners}</div>{Text}";
        Assert.Equal(issuer, HearingReader.FindIssuerInPage(html));
    }

    [Fact]
    public void a_ministry_that_a_page_only_mentions_is_not_the_issuer() =>
        Assert.Null(HearingReader.FindIssuerInPage("<p>Rapporten er bestilt av Finansdepartementet.</p>"));

    [Theory]
    [InlineData("Høring – endringer i psykisk helsevernloven", true)]
    [InlineData("Høyring – ny rusreform", true)]
    [InlineData("Forslag om ettervern", true)]
    [InlineData("Høring – russisk krabbe i Barentshavet", false)]
    [InlineData("Høring – forskrift om rustfrie rør", false)]
    [InlineData("Høring – endring i takstforskriften for taxi", false)]
    [InlineData("Statsbudsjettet 2027 (kapitler fordelt til helse- og omsorgskomiteen)", true)]
    [InlineData("Revidert nasjonalbudsjett 2027 Helse- og omsorgskomiteen", true)]
    [InlineData("Statsbudsjettet 2027 (kapitler fordelt til transport- og kommunikasjonskomiteen)", false)]
    [InlineData("Representantforslag om fastleger i distriktene Helse- og omsorgskomiteen", false)]
    public void a_title_is_classified_by_its_relevance_to_recovery(string title, bool does) =>
        Assert.Equal(does, HearingTopics.IsRelevant(title));

    [Fact]
    public void the_parliaments_list_gives_title_issuer_reference_deadline_and_cancellation()
    {
        var found = List(
            Content(
                """
                { "horinger_liste": [
                  { "id": 10006001, "skriftlig": true, "horing_status": "Planlagt", "innspillsfrist": "/Date(1802818800000+0100)/", "anmodningsfrist_dato_tid": "/Date(-62135596800000)/",
                    "komite": { "navn": "Helse- og omsorgskomiteen" }, "horing_sak_info_liste": [{ "sak_korttittel": "Opptrappingsplan for psykisk helse", "sak_henvisning": "Meld. St. 5 (2026–2027)" }] },
                  { "id": 10006002, "horing_status": "Avlyst", "anmodningsfrist_dato_tid": "/Date(1802818800000+0100)/", "horing_sak_info_liste": [{ "sak_korttittel": "Avlyst" }] },
                  { "id": 10006003, "horing_status": "Planlagt", "anmodningsfrist_dato_tid": "/Date(-62135596800000)/", "horing_sak_info_liste": [{ "sak_korttittel": "Uten frist" }] } ] }
                """,
                "application/json"
            ),
            now
        );
        Assert.Equal([false, true], found.Select(it => it.IsCancelled));
        var hearing = found[0];
        Assert.Equal(
            ("Opptrappingsplan for psykisk helse", "Stortinget, Helse- og omsorgskomiteen", "Meld. St. 5 (2026–2027)"),
            (hearing.Title, hearing.Issuer, hearing.CaseNumber)
        );
        Assert.Equal(DateTimeOffset.FromUnixTimeMilliseconds(1802818800000), hearing.Deadline);
    }

    [Theory]
    [InlineData("""{ "sak_korttittel": "Statsbudsjettet 2027" }""")]
    [InlineData(
        """{ "sak_korttittel": "Representantforslag 12 S (2026–2027)", "sak_tittel": "Representantforslag om ettervern" }"""
    )]
    [InlineData("""{ "sak_korttittel": "Legemidler" }, { "sak_korttittel": "Psykisk helse i skolen" }""")]
    public void a_hearings_relevance_is_judged_by_its_committee_and_all_its_cases(string cases) =>
        Assert.True(HearingTopics.IsRelevant(Oral(cases).SubjectText));

    [Fact]
    public void an_oral_hearing_has_separate_deadlines_for_taking_part_and_for_notes()
    {
        var hearing = Oral("""{ "sak_korttittel": "Statsbudsjettet 2027" }""");
        Assert.Equal(
            (
                DateTimeOffset.FromUnixTimeMilliseconds(1802818800000),
                DateTimeOffset.FromUnixTimeMilliseconds(1803418800000)
            ),
            (hearing.Deadline, hearing.NotesDeadline)
        );
    }

    [Theory]
    [InlineData(
        "https://data.stortinget.no/eksport/horinger?format=json",
        "https://data.stortinget.no/eksport/horinger?format=json&sesjonid=2027-2028"
    )]
    [InlineData(
        "https://data.stortinget.no/eksport/horinger",
        "https://data.stortinget.no/eksport/horinger?sesjonid=2027-2028"
    )]
    public void the_parliaments_next_session_is_also_read_in_september(string list, string next)
    {
        HearingLists lists = new([new(list)]);
        Assert.Equal([new(list), new(next)], lists.ListUrlsToReadAt(new(2027, 8, 31, 22, 0, 0, TimeSpan.Zero)));
        Assert.Equal([new(list)], lists.ListUrlsToReadAt(new(2027, 8, 31, 21, 0, 0, TimeSpan.Zero)));
        Assert.Equal([new(list)], lists.ListUrlsToReadAt(new(2027, 9, 30, 22, 0, 0, TimeSpan.Zero)));
    }

    [Theory]
    [InlineData("https://data.stortinget.no/eksport/horinger?sesjonid=2026-2027")]
    [InlineData("https://www.regjeringen.no/no/rss/Rss/2581966/")]
    public void a_list_with_a_fixed_session_or_from_another_source_is_read_as_configured(string list) =>
        Assert.Equal(
            [new(list)],
            new HearingLists([new(list)]).ListUrlsToReadAt(new(2027, 9, 15, 12, 0, 0, TimeSpan.Zero))
        );

    [Fact]
    public void tracking_parameters_are_removed_from_a_hearings_url()
    {
        var hearing = List(
                Content(
                    """
                    <rss version="2.0"><channel><title>RSS</title><item><title>Høring – ny forskrift</title><description>&lt;p&gt;Forslag om ettervern.&lt;/p&gt;</description>
                    <link>https://www.regjeringen.no/no/id1/?utm_source=regjeringen.no&amp;utm_medium=rss</link></item></channel></rss>
                    """,
                    "application/rss+xml"
                ),
                now
            )
            .Single();
        Assert.Equal("https://www.regjeringen.no/no/id1/", hearing.PageUrl.AbsoluteUri);
        Assert.True(HearingTopics.IsRelevant(hearing.SubjectText));
    }

    [Fact]
    public void the_governments_rss_feed_gives_title_and_url()
    {
        var found = List(
            Content(
                """
                <rss version="2.0"><channel><title>RSS</title><item><title>Høring – rusreform</title><link>https://www.regjeringen.no/no/dokumenter/rus/id1/</link></item></channel></rss>
                """,
                "application/rss+xml"
            ),
            now
        );
        Assert.Equal(
            ("Høring – rusreform", "https://www.regjeringen.no/no/dokumenter/rus/id1/"),
            (found.Single().Title, found.Single().PageUrl.AbsoluteUri)
        );
    }

    [Theory]
    [InlineData("{")]
    [InlineData("{}")]
    [InlineData("""{ "horinger_liste": [ {}, { "id": 1 }, 3 ] }""")]
    [InlineData("<html><body>Nede</body></html>")]
    public void a_response_that_is_not_a_list_gives_no_hearings(string text) =>
        Assert.Empty(List(Content(text, "text/plain"), now));

    private static FoundHearing[] List(FetchResult.Content content, DateTimeOffset at) =>
        [.. HearingReader.TryParseList(content, at) ?? []];

    private static FoundHearing Oral(string cases) =>
        List(
                Content(
                    $$"""
                    { "horinger_liste": [{ "id": 1, "anmodningsfrist_dato_tid": "/Date(1802818800000+0100)/", "innspillsfrist": "/Date(1803418800000+0100)/",
                      "komite": { "navn": "Helse- og omsorgskomiteen" }, "horing_sak_info_liste": [{{cases}}] }] }
                    """,
                    "application/json"
                ),
                now
            )
            .Single();

    private static FetchResult.Content Content(string text, string type) =>
        new(Encoding.UTF8.GetBytes(text), type, null, null, new("https://www.regjeringen.no/no/rss/"), [], null, null);
}
