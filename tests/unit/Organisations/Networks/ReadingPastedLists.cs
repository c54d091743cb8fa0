using NetworkBackend.Web.Desk.Setup;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Networks;

namespace NetworkBackend.Tests.Networks;

public class ReadingPastedLists
{
    [Theory]
    [InlineData("Lia kommune, 910 000 004", "Lia kommune", "ngo", "910 000 004")]
    [InlineData("Lia,Kommune,910000004", "Lia", "municipality", "910000004")]
    [InlineData("\"Lia, Nord\",\"Kommune\",", "Lia, Nord", "municipality", null)]
    [InlineData("\"Laget\";;", "Laget", "ngo", null)]
    [InlineData("Rådet for Møre, Romsdal og Lia", "Rådet for Møre, Romsdal og Lia", "ngo", null)]
    [InlineData("\uF0B7\tLaget", "Laget", "ngo", null)]
    [InlineData("2.\tA\u030Asen", "Åsen", "ngo", null)]
    [InlineData("Kommuneforbundet", "Kommuneforbundet", "ngo", null)]
    public void a_pasted_line_is_split_into_name_kind_and_organisation_number(
        string line,
        string name,
        string kind,
        string? number
    ) => Assert.Equal(new MemberProfile(kind, name, number, Municipality: null), Assert.Single(Read(line)).Profile);

    [Fact]
    public void heading_lines_are_skipped() =>
        Assert.Empty(Read("Navn", "Kommuner:", "\"Namn\",\"Slag\"", "Kommune\tOrg.nr."));

    [Theory]
    [InlineData("Lia,Kommune,Innlandet")]
    [InlineData("Lia;910000005")]
    public void a_line_with_an_unknown_cell_or_invalid_number_is_reported(string line) =>
        Assert.NotNull(Assert.Single(Read(line)).ErrorMessage);

    [Fact]
    public void a_repeated_organisation_is_listed_once_and_an_id_clash_is_reported() =>
        Assert.Equal(
            [true, false],
            Read("Hå kommune", "- Hå  kommune", "Ha kommune").Select(it => it.ErrorMessage is null)
        );

    [Theory]
    [InlineData("1. Håp|2)\tJobb", "Håp|Jobb")]
    [InlineData("• Håp|• Jobb", "Håp|Jobb")]
    [InlineData("1. linje styrkes|Jobb", "1. linje styrkes|Jobb")]
    [InlineData("3. Håp|4. Jobb", "3. Håp|4. Jobb")]
    [InlineData("\uF0B7\tHåp|\uF0B7 Jobb", "Håp|Jobb")]
    [InlineData("a) Håp|b) Jobb", "Håp|Jobb")]
    [InlineData("Vi skal:|1. Håpe|2. Jobbe", "Håpe|Jobbe")]
    public void pasted_goals_lose_their_own_numbering(string pasted, string shown) =>
        Assert.Equal(shown, string.Join('|', NumberedGoals.WithoutNumbersOrBullets([.. pasted.Split('|')])));

    private static IEnumerable<ListedOrganisation> Read(params string[] lines) =>
        ListedOrganisation.ParseLines(
            lines,
            "ngo",
            new Dictionary<OrganisationId, string>(),
            DeskWords.ForLanguage("nb")
        );
}
