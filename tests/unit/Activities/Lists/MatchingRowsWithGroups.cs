using NetworkBackend.Agendas;
using NetworkBackend.Lists.Matching;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Lists;

/// <summary>A centre entered one list, and pastes another.</summary>
public class MatchingRowsWithGroups
{
    private const string Headings = "Navn;Når;Sted;Pris\n";

    /// <summary>A match is the row number of its group in the first list, "new" or its question.</summary>
    [Theory]
    [InlineData("Åpen kafé;mandag 10-12", "åpen  kafe!;torsdag 10-12", "2")]
    [InlineData("Kafé;mandag 10-12", "Kafé;mandag 10-12\nKafé;onsdag 12-14", "2")]
    [InlineData("Kafé;mandag 10-12\nKafé;onsdag 12-14", "Kafé;onsdag 12-14\nKafé;fredag 10-12", "3 2")]
    [InlineData("Kafé;mandag 10-12\nKafé;onsdag 12-14", "Kafé;fredag 10-12", "WhichNamesake")]
    [InlineData("Kafé;mandag 10-12\nKafé;onsdag 12-14", "Kafé;onsdag 12-14", "3 missing-2")]
    [InlineData("Kafé;mandag 10-12", "Kafé;mandag 10-12;Elverum", "WhichNamesake")]
    [InlineData("Kafé;mandag 10-12", "Kafé;mandag 10-12\nKafé;mandag 10-12;Elverum", "2 new")]
    [InlineData("Kafé;mandag 10-12", "Kor;mandag 10-12\nKor;mandag 10-12", "new missing-2")]
    [InlineData("Kafé;mandag 10-12", "Kafé (påmelding);mandag 10-12", "2")]
    [InlineData("Kafé;mandag 10-12", "Kafé;en gang iblant", "UnknownWord")]
    [InlineData("Kafé;mandag 10-12", "Kafé;mandag 10-12;;;Avlyst", "ChangeOnItsPage missing-2")]
    [InlineData("Kafé;mandag 10-12", "Kafé;20. januar 10-12", "ChangeOnItsPage")]
    [InlineData("Kafé;mandag 10-12", "Bowling;20. januar 10-12\nBowling;1. desember 10-12", "new IsOver missing-2")]
    public void each_row_finds_its_group_or_gives_a_question(string first, string second, string expected)
    {
        var (matches, missing) = Match(GroupsOf(first), second);

        var found = matches.Select(it => it.Question?.Kind.ToString() ?? it.ItemId?[4..] ?? "new");
        Assert.Equal(expected, string.Join(' ', found.Concat(missing.Select(it => $"missing-{it.Id.Value[4..]}"))));
    }

    [Theory]
    [
        InlineData("man. og tors. kl. 10.00–12.00;salen;kr 50,-"),
        InlineData(";;"),
        InlineData("torsdag, mandag kl. 10;Hamar;50")
    ]
    [InlineData("torsdag 10-12;Salen\nKafé;mandag 10-12;Salen"), InlineData("mandag og torsdag 10-12 fra 4. januar")]
    public void empty_cells_and_other_spellings_want_no_change(string cells)
    {
        var (matches, _) = Match(GroupsOf("Kafé;mandag og torsdag 10-12;Salen;50"), $"Kafé;{cells}");

        Assert.Equal(new WantedOffering(), WantedGroups.ForExisting(Assert.Single(matches), Previews.Today));
    }

    [Fact]
    public void a_new_starting_time_keeps_the_length_of_the_group()
    {
        var (matches, _) = Match(GroupsOf("Kafé;mandag 10-11.30"), "Kafé;tirsdag 09.30");

        var time = Assert.Single(WantedGroups.ForExisting(matches[0], Previews.Today).Times!.Value);
        Assert.Equal(new TimeOfDay(new(9, 30), new(11, 0)), time.TimeOfDay);
    }

    [Theory]
    [InlineData("Bakken 5", null), InlineData("Salen", "Salen")]
    public void a_group_that_withholds_its_address_gets_no_street_as_its_venue(string place, string? venue)
    {
        var open = GroupsOf("Sorg;mandag 10-12")[0];
        var withheld = open with { Facts = open.Facts with { Place = open.Facts.Place with { Address = null } } };

        var (matches, _) = Match([withheld], $"Sorg;mandag 10-12;{place}");

        Assert.Equal(venue, WantedGroups.ForExisting(matches[0], Previews.Today).Place!.Venue);
    }

    [Fact]
    public void the_other_of_every_second_week_is_a_change()
    {
        var groups = GroupsOf("Kor;annenhver mandag 18-20 fra 4.1.2027");

        WantedOffering WantedFrom(string day) =>
            WantedGroups.ForExisting(
                Match(groups, $"Kor;annenhver mandag 18-20 fra {day}").Matches[0],
                new(2027, 1, 5)
            );

        Assert.Null(WantedFrom("18.1.2027").Times);
        Assert.NotNull(WantedFrom("11.1.2027").Times);
    }

    [Theory]
    [InlineData(OfferingState.Published, "Banevegen 3"), InlineData(OfferingState.Draft, null)]
    public void only_a_public_address_is_remembered_for_other_groups(OfferingState state, string? address)
    {
        var group = GroupsOf("Bowling;mandag 10-12;Kjeglehallen")[0] with { State = state };

        var known = KnownPlaces.Of(Previews.CentreId, Previews.Address, [group], []);

        Assert.Equal(address, known.Find("kjeglehallen")?.Address);
    }

    [Fact]
    public void a_place_that_groups_disagree_about_is_unknown()
    {
        var elsewhere = GroupsOf("Bowling;mandag 10-12;Kjeglehallen")[0];
        var inHouse = GroupsOf("Kor;mandag 18-20;Salen")[0];
        var namesake = inHouse with
        {
            Facts = inHouse.Facts with { Place = inHouse.Facts.Place with { Venue = "Kjeglehallen" } },
        };

        Assert.Null(
            KnownPlaces.Of(Previews.CentreId, Previews.Address, [elsewhere, namesake], []).Find("Kjeglehallen")
        );
    }

    private static OfferingView[] GroupsOf(string rows) =>
        [
            .. from row in Previews.Of(Headings + rows)
            select new OfferingView(
                new($"off-{row.Number}"),
                Version: 1,
                Previews.CentreId,
                OfferingState.Published,
                row.Facts!,
                Changed: default,
                Years: [],
                Counts: []
            ),
        ];

    private static (ImmutableArray<ListMatch> Matches, OfferingView[] Missing) Match(OfferingView[] groups, string rows)
    {
        var stored = Previews.Programme(groups);
        ListMatcher matcher = new(stored, groupDates: [], findChoice: _ => null);
        var matches = matcher.Match(Previews.Of(Headings + rows, stored));
        return (matches, [.. matcher.FindMissingGroups(matches)]);
    }
}
