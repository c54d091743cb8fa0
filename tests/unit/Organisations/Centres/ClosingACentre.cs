using NetworkBackend.Centres;

namespace NetworkBackend.Tests.Centres;

public class ClosingACentre
{
    private static readonly OrganisationId id = new("kbtt");
    private static readonly OrganisationId right = new("kbt");
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly ClosingContext quiet = new(
        HasUpcomingItems: false,
        HasNewsSources: false,
        IsSuccessorActiveOrAbsent: true
    );
    private static readonly Centre centre = Centre.None.With(
        new CentreCreated(
            new(
                CentreKind.Local,
                "KBTT",
                Summary: null,
                Place: null,
                Region: null,
                Site: null,
                Departments: [],
                Values: [],
                Board: null
            )
        )
    );
    private static readonly Centre closed = centre.With(new CentreClosed(new(noon, right)));

    private static Decision<CentreEvent> Close(
        ClosingContext context,
        OrganisationId? successor = null,
        Centre? of = null
    ) => (of ?? centre).Close(Caller.System, id, successor, context, noon.AddDays(1));

    [Fact]
    public void closing_a_centre_records_its_successor() =>
        Assert.Equal([new CentreClosed(new(noon.AddDays(1), right))], Close(quiet, right).Events.ToArray());

    [Fact]
    public void closing_a_centre_twice_changes_nothing() => Assert.Empty(Close(quiet, right, closed).Events);

    [Fact]
    public void the_successor_of_a_closed_centre_can_be_changed() =>
        Assert.Equal([new CentreClosed(new(noon, null))], Close(quiet, null, closed).Events.ToArray());

    [Fact]
    public void a_centres_own_leader_cannot_close_the_centre() =>
        Assert.Equal(CentreRefusals.OperatorsClose, centre.Close(TestCaller.Leader(id), id, null, quiet, noon).Refusal);

    [Fact]
    public void closing_is_refused_while_the_centre_still_expects_visitors() =>
        Assert.Equal(CentreRefusals.ExpectsPeople, Close(quiet with { HasUpcomingItems = true }).Refusal);

    [Fact]
    public void closing_is_refused_while_the_centre_has_news_sources() =>
        Assert.Equal(CentreRefusals.HasSources, Close(quiet with { HasNewsSources = true }).Refusal);

    [Fact]
    public void the_successor_cannot_be_the_centre_itself_or_a_closed_centre()
    {
        Assert.Equal(CentreRefusals.NoSuccessor, Close(quiet, id).Refusal);
        Assert.Equal(
            CentreRefusals.NoSuccessor,
            Close(quiet with { IsSuccessorActiveOrAbsent = false }, right).Refusal
        );
    }

    [Fact]
    public void a_closed_centre_can_be_reopened()
    {
        Assert.Null(closed.With(Assert.Single(closed.Reopen(Caller.System).Events)).Closing);
        Assert.Empty(centre.Reopen(Caller.System).Events);
    }
}
