using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Search;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Offerings;

/// <summary>A group of sagatun that meets on Mondays.</summary>
public class ShowingAnOffering
{
    private const string Id = "off-aaaaaaaaaaaa";

    private static readonly DateTimeOffset now = new(2026, 12, 21, 12, 0, 0, TimeSpan.Zero);

    private static readonly OfferingFacts group = new(
        OfferingKind.SelfHelpGroup,
        [new("nb", "Gruppe", "")],
        [],
        [],
        [],
        null,
        WeeklyTimes.None with
        {
            Times = [new([DayOfWeek.Monday], new(18, 0), new(20, 0))],
        },
        OfferingAccess.WalkIn,
        new("Hamar", null, null, []),
        null
    );

    private static readonly Offering draft = Offering.None.With(new OfferingWritten(new("sagatun"), group, now));
    private static readonly Offering draftForMembers = draft with
    {
        Facts = group with { MembersOf = [new("recovery")] },
    };

    [Theory]
    [InlineData(OfferingState.Published, 1)]
    [InlineData(OfferingState.Draft, 0)]
    [InlineData(OfferingState.Paused, 0)]
    [InlineData(OfferingState.Ended, 0)]
    public void an_offering_has_a_calendar_series_only_while_published(OfferingState state, int series)
    {
        OfferingView view = new(new(Id), Version: 1, draft.Owner, state, group, now, Years: [], Counts: []);
        Assert.Equal(series, CalendarSeries.BuildCalendar(new(view, null), [], now).Series.Length);
    }

    [Theory, InlineData(2, 20, 28), InlineData(0, 20, 21), InlineData(1, 2, 21)]
    public void a_calendar_begins_with_the_first_date_that_lasts_into_the_day_of_entry(
        int daysAfterMonday,
        int endHour,
        int firstDay
    )
    {
        var entered = now.AddDays(daysAfterMonday);
        var times = group.Times with { Times = [group.Times.Times[0] with { Ends = new(endHour, 0) }] };
        var facts = group with { Times = times };
        OfferingView view = new(new(Id), 1, draft.Owner, OfferingState.Published, facts, entered, [], []);

        var series = Assert.Single(CalendarSeries.BuildCalendar(new(view, null), [], entered).Series);

        Assert.Equal(firstDay, series.Starts.Day);
    }

    [Fact]
    public void a_draft_for_members_is_hidden_from_members() =>
        Assert.False(draftForMembers.IsVisibleTo(TestCaller.Editor(new("kbt")), isMember: true));

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void the_public_search_omits_a_members_only_offering(bool isForMembers, bool isFound)
    {
        var document = Assert.Single(RowsOfPublishing(isForMembers), it => Inserts(it, SearchDocument.Table));
        Assert.Equal(
            isFound,
            document.Values.OfType<string>().SelectMany(it => it.Split(' ')).Contains(SearchLabelTerms.Public)
        );
    }

    [Theory]
    [InlineData(false, "change")]
    [InlineData(true, "member_change")]
    public void publishing_an_offering_is_recorded_only_in_the_change_log_of_its_audience(
        bool isForMembers,
        string table
    )
    {
        var change = Assert.Single(RowsOfPublishing(isForMembers), it => it.Values.Contains("offering.published"));
        Assert.True(Inserts(change, table), change.Sql);
    }

    private static Statement[] RowsOfPublishing(bool isForMembers)
    {
        var before = isForMembers ? draftForMembers : draft;
        OfferingMoved published = new(OfferingState.Published, now);
        return
        [
            .. new OfferingDefinition().ReadModelRows(
                new(Id, published, before, before.With(published), Version: 2, now)
            ),
        ];
    }

    private static bool Inserts(Statement row, string table) =>
        row.Sql.StartsWith($"INSERT INTO {table} ", StringComparison.Ordinal);
}
