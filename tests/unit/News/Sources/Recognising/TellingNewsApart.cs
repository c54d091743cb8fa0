using NetworkBackend.Sources;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Tests.Sources.Recognising;

/// <summary>What counts as the same news.</summary>
public class TellingNewsApart
{
    private const string Long =
        "Vi inviterer til kafé med levende musikk og god mat, og alle som har lyst er hjertelig velkomne til å komme innom oss.";
    private static readonly DateTimeOffset noon = new(2026, 3, 2, 12, 0, 0, TimeSpan.Zero);
    private static readonly SourceId site = new("src-site");
    private static readonly SourceId page = new("src-page");

    [Theory]
    [InlineData("the same by two sources", "Kafé på torsdag", Long, "Kafé på torsdag", Long + " 🎶", true)]
    [InlineData(
        "a post has no title, so its program took the beginning",
        "Vi inviterer til kafé med levende musikk…",
        Long,
        "Musikkafé hos oss",
        Long,
        true
    )]
    [InlineData("a shorter title", "Kafé", Long, "Kafé med musikk", Long, true)]
    [InlineData("a longer title", "Kafé er avlyst", Long, "Kafé", Long, false)]
    [InlineData("a cancelled untitled post", "Avlyst: kafé", Long, "Vi inviterer til kafé", Long, false)]
    [InlineData("a title from the text", "Avlyst", "Kafé. Avlyst ved snø.", "Kafé", "Kafé. Avlyst ved snø.", false)]
    [InlineData("a negation", "Kafé", Long + " Det blir ikke noe av.", "Kafé", Long + " Det blir noe av.", false)]
    [InlineData("open or closed", "Kafé", Long + " Vi har stengt.", "Kafé", Long + " Vi har åpent.", false)]
    [InlineData("another group", "Kafé", Long + " For menn.", "Kafé", Long + " For kvinner.", false)]
    [InlineData("the same digits in other hours", "Kafé", "Åpent 1–12", "Kafé", "Åpent 11–2", false)]
    [InlineData("no words", "Bilder", "🎶", "Bilder", "🙂", false)]
    [InlineData(
        "other titles over one line",
        "Yoga for alle",
        "Meld deg på i resepsjonen.",
        "Korøvelse",
        "Meld deg på i resepsjonen.",
        false
    )]
    [InlineData("other titles over one long text", "Yoga for alle", Long, "Korøvelse", Long, false)]
    [InlineData(
        "one letter for a title",
        "A",
        "Les hele saken på nettsiden vår.",
        "B",
        "Les hele saken på nettsiden vår.",
        false
    )]
    [InlineData(
        "another day in the title",
        "Kafékveld tirsdag 22. desember",
        Long,
        "Kafékveld tirsdag 29. desember",
        Long,
        false
    )]
    [InlineData("another weekday in the title", "Tur på mandag", Long, "Tur på tirsdag", Long, false)]
    [InlineData("a series by number", "Selvhjelp, del 1", Long, "Selvhjelp, del 2", Long, false)]
    [InlineData("a series by word", "Selvhjelp, første kveld", Long, "Selvhjelp, andre kveld", Long, false)]
    [InlineData("another hour in the text", "Kafé", Long + " Kl. 18.", "Kafé", Long + " Kl. 19.", false)]
    [InlineData(
        "a translation",
        "Kafé på torsdag",
        Long,
        "Café on Thursday",
        "We invite you to a café with live music and good food, and everybody is warmly welcome.",
        false
    )]
    [InlineData(
        "a translation to Nynorsk",
        "Kafé",
        Long,
        "Kafé",
        "Vi inviterer til kafé med levande musikk og god mat, og alle som har lyst er hjarteleg velkomne til å kome innom oss.",
        false
    )]
    public void an_item_repeats_known_news_only_with_equal_words(
        string what,
        string title,
        string text,
        string otherTitle,
        string otherText,
        bool isSame
    )
    {
        Assert.NotEmpty(what);
        Assert.Equal(isSame, DuplicateRules.Repeats(new(title, text), new(otherTitle, otherText)));
    }

    [Theory]
    [InlineData("a week later", 7 * 24, Long, false, false)]
    [InlineData("two days later by another source", 48, Long, false, true)]
    [InlineData("two days later by the same source", 48, Long, true, false)]
    [InlineData("an hour later by the same source", 1, Long, true, true)]
    [InlineData(
        "open today, said on the next day",
        24,
        "Vi holder åpent i dag fra ti til to, kom innom for en kaffe og en prat.",
        false,
        false
    )]
    public void a_weekly_or_daily_invitation_is_not_a_duplicate_of_the_previous_one(
        string what,
        int hours,
        string text,
        bool isOfOneSource,
        bool canBeSame
    )
    {
        Assert.NotEmpty(what);
        Assert.Equal(
            canBeSame,
            DuplicateRules.AreCloseInTime(new("Åpent hus", text), noon.AddHours(hours), noon, isOfOneSource)
        );
    }

    [Theory]
    [InlineData("two ids of one source", "id:src-site:b address:p", "site", "id:src-site:a address:p", true)]
    [InlineData("an id of another source", "id:src-site:b", "page", "id:src-page:a", false)]
    [InlineData("two posts", "post:2", "page", "post:1", true)]
    [InlineData("two addresses of one source", "address:b text:t", "site", "address:a text:t", true)]
    [InlineData("two addresses of two sources", "address:b text:t", "page", "address:a text:t", false)]
    [InlineData("an item whose feed began to have ids", "id:src-site:b address:a", "site", "address:a", false)]
    [InlineData(
        "an id that an earlier release took in",
        "guid:b id:src-site:b address:p",
        "site",
        "guid:a address:p text:t",
        true
    )]
    [InlineData(
        "the centre's own words, which stood in for another item",
        "id:src-site:b",
        null,
        "id:src-site:a",
        true
    )]
    [InlineData("the centre's own words", "id:src-site:b text:t", null, "", false)]
    public void different_ids_or_urls_within_one_source_mean_different_items(
        string what,
        string item,
        string? from,
        string update,
        bool areTwo
    )
    {
        Assert.NotEmpty(what);
        Assert.Equal(
            areTwo,
            DuplicateRules.AreDistinctByKeys(
                site,
                [.. item.Split(' ')],
                from switch
                {
                    "site" => site,
                    "page" => page,
                    _ => null,
                },
                [.. update.Split(' ', StringSplitOptions.RemoveEmptyEntries)]
            )
        );
    }
}
