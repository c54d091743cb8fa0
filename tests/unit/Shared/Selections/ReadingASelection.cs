using System.Globalization;
using NetworkBackend.Selections;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Tests.Selections;

public sealed class ReadingASelection
{
    [Theory]
    [InlineData("topic=Hope, empowerment&centre=KBT&centre=kbt", "centre=kbt&topic=empowerment,hope")]
    [InlineData("tag=unge&tag=mat,+drikke", "tag=mat%2C%20drikke&tag=unge")]
    public void a_selection_query_is_normalised_to_one_canonical_form(string query, string expected) =>
        Assert.Equal(expected, string.Join('&', Read(query).Parts));

    [Theory]
    [InlineData("from=2026-10-25&to=2026-10-25", "2026-10-24T22:00Z", "2026-10-25T23:00Z")]
    [InlineData("from=2026-01-01T12:00:00+01:00&to=2026-01-02t00:00:00z", "2026-01-01T11:00Z", "2026-01-02T00:00Z")]
    public void a_date_range_covers_whole_days_in_norwegian_time(string query, string from, string to) =>
        Assert.Equal(
            new()
            {
                From = DateTimeOffset.Parse(from, CultureInfo.InvariantCulture),
                To = DateTimeOffset.Parse(to, CultureInfo.InvariantCulture),
            },
            Read(query).Selection
        );

    [Theory]
    [
        InlineData("place=hamar&place=oslo"),
        InlineData("q=*"),
        InlineData("tag="),
        InlineData("tag=a%00"),
        InlineData("centre=a,,b")
    ]
    [
        InlineData("from=2026-01-01T12:00"),
        InlineData("to=2026-02-30"),
        InlineData("lang=de"),
        InlineData("kind=drop-in")
    ]
    public void an_invalid_parameter_is_named_in_the_error(string query) =>
        Assert.Equal(query.Split('=')[0], Assert.Single(Read(query).Errors).Key);

    [Theory, InlineData(50, 0), InlineData(51, 1)]
    public void more_than_fifty_values_are_refused(int number, int errors) =>
        Assert.Equal(
            errors,
            Read(string.Join('&', Enumerable.Range(0, number).Select(it => $"tag={it}"))).Errors.Count
        );

    [
        Theory,
        InlineData(" Psykisk  HELSE ", "psykisk helse"),
        InlineData("PÅRØRANDE", "pårørende"),
        InlineData("Bustad", "bolig")
    ]
    [InlineData("#pårørende", "pårørende"), InlineData(" # Pårørande", "pårørende"), InlineData("##tur", "tur")]
    [InlineData("#", "#"), InlineData("C#", "c#"), InlineData("kurs #2", "kurs #2")]
    public void spellings_of_a_tag_are_normalised_to_one_key(string typed, string key) =>
        Assert.Equal(key, SuggestedTag.KeyOf(typed));

    [Theory]
    [
        InlineData("#rus  #unge, tur", "rus|unge|tur"),
        InlineData("#psykisk helse,#rus", "psykisk helse|rus"),
        InlineData("kurs #2", "kurs #2")
    ]
    public void typed_tags_are_split_at_commas_and_between_hashtags(string line, string tags) =>
        Assert.Equal(tags.Split('|'), TagLineParser.SplitIntoTags(line));

    [Theory]
    [InlineData("https://example.org/feeds/joint.rss?topic=hope&limit=5", "joint")]
    [InlineData("/calendars/agenda.ics?place=hamar", "activities")]
    [InlineData("/v1/feeds/centres/kbt", "centres/kbt")]
    [InlineData("/feeds/networks/nord/members.rss", null)]
    [InlineData("/v1/responses?tag=rus", null)]
    [InlineData("/feeds/all.rss?tags=rus", null)]
    public void the_url_of_a_public_list_is_resolved_to_that_list(string address, string? list) =>
        Assert.Equal(list, SelectedList.Read(address).List?.List.Name);

    private static SelectionReader Read(string query) =>
        new(SelectionRules.News, name => SelectionReader.Split(query)[name]);
}
